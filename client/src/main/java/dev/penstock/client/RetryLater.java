package dev.penstock.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A handler throws this to get its message again after a time, without using up a delivery. It also counts as the cause of another exception.
 */
public class RetryLater extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Without this, a handler that is always told to wait no time would be called as fast as the cluster can deliver. */
    private static final long MIN_SECONDS = 1;

    /** The cluster takes no longer delay. */
    private static final long MAX_SECONDS = 12 * 3_600;

    private final Duration delay;

    /** @param delay is rounded up to whole seconds, and kept between a second and 12 hours */
    public RetryLater(Duration delay) {
        this(delay, "");
    }

    /** @param reason becomes the last error of the message */
    public RetryLater(Duration delay, String reason) {
        this(delay, reason, null);
    }

    public RetryLater(Duration delay, String reason, @Nullable Throwable cause) {
        super(reason, cause);
        long seconds = Math.min(delay.getSeconds(), MAX_SECONDS) + (delay.getNano() > 0 ? 1 : 0);
        this.delay = Duration.ofSeconds(Math.clamp(seconds, MIN_SECONDS, MAX_SECONDS));
    }

    /** Whether a handler that throws this gets its message again later, and so has not failed. An {@link Around} that counts errors can ask. */
    public static boolean isRequestedBy(Throwable thrown) {
        return FailedDelivery.verdictIn(thrown) instanceof RetryLater;
    }

    public final Duration delay() {
        return delay;
    }
}
