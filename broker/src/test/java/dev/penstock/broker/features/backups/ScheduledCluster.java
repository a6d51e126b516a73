package dev.penstock.broker.features.backups;

import dev.penstock.base.config.BackupSettings;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.status.BackupStatus.Obstacle;
import dev.penstock.replicator.log.SourceLog.BackupHold;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.table.SourceTable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The leader of cluster c1 with one source. It backs up every hour and keeps two backups. Times are seconds. */
final class ScheduledCluster {

    static final long HOUR = 3_600;
    static final long MAX_WAL = 4_000;

    private final InMemoryStore store = new InMemoryStore();
    private final MemoryTarget target;
    final LocalLog log = new LocalLog(new Machine(store));
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    Lsn confirmed = new Lsn(5);
    long retainedBytes;
    long safeBytes = -1;
    boolean noGap = true;
    long maxHold = 12 * HOUR;
    Runnable atSnapshot = () -> {};
    BackupSchedule schedule;

    /** It has no identity before {@link #begin}. */
    ScheduledCluster(MemoryTarget target) {
        this.target = target;
        apply(new Command.SourceIntent("main", "shop", "slot", "pub"));
        apply(new Command.SourceReady(1, "7", 1, confirmed));
        restart();
    }

    ScheduledCluster begin(ClusterHistory.Kind kind) {
        apply(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL));
        apply(new HistoryCommand.BeginHistory(
                UUID.randomUUID(), "c1", kind, kind == ClusterHistory.Kind.RESTORED ? "c0" : ""));
        return this;
    }

    void restart() {
        schedule = new BackupSchedule(
                new BackupSettings("/b", HOUR * 1_000, 2, 1 << 20, noGap, MAX_WAL, maxHold * 1_000, Optional.empty()),
                new BackupSchedule.Cluster(
                        "c1",
                        "n1",
                        new BackupRecord(log, new CommandExecutor(log, log), target.toString()),
                        this::snapshot,
                        log::leadership,
                        () -> List.of(new HeldSlot(source(), confirmed, retainedBytes, safeBytes))),
                target,
                () -> now);
    }

    private StoreSnapshot snapshot() {
        atSnapshot.run();
        return new StoreSnapshot(store, "c1");
    }

    void apply(Command command) {
        log.submit(List.of(command)).join();
    }

    SourceState source() {
        return SourceTable.get(store, 1).orElseThrow();
    }

    void readUpTo(long lsn) {
        apply(new Command.SourceBound(1, source().last(), new Lsn(lsn)));
    }

    /** Returns the numbers of the backups in the target. */
    List<Long> stepAfter(long seconds) throws IOException {
        now = now.plusSeconds(seconds);
        schedule.step();
        return BackupId.allIn(target).stream().map(BackupId::number).toList();
    }

    void backUpByCommand() throws IOException {
        BackupWriter.write(target, this::snapshot, BackupWriter.Options.ofCommand(false), () -> now);
    }

    BackupHold hold() {
        return schedule.hold(source()).orElseThrow();
    }

    long backedUp() {
        return hold().backedUp().value();
    }

    Optional<Obstacle.Kind> obstacle() {
        return schedule.status().obstacle().map(Obstacle::kind);
    }
}
