package dev.penstock.broker.webhooks;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * How many requests an endpoint gets at a time, and whether it is left alone. It halves while the endpoint is overloaded or
 * fails always, and grows by each success. So an outage uses up the deliveries of few messages. Immutable.
 *
 * @param window most requests at a time
 * @param failures in a row
 * @param pauses in a row
 * @param pausedUntilMillis no request before
 */
record EndpointPace(int window, int failures, int pauses, long pausedUntilMillis) {

    /** An endpoint that fails for some events only does not fail so often in a row. */
    private static final int ALWAYS = 10;

    private static final long FIRST_PAUSE_MILLIS = 250;
    private static final long MAX_PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(30);

    /** Longest pause that an endpoint can ask for. */
    private static final long MAX_ASKED_MILLIS = TimeUnit.HOURS.toMillis(1);

    static EndpointPace full(int concurrency) {
        return new EndpointPace(concurrency, 0, 0, Long.MIN_VALUE);
    }

    boolean isPaused(long nowMillis) {
        return nowMillis < pausedUntilMillis;
    }

    /** Keeps the window, because the endpoint has not yet shown that it works. */
    EndpointPace unpaused() {
        return new EndpointPace(window, failures, 0, Long.MIN_VALUE);
    }

    EndpointPace succeeded(int concurrency) {
        return new EndpointPace(Math.min(concurrency, window + 1), 0, 0, pausedUntilMillis);
    }

    /**
     * @param overloaded whether this failure alone says that the endpoint has too much to do
     * @param retryAfterMillis of the response
     */
    EndpointPace failed(boolean overloaded, OptionalLong retryAfterMillis, long nowMillis) {
        // While it is paused, only requests from before end.
        if (isPaused(nowMillis) || (!overloaded && failures + 1 < ALWAYS)) {
            return new EndpointPace(window, failures + 1, pauses, pausedUntilMillis);
        }
        long asked = Math.min(MAX_ASKED_MILLIS, retryAfterMillis.orElse(0));
        if (window > 1 && asked == 0) {
            return new EndpointPace(window / 2, failures + 1, pauses, pausedUntilMillis);
        }
        long pause = Math.max(asked, Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(pauses, 10)));
        return new EndpointPace(
                Math.max(1, window / 2), failures + 1, pauses + 1, Math.max(pausedUntilMillis, nowMillis + pause));
    }
}
