package dev.penstock.replicator.postgres.slot;

import java.util.concurrent.TimeUnit;

/**
 * Time limit for the creation of a slot, after which the status names the open transactions that it waits for. Grows
 * with each attempt, because a new attempt waits for all transactions open by then: with a fixed limit it might never
 * succeed. One thread.
 */
public final class CreationLimit {

    private static final int FIRST_SECONDS = 10;
    private static final int LONGEST_SECONDS = (int) TimeUnit.HOURS.toSeconds(6);

    private int nextSeconds = FIRST_SECONDS;

    int nextSeconds() {
        int seconds = nextSeconds;
        nextSeconds = Math.min(LONGEST_SECONDS, nextSeconds * 2);
        return seconds;
    }
}
