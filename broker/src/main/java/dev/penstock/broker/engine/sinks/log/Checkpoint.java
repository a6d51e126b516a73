package dev.penstock.broker.engine.sinks.log;

import java.util.List;
import java.util.Optional;

/**
 * What a sink has finished, and wants stored in its group.
 *
 * @param position the stored offset below which all events are finished
 * @param skipped the events below the position that an operator has skipped
 * @param redriven the messages of the redriven dead letters that are finished
 * @param dead becomes a dead letter; it is the event at the position, or a redriven one
 */
public record Checkpoint(
        int groupId,
        long generation,
        long position,
        List<ReadPlan.Skip> skipped,
        List<Long> redriven,
        Optional<Dead> dead,
        Optional<Confirmed> confirmed) {
    /** The offset after the last event that the destination has confirmed, and the sink's {@link Writing#place} as it was then. */
    public record Confirmed(long next, long place) {}

    /** @param kind a constant of {@link DeadLetter} */
    public record Dead(long message, String kind, String error, int deliveries) {}
}
