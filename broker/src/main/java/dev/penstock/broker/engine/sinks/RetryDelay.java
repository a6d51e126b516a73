package dev.penstock.broker.engine.sinks;

import dev.penstock.base.pacing.ExponentialBackoff;
import java.util.concurrent.TimeUnit;

/** Computes how long a message of a webhook stays hidden after a failed delivery. */
final class RetryDelay {

    /** The longest delay of a message that an endpoint can ask for. */
    static final long MAX_RETRY_AFTER_MILLIS = TimeUnit.HOURS.toMillis(12);

    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(1_000, TimeUnit.HOURS.toMillis(1));

    private RetryDelay() {}

    /**
     * Returns the webhook's own backoff, or the delay that the endpoint has asked for if that is longer.
     *
     * @param random a number from 0 to 1, for the jitter
     */
    static long millis(int deliveries, long retryAfterMillis, double random) {
        return Math.max(BACKOFF.jitteredDelayMillis(deliveries, random), requestedMillis(retryAfterMillis));
    }

    static long requestedMillis(long retryAfterMillis) {
        return Math.min(MAX_RETRY_AFTER_MILLIS, retryAfterMillis);
    }
}
