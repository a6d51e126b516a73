package dev.penstock.replicator.postgres.slot;

import dev.penstock.base.pacing.ExponentialBackoff;
import java.util.concurrent.TimeUnit;

/**
 * Time limit for the creation of a slot, after which the status names the open transactions that it waits for. Grows
 * with each attempt, because a new attempt waits for all transactions open by then: with a fixed limit it might never
 * succeed. One thread.
 */
public final class CreationLimit {

    private static final ExponentialBackoff LIMITS = ExponentialBackoff.doubling(10_000, TimeUnit.HOURS.toMillis(6));

    private int attempts;

    int nextSeconds() {
        return (int) TimeUnit.MILLISECONDS.toSeconds(LIMITS.delayMillis(++attempts));
    }
}
