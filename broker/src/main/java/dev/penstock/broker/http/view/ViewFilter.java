package dev.penstock.broker.http.view;

import static java.util.Map.entry;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.storage.model.ForeignText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives keys with the scope {@code view} or {@code monitor} only the members that are declared safe. A member is safe if it
 * can hold no value or key of a row, no text of Postgres or of a destination, and no secret. Thread-safe.
 */
public final class ViewFilter {

    private static final String GROUPS = "GET /v1/groups";
    private static final String GROUP = GROUPS + "/{group}";
    private static final String STREAM = "GET /v1/streams/{stream}";

    /** These describe the program, or have only numbers and names. */
    private static final Set<String> SAFE_ROUTES =
            Set.of("GET /openapi.yaml", "GET /openapi.json", "GET /v1/sink-types", "GET /metrics");

    static final Map<String, Shape> SHAPES = Map.ofEntries(
            entry(GROUPS, Shape.of("total next").with("groups", ConsumerShapes.GROUP)),
            entry(GROUP, ConsumerShapes.GROUP),
            entry(GROUP + "/messages", ConsumerShapes.MESSAGES),
            entry(GROUP + "/dead-letters", ConsumerShapes.MESSAGES),
            entry(GROUP + "/dead-letters/{dead_letter}", ConsumerShapes.MESSAGE),
            entry("GET /v1/webhooks", Shape.of("webhooks", ConsumerShapes.WEBHOOK)),
            entry("GET /v1/webhooks/{webhook}", ConsumerShapes.WEBHOOK),
            entry("GET /v1/webhooks/{webhook}/attempts", Shape.of("attempts", ConsumerShapes.ATTEMPT)),
            entry("GET /v1/sinks", Shape.of("sinks", ConsumerShapes.SINK)),
            entry("GET /v1/sinks/{sink}", ConsumerShapes.SINK),
            entry("GET /v1/streams", Shape.of("streams", ClusterShapes.STREAM)),
            entry(STREAM, ClusterShapes.STREAM),
            entry(STREAM + "/events/{event}/trace", ConsumerShapes.TRACE),
            entry("GET /v1/sources", Shape.of("sources", ClusterShapes.SOURCE)),
            entry("GET /v1/sources/{source}", ClusterShapes.SOURCE),
            entry("GET /v1/sources/{source}/tables", ClusterShapes.TABLES),
            entry("GET /v1/sources/{source}/backfills", Shape.of("backfills", ClusterShapes.BACKFILL)),
            entry("GET /v1/sources/{source}/backfills/{backfill}", ClusterShapes.BACKFILL),
            entry("GET /v1/cluster", ClusterShapes.CLUSTER),
            entry("GET /v1/cluster/nodes", ClusterShapes.MEMBERS),
            entry("GET /v1/alerts", ClusterShapes.ALERTS),
            entry("GET /v1/stats", ClusterShapes.STATS),
            entry("GET /v1/backup", ClusterShapes.BACKUP),
            entry("GET /v1/me", Shape.of("id scopes")),
            entry("GET /v1/keys", Shape.of("keys", ClusterShapes.KEY)),
            entry("GET /v1/audit", ClusterShapes.AUDIT),
            entry("GET /health/live", Shape.of("status")),
            entry("GET /health/sources", Shape.of("status").with("sources", ClusterShapes.CHECK)),
            entry("AmazonSQS.ListQueues", Shape.of("QueueUrls NextToken")),
            entry("AmazonSQS.GetQueueUrl", Shape.of("QueueUrl")),
            entry("AmazonSQS.GetQueueAttributes", Shape.of("Attributes", Shape.mapOf(Shape.SCALAR))),
            entry("AmazonSQS.ListQueueTags", Shape.of("Tags", Shape.mapOf(Shape.SCALAR))),
            entry("AmazonSQS.ListDeadLetterSourceQueues", Shape.of("queueUrls NextToken")),
            entry("AmazonSQS.ListMessageMoveTasks", Shape.of("Results", ConsumerShapes.MOVE_TASK)));

    private final WebhookGuard guard;

    /** The shape of a route is found when it is first needed. */
    private final Map<String, Shape> shapes = new ConcurrentHashMap<>();

    public ViewFilter(WebhookGuard guard) {
        this.guard = guard;
    }

    /** Throws {@link IllegalArgumentException} if the route lets such keys in, but nothing is declared for it. */
    public Route around(Route route) {
        boolean letsIn = route.access().letsIn(Scope.VIEW) || route.access().letsIn(Scope.MONITOR);
        if (!letsIn || SAFE_ROUTES.contains(route.name())) {
            return route;
        }
        if (route.contract().isEmpty() && !SHAPES.containsKey(route.name())) {
            throw new IllegalArgumentException("the route '" + route.name()
                    + "' lets in the scope view or monitor, so ViewFilter must declare its safe members");
        }
        return route.handledBy(exchange -> {
            if (seesAll(route.name(), exchange)) {
                return route.handler().handle(exchange);
            }
            Shape declared = shapes.computeIfAbsent(
                    route.name(),
                    name -> route.contract().map(DeclaredShapes::of).orElseGet(() -> SHAPES.get(name)));
            Shape shape = route.name().equals(GROUPS) ? withOwnGroups(declared, exchange.identity()) : declared;
            return route.handler()
                    .handle(exchange)
                    .thenApply(response -> filtered(response, shape))
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(withoutQuote(failure)));
        });
    }

    /** Returns whether another scope of the key gives it the whole response. */
    private boolean seesAll(String route, Exchange exchange) {
        Identity identity = exchange.identity();
        if (identity.may(Scope.ADMIN) || !(identity.may(Scope.VIEW) || identity.may(Scope.MONITOR))) {
            return true;
        }
        if (route.startsWith(GROUP)) {
            String group = exchange.parameter("group");
            return identity.may(Scope.CONSUME, group) && (route.equals(GROUP) || guard.admits(identity, group));
        }
        return route.startsWith(STREAM) && identity.may(Scope.READ, exchange.parameter("stream"));
    }

    private static Shape withOwnGroups(Shape list, Identity identity) {
        return list.with(
                "groups",
                Objects.requireNonNull(list.member("groups")).unlessNamed(group -> identity.may(Scope.CONSUME, group)));
    }

    private static Response filtered(Response response, Shape shape) {
        List<byte[]> body = response.bodyBytes() == 0 ? List.of() : List.of(shape.filter(response.body()));
        return new Response(response.status(), response.headers(), body, Optional.empty());
    }

    /** Only this error comes from outside the cluster. */
    private static Throwable withoutQuote(Throwable failure) {
        return failure.getCause() instanceof Refused refused && refused.code() == ErrorCode.SOURCE_UNAVAILABLE
                ? new Refused(refused.code(), ForeignText.beforeQuote(refused.getMessage()))
                : failure;
    }
}
