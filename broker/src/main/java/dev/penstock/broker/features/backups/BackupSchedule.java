package dev.penstock.broker.features.backups;

import dev.penstock.base.config.BackupSettings;
import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.BackupStatus.Obstacle;
import dev.penstock.replicator.log.SourceLog.BackupHold;
import dev.penstock.replicator.log.SourceLog.RetryLater;
import dev.penstock.storage.backup.BackupCatalog;
import dev.penstock.storage.backup.BackupHistory;
import dev.penstock.storage.backup.BackupOwner;
import dev.penstock.storage.backup.BackupSnapshot;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.LockHolder;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.backup.TargetBusyException;
import dev.penstock.storage.model.KnownBackup;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes and prunes backups while this node leads. It relies only on what it finds in the target, so a new leader continues the
 * schedule, and a slot is never confirmed for a backup that is not there. One thread calls {@link #step}; any may call the rest.
 */
public final class BackupSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

    /** How often the target is listed, and the longest wait after a failure. */
    private static final long LOOK_MILLIS = 60_000;

    /** The shortest pause between two rounds. It doubles with each failure. */
    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(3_000, LOOK_MILLIS);

    /** How long a target that does not respond delays the creation of a slot. */
    private static final long FIRST_LOOK_MILLIS = 10_000;

    /** The cluster as this node sees it. */
    public record Cluster(
            String id,
            String node,
            BackupRecord record,
            BackupSnapshot.Taker snapshots,
            Supplier<LeaderView.Leadership> leadership,
            Supplier<List<HeldSlot>> slots) {}

    /**
     * What this node has learned in one term.
     *
     * @param sinceMillis the time of the newest backup that the cluster knows of; without one, since when this node has led
     * @param survey empty until the target could be read
     */
    private record Seen(long term, long ledMillis, long sinceMillis, Optional<TargetSurvey> survey, String failure) {
        Optional<BackupSummary> newest() {
            return survey.flatMap(TargetSurvey::newest);
        }

        Optional<Obstacle> obstacle() {
            return survey.flatMap(TargetSurvey::obstacle);
        }

        Seen withFailure(String text) {
            return new Seen(term, ledMillis, sinceMillis, survey, text);
        }
    }

    private final BackupSettings settings;
    private final Cluster cluster;
    private final BackupTarget target;
    private final InstantSource clock;
    private volatile Seen seen = new Seen(-1, 0, 0, Optional.empty(), "");
    private BackupCatalog catalog = BackupCatalog.EMPTY;
    private long triedMillis;
    private int failures;
    private boolean pruneDue;

    public BackupSchedule(BackupSettings settings, Cluster cluster, BackupTarget target, InstantSource clock) {
        this.settings = settings;
        this.cluster = cluster;
        this.target = target;
        this.clock = clock;
    }

    /** Call it every second. It blocks while a backup runs. */
    public void step() {
        LeaderView.Leadership now = cluster.leadership.get();
        if (!now.leads()) {
            return;
        }
        if (now.term() != seen.term) {
            long sinceMillis =
                    cluster.record.known().map(KnownBackup::wallMillis).orElseGet(clock::millis);
            seen = new Seen(now.term(), clock.millis(), sinceMillis, Optional.empty(), "");
            catalog = BackupCatalog.EMPTY;
        } else if (!isRoundDue()) {
            return;
        }
        try {
            round();
            seen = seen.withFailure("");
            failures = 0;
        } catch (IOException | RuntimeException e) {
            LOG.warn("The scheduled backup to {} failed", target, e);
            seen = seen.withFailure(Objects.toString(e.getMessage(), e.toString()));
            failures++;
        }
        triedMillis = clock.millis();
    }

    private boolean isRoundDue() {
        long restedMillis = age(triedMillis);
        if (restedMillis >= Math.min(LOOK_MILLIS, settings.intervalMillis())) {
            return true;
        }
        return restedMillis >= BACKOFF.delayMillis(failures + 1)
                && (!seen.failure.isEmpty() || isRegularDue() || isEarlyDue());
    }

    private void round() throws IOException {
        Optional<BackupHistory> history = look().history();
        if (history.isEmpty() || seen.obstacle().isPresent()) {
            return;
        }
        LockHolder holder = LockHolder.ofNode(cluster.id, history.get(), cluster.node);
        boolean regular = isRegularDue();
        if (regular || isEarlyDue()) {
            boolean startsOver =
                    cluster.record.known().filter(KnownBackup::startsOver).isPresent();
            BackupWriter.Written written = BackupWriter.write(
                    target, cluster.snapshots, new BackupWriter.Options(holder, !regular, startsOver), clock);
            LOG.info(
                    "Backup {} is in {}: {} bytes, of which {} are new",
                    written.summary().id(),
                    target,
                    written.bytes(),
                    written.writtenBytes());
            pruneDue = look().obstacle().isEmpty();
        }
        if (pruneDue) {
            prune(new BackupOwner(cluster.id, history.get().id()), holder);
        }
    }

    private void prune(BackupOwner own, LockHolder holder) throws IOException {
        try {
            Pruning.prune(target, own::equals, settings.keep(), holder, clock);
            pruneDue = false;
            var unused = look();
        } catch (TargetBusyException e) {
            LOG.info("Old backups are pruned later: {}", e.getMessage());
        }
    }

    /** The cluster records a backup before a slot relies on it, so that the next leader would miss it too. */
    private TargetSurvey look() throws IOException {
        Optional<KnownBackup> known = cluster.record.known();
        catalog = catalog.refresh(target);
        TargetSurvey survey = TargetSurvey.of(target.toString(), catalog, cluster.id, cluster.record.history(), known);
        Optional<KnownBackup> found = survey.newest()
                .map(one -> new KnownBackup(
                        target.toString(), one.id().number(), one.id().index(), one.createdMillis()));
        if (found.isPresent() && !found.equals(known)) {
            remember(found.get());
        }
        Seen before = seen;
        long sinceMillis = found.map(KnownBackup::wallMillis).orElse(before.sinceMillis);
        seen = new Seen(before.term, before.ledMillis, sinceMillis, Optional.of(survey), before.failure);
        return survey;
    }

    private void remember(KnownBackup backup) throws IOException {
        try {
            cluster.record.remember(backup).get();
        } catch (ExecutionException e) {
            throw new IOException(
                    "the cluster did not record the backup: "
                            + Objects.requireNonNull(e.getCause()).getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node stops", e);
        }
    }

    /** An upgraded cluster needs a backup that has its identity, because the form of event ids changes with it. */
    private boolean isRegularDue() {
        return seen.survey
                .flatMap(TargetSurvey::newestRegular)
                .filter(backup -> age(backup.createdMillis()) < settings.intervalMillis())
                .filter(backup -> cluster.record.history().equals(Optional.of(backup.history())))
                .isEmpty();
    }

    private boolean isEarlyDue() {
        return seen.newest()
                .filter(backup -> holdsSlotBack(backup)
                        || cluster.record.hasWithdrawnKeys(backup.id().index()))
                .isPresent();
    }

    private boolean holdsSlotBack(BackupSummary backup) {
        return settings.noGap()
                && cluster.slots.get().stream()
                        .anyMatch(slot -> slot.needsBackup(backup, age(backup.createdMillis()), settings));
    }

    /** A time in the future, from a wrong clock, must not put backups off. */
    private long age(long wallMillis) {
        return Math.abs(clock.millis() - wallMillis);
    }

    /** What this node learned in an earlier term may be out of date. */
    private Seen current() {
        Seen last = seen;
        long term = cluster.leadership.get().term();
        return last.term == term ? last : new Seen(term, clock.millis(), clock.millis(), Optional.empty(), "");
    }

    /** Empty unless {@code no_gap} is set. Cheap. */
    public Optional<BackupHold> hold(SourceState source) {
        if (!settings.noGap()) {
            return Optional.empty();
        }
        Seen now = current();
        // After a long stop of the cluster, the leader first gets a little time to make a backup.
        long deadlineMillis =
                Math.max(now.sinceMillis + settings.maxHoldMillis(), now.ledMillis + settings.maxHoldMillis() / 100);
        return Optional.of(new BackupHold(
                now.newest().flatMap(backup -> backup.boundOf(source)).orElse(Lsn.ZERO),
                clock.millis() >= deadlineMillis ? 0 : HeldSlot.maxHeldBytes(settings)));
    }

    /**
     * Present while a new source must wait, because this cluster may stand in the place of one that is to be restored. If the
     * target cannot be read, a source may create a slot, which takes nothing from anybody, but it may not adopt one.
     */
    public Optional<RetryLater> slotRefusal(boolean exists) {
        if (cluster.record.known().isPresent()) {
            return Optional.empty();
        }
        Seen now = current();
        if (now.survey.isPresent()) {
            return now.obstacle()
                    .map(
                            found -> new RetryLater(
                                    "backup_foreign",
                                    found.cause()
                                            + ". The slot stays as it is until you restore a backup, or run 'penstock backup start-over'"));
        }
        return exists || (now.failure.isEmpty() && age(now.ledMillis) < FIRST_LOOK_MILLIS)
                ? Optional.of(new RetryLater(
                        "backup_unchecked",
                        "the leader has yet to read " + target
                                + ", where a backup of an earlier cluster may need the slot"))
                : Optional.empty();
    }

    public boolean isObstructed() {
        return current().obstacle().isPresent();
    }

    /** Accepts the target as it is, for an operator. Completes with false if nothing has stopped the backups. */
    public CompletableFuture<Boolean> startOver() {
        return isObstructed()
                ? cluster.record.startOver(clock.millis()).thenApply(done -> true)
                : CompletableFuture.completedFuture(false);
    }

    /** Reads the store. Only that of the leader is current. */
    public BackupStatus status() {
        Seen now = current();
        List<HeldSlot> slots = now.survey.isPresent() || !now.failure.isEmpty() ? cluster.slots.get() : List.of();
        return new BackupStatus(
                target.toString(),
                settings.intervalMillis(),
                settings.noGap(),
                now.newest().map(one -> one.id().toString()),
                now.sinceMillis,
                now.failure,
                slots.stream().map(slot -> slot.status(now.newest())).toList(),
                cluster.record.history().map(BackupHistory::id).orElse(""),
                now.obstacle(),
                now.survey.map(TargetSurvey::backups).orElse(List.of()));
    }
}
