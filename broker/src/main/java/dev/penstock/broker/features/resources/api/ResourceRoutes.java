package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.DaemonThreads;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.features.resources.ClusterResources;
import dev.penstock.broker.features.resources.Plan;
import dev.penstock.broker.features.resources.Refusals;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.audit.AuditEntry;
import dev.penstock.broker.http.audit.AuditKind;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.audit.AuditedValues;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.OwnRequests;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.replicator.postgres.ClusterPaused;
import dev.penstock.storage.machine.MachineView;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Exports, plans and applies resources on the leader, which can compare secrets without showing them. One thread handles
 * the requests in turn, so each plan sees all changes of the one before.
 */
public final class ResourceRoutes {

    private static final String APPLY = "/v1/resources/apply";
    private static final int FEATURE_LEVEL = 5;
    private static final int MAX_WAITING = 16;

    /** Each new source has its database checked and its slot created. */
    private static final long WAIT_MILLIS = 60_000;

    /** Usually a new cluster needs a second or two. */
    private static final long NEW_CLUSTER_WAIT_MILLIS = 10_000;

    private static final long POLL_MILLIS = 20;

    private final Supplier<ClusterResources> resources;
    private final AppliedState state;
    private final IntSupplier formedAtLevel;
    private final AuditTrail trail;

    /** The thread ends when it is idle, so there is nothing to close. */
    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            new DaemonThreads("penstock-resources"),
            (task, pool) -> {
                throw new HttpFailure(ErrorCode.OVERLOADED, "too many plans are waiting; repeat the request");
            });

    private ResourceRoutes(
            Supplier<ClusterResources> resources, AppliedState state, IntSupplier formedAtLevel, AuditTrail trail) {
        this.resources = resources;
        this.state = state;
        this.formedAtLevel = formedAtLevel;
        this.trail = trail;
    }

    /** @param resources is called for each request, so that a node starts without the definitions */
    public static List<Route> of(
            Supplier<ClusterResources> resources, AppliedState state, IntSupplier formedAtLevel, AuditTrail trail) {
        ResourceRoutes routes = new ResourceRoutes(resources, state, formedAtLevel, trail);
        return List.of(
                routes.route("GET", "/v1/resources", exchange -> routes.export())
                        .onLeader(Route.Repeat.SAFE)
                        .waiting(exchange -> NEW_CLUSTER_WAIT_MILLIS),
                routes.route("POST", "/v1/resources/plan", routes::plan)
                        .withBatchBody()
                        .onLeader(Route.Repeat.SAFE)
                        .waiting(exchange -> WAIT_MILLIS),
                // A repetition would succeed without saying that a backfill was not started.
                routes.route("POST", APPLY, routes::apply)
                        .withBatchBody()
                        .onLeaderThenHere(Route.Repeat.NEVER)
                        .waiting(exchange -> WAIT_MILLIS));
    }

    private Route route(String method, String path, Function<Exchange, ObjectNode> handler) {
        return Route.of(method, path, Access.admin(), new ProblemForm(), exchange -> {
            exchange.request().onlyQuery();
            return CompletableFuture.supplyAsync(() -> handler.apply(exchange), thread)
                    .thenApply(body -> Response.of(200, Response.JSON, Json.bytes(out -> out.writeTree(body)))
                            .withLogIndex(state.appliedIndex()));
        });
    }

    private ObjectNode export() {
        awaitNewCluster();
        return new ResourceResponses(resources.get()).document(resources.get().all());
    }

    private ObjectNode plan(Exchange exchange) {
        return new ResourceResponses(resources.get()).plan(checked(exchange, JsonMembers.ofBody(exchange.request())));
    }

    private Plan checked(Exchange exchange, JsonMembers body) {
        boolean prune = body.flag("prune", false);
        if (!(body.any("resources").orElse(null) instanceof ObjectNode document)) {
            throw HttpFailure.invalid("expected an object for 'resources'");
        }
        body.end();
        requireReady();
        boolean unattended = OwnRequests.isOwn(exchange);
        if (unattended && state.takeover().paused()) {
            // The checks of a file connect to its databases.
            throw new HttpFailure(ErrorCode.NOT_READY, ClusterPaused.MESSAGE);
        }
        return resources.get().plan(document, prune, exchange.identity().keyId());
    }

    /** A new cluster raises its feature level and stores its default retention by itself, right after its first election. */
    private void awaitNewCluster() {
        if (formedAtLevel.getAsInt() < FEATURE_LEVEL) {
            return;
        }
        for (long waited = 0; waited < NEW_CLUSTER_WAIT_MILLIS && !hasDefaultRetention(); waited += POLL_MILLIS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private boolean hasDefaultRetention() {
        try (MachineView view = state.openView()) {
            return view.defaultDiskShare().isPresent();
        }
    }

    private void requireReady() {
        awaitNewCluster();
        if (!state.hasFeatureLevel(FEATURE_LEVEL)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "resources can be planned and applied when the upgrade of the cluster is finished");
        }
        // The default would overwrite a retention that keeps everything.
        if (!hasDefaultRetention()) {
            throw new Refused(
                    ErrorCode.NOT_READY, "the cluster has not stored its default retention yet; repeat the request");
        }
    }

    private ObjectNode apply(Exchange exchange) {
        JsonMembers body = JsonMembers.ofBody(exchange.request());
        boolean mayReplace = body.flag("allow_replace", false);
        Plan checked = checked(exchange, body);
        if (!checked.problems().isEmpty()) {
            throw HttpFailure.invalid("nothing was applied, because of these problems:\n"
                    + checked.problems().stream().map(Problem::toString).collect(Collectors.joining("\n")));
        }
        List<String> replaced = checked.changes().stream()
                .filter(change -> change.action() == Change.Action.REPLACE)
                .map(change -> change.resource().name())
                .toList();
        if (!mayReplace && !replaced.isEmpty()) {
            throw new Refused(
                    ErrorCode.GROUP_EXISTS,
                    "nothing was applied, because these groups would lose their positions, which needs 'allow_replace': "
                            + String.join(", ", replaced));
        }
        write(checked, exchange);
        return new ResourceResponses(resources.get()).plan(checked);
    }

    private void write(Plan checked, Exchange exchange) {
        BooleanSupplier isLate = () -> exchange.abandoned() || exchange.leftOf(WAIT_MILLIS) == 0;
        ClusterResources cluster = resources.get();
        List<Change> changes = checked.changes();
        for (int made = 0; made < changes.size(); made++) {
            Change change = changes.get(made);
            try {
                if (isLate.getAsBoolean()) {
                    throw new Refused(ErrorCode.OVERLOADED, "the time of the request is over");
                }
                cluster.write(change, isLate, OwnRequests.isOwn(exchange));
            } catch (RuntimeException failure) {
                Refused refused = Refusals.refusal(failure);
                throw new Refused(
                        refused.code(),
                        "cannot " + change + ": " + refused.getMessage() + "\n" + made + " of " + changes.size()
                                + " changes were made; apply the file again to make the others");
            }
            trail.add(
                    new AuditEntry(
                            "",
                            200,
                            exchange.identity().keyId(),
                            "POST " + APPLY,
                            change.toString(),
                            exchange.client().map(InetAddress::getHostAddress).orElse(""),
                            exchange.requestId(),
                            AuditedValues.of(
                                    change.creates() ? change.resource().members() : change.patch())),
                    AuditKind.ADMINISTRATIVE);
        }
    }
}
