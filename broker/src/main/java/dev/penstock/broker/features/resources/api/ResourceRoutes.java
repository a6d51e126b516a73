package dev.penstock.broker.features.resources.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_EXISTS;
import static dev.penstock.base.ports.ErrorCode.NOT_READY;
import static dev.penstock.base.ports.ErrorCode.OVERLOADED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.features.resources.ClusterResources;
import dev.penstock.broker.features.resources.Plan;
import dev.penstock.broker.features.resources.Refusals;
import dev.penstock.broker.features.resources.api.ResourceResponses.ResourcePlan;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.audit.AuditEntry;
import dev.penstock.broker.http.audit.AuditKind;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.audit.AuditedValues;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.OwnRequests;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.replicator.postgres.connection.ClusterPaused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Exports, plans and applies resources on the leader, which can compare secrets without showing them. One thread handles
 * the requests in turn, so each plan sees all changes of the one before.
 */
public final class ResourceRoutes {

    private static final Api API = new Api("resources", "Everything that a cluster is set up with, as one document.");
    private static final String APPLY = "/v1/resources/apply";
    private static final int MAX_WAITING = 16;

    /** Each new source has its database checked and its slot created. */
    private static final long WAIT_MILLIS = 60_000;

    /** Usually a new cluster needs a second or two. */
    private static final long NEW_CLUSTER_WAIT_MILLIS = 10_000;

    private static final long POLL_MILLIS = 20;

    record WantedResources(
            @Doc(
                    "The sections of a resource file, with values for its references. A secret that is `true` keeps its stored value.")
            @Like(Sections.class)
            ObjectNode resources,

            @Doc("Deletes the resources that the document does not have.") @Default("false")
            boolean prune,

            @Doc(
                    "Accepts the new causes of these limitations for the resources that change and have the word in their `accept` already.")
            Optional<List<Risk>> accept) {

        Set<Risk> acceptedAgain() {
            return Set.copyOf(accept.orElse(List.of()));
        }
    }

    record PlanResourcesRequest(
            @JsonUnwrapped WantedResources wanted,

            @Doc("Plans as if `setFullIdentity` had been called for the tables whose old values consumers need.")
            @Default("false")
            boolean assumeOldValues) {}

    record ApplyResourcesRequest(
            @JsonUnwrapped WantedResources wanted,

            @Doc("Allows changes by which a group loses its position.") @Default("false")
            boolean allowReplace) {}

    /** Only the outline is declared here, because a plan reports all mistakes within the sections at once. */
    @As(Sections.class)
    static final class Sections implements Codec<ObjectNode> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return Schemas.type("object").set("additionalProperties", Schemas.arrayOf(schemas.of(ObjectNode.class)));
        }
    }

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
                throw new HttpFailure(OVERLOADED, "too many plans are waiting; repeat the request");
            });

    /** @param resources is called for each request, so that a node starts without the definitions */
    public ResourceRoutes(
            Supplier<ClusterResources> resources, AppliedState state, IntSupplier formedAtLevel, AuditTrail trail) {
        this.resources = resources;
        this.state = state;
        this.formedAtLevel = formedAtLevel;
        this.trail = trail;
    }

    public List<Route> routes() {
        return List.of(
                API.get("/v1/resources", Access.admin())
                        .named(
                                "exportResources",
                                "Export all resources, without defaults and with `true` for each secret.")
                        .returns(200, Sections.class, "The sections of a resource file.")
                        .fails(SOURCE_UNAVAILABLE)
                        .handleRaw(call -> inTurn(this::export).thenApply(Reply::toResponse))
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> WAIT_MILLIS),
                API.post("/v1/resources/plan", Access.admin())
                        .named("planResources", "Compare a document with the cluster, and change nothing.")
                        .body(PlanResourcesRequest.class)
                        .returns(200, ResourcePlan.class, "The changes, or else the problems of the document.")
                        .fails(UPGRADE_UNFINISHED, SOURCE_UNAVAILABLE)
                        .handleUnbound(exchange -> inTurn(exchange, PlanResourcesRequest.class, this::checked))
                        .withBatchBody()
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> WAIT_MILLIS),
                // A repetition would succeed without saying that a backfill was not started.
                API.post(APPLY, Access.admin())
                        .named("applyResources", "Give the cluster the resources of a document.")
                        .body(ApplyResourcesRequest.class)
                        .returns(200, ResourcePlan.class, "The changes that were made.")
                        .fails(GROUP_EXISTS, SOURCE_CONFLICT, UPGRADE_UNFINISHED, SOURCE_UNAVAILABLE)
                        .handleUnbound(exchange -> inTurn(exchange, ApplyResourcesRequest.class, this::apply))
                        .withBatchBody()
                        .onLeaderThenHere(Repeat.NEVER)
                        .waiting(exchange -> WAIT_MILLIS));
    }

    private <R> CompletableFuture<Reply<R>> inTurn(Supplier<R> work) {
        return CompletableFuture.supplyAsync(() -> Reply.ok(work.get()).withLogIndex(state.appliedIndex()), thread);
    }

    /** A document is parsed only when it has its turn, because its tree is many times as large as its text. */
    private <B> CompletableFuture<Response> inTurn(
            Exchange exchange, Class<B> type, BiFunction<Exchange, B, Plan> work) {
        exchange.request().onlyQuery();
        Supplier<ResourcePlan> planned = () -> {
            B body = RecordReader.read(type, exchange.request().json(), "");
            return new ResourceResponses(resources.get()).plan(work.apply(exchange, body));
        };
        return inTurn(planned).thenApply(Reply::toResponse);
    }

    private ObjectNode export() {
        awaitNewCluster();
        return new ResourceResponses(resources.get()).document(resources.get().exported());
    }

    private Plan checked(Exchange exchange, PlanResourcesRequest request) {
        WantedResources wanted = request.wanted();
        requireReady();
        boolean unattended = OwnRequests.isOwn(exchange);
        if (unattended && state.takeover().paused()) {
            // The checks of a file connect to its databases.
            throw new HttpFailure(NOT_READY, ClusterPaused.MESSAGE);
        }
        return resources
                .get()
                .plan(
                        wanted.resources(),
                        wanted.prune(),
                        exchange.identity().keyId(),
                        request.assumeOldValues(),
                        wanted.acceptedAgain());
    }

    /** A new cluster stores its default retention by itself, right after its first election. */
    private void awaitNewCluster() {
        if (!Feature.DISK_SHARES.isIn(formedAtLevel.getAsInt())) {
            return;
        }
        for (long waited = 0; waited < NEW_CLUSTER_WAIT_MILLIS && !hasDefaultRetention(); waited += POLL_MILLIS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private boolean hasDefaultRetention() {
        try (MachineView view = state.openView()) {
            return view.trims().defaultDiskShare().isPresent();
        }
    }

    private void requireReady() {
        awaitNewCluster();
        // The default would overwrite a retention that keeps everything.
        if (!hasDefaultRetention()) {
            throw new Refused(NOT_READY, "the cluster has not stored its default retention yet; repeat the request");
        }
    }

    private Plan apply(Exchange exchange, ApplyResourcesRequest request) {
        Plan checked = checked(exchange, new PlanResourcesRequest(request.wanted(), false));
        if (!checked.problems().isEmpty()) {
            throw HttpFailure.invalid("nothing was applied, because of these problems:\n"
                    + checked.problems().stream().map(Problem::toString).collect(Collectors.joining("\n")));
        }
        List<String> replaced = checked.changes().stream()
                .filter(change -> change.action() == Change.Action.REPLACE)
                .map(change -> change.resource().name())
                .toList();
        if (!request.allowReplace() && !replaced.isEmpty()) {
            throw new Refused(
                    GROUP_EXISTS,
                    "nothing was applied, because these groups would lose their positions, which needs 'allow_replace': "
                            + String.join(", ", replaced));
        }
        write(checked.changes(), request.wanted().acceptedAgain(), exchange);
        write(resources.get().choices(request.wanted().resources()), Set.of(), exchange);
        return checked;
    }

    private void write(List<Change> changes, Set<Risk> acceptedAgain, Exchange exchange) {
        BooleanSupplier isLate = () -> exchange.abandoned() || exchange.leftOf(WAIT_MILLIS) == 0;
        ClusterResources cluster = resources.get();

        for (int made = 0; made < changes.size(); made++) {
            Change change = changes.get(made).accepting(acceptedAgain);
            try {
                if (isLate.getAsBoolean()) {
                    throw new Refused(OVERLOADED, "the time of the request is over");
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
                                    change.creates() ? change.resource().members() : change.patch(),
                                    cluster.definitions()
                                            .of(
                                                    change.resource().kind(),
                                                    change.resource().members()))),
                    AuditKind.ADMINISTRATIVE);
        }
    }
}
