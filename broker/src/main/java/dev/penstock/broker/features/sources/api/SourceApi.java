package dev.penstock.broker.features.sources.api;

import static dev.penstock.broker.features.sources.api.SourceRequests.API;
import static dev.penstock.broker.features.sources.api.SourceRequests.FOR_DATABASE;
import static dev.penstock.broker.features.sources.api.SourceRequests.command;
import static dev.penstock.broker.features.sources.api.SourceRequests.ofSource;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.broker.features.sources.BackfillAudience;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.Resyncs;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.postgres.connection.ClusterPaused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sources: their state, and commands of operators. Thread-safe. */
final class SourceApi {

    private static final Set<String> HELD_BACK = Set.of("slot_exists", "backup_foreign", "source_refused");

    record Sources(@Safe List<Source> sources) {}

    @JsonTypeName("AcceptedGap")
    record Gap(
            @Doc("The epoch that begins after the gap.") long epoch,

            @Doc("The position from which the slot has all changes again.")
            Lsn fromLsn,

            boolean slotCreated,
            @Doc("The tables in the publication.") List<String> tables,

            @Doc("The numbers of the backfills that a resync has started.")
            Optional<List<Long>> backfills,

            Optional<BackfillRecipients> recipients) {}

    record ResyncRequest(
            @Doc("The groups, webhooks and sinks that get the rows, beside the sinks that keep a copy.")
            Optional<List<String>> groups,

            @Doc(
                    "With `shared_backfill`, everybody gets the rows: all consumers, also later ones, and the readers of the stream.")
            Optional<List<Risk>> accept) {}

    private final AppliedState state;
    private final ClusterReport cluster;
    private final SourceControl control;
    private final SourceFigures figures;
    private final BackfillService backfills;
    private final ReaderPool readers;

    SourceApi(
            AppliedState state,
            ClusterReport cluster,
            SourceControl control,
            SourceFigures figures,
            BackfillService backfills,
            ReaderPool readers) {
        this.state = state;
        this.cluster = cluster;
        this.control = control;
        this.figures = figures;
        this.backfills = backfills;
        this.readers = readers;
    }

    List<Route> routes() {
        return List.of(
                API.get("/v1/sources", Access.monitor())
                        .named("listSources", "List the sources, the databases that are read.")
                        .returns(200, Sources.class, "All sources.")
                        .handle(call -> sources(name -> true, List.of()).thenApply(all -> Reply.ok(new Sources(all))))
                        .onLeaderIfAny(),
                ofSource("GET", "", Access.monitor())
                        .named("describeSource", "Get the state of a source.")
                        .returns(200, Source.class, "The source. Without a leader, it has what this node knows.")
                        .handle(call -> show(call.parameters().source()))
                        .onLeaderIfAny(),
                // A repetition after it was applied would respond that there is no gap.
                command("accept-gap")
                        .named("acceptGap", """
                                Accept that changes may be missing, and continue a source that was stopped by a gap. It creates a new slot \
                                if the old one is gone, invalidated, or belongs to a publication that was dropped, and a publication only \
                                if the nodes' configuration names its tables. A source that stopped for another reason is tried again \
                                first: what was skipped by hand shows as a gap, and is accepted.""")
                        .ignoringBody()
                        .returns(200, Gap.class, "The source continues.")
                        .handle(call ->
                                accept(call.parameters().source()).thenApply(gap -> reply(gap, Optional.empty())))
                        .onLeader(Repeat.NEVER)
                        .waiting(FOR_DATABASE),
                command("resync")
                        .named("resyncSource", """
                                Accept a gap, and send all rows again to the sinks that keep a copy, and to the consumers in `groups`. \
                                If nobody would get them, the request is refused and the gap stays. A backfill that one of them has starts \
                                again. If more than 1,000 would run, the gap is accepted, no backfill starts, and the response is 409 \
                                `BACKFILL_EXISTS`: start those of the tables that matter.""")
                        .body(ResyncRequest.class)
                        .returns(200, Gap.class, "The source continues.")
                        .fails(ErrorCode.BACKFILL_EXISTS, ErrorCode.UNKNOWN_GROUP)
                        .handle(call -> resync(call.parameters().source(), call.body()))
                        .onLeader(Repeat.NEVER)
                        .waiting(FOR_DATABASE));
    }

    CompletableFuture<Reply<Source>> show(String name) {
        return describe(name, List.of()).thenApply(Reply::ok);
    }

    CompletableFuture<Source> describe(String name, List<String> warnings) {
        return sources(name::equals, warnings)
                .thenApply(found -> found.stream().findFirst().orElseThrow(() -> unknown(name)));
    }

    private CompletableFuture<List<Source>> sources(Predicate<String> wanted, List<String> warnings) {
        return cluster.report()
                .thenCompose(report -> readers.read(() -> states(report).stream()
                        .filter(known -> wanted.test(known.name()))
                        .map(known -> Source.of(
                                known,
                                live(report, known.name()),
                                figures.of(known.name(), report.workers()),
                                warnings))
                        .toList()));
    }

    private static Optional<ClusterReport.Source> live(ClusterReport.Cluster report, String name) {
        return report.sources().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    private List<SourceState> states(ClusterReport.Cluster report) {
        try (MachineView view = state.openView()) {
            return Stream.concat(known(view).stream(), heldBack(view, report)).toList();
        }
    }

    /** The log does not know the source of the configuration while it waits for an operator's decision about its slot. */
    private Stream<SourceState> heldBack(MachineView view, ClusterReport.Cluster report) {
        Stream<String> waiting = report.sources().stream()
                .filter(source -> HELD_BACK.contains(source.code()))
                .map(ClusterReport.Source::name);
        return Stream.concat(waiting, view.takeover().slots().keySet().stream())
                .distinct()
                .filter(name ->
                        known(view).stream().noneMatch(source -> source.name().equals(name)))
                .flatMap(name -> figures.described(name).stream());
    }

    /** Sources that were added and not reached yet have a description only. */
    private static List<SourceState> known(MachineView view) {
        List<SourceState> known = new ArrayList<>(view.sources());
        for (AddedSource added : view.addedSources()) {
            if (known.stream().noneMatch(source -> source.name().equals(added.name()))) {
                SourceSetup setup = added.setup();
                known.add(SourceState.intended(added.name(), 0, setup.database(), setup.slot(), setup.publication()));
            }
        }
        return known;
    }

    private CompletableFuture<Reply<Gap>> resync(String source, ResyncRequest request) {
        requireAcceptable(source);
        Resyncs resyncs = backfills.resyncs();
        Function<List<String>, CompletableFuture<Resyncs.Begun>> start;
        if (BackfillAudience.isEverybody(request.accept())) {
            start = tables -> resyncs.startForEverybody(source, tables);
        } else {
            List<GroupState> recipients =
                    resyncs.recipients(source, request.groups().orElse(List.of()));
            start = tables -> resyncs.start(source, recipients, tables);
        }
        return accept(source)
                .thenCompose(gap -> start.apply(gap.tables()).thenApply(begun -> reply(gap, Optional.of(begun))));
    }

    private void requireAcceptable(String source) {
        try (MachineView view = state.openView()) {
            if (known(view).stream().noneMatch(known -> known.name().equals(source))) {
                throw unknown(source);
            }
            if (view.takeover().paused()) {
                throw new HttpFailure(ErrorCode.SOURCE_CONFLICT, ClusterPaused.MESSAGE);
            }
            if (view.pausedSources().contains(source)) {
                throw new HttpFailure(
                        ErrorCode.SOURCE_CONFLICT,
                        "the source '" + source + "' is paused: resume it, then accept the gap");
            }
        }
    }

    private CompletableFuture<AcceptedGap> accept(String source) {
        requireAcceptable(source);
        return control.acceptGap(source)
                .orElseThrow(() -> new HttpFailure(
                        ErrorCode.NO_LEADER, "no leader reads the source '" + source + "' at the moment"))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusal(failure)));
    }

    private static Throwable refusal(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (Outcomes.isUnknown(cause)) {
            return new HttpFailure(ErrorCode.OUTCOME_UNKNOWN, String.valueOf(cause.getMessage()));
        }
        return cause instanceof NotAccepted refused
                ? new HttpFailure(ErrorCode.SOURCE_CONFLICT, String.valueOf(refused.getMessage()))
                : cause;
    }

    private static HttpFailure unknown(String name) {
        return new HttpFailure(ErrorCode.UNKNOWN_STREAM, "expected a known source, but there is no '" + name + "'");
    }

    private static Reply<Gap> reply(AcceptedGap gap, Optional<Resyncs.Begun> begun) {
        return Reply.ok(new Gap(
                gap.epoch(),
                gap.from(),
                gap.slotCreated(),
                gap.tables(),
                begun.map(Resyncs.Begun::backfills),
                begun.map(Resyncs.Begun::recipients)));
    }
}
