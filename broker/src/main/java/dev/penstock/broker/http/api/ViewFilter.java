package dev.penstock.broker.http.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.groups.WebhookGuard;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Removes from responses what a key must not see if only its scope {@code view} lets it in: values and keys of rows,
 * texts that may quote them, and secrets. An object names the members that it has lost in {@code withheld}. Stateless.
 */
final class ViewFilter {

    /**
     * The members of messages, dead letters, traces and attempts that hold nothing of a row. A new member of these is
     * withheld until it is listed here.
     */
    private static final Set<String> ABOUT_MESSAGES = Set.of(("messages parked dead_letters attempts groups next"
                    + " id offset stream table action group state why blocked_by dead_letter redriven_from"
                    + " delivery_count first_delivered_at last_delivered_at died_at ends_in ends_at"
                    + " position epoch commit_lsn commit_ordinal committed_at appended_at log_index batch events"
                    + " at failed status failure took mismatch kind detail")
            .split(" ", -1));

    private static final String COUNTS_BY_STATE = "counts";

    private ViewFilter() {}

    /** For a group's description, or a list of them. */
    static RouteHandler groups(RouteHandler handler) {
        return unless(
                exchange -> exchange.identity().mayAll(Scope.CONSUME),
                handler,
                (exchange, body) -> items(body, "groups").stream()
                        .filter(group -> !exchange.identity()
                                .may(Scope.CONSUME, group.path("name").asText()))
                        .forEach(ViewFilter::withholdExpression));
    }

    /** For the messages or dead letters of the group in the path. */
    static RouteHandler messages(WebhookGuard guard, RouteHandler handler) {
        RouteHandler whole = guard.around(handler);
        RouteHandler filtered = filtered(handler, (exchange, body) -> {
            keepWhatIsAboutMessages(body);
            withholdKeyInNext(body);
        });
        return exchange -> {
            Identity identity = exchange.identity();
            String group = exchange.parameter("group");
            boolean onlyViews =
                    identity.may(Scope.VIEW) && !(identity.may(Scope.CONSUME, group) && guard.admits(identity, group));
            return (onlyViews ? filtered : whole).handle(exchange);
        };
    }

    static RouteHandler trace(RouteHandler handler) {
        return unless(
                exchange -> exchange.identity().may(Scope.READ, exchange.parameter("stream")),
                handler,
                (exchange, body) -> keepWhatIsAboutMessages(body));
    }

    /** The failure of an attempt that has a status is about the response's body, and may quote it. */
    static RouteHandler attempts(RouteHandler handler) {
        return unless(ViewFilter::isAdministrator, handler, (exchange, body) -> {
            keepWhatIsAboutMessages(body);
            items(body, "attempts").stream()
                    .filter(attempt -> attempt.hasNonNull("status"))
                    .forEach(attempt -> withhold(attempt, "failure"));
        });
    }

    /** The path and query of an endpoint are often its credential. */
    static RouteHandler webhooks(RouteHandler handler) {
        return unless(ViewFilter::isAdministrator, handler, (exchange, body) -> {
            for (ObjectNode webhook : items(body, "webhooks")) {
                withhold(webhook, "warnings");
                URI url = URI.create(webhook.path("url").asText());
                withhold(webhook, "url");
                withhold(webhook, "path");
                withhold(webhook, "event_headers");
                webhook.put("url", url.getScheme() + "://" + url.getRawAuthority());
            }
        });
    }

    /** The settings of a sink can have expressions with values of rows. */
    static RouteHandler sinks(RouteHandler handler) {
        return unless(ViewFilter::isAdministrator, handler, (exchange, body) -> {
            for (ObjectNode sink : items(body, "sinks")) {
                withhold(sink, "settings");
                withhold(sink, "transform");
                withhold(sink, "warnings");
            }
        });
    }

    /** The reason of a failure is Postgres' message, which may quote a value. */
    static RouteHandler backfills(RouteHandler handler) {
        return unless(exchange -> exchange.identity().may(Scope.MONITOR), handler, (exchange, body) -> {
            for (ObjectNode backfill : items(body, "backfills")) {
                boolean failed = backfill.path("state").asText().equals("failed");
                for (String member : failed ? List.of("where", "reason") : List.of("where")) {
                    withhold(backfill, member);
                    backfill.putNull(member);
                }
            }
        });
    }

    private static boolean isAdministrator(Exchange exchange) {
        return exchange.identity().may(Scope.ADMIN);
    }

    private static RouteHandler unless(
            Predicate<Exchange> seesAll, RouteHandler handler, BiConsumer<Exchange, ObjectNode> filter) {
        RouteHandler filtered = filtered(handler, filter);
        return exchange ->
                (exchange.identity().may(Scope.VIEW) && !seesAll.test(exchange) ? filtered : handler).handle(exchange);
    }

    private static RouteHandler filtered(RouteHandler handler, BiConsumer<Exchange, ObjectNode> filter) {
        return exchange -> handler.handle(exchange).thenApply(response -> {
            ByteBuffer json = ByteBuffer.allocate(Math.toIntExact(response.bodyBytes()));
            response.body().forEach(json::put);
            ObjectNode body = Json.trustedObject(json.array());
            filter.accept(exchange, body);
            byte[] rest = Json.bytes(out -> out.writeTree(body));
            return new Response(response.status(), response.headers(), List.of(rest), Optional.empty());
        });
    }

    /** The items of the list, or the body itself if it is one of them. */
    private static List<ObjectNode> items(ObjectNode body, String list) {
        if (!body.has(list)) {
            return List.of(body);
        }
        return body.path(list).valueStream().map(ObjectNode.class::cast).toList();
    }

    /** An expression compares columns with values of rows, and its warnings quote it. */
    private static void withholdExpression(ObjectNode group) {
        if (group.path("filter") instanceof ObjectNode filter && filter.remove("where") != null) {
            group.withArrayProperty("withheld").add("where");
            withhold(group, "warnings");
        }
        if (group.path("transform").has("body")) {
            withhold(group, "transform");
            withhold(group, "warnings");
        }
    }

    private static void keepWhatIsAboutMessages(JsonNode node) {
        if (!(node instanceof ObjectNode object)) {
            node.forEach(ViewFilter::keepWhatIsAboutMessages);
            return;
        }
        for (Map.Entry<String, JsonNode> member : List.copyOf(object.properties())) {
            if (ABOUT_MESSAGES.contains(member.getKey())) {
                keepWhatIsAboutMessages(member.getValue());
            } else if (!member.getKey().equals(COUNTS_BY_STATE)) {
                withhold(object, member.getKey());
            }
        }
    }

    /** The position after a page of parked keys is the hash of a key, from which a short key can be guessed. */
    private static void withholdKeyInNext(ObjectNode body) {
        if (body.has("parked")) {
            withhold(body, "next");
            body.putNull("next");
        }
    }

    private static void withhold(ObjectNode object, String member) {
        if (object.hasNonNull(member)) {
            object.remove(member);
            object.withArrayProperty("withheld").add(member);
        }
    }
}
