package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.watch.HealthWatch;
import dev.penstock.replicator.watch.SilenceLimit;
import dev.penstock.storage.model.Lsn;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends standby status updates to the server, and gives up a silent server. One thread. */
final class StatusReporter {

    /** Time for which confirmations are collected. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Shortest interval of replies: a server that waits for one asks again after each. */
    private static final long RESPONSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Longest interval of status updates, whatever the server allows. */
    private static final long LONGEST_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Interval of requests to a silent server: only a write reveals that the other end of a connection died. It also
     * limits the delay of a commit that the walsender missed: see {@link ChangeFeed#sendStatus}.
     */
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ChangeFeed feed;
    private final FlushTracker flushed;
    private final SilenceLimit limit;
    private final long intervalNanos;
    private long reportedNanos;
    private boolean reported;
    private int unansweredPings;
    private long pingedNanos;

    StatusReporter(ChangeFeed feed, FlushTracker flushed, SilenceLimit limit, long walSenderTimeoutMillis) {
        this.feed = feed;
        this.flushed = flushed;
        this.limit = limit;
        this.intervalNanos =
                Math.min(LONGEST_INTERVAL_NANOS, TimeUnit.MILLISECONDS.toNanos(walSenderTimeoutMillis) / 3);
    }

    /**
     * @return true if a status was sent
     * @param written end of the received WAL
     * @param wanted true if the server requested a status
     * @param lastMessageNanos time of the server's last message
     * @param seen last state of the server, read on another connection
     */
    boolean report(Lsn written, boolean wanted, long lastMessageNanos, HealthWatch.@Nullable Seen seen, long nowNanos)
            throws SourceFault {
        long silence = nowNanos - lastMessageNanos;
        if (silence < PING_NANOS) {
            unansweredPings = 0;
        }
        long since = nowNanos - reportedNanos;
        boolean ping = nanosUntilPing(silence, nowNanos) <= 0;
        // The time in which this thread was busy or paused does not count against the server.
        long unansweredNanos = (unansweredPings + 1) * PING_NANOS;
        if (ping && unansweredNanos >= limit.nanos(seen, lastMessageNanos, nowNanos)) {
            limit.exhausted();
            throw new SourceFault.Retry(
                    "connection_lost",
                    "the server answered nothing for " + TimeUnit.NANOSECONDS.toSeconds(unansweredNanos)
                            + " s although it was asked every second");
        }
        if (!reported
                || ping
                || since >= intervalNanos
                || (flushed.moved() && since >= (wanted ? 0 : GATHER_NANOS))
                || (wanted && since >= RESPONSE_NANOS)) {
            Lsn lsn = flushed.toReport();
            feed.sendStatus(written, lsn, ping);
            flushed.confirmed(lsn);
            if (ping) {
                unansweredPings++;
                pingedNanos = nowNanos;
            }
            reported = true;
            reportedNanos = nowNanos;
            return true;
        }
        return false;
    }

    /** Time until the next status is due if nothing else happens. */
    long restNanos(boolean wanted, long lastMessageNanos, long nowNanos) {
        long since = nowNanos - reportedNanos;
        if (wanted || flushed.moved()) {
            return (wanted ? RESPONSE_NANOS : GATHER_NANOS) - since;
        }
        long silence = nowNanos - lastMessageNanos;
        return Math.min(intervalNanos - since, nanosUntilPing(silence, nowNanos));
    }

    /** Other status updates do not put a request off, because the server does not answer them. */
    private long nanosUntilPing(long silence, long nowNanos) {
        return PING_NANOS - (unansweredPings == 0 ? silence : Math.min(silence, nowNanos - pingedNanos));
    }
}
