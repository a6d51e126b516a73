package dev.penstock.broker.features.groups.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;
import static dev.penstock.broker.features.groups.api.GroupApi.action;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.groups.GroupSeeks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.groups.LossService;
import dev.penstock.broker.features.groups.inspect.SeekPreview;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The routes with which an operator moves a group, or deals with its failed and lost messages. Thread-safe. */
record RepairApi(GroupService groups, LossService losses, EventSearch search, ReaderPool readers) {

    record SeekGroupRequest(
            @As(StartPositions.class) StartPosition to,

            @Doc("Returns the new position without moving the group.") @Default("false")
            boolean dryRun) {}

    record Sought(
            @As(Codecs.Offset.class) long from,
            @As(Codecs.Offset.class) long to,

            @Doc("The number of events from `from` to `to`, only if a restore has made the offsets jump between them.")
            Optional<Long> moved,

            @Doc("The number of events from `to` to the end, before any filter.")
            long events,

            Optional<MatchingEvents> matching,

            @Doc("Sentences about the gaps that the group has before it.") @JsonInclude(NON_EMPTY)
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

    record DiscardMessageRequest(
            @Doc("The offset of a message that is `in_flight`, `delayed`, `ready` or `dying`.") @As(Codecs.Offset.class)
            long offset) {}

    record Discarded(int discarded) {}

    record AcceptedLosses(
            @Doc("An upper bound of the messages that the group has lost in all.")
            long accepted) {}

    List<Route> routes() {
        return List.of(
                action("seek")
                        .named("seekGroup", "Move a group to another position. Earlier receipts become invalid.")
                        .body(SeekGroupRequest.class)
                        .returns(200, Sought.class, "The old and the new position.")
                        .fails(OFFSET_OUT_OF_RANGE, OFFSET_TRIMMED, OFFSET_ABANDONED)
                        .handle(call -> seek(call.parameters().group(), call.body()))
                        .onLeader(Repeat.NEVER),
                action("retry-now")
                        .named("retryGroupNow", "End the delays of the messages that wait after a failed delivery.")
                        .body(RetryNow.RetryRequest.class)
                        .returns(200, RetryNow.RetriedMessages.class, "The messages can be delivered.")
                        .fails(UPGRADE_UNFINISHED, OFFSET_ABANDONED)
                        .handle(call -> groups.retries()
                                .retryNow(call.parameters().group(), call.body().only())
                                .thenApply(RetryNow::reply))
                        .onLeader(Repeat.NEVER),
                action("discard")
                        .named(
                                "discardMessage",
                                "Remove one message from a group, without a receipt. The event stays in the stream.")
                        .body(DiscardMessageRequest.class)
                        .returns(200, Discarded.class, "Only a seek makes the group deliver the message again.")
                        .fails(NOT_FOUND, UPGRADE_UNFINISHED, OFFSET_ABANDONED)
                        .handle(call -> groups.discards()
                                .discard(call.parameters().group(), call.body().offset())
                                .thenApply(Reply.ok(new Discarded(1))::withLogIndex))
                        .onLeader(Repeat.NEVER),
                action("accept-loss")
                        .named(
                                "acceptLoss",
                                "End the alert `messages_lost` of a group, until it loses another message.")
                        .returns(200, AcceptedLosses.class, "The loss is accepted.")
                        .fails(UPGRADE_UNFINISHED)
                        .handle(call -> losses.accept(call.parameters().group()).thenApply(RepairApi::accepted))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<Sought>> seek(String group, SeekGroupRequest request) {
        return groups.seek(group, request.to(), request.dryRun())
                .thenCompose(result -> request.dryRun()
                        ? readers.search(timeOver -> sought(result, Optional.of(count(group, result.to(), timeOver))))
                        : sought(result, Optional.empty()).now());
    }

    private MatchingEvents count(String group, long to, BooleanSupplier timeOver) {
        try (StreamScan scan = search.scanForGroup(group, timeOver)) {
            SeekPreview found = SeekPreview.of(
                    scan,
                    GroupCommandExecutor.named(scan.view(), group),
                    scan.stream().stored(to));
            return new MatchingEvents(found.events(), found.again(), found.skipped(), found.exact());
        }
    }

    private static Reply<Sought> sought(GroupSeeks.SeekResult result, Optional<MatchingEvents> matching) {
        Optional<Long> moved = Optional.of(result.moved()).filter(events -> events != result.to() - result.from());
        return Reply.ok(new Sought(result.from(), result.to(), moved, result.events(), matching, result.warnings()))
                .withLogIndex(result.logIndex());
    }

    private static Reply<AcceptedLosses> accepted(GroupWriter.Updated updated) {
        return Reply.ok(new AcceptedLosses(updated.group().losses().atMost())).withLogIndex(updated.logIndex());
    }
}
