package dev.penstock.replicator.flow;

import java.util.concurrent.TimeUnit;

/**
 * The pauses of a source while consumers wait too long for the log. They also stop Postgres' decoding, once the socket is
 * full: docs/internals/decisions.md#a-source-yields-to-consumers. One thread.
 */
final class ReadPace {
    /** The source rests so many times as long as it has worked. Waits for changes count too. */
    private static final int REST_PER_WORK = 4;

    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A step may have waited for Postgres, which is no work. */
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A source that is further behind does not yield: the slot would keep ever more WAL. */
    private static final long MAX_LAG_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The slot is examined every five seconds, in which a busy server writes this much WAL. */
    private static final long LEAST_SAFE_WAL_BYTES = 256L << 20;

    private long owedNanos;
    private long lastEndedNanos;

    /** @param lastCommitMicros of the last stored event, by Postgres' clock */
    static boolean hasTime(long lastCommitMicros, long wallMillis) {
        return wallMillis - TimeUnit.MICROSECONDS.toMillis(lastCommitMicros) < MAX_LAG_MILLIS;
    }

    /**
     * False if the slot has used half of {@code max_slot_wal_keep_size}, or little of it is left.
     *
     * @param safeWalBytes -1 without a limit
     */
    static boolean hasWalToSpare(long safeWalBytes, long retainedWalBytes) {
        return safeWalBytes < 0 || safeWalBytes > Math.max(LEAST_SAFE_WAL_BYTES, retainedWalBytes);
    }

    /** Takes the times of a step; returns the pause after it, usually 0. */
    long pauseNanos(long beganNanos, long endedNanos, boolean delaysConsumers) {
        long before = owedNanos == 0 ? 0 : Math.max(0, owedNanos - (beganNanos - lastEndedNanos));
        owedNanos =
                delaysConsumers ? Math.min(LONGEST_PAUSE_NANOS, before + REST_PER_WORK * (endedNanos - beganNanos)) : 0;
        lastEndedNanos = endedNanos;
        return owedNanos < SHORTEST_PAUSE_NANOS ? 0 : owedNanos;
    }
}
