package dev.penstock.broker.engine.delivery;

import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.LaterChanges;
import dev.penstock.broker.engine.events.RecentEvents;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.ResponseForm;
import dev.penstock.broker.engine.events.SearchHints;
import dev.penstock.broker.engine.events.SharedMetadata;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.MessageVerdicts;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the events of granted messages. Thread-safe; blocks on the store. */
final class MessageReader {

    private final AppliedState state;
    private final BatchCache batches;
    private final BlockingTruncate truncates;
    private final StoredTransforms transforms = new StoredTransforms();
    private final RecentEvents recent = new RecentEvents();
    private final SearchHints hints = new SearchHints();

    MessageReader(AppliedState state, BatchCache batches, BlockingTruncate truncates) {
        this.truncates = truncates;
        this.state = state;
        this.batches = batches;
    }

    private interface Renderer {
        RenderedEvent render(GroupEvent event, @Nullable SharedMetadata shared);
    }

    /** What became of one granted message. */
    sealed interface Read {}

    /** @param origin origin of a dead letter that came from another group */
    record Evaluated(
            RenderedEvent event,
            Optional<DeliveredMessage.DeadLetterOrigin> origin,
            KeyOrder order,
            boolean mayHaveExpired,
            boolean isReplay)
            implements Read {}

    /** The event was trimmed since it was granted, it was redriven and has left the group, or a repeated attempt has lost its lease. */
    record Missing() implements Read {}

    /** The transform has made the messages so large that the response has no room for this one. */
    record Surplus() implements Read {}

    /**
     * The group's filter or transform fails on the event, or it is a {@link BlockingTruncate}.
     *
     * @param reason that of its dead letter
     * @param unsent the value that the filter has lacked
     */
    record Failed(String reason, String error, Optional<UnsentValue> unsent) implements Read {}

    /** A message that the present filter does not select, or whose event an operator has discarded. */
    record Excluded() implements Read {}

    /** An update in whose place the group gets a later change. See {@link LaterChanges}. */
    record Superseded() implements Read {}

    /** An update that the group may pass over, once the log has the later change. */
    record Waiting() implements Read {}

    /** A message of an ordered group that must not overtake a {@link Waiting} one, which a new transform could let through. */
    record HeldBack() implements Read {}

    /**
     * The events of the granted messages, which must all be stored unless they are {@link Missing}.
     *
     * @param followerIndex see {@link ReceiveRequest}
     * @param maxBytes of the messages together; one always fits
     */
    List<Read> readAll(GroupState group, GrantRuns runs, GroupFilter filter, long followerIndex, long maxBytes) {
        long[] offsets = runs.granted().offsets();
        try (MachineView view = state.openView()) {
            StreamState stream = streamOf(view, group);
            List<Read> events = new ArrayList<>(offsets.length);
            Renderer renderer = renderer(
                    view, group, Arrays.stream(offsets).anyMatch(ReplayedOffset::isReplayed) ? -1 : followerIndex);
            Function<GroupEvent, KeyOrder> orders = orders(group);
            long bytes = 0;
            SharedMetadata shared = null;
            BatchCache.Walk walk = batches.walk(view, group);
            LaterChanges later = new LaterChanges(state, view, batches, group, filter, hints);
            Set<Long> waitingKeys = new HashSet<>();
            for (long offset : offsets) {
                if (runs.form() != ResponseForm.PLAIN && !runs.continuesAt(events.size())) {
                    shared = new SharedMetadata(runs.form());
                }
                int deliveries = runs.granted().deliveries()[events.size()];
                if (deliveries == 0) {
                    events.add(new Missing());
                    continue;
                }
                Optional<GroupEvent> event = offset < stream.earliest() ? Optional.empty() : walk.event(offset);
                if (event.isEmpty() && offset >= stream.earliest() && !RedrivenOffset.isAboveLog(offset)) {
                    throw new IllegalStateException(
                            "expected offset " + offset + " of stream '" + stream.name() + "' to be stored");
                }
                Read read = event.isEmpty()
                        ? new Missing()
                        : evaluated(
                                renderer,
                                later,
                                event.get(),
                                shared,
                                MessageVerdicts.of(view, group, filter, event.get(), offset),
                                origin(view, group, event.get()),
                                orders.apply(event.get()),
                                deliveries > 1 && view.mayHaveExpired(group, offset),
                                ReplayedOffset.isReplayed(offset)
                                        || event.get()
                                                .deadLetter()
                                                .filter(DeadLetter::replayed)
                                                .isPresent());
                read = unlessGivenUp(view, group, read, offset, deliveries);
                if (read instanceof Waiting || (!waitingKeys.isEmpty() && read instanceof Evaluated)) {
                    read = inOrder(read, orders.apply(event.orElseThrow()), waitingKeys);
                }
                long more = read instanceof Evaluated message ? message.event().body().length : 0;
                if (bytes > 0 && bytes + more > maxBytes) {
                    events.addAll(Collections.nCopies(offsets.length - events.size(), new Surplus()));
                    break;
                }
                bytes += more;
                events.add(read);
            }
            return events;
        }
    }

    /** Holds back a message that follows a waiting one of its key, and notes the keys of both. In an unordered group no message has keys. */
    private static Read inOrder(Read read, KeyOrder order, Set<Long> waitingKeys) {
        List<Long> keys = Arrays.stream(order.keys()).boxed().toList();
        if (!(read instanceof Waiting) && !order.isBarrier() && Collections.disjoint(waitingKeys, keys)) {
            return read;
        }
        waitingKeys.addAll(keys);
        return read instanceof Waiting ? read : new HeldBack();
    }

    private Read unlessGivenUp(MachineView view, GroupState group, Read read, long offset, int delivery) {
        if (!(read instanceof Evaluated message) || message.event().action() != Action.TRUNCATE) {
            return read;
        }
        return truncates
                .giveUp(view, group, offset, delivery, message.isReplay())
                .<Read>map(error -> new Failed(DeadLetter.REJECTED, error, Optional.empty()))
                .orElse(read);
    }

    private static StreamState streamOf(MachineView view, GroupState group) {
        return view.stream(group.streamId())
                .orElseThrow(() -> new IllegalStateException("expected stream " + group.streamId() + " of a grant"));
    }

    private static Function<GroupEvent, KeyOrder> orders(GroupState group) {
        if (group.config().ordering() != GroupConfig.Ordering.KEY) {
            return event -> KeyOrder.NONE;
        }
        EventOrders orders = EventOrders.of(group);
        Map<Long, long[]> subjectsOfBatch = new HashMap<>();
        return event -> event.deadLetter()
                .map(DeadLetter::order)
                .orElseGet(() -> orders.at(
                        event.batch(),
                        event.index(),
                        subjectsOfBatch.computeIfAbsent(
                                event.batch().baseOffset(), base -> EventOrders.subjects(event.batch()))));
    }

    /**
     * Leaves to the follower the events that it has, if no transform applies: only the leader can act on a failing one. A follower would look
     * for a replayed event in the group's stream, which may have lost it.
     */
    private Renderer renderer(MachineView view, GroupState group, long followerIndex) {
        EventRenderer renderer = EventRenderer.forGroup(view, group, transforms);
        if (followerIndex < group.generation()
                || !transforms.of(group).isNone()
                || transforms.removals(group).isPresent()
                || UnmatchedRows.areHidden(group.config())) {
            return (event, shared) -> renderer.render(event, shared, recent);
        }
        return (event, shared) -> event.deadLetter().isEmpty() && event.batch().logIndex() <= followerIndex
                ? EventRenderer.metadata(event)
                : renderer.render(event, null, recent);
    }

    /** Returns whether the group's messages take a time to make that the size of their events does not bound. */
    boolean isShaped(GroupState group) {
        return transforms.of(group).isShaped();
    }

    /** Returns the size of the events at {@code offsets} without their envelopes. Reads only the index of their batches. */
    long bodyBytes(GroupState group, long[] offsets) {
        try (MachineView view = state.openView()) {
            long earliest =
                    view.stream(group.streamId()).map(StreamState::earliest).orElse(0L);
            return Arrays.stream(offsets)
                    .filter(offset -> offset >= earliest)
                    .map(offset -> batches.event(view, group, offset)
                            .map(GroupEvent::valueBytes)
                            .orElse(0))
                    .sum();
        }
    }

    private static Optional<DeliveredMessage.DeadLetterOrigin> origin(
            MachineView view, GroupState group, GroupEvent event) {
        return event.deadLetter()
                .filter(deadLetter -> deadLetter.origin() != group.id())
                .map(deadLetter -> new DeliveredMessage.DeadLetterOrigin(view.group(deadLetter.origin()), deadLetter));
    }

    private static Read evaluated(
            Renderer renderer,
            LaterChanges later,
            GroupEvent event,
            @Nullable SharedMetadata shared,
            FilterResult result,
            Optional<DeliveredMessage.DeadLetterOrigin> origin,
            KeyOrder order,
            boolean mayHaveExpired,
            boolean isReplay) {
        try {
            return switch (result.verdict()) {
                case MATCHES -> new Evaluated(renderer.render(event, shared), origin, order, mayHaveExpired, isReplay);
                case DOES_NOT_MATCH -> new Excluded();
                case FAILED -> new Failed(DeadLetter.FILTER_FAILED, result.reason(), result.unsent());
            };
        } catch (TransformFailed failed) {
            return switch (failed.lacksValue() ? later.of(event, isReplay) : LaterChanges.Verdict.DEAD_LETTER) {
                case PASS_OVER -> new Superseded();
                case WAIT -> new Waiting();
                case DEAD_LETTER -> new Failed(DeadLetter.TRANSFORM_FAILED, failed.reason(), Optional.empty());
            };
        }
    }
}
