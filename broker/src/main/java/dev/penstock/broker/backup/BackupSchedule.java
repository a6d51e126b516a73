package dev.penstock.broker.backup;

import dev.penstock.broker.config.BackupSettings;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.status.BackupStatus;
import dev.penstock.replicator.log.ReplicatedLog.BackupHold;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.BackupSnapshot;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.DamagedBackupException;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.backup.StoredBackup;
import dev.penstock.storage.backup.TargetBusyException;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes and prunes backups while this node leads. The target is the only record of them, so a new leader continues the schedule,
 * and a slot is never confirmed for a backup that is not there. One thread calls {@link #step}; any may read.
 */
public final class BackupSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

    /** How often the target is listed, and a failed backup is tried again. */
    private static final long LOOK_MILLIS = 60_000;

    /** The shortest pause before a backup that a slot needs. */
    private static final long EARLY_MILLIS = 3_000;

    /**
     * A source that is being read.
     *
     * @param confirmed where its slot stands
     * @param retainedBytes WAL that the slot retains; -1 if unknown
     */
    public record Slot(SourceState source, Lsn confirmed, long retainedBytes) {}

    /** @param triedMillis when the last round ended; empty before the first look into the target in this term */
    private record Known(long term, long ledMillis, OptionalLong triedMillis, String failure) {}

    private final BackupSettings settings;
    private final String cluster;
    private final BackupTarget target;
    private final BackupSnapshot.Taker snapshots;
    private final Supplier<LeaderView.Leadership> leadership;
    private final Supplier<List<Slot>> slots;
    private final InstantSource clock;
    private volatile Known known = new Known(-1, 0, OptionalLong.empty(), "");
    private volatile Optional<BackupSummary> newest = Optional.empty();
    private boolean pruneDue;

    public BackupSchedule(
            BackupSettings settings,
            String cluster,
            BackupTarget target,
            BackupSnapshot.Taker snapshots,
            Supplier<LeaderView.Leadership> leadership,
            Supplier<List<Slot>> slots,
            InstantSource clock) {
        this.settings = settings;
        this.cluster = cluster;
        this.target = target;
        this.snapshots = snapshots;
        this.leadership = leadership;
        this.slots = slots;
        this.clock = clock;
    }

    /** Call it every second. It blocks while a backup runs. */
    public void step() {
        LeaderView.Leadership now = leadership.get();
        if (!now.leads()) {
            return;
        }
        if (now.term() != known.term) {
            newest = Optional.empty();
            known = new Known(now.term(), clock.millis(), OptionalLong.empty(), "");
        }
        long restedMillis = known.triedMillis.isPresent() ? age(known.triedMillis.getAsLong()) : Long.MAX_VALUE;
        if (restedMillis >= Math.min(LOOK_MILLIS, settings.intervalMillis())
                || (known.failure.isEmpty() && restedMillis >= EARLY_MILLIS && isDue())) {
            try {
                round();
                tried("");
            } catch (IOException | RuntimeException e) {
                LOG.warn("The scheduled backup to {} failed", target, e);
                tried(Objects.toString(e.getMessage(), e.toString()));
            }
        }
    }

    private void round() throws IOException {
        newest = readNewest();
        tried(known.failure);
        if (isDue()) {
            BackupWriter.Written written = BackupWriter.write(target, snapshots, clock);
            newest = Optional.of(written.summary());
            pruneDue = true;
            LOG.info(
                    "Backup {} is in {}: {} bytes, of which {} are new",
                    written.summary().id(),
                    target,
                    written.bytes(),
                    written.writtenBytes());
        }
        if (pruneDue) {
            try {
                Pruning.prune(target, cluster::equals, settings.keep(), clock);
                pruneDue = false;
            } catch (TargetBusyException e) {
                LOG.info("Old backups are pruned later: {}", e.getMessage());
            }
        }
    }

    private void tried(String failure) {
        Known before = known;
        known = new Known(before.term, before.ledMillis, OptionalLong.of(clock.millis()), failure);
    }

    private Optional<BackupSummary> readNewest() throws IOException {
        Optional<BackupId> id = BackupId.newestOf(cluster, BackupId.allIn(target));
        if (id.equals(newest.map(BackupSummary::id))) {
            return newest;
        }
        try {
            return id.isEmpty()
                    ? Optional.empty()
                    : Optional.of(StoredBackup.open(target, id.get()).summary());
        } catch (DamagedBackupException e) {
            LOG.warn("The newest backup does not count: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private boolean isDue() {
        return newest.filter(backup -> age(backup.createdMillis()) < settings.intervalMillis())
                        .isEmpty()
                || (settings.noGap() && slots.get().stream().anyMatch(this::needsBackup));
    }

    /** A backup begins when half of what may be held is used, so that it can end in time. */
    private boolean needsBackup(Slot slot) {
        return coveredUpTo(slot)
                .filter(bound -> distance(bound, slot.source.bound()) < maxHeldBytes() / 2)
                .isEmpty();
    }

    /** Postgres frees WAL one confirmation late, so it retains up to twice what is held. */
    private long maxHeldBytes() {
        return settings.maxWalBytes() / 2;
    }

    /** A time in the future, from a wrong clock, must not put backups off. */
    private long age(long wallMillis) {
        return Math.abs(clock.millis() - wallMillis);
    }

    private Optional<Lsn> backedUp(SourceState source) {
        return newest.flatMap(backup -> backup.boundOf(source));
    }

    private Optional<Lsn> coveredUpTo(Slot slot) {
        return backedUp(slot.source).filter(bound -> !slot.confirmed.isAfter(bound));
    }

    private static long distance(Lsn from, Lsn to) {
        return to.max(from).minus(from);
    }

    /** Empty unless {@code no_gap} is set. */
    public Optional<BackupHold> hold(SourceState source) {
        return settings.noGap()
                ? Optional.of(new BackupHold(backedUp(source).orElse(Lsn.ZERO), maxHeldBytes()))
                : Optional.empty();
    }

    /** Reads the store. Only that of the leader is current. */
    public BackupStatus status() {
        Known seen = known;
        List<Slot> read = seen.triedMillis.isPresent() ? slots.get() : List.of();
        Optional<BackupSummary> backup = newest;
        return new BackupStatus(
                target.toString(),
                settings.intervalMillis(),
                settings.noGap(),
                backup.map(one -> one.id().toString()),
                backup.map(BackupSummary::createdMillis).orElse(seen.term < 0 ? clock.millis() : seen.ledMillis),
                seen.failure,
                read.stream()
                        .map(slot -> new BackupStatus.Source(
                                slot.source.name(),
                                coveredUpTo(slot).isPresent(),
                                distance(slot.confirmed, slot.source.bound()),
                                slot.retainedBytes))
                        .toList());
    }
}
