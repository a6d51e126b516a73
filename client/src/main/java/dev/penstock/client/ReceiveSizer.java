package dev.penstock.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Sizes a consumer's receives by the time that its handlers have taken of late. Thread-safe. */
final class ReceiveSizer {

    /** A receive asks for the work of this time, which is ten round trips to a distant cluster. */
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Handlers that finish this many messages in that time wait for the cluster longer than they work. */
    private static final int INSTANT_MESSAGES = 10_000;

    private static final int SAMPLES = 32;

    /** The slowest of this many samples is left out, so that a rare slow message does not shrink the receives. */
    private static final int SAMPLES_PER_OUTLIER = 16;

    /** Each handled message vouches for this many, because the first few say little about the rest. */
    private static final int GROWTH = 10;

    private static final int MIN_CREDIT = 2;

    /** A node closes a socket that has more receives without a response. */
    private static final int MAX_CREDIT = 4;

    private final long[] samples = new long[SAMPLES];
    private long count;

    synchronized void handled(long nanos) {
        samples[(int) (count++ % SAMPLES)] = nanos;
    }

    /**
     * @param free handlers without a message
     * @param working handlers that are free or will be soon
     */
    synchronized int size(int free, int working, int batch) {
        return (int) Math.min(batch, Math.max(Math.max(1, free), capacity(working)));
    }

    /**
     * Returns how many receives may be in flight or wait for the handlers. Further ones make up for the size that a node
     * allows a receive, but not for a smaller batch that the user has chosen.
     */
    synchronized int credit(int working, int batch) {
        long receives = batch < ConsumeOptions.MAX_BATCH ? 0 : MIN_CREDIT * capacity(working) / batch;
        return (int) Math.max(MIN_CREDIT, Math.min(MAX_CREDIT, receives));
    }

    private long capacity(int working) {
        return Math.min(working * rounds(), GROWTH * count);
    }

    /** Returns whether messages may wait for a handler. */
    synchronized boolean isQuick() {
        return rounds() > 1;
    }

    synchronized boolean isInstant(int working) {
        return working * rounds() >= INSTANT_MESSAGES;
    }

    /** The number of messages that one handler finishes in the time of a receive. */
    private long rounds() {
        long[] sorted = Arrays.copyOf(samples, (int) Math.min(count, SAMPLES));
        Arrays.sort(sorted);
        int kept = sorted.length == 1 ? 1 : sorted.length * (SAMPLES_PER_OUTLIER - 1) / SAMPLES_PER_OUTLIER;
        return kept == 0
                ? 0
                : WORK_NANOS / Math.max(1, Arrays.stream(sorted, 0, kept).sum() / kept);
    }
}
