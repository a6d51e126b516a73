package dev.penstock.broker.engine.sinks.log;

import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.SinkEvent;
import java.util.List;
import java.util.Optional;

/**
 * What one read has found for a sink. It may have no events, and only move the position.
 *
 * @param messages the message of each event
 * @param superseded the messages of redriven dead letters that are settled without being written
 * @param unfit the next event, if it cannot be sent; the result has no events then
 */
public record ReadResult(
        List<SinkEvent> events,
        long[] messages,
        Sequence sequence,
        Rest rest,
        List<Long> superseded,
        Optional<Unfit> unfit) {

    /**
     * Describes the log after these events.
     *
     * @param position this result and those before it have all events of the sink below this stored offset
     * @param seenEnd the end of the stream at the time of the read
     * @param waitMillis when to read again even if the stream does not grow, or {@link #CAUGHT_UP}
     */
    public record Rest(long position, long seenEnd, long waitMillis) {
        public static final long CAUGHT_UP = Long.MAX_VALUE;
    }

    /**
     * @param event has no values
     * @param kind the reason that its dead letter would get
     * @param holds false if it becomes a dead letter at once, whatever the settings of the sink are
     */
    public record Unfit(long message, SinkEvent event, String kind, String error, boolean holds) {}

    /** Returns whether a transaction of the source goes on after these events. */
    public boolean leavesOpen() {
        return events.isEmpty() ? sequence.continues() : !sequence.endsTransaction(events.size() - 1);
    }
}
