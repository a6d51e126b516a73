package dev.penstock.broker.webhooks;

import java.util.concurrent.TimeUnit;

/**
 * The size of the largest body with several events that an endpoint gets. It halves when the endpoint refuses a batch as
 * too large, and grows slowly again, because the endpoint's limit may have been raised. Immutable.
 *
 * @param sinceMillis time of the last change
 */
record BatchLimit(long bytes, long sinceMillis) {

    /** The default limit of nginx. */
    static final long MAX_BYTES = 1 << 20;

    static final BatchLimit FULL = new BatchLimit(MAX_BYTES, 0);

    /** Each time the limit grows beyond that of the endpoint, a round of requests is refused. */
    private static final long GROWS_AFTER_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** The endpoint has responded with 413 to a batch of this size. */
    BatchLimit refused(long bodyBytes, long nowMillis) {
        return new BatchLimit(Math.max(1, Math.min(bytes, bodyBytes / 2)), nowMillis);
    }

    BatchLimit accepted(long nowMillis) {
        return bytes == MAX_BYTES || nowMillis - sinceMillis < GROWS_AFTER_MILLIS
                ? this
                : new BatchLimit(Math.min(MAX_BYTES, 2 * bytes), nowMillis);
    }
}
