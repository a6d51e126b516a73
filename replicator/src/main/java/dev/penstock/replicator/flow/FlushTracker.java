package dev.penstock.replicator.flow;

import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.Lsn;
import org.jspecify.annotations.Nullable;

/** LSNs that may be confirmed to Postgres, and that were confirmed. Neither ever decreases. One thread. */
final class FlushTracker {

    private Lsn durable;
    private Lsn confirmed;
    private ReplicatedLog.@Nullable BackupHold hold;

    /** @param bound confirmed bound in the log */
    FlushTracker(Lsn bound) {
        this.durable = bound;
        this.confirmed = Lsn.ZERO;
    }

    /** Records that a quorum has everything up to the end of a committed entry. */
    void stored(Lsn end) {
        durable = durable.max(end);
    }

    /** @param slot where the slot stood when the connection was opened */
    void holdFor(ReplicatedLog.BackupHold backup, Lsn slot) {
        hold = backup;
        confirmed(slot);
    }

    /**
     * Returns the LSN to report as flushed. While the slot is held for a backup, that is 0/0, which leaves the slot where it is. A
     * server that shuts down then waits only until all is received, whereas it would wait for ever for a flushed LSN that stays behind.
     */
    Lsn toReport() {
        if (hold == null || durable.minus(confirmed) > hold.maxBytes()) {
            return durable;
        }
        Lsn allowed = hold.backedUp().isAfter(durable) ? durable : hold.backedUp();
        return allowed.isAfter(confirmed) ? allowed : Lsn.ZERO;
    }

    void confirmed(Lsn lsn) {
        if (lsn.isAfter(durable)) {
            throw new IllegalStateException("expected to confirm at most " + durable + ", but it was " + lsn);
        }
        confirmed = confirmed.max(lsn);
    }

    Lsn durable() {
        return durable;
    }

    Lsn confirmed() {
        return confirmed;
    }

    boolean moved() {
        return toReport().isAfter(confirmed);
    }
}
