package dev.penstock.broker.features.groups.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.broker.features.groups.api.GroupApi.action;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.groups.GroupSeeks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.groups.inspect.SeekPreview;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Patch;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The routes with which an operator moves a group, or deals with its failed and lost messages. Thread-safe. */
record RepairApi(GroupService groups, EventSearch search, ReaderPool readers, ReplayEnds ends) {

    record SeekGroupRequest(
            @As(StartPositions.class) StartPosition to,

            @Doc(
                    "The group then gets only the events before this position. Null removes its end, and by default it keeps it.")
            @As(StartPositions.class)
            Patch<StartPosition> until,

            @Doc("Returns the new position without moving the group.") @Default("false")
            boolean dryRun) {}

    record Sought(
            @As(Codecs.Offset.class) long from,
            @As(Codecs.Offset.class) long to,

            @Doc("The number of events from `from` to `to`, only if a restore has made the offsets jump between them.")
            Optional<Long> moved,

            @Doc("The number of events from `to` to the end, before any filter.")
            long events,

            @Doc("The offset before which the group ends, if it has an end.") @As(Codecs.Offset.class)
            Optional<Long> until,

            Optional<MatchingEvents> matching,

            @Doc(
                    "Sentences about the gaps that the group has before it, and about rows that the seek can leave in old states, with the command that corrects them.")
            @JsonInclude(NON_EMPTY)
            List<String> warnings) {}

    @Doc("Only in a dry run. It counts the events that the group's filter selects.")
    record MatchingEvents(
            @Doc("From `to` to the end.") long events,

            @Doc("Those of them that the group has passed already.")
            long again,

            @Doc("From `from` to `to`, if the seek moves forwards.")
            long skipped,

            @Doc("False if the numbers are estimated, because counting took too long.")
            boolean exact) {}

    record AcceptedLosses(
            @Doc("An upper bound of the messages that the group has lost in all.")
            long accepted) {}

    List<Route> routes() {
        return List.of(
                action("seek")
                        .named("seekGroup", """
                                Move a group to another position. Earlier receipts become invalid. Redriven messages \
                                that are not acknowledged are dropped. A dry run estimates `matching` if counting \
                                takes more than half a second, and a group with the mode `rows` may get fewer \
                                events. A repeated request moves the group again.""")
                        .body(SeekGroupRequest.class)
                        .returns(200, Sought.class, "The old and the new position.")
                        .fails(OFFSET_OUT_OF_RANGE, OFFSET_TRIMMED, OFFSET_ABANDONED, SOURCE_UNAVAILABLE)
                        .handle(call -> seek(call.parameters().group(), call.body()))
                        .onLeader(Repeat.NEVER),
                action("retry-now")
                        .named("retryGroupNow", """
                                End the delays of the messages that wait after a failed delivery. That includes the \
                                delays of `retry-later`. A repeated request retries the messages that have failed \
                                again.""")
                        .body(RetryNow.RetryRequest.class)
                        .returns(200, RetryNow.RetriedMessages.class, "The messages can be delivered.")
                        .fails(OFFSET_ABANDONED)
                        .handle(call -> groups.retries()
                                .retryNow(call.parameters().group(), call.body().only())
                                .thenApply(RetryNow::reply))
                        .onLeader(Repeat.NEVER),
                new DiscardApi(groups, readers).route(),
                action("accept-loss")
                        .named(
                                "acceptLoss",
                                "End the alert `messages_lost` of a group, until it loses another message.")
                        .returns(200, AcceptedLosses.class, "The loss is accepted.")
                        .handle(call ->
                                groups.acceptLoss(call.parameters().group()).thenApply(RepairApi::accepted))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<Sought>> seek(String group, SeekGroupRequest request) {
        return end(group, request.until())
                .thenCompose(end -> groups.seek(group, request.to(), end, request.dryRun()))
                .thenCompose(result -> request.dryRun()
                        ? readers.search(timeOver -> sought(result, Optional.of(count(group, result, timeOver))))
                        : sought(result, Optional.empty()).now());
    }

    /** Returns the change of the group's end. */
    private CompletableFuture<TaggedFields> end(String name, Patch<StartPosition> given) {
        if (given.value().isEmpty()) {
            return CompletableFuture.completedFuture(given.isGiven() ? GroupEnd.REMOVED : TaggedFields.NONE);
        }
        StartPosition until = given.value().get();
        try (MachineView view = groups.appliedState().openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            ConsumerKind.of(view, group).require(Ability.END, name);
            if (view.backfills(group.streamId()).stream()
                    .anyMatch(one -> one.groupId() == group.id() && !one.phase().isOver())) {
                throw HttpFailure.invalid(
                        "expected no 'until' while a backfill for the group is unfinished, because its rows would come after the end");
            }
            return ends.find(view.stream(group.streamId()).orElseThrow().name(), until)
                    .thenApply(offset -> new GroupEnd(offset, until).stored());
        }
    }

    private MatchingEvents count(String group, GroupSeeks.SeekResult seek, BooleanSupplier timeOver) {
        try (StreamScan scan = search.scanForGroup(group, timeOver)) {
            SeekPreview found = SeekPreview.of(
                    scan,
                    GroupCommandExecutor.named(scan.view(), group),
                    scan.stream().stored(seek.to()),
                    seek.until().stream().map(scan.stream()::stored).findFirst().orElse(Long.MAX_VALUE));
            return new MatchingEvents(found.events(), found.again(), found.skipped(), found.exact());
        }
    }

    private static Reply<Sought> sought(GroupSeeks.SeekResult result, Optional<MatchingEvents> matching) {
        Optional<Long> moved = Optional.of(result.moved()).filter(events -> events != result.to() - result.from());
        return Reply.ok(new Sought(
                        result.from(),
                        result.to(),
                        moved,
                        result.events(),
                        result.until().stream().boxed().findFirst(),
                        matching,
                        result.warnings()))
                .withLogIndex(result.logIndex());
    }

    private static Reply<AcceptedLosses> accepted(GroupWriter.Updated updated) {
        return Reply.ok(new AcceptedLosses(updated.group().losses().atMost())).withLogIndex(updated.logIndex());
    }
}
