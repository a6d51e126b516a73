package dev.penstock.broker.engine.sinks;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.sinks.Outcome;
import java.util.concurrent.TimeUnit;

/**
 * Says how many batches a destination gets at a time, and whether it is left alone. The window halves while the destination
 * is overloaded or always fails, and grows with each success, so an outage uses up the deliveries of few messages.
 *
 * @param failures the number of failures in a row
 * @param pauses the number of pauses in a row
 */
record SendWindow(int size, int failures, int pauses, long pausedUntilMillis) {

    /** A destination that fails only for some events does not fail this often in a row. */
    private static final int ALWAYS = 10;

    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(250, 30_000);
    private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

    static SendWindow full(int concurrency) {
        return new SendWindow(concurrency, 0, 0, Long.MIN_VALUE);
    }

    static boolean asksToWait(Outcome outcome) {
        return outcome.retryAfterMillis() > 0
                || outcome.response().filter(got -> got.status() == 429).isPresent();
    }

    boolean isPaused(long nowMillis) {
        return nowMillis < pausedUntilMillis;
    }

    /** Returns 0 if there is no pause. */
    long pausedUntilWallMillis(Now now) {
        return isPaused(now.millis()) ? now.wallMillis() + pausedUntilMillis - now.millis() : 0;
    }

    /** Keeps the window, because the destination has not yet shown that it works. */
    SendWindow unpaused() {
        return new SendWindow(size, failures, 0, Long.MIN_VALUE);
    }

    SendWindow halved() {
        return new SendWindow(Math.max(1, size / 2), failures, pauses, pausedUntilMillis);
    }

    SendWindow succeeded(int concurrency) {
        return new SendWindow(Math.min(concurrency, size + 1), 0, 0, pausedUntilMillis);
    }

    /** @param overloaded whether this failure alone shows that the destination has too much to do */
    SendWindow failed(boolean overloaded, long retryAfterMillis, long nowMillis) {
        // A batch that ends during a pause was sent before it, and so says nothing new.
        if (isPaused(nowMillis) || (!overloaded && failures + 1 < ALWAYS)) {
            return new SendWindow(size, failures + 1, pauses, pausedUntilMillis);
        }
        long asked = Math.min(HOUR_MILLIS, retryAfterMillis);
        if (size > 1 && asked == 0) {
            return new SendWindow(size / 2, failures + 1, pauses, pausedUntilMillis);
        }
        long pause = Math.max(asked, BACKOFF.delayMillis(pauses + 1));
        return new SendWindow(Math.max(1, size / 2), failures + 1, pauses + 1, nowMillis + pause);
    }
}
