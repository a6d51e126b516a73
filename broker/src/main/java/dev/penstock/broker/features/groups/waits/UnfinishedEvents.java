package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.text.DurationText;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.List;
import java.util.Optional;

/**
 * Finds the first event below an offset that a group has not finished. The read position alone does not tell, because it passes events
 * that the filter leaves out only while somebody receives. One thread, for one group.
 */
final class UnfinishedEvents {

    /** One call reads at most this many batches, because other waits share the thread. */
    private static final int MAX_BATCHES = 16;

    private final BatchCache batches;
    private long generation;
    private long planVersion;

    /** The filter selects no event from the read position up to here. */
    private long searchedTo;

    private boolean searching;

    UnfinishedEvents(BatchCache batches) {
        this.batches = batches;
    }

    /** Returns whether the last call has stopped only because of its limit. */
    boolean isSearching() {
        return searching;
    }

    /** Describes the event in words that any key may see. */
    Optional<String> first(MachineView view, GroupState group, GroupFilter filter, long end) {
        searching = false;
        return unsettled(view, group, end)
                .or(() -> unread(view, group, filter, end))
                .map(event -> group.paused() ? "it is paused or disabled, and " + event : event);
    }

    private static Optional<String> unsettled(MachineView view, GroupState group, long end) {
        long lowest = view.lowWatermark(group);
        if (lowest < Math.min(end, group.readPosition())) {
            return described(
                    view,
                    group,
                    lowest,
                    view.unsettled(group, lowest).map(UnfinishedEvents::state).orElse("waits for its delivery"));
        }
        List<DeadLetter> redriven = view.deadLetters().redriven(group, 0, FailedEvents.MAX_READ);
        return redriven.stream()
                .filter(dead -> dead.offset() < end || redriven.size() == FailedEvents.MAX_READ)
                .findFirst()
                .flatMap(dead ->
                        described(view, group, dead.offset(), "was a dead letter, and is not acknowledged yet"));
    }

    private static String state(UnsettledMessage message) {
        return switch (message.state()) {
            case LEASED -> "is in flight";
            case DELAYED -> message.deliveries() > 0 ? "has failed, and waits for a retry" : "is delayed";
            case READY -> "waits for its delivery";
            case EXHAUSTED -> "has failed for the last time";
        };
    }

    private Optional<String> unread(MachineView view, GroupState group, GroupFilter filter, long end) {
        if (generation != group.generation() || planVersion != group.planVersion()) {
            generation = group.generation();
            planVersion = group.planVersion();
            searchedTo = 0;
        }
        long earliest = view.stream(group.streamId()).orElseThrow().earliest();
        searchedTo = Math.max(searchedTo, Math.max(group.readPosition(), earliest));
        for (int read = 0; searchedTo < end; read++) {
            if (read == MAX_BATCHES) {
                searching = true;
                return described(view, group, searchedTo, "has not been read yet");
            }
            LogBatch batch = batches.at(view, group.streamId(), searchedTo).orElseThrow();
            boolean[] subjects = filter.subjects(batch);
            for (; searchedTo < Math.min(end, batch.endOffset()); searchedTo++) {
                if (filter.matches(subjects, batch, Math.toIntExact(searchedTo - batch.baseOffset()))) {
                    return described(view, group, searchedTo, undelivered(view, group));
                }
            }
        }
        return Optional.empty();
    }

    private static String undelivered(MachineView view, GroupState group) {
        String state = ConsumerKind.of(view, group).can(Ability.RECEIVE)
                ? "has not been received by any consumer"
                : "has not reached the destination";
        long delayMillis = group.config().delayMillis();
        return delayMillis == 0
                ? state
                : state + "; the group delays each event by " + DurationText.ofMillis(delayMillis);
    }

    private static Optional<String> described(MachineView view, GroupState group, long offset, String state) {
        return Optional.of("the event at offset "
                + Offsets.format(view.numbering(group.streamId()).shown(offset)) + " " + state);
    }
}
