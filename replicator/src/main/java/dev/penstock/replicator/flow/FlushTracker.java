package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.SourceProbe.Health;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.watch.HealthWatch;
import dev.penstock.storage.model.Lsn;
import org.jspecify.annotations.Nullable;

/** LSNs that may be confirmed to Postgres, and that were confirmed. Neither ever decreases. One thread. */
final class FlushTracker {

    private Lsn durable;
    private Lsn confirmed;
    private boolean isWithheld;
    private SourceLog.@Nullable BackupHold hold;
    private HealthWatch.@Nullable Seen seen;

    /** @param bound confirmed bound in the log */
    FlushTracker(Lsn bound) {
        this.durable = bound;
        this.confirmed = Lsn.ZERO;
    }

    /** Records that a quorum has everything up to the end of a committed entry. */
    void stored(Lsn end) {
        durable = durable.max(end);
    }

    /**
     * @param slot where the slot stood when the connection was opened
     * @param last what Postgres last said of the slot
     */
    void holdFor(SourceLog.BackupHold backup, Lsn slot, HealthWatch.@Nullable Seen last) {
        seen = last;
        hold = backup;
        confirmed(slot);
    }

    /** Confirms nothing to a server that may be an older copy, because its slot would then pass the evidence. */
    void withhold(boolean isInDoubt) {
        isWithheld = isInDoubt;
    }

    /**
     * Returns the LSN to report as flushed. While the slot is held for a backup, that is 0/0, which leaves the slot where it is. A
     * server that shuts down then waits only until all is received, whereas it would wait for ever for a flushed LSN that stays behind.
     */
    Lsn toReport() {
        if (isWithheld) {
            return Lsn.ZERO;
        }
        if (hold == null || durable.minus(confirmed) > hold.maxBytes() || isEndangered()) {
            return durable;
        }
        Lsn allowed = hold.backedUp().isAfter(durable) ? durable : hold.backedUp();
        return allowed.isAfter(confirmed) ? allowed : Lsn.ZERO;
    }

    /** Postgres is asked only every few seconds, so the WAL that was read since counts too. */
    private boolean isEndangered() {
        if (seen == null || seen.health().safeWalBytes() < 0) {
            return false;
        }
        Health health = seen.health();
        long grownBytes = durable.max(health.walEnd()).minus(health.walEnd());
        return SourceLog.BackupHold.endangers(
                health.retainedWalBytes() + grownBytes, Math.max(0, health.safeWalBytes() - grownBytes));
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
