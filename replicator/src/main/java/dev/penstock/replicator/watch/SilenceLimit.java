package dev.penstock.replicator.watch;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.replicator.feed.SourceProbe.WalSender;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limit of a server's silence. Up to version 15 a server is silent while it decodes changes that nobody publishes, such
 * as a rewritten table; after a cut it would decode the same again, for ever. One thread.
 */
public final class SilenceLimit {

    private static final ExponentialBackoff LIMITS = ExponentialBackoff.doubling(20_000, 160_000);

    /** Age at which a server's state no longer proves that it is alive. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private int attempt = 1;

    /**
     * @param seen last state of the server, read on another connection
     * @param lastMessageNanos time of the server's last message on this connection
     */
    public long nanos(HealthWatch.@Nullable Seen seen, long lastMessageNanos, long nowNanos) {
        if (seen != null && seen.askedNanos() - lastMessageNanos > 0 && nowNanos - seen.askedNanos() <= FRESH_NANOS) {
            WalSender sender = seen.health().sender();
            if (sender.works()) {
                return Long.MAX_VALUE;
            }
            if (sender.pid() == 0) {
                return TimeUnit.MILLISECONDS.toNanos(LIMITS.initialMillis());
            }
        }
        return TimeUnit.MILLISECONDS.toNanos(LIMITS.delayMillis(attempt));
    }

    /** Doubles the limit for the next connection, in case the server was decoding. */
    public void exhausted() {
        attempt++;
    }

    /** Restores the usual limit after a message. */
    public void reset() {
        attempt = 1;
    }
}
