package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the stream wait until queries see a transaction that it has brought. Before that a table has values that are older than its changes. It
 * blocks only for single queries. One thread.
 */
final class VisibleCommits {

    /** While a synchronous standby is away the application's commits wait too, so the stream misses little. */
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The limit if the commit may be waiting for this source, and for a while after a wait in vain. */
    private static final long SHORT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long IMPATIENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SourceSession session;
    private SnapshotGate.@Nullable Wait waiting;
    private SnapshotGate.@Nullable Wait givenUp;
    private @Nullable Snapshot seen;

    VisibleCommits(SourceSession session) {
        this.session = session;
    }

    /** Returns whether the caller has to ask again after {@link #restNanos}. */
    boolean mustWait(int xid, long nowNanos) throws SourceFault {
        if (givenUp != null && givenUp.xid() == xid) {
            return false;
        }
        if (waiting != null && nowNanos - waiting.lastNanos() < waiting.restNanos()) {
            return true;
        }
        seen = session.awaitSeen(xid, 0);
        waiting = seen.sees(xid)
                ? null
                : new SnapshotGate.Wait(xid, waiting == null ? nowNanos : waiting.sinceNanos(), nowNanos);
        if (waiting != null && isInVain(waiting)) {
            givenUp = waiting;
            waiting = null;
        }
        return waiting != null;
    }

    private boolean isInVain(SnapshotGate.Wait wait) throws SourceFault {
        return wait.waitedNanos() > SHORT_WAIT_NANOS
                && (wait.waitedNanos() > LONG_WAIT_NANOS || hasGivenUp(wait.lastNanos()) || session.mayBeAwaited());
    }

    /** Ends a wait whose change no longer needs a query. */
    void endWait() {
        waiting = null;
    }

    /** Returns a snapshot that sees the transaction, unless the wait for it was in vain. */
    Optional<Snapshot> seeing(int xid) {
        return Optional.ofNullable(seen).filter(snapshot -> snapshot.sees(xid));
    }

    /** Returns whether a recent wait was in vain. */
    boolean hasGivenUp(long nowNanos) {
        return givenUp != null && nowNanos - givenUp.lastNanos() < IMPATIENT_NANOS;
    }

    long restNanos(long nowNanos) {
        return waiting == null ? Long.MAX_VALUE : waiting.restNanos() - (nowNanos - waiting.lastNanos());
    }
}
