package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.broker.features.deadletters.DiscardPlan;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The route that removes messages from a group without their receipts. Thread-safe. */
record DiscardApi(GroupService groups, ReaderPool readers) {

    /** A discard by a filter reads the group's whole backlog. */
    private static final long PLAN_MILLIS = Duration.ofMinutes(30).toMillis();

    record DiscardMessageRequest(
            @Doc(
                    "The offset of a message that is `in_flight`, `delayed`, `ready` or `dying`. It excludes the other members.")
            @As(Codecs.Offset.class)
            Optional<Long> offset,

            @Doc("Removes the group's events that this filter selects too.") @As(FilterMembers.class)
            Optional<EventFilter> filter,

            @Doc("Removes only the events from this position on.") @As(StartPositions.class)
            Optional<StartPosition> start,

            @Doc("Removes only the events before this position. By default the range ends with what is stored now.")
            @As(StartPositions.class)
            Optional<StartPosition> until,

            @Doc("Counts the messages, and changes nothing.") @Default("false")
            boolean dryRun) {

        boolean isOfMany() {
            return filter.filter(given -> !given.equals(EventFilter.ALL)).isPresent()
                    || start.isPresent()
                    || until.isPresent();
        }
    }

    record Discarded(
            @Doc("The number of messages that were removed, or that a dry run has found.")
            int discarded,

            @Doc("The number of further ones that consumers have. They are removed if they are not acknowledged.")
            Optional<Long> inFlight,

            @Doc("The offset after the range. A request with this end removes no event that has arrived since.")
            @As(Codecs.Offset.class)
            Optional<Long> until,

            @Doc("Sentences about what the consumer is left with.") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<String> warnings) {}

    Route route() {
        return GroupApi.action("discard")
                .named("discardMessage", """
                        Remove one message from a group without a receipt, or all that a filter and a range select. \
                        The events stay in the stream. A repeated request gets 404 for an `offset`, and is safe if \
                        its `until` is an offset.""")
                .body(DiscardMessageRequest.class)
                .returns(200, Discarded.class, "Only a seek or a replay makes the group deliver the messages again.")
                .fails(
                        ErrorCode.NOT_FOUND,
                        ErrorCode.OFFSET_ABANDONED,
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        ErrorCode.OFFSET_TRIMMED,
                        ErrorCode.SOURCE_UNAVAILABLE,
                        ErrorCode.UPGRADE_UNFINISHED)
                .handle(call -> discard(call.parameters().group(), call.body()))
                .onLeader(Route.Repeat.NEVER)
                .waiting(_ -> PLAN_MILLIS);
    }

    private CompletableFuture<Reply<Discarded>> discard(String group, DiscardMessageRequest request) {
        if (request.offset.isPresent() == request.isOfMany()) {
            throw HttpFailure.invalid(
                    request.offset.isPresent()
                            ? "expected no 'filter', 'start' or 'until' with 'offset', which names one message"
                            : "'offset' is missing; to discard many messages, give at least one of 'filter', 'start' and 'until'");
        }
        if (request.offset.isEmpty()) {
            return discardMany(group, request);
        }
        if (request.dryRun) {
            throw HttpFailure.invalid("expected no 'dry_run' with 'offset', which names one message");
        }
        Discarded one = new Discarded(1, Optional.empty(), Optional.empty(), List.of());
        return groups.discards().discard(group, request.offset.get()).thenApply(Reply.ok(one)::withLogIndex);
    }

    private CompletableFuture<Reply<Discarded>> discardMany(String group, DiscardMessageRequest request) {
        EventFilter filter = request.filter.orElse(EventFilter.ALL);
        StartPosition start = request.start.orElseGet(StartPosition.Earliest::new);
        // The end is fixed first, because the check and the count may have to wait.
        StartPosition until = request.until
                .filter(given -> !(given instanceof StartPosition.Latest))
                .orElseGet(() -> presentEnd(group));
        return groups.checkChoice(group, filter)
                .thenCompose(_ -> readers.search(_ -> groups.discards().plan(group, start, until, filter)))
                .thenCompose(plan -> request.dryRun
                        ? CompletableFuture.completedFuture(reply(plan))
                        : groups.discards().discard(plan).thenApply(reply(plan)::withLogIndex));
    }

    private StartPosition presentEnd(String group) {
        try (MachineView view = groups.appliedState().openView()) {
            StreamState stream = view.stream(
                            GroupCommandExecutor.named(view, group).streamId())
                    .orElseThrow();
            return new StartPosition.AtOffset(stream.shown(stream.end()));
        }
    }

    private static Reply<Discarded> reply(DiscardPlan plan) {
        return Reply.ok(new Discarded(
                Math.clamp(plan.waiting(), 0, Integer.MAX_VALUE),
                Optional.of(plan.inFlight()),
                Optional.of(plan.until()),
                plan.warnings()));
    }
}
