package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.ChangeEvent;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes a builder wait until queries see the transactions that the log has. The slot sends a commit before that, and much earlier if the
 * commit waits for a synchronous standby. One thread.
 */
final class Visibility {

    private static final long SHORTEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Wait(int xid, long sinceNanos, long untilNanos) {}

    private final int epoch;
    private @Nullable Wait wait;
    private int checkedBuild;
    private long nextXid;

    /** @param epoch of the source. The transactions before a gap may be those of another server. */
    Visibility(int epoch) {
        this.epoch = epoch;
    }

    boolean sees(Snapshot snapshot, ChangeEvent event) {
        return event.position().epoch() < epoch || snapshot.sees(event.xid());
    }

    /**
     * A build does not read the events before it. So where commits wait for standbys, all transactions that were open at its start must end.
     *
     * @param build changes whenever a build begins
     */
    boolean seesAllBefore(int build, DocumentSource source, Snapshot snapshot, long nowNanos)
            throws SourceFault, BackfillRefused {
        if (wait != null && snapshot.sees(wait.xid)) {
            wait = null;
        }
        if (build != checkedBuild) {
            checkedBuild = build;
            nextXid = source.nextXid();
        }
        if (snapshot.xmin() < nextXid) {
            waitFor((int) snapshot.xmin(), nowNanos);
            return false;
        }
        return true;
    }

    void waitFor(int xid, long nowNanos) {
        long sinceNanos = wait == null ? nowNanos : wait.sinceNanos;
        long restNanos = Math.min(LONGEST_REST_NANOS, SHORTEST_REST_NANOS + (nowNanos - sinceNanos) / 2);
        wait = new Wait(xid, sinceNanos, nowNanos + restNanos);
    }

    long restNanos(long nowNanos) {
        return wait == null ? 0 : wait.untilNanos - nowNanos;
    }

    Optional<String> longWait(long nowNanos) {
        return Optional.ofNullable(wait)
                .filter(one -> nowNanos - one.sinceNanos > LONG_WAIT_NANOS)
                .map(one -> Integer.toUnsignedString(one.xid))
                .map(xid -> "transaction " + xid
                        + " is not visible yet, because it is open or waits for a synchronous standby:"
                        + " SELECT * FROM pg_stat_activity WHERE backend_xid = '" + xid + "'");
    }
}
