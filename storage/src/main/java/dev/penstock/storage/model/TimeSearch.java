package dev.penstock.storage.model;

import java.util.OptionalLong;

/**
 * Finds what a time means among the events of a stream, in a log and in an archive alike. It is shown the events in order. One thread, one use.
 *
 * <p>Only commit times decide which changes lie before a time. An event {@linkplain EventBatch.Columns#hasCommitTime without one} may have been
 * read long after the commits that follow it, so it counts as of its own time or of the next commit, whichever is earlier. The largest times
 * that batches, trims and the descriptions of an archive record include such events. So they tell where a search begins, but not where it ends.
 */
public final class TimeSearch {

    /** Concurrent transactions take their commit times in another order than they reach the WAL. */
    public static final long DISORDER_MICROS = 1_000_000;

    private static final long NONE = -1;

    private final long micros;
    private long first = NONE;
    private long commit = NONE;

    public TimeSearch(long micros) {
        this.micros = micros;
    }

    /**
     * Returns a time that no event before a commit has passed.
     *
     * @param recordedMicros the largest time of these events
     */
    public static long latestBefore(long commitMicros, long recordedMicros) {
        return Math.min(recordedMicros, commitMicros + DISORDER_MICROS);
    }

    /** Takes the next event, and returns true if the search ends with it. */
    public boolean endsWith(long offset, EventBatch.Columns columns, int i) {
        boolean isLateEnough = columns.commitMicros(i) >= micros;
        if (isLateEnough && first == NONE) {
            first = offset;
        }
        if (columns.hasCommitTime(i)) {
            first = isLateEnough ? first : NONE;
            commit = isLateEnough ? offset : NONE;
        }
        return commit != NONE;
    }

    /** Returns the offset of the first event at the time or later. Until the search has ended, an earlier commit can still move it. */
    public OptionalLong first() {
        return first == NONE ? OptionalLong.empty() : OptionalLong.of(first);
    }

    /** Returns the offset of the first event that was committed at the time or later, once the search has ended. */
    public OptionalLong commit() {
        return commit == NONE ? OptionalLong.empty() : OptionalLong.of(commit);
    }
}
