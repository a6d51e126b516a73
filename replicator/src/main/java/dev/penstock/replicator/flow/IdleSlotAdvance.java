package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets Postgres remove WAL without changes for this source (an idle database, writes to another database). The log
 * accepts a bound before Postgres gets it, so that a slot beyond the log's bound proves that somebody else moved it.
 * One thread.
 */
final class IdleSlotAdvance {

    /** Interval of bounds while idle: each is an entry of the log. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Amount of removable WAL, one segment, at which a bound follows at once. */
    private static final long INTERVAL_BYTES = 16L << 20;

    private final SourceLog log;
    private final Runnable wake;
    private long proposedNanos;
    private Lsn proposed = Lsn.ZERO;
    private @Nullable CompletableFuture<SourceLog.Outcome> outcome;

    IdleSlotAdvance(SourceLog log, Runnable wake, long nowNanos) {
        this.log = log;
        this.wake = wake;
        this.proposedNanos = nowNanos;
    }

    /**
     * Proposes a bound. Called only with nothing pending.
     *
     * @param last position of the log's last event
     * @param end end of the WAL by the last keepalive between transactions
     * @param durable LSN that may be confirmed already
     * @param wanted true if the server waits for the confirmation
     */
    void propose(SourcePosition last, Lsn end, Lsn durable, boolean wanted, long nowNanos) {
        if (outcome != null || !end.isAfter(durable)) {
            return;
        }
        if (wanted || end.minus(durable) >= INTERVAL_BYTES || nowNanos - proposedNanos >= INTERVAL_NANOS) {
            proposed = end;
            proposedNanos = nowNanos;
            CompletableFuture<SourceLog.Outcome> reply = log.raiseBound(last, end);
            outcome = reply;
            Outcomes.wake(reply, wake);
        }
    }

    /** Bound accepted since the last call, else 0/0. */
    Lsn takeAccepted() throws SourceFault {
        if (outcome == null || !outcome.isDone()) {
            return Lsn.ZERO;
        }
        CompletableFuture<SourceLog.Outcome> done = outcome;
        outcome = null;
        Outcomes.accepted(done, "moving the bound to " + proposed);
        return proposed;
    }
}
