package dev.penstock.broker.features.backups;

import dev.penstock.base.config.BackupSettings;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.replicator.log.SourceLog.BackupHold;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;

/**
 * The slot of a source that is being read, and when it needs a backup. Postgres frees WAL one confirmation late, so a slot retains
 * up to twice what is held. Pure.
 *
 * @param confirmed where the slot stands
 * @param retainedBytes WAL that the slot retains; -1 if unknown
 * @param safeBytes WAL that Postgres can still write before it invalidates the slot; -1 without a limit
 */
public record HeldSlot(SourceState source, Lsn confirmed, long retainedBytes, long safeBytes) {

    /** Postgres writes a point from which a slot can restart every 15 seconds, so confirming more often frees nothing. */
    private static final long RESTART_POINT_MILLIS = 15_000;

    static long maxHeldBytes(BackupSettings settings) {
        return settings.maxWalBytes() / 2;
    }

    /** A backup begins when half of the WAL or of the time that may be held is used, so that it can end in time. */
    boolean needsBackup(BackupSummary newest, long ageMillis, BackupSettings settings) {
        if (BackupHold.endangers(retainedBytes, safeBytes)) {
            return ageMillis >= RESTART_POINT_MILLIS;
        }
        Optional<Lsn> covered = coveredUpTo(newest);
        if (covered.isEmpty() || ageMillis >= settings.maxHoldMillis() / 2) {
            return true;
        }
        long waitingBytes = bytesSince(covered.get());
        long limitBytes = safeBytes < 0 ? Long.MAX_VALUE : retainedBytes + safeBytes;
        boolean awaitsSecondConfirmation =
                retainedBytes > limitBytes / 4 && waitingBytes > 0 && ageMillis >= RESTART_POINT_MILLIS;
        return waitingBytes >= Math.min(maxHeldBytes(settings), limitBytes / 4) / 2 || awaitsSecondConfirmation;
    }

    BackupStatus.Source status(Optional<BackupSummary> newest) {
        return new BackupStatus.Source(
                source.name(),
                newest.flatMap(this::coveredUpTo).isPresent(),
                bytesSince(confirmed),
                retainedBytes,
                BackupHold.endangers(retainedBytes, safeBytes));
    }

    private Optional<Lsn> coveredUpTo(BackupSummary backup) {
        return backup.boundOf(source).filter(bound -> !confirmed.isAfter(bound));
    }

    private long bytesSince(Lsn from) {
        return source.bound().max(from).minus(from);
    }
}
