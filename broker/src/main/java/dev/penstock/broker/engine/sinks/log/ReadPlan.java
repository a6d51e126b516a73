package dev.penstock.broker.engine.sinks.log;

import java.util.List;

/**
 * Says what a sink reads in one run. A run ends with each failure, and the next one begins at the first event that is not confirmed.
 *
 * <p>Here and in the rest of this package a message is the stored offset of an event, or the {@link RedrivenOffset} of a dead letter.
 *
 * @param run the number of the run
 * @param redrives whether the run has one batch of redriven dead letters, in place of the log
 * @param from the sink has finished all events below this stored offset
 * @param boundary a batch ends before this message, so that the events before a refused one are written without it
 * @param stop the run ends before this stored offset, even within a transaction
 */
public record ReadPlan(long run, boolean redrives, long from, long boundary, long stop, List<Skip> skips) {

    /** Stands for no boundary or no stop. */
    public static final long NONE = Long.MAX_VALUE;

    /** An event that an operator has skipped, alone or with all that is not written of its transaction. */
    public record Skip(long message, boolean wholeTransaction) {}
}
