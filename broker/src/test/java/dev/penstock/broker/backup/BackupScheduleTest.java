package dev.penstock.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.config.BackupSettings;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.table.SourceTable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupScheduleTest {

    private static final long HOUR = 3_600;
    private static final long MAX_WAL = 4_000;

    private final InMemoryStore store = new InMemoryStore();
    private final Machine machine = new Machine(store);
    private final MemoryTarget target = new MemoryTarget();
    private LeaderView.Role role = LeaderView.Role.LEADER;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Lsn confirmed = new Lsn(5);
    private BackupSchedule schedule = schedule(true);

    @BeforeEach
    void addSource() {
        apply(new Command.SourceIntent("main", "shop", "slot", "pub"));
        apply(new Command.SourceReady(1, "7", 1, confirmed));
    }

    private BackupSchedule schedule(boolean noGap) {
        return new BackupSchedule(
                new BackupSettings("/b", HOUR * 1_000, 2, 1 << 20, noGap, MAX_WAL, Optional.empty()),
                "c1",
                target,
                () -> new StoreSnapshot(store, "c1"),
                () -> new LeaderView.Leadership(role, 1, true, Optional.empty()),
                () -> List.of(new BackupSchedule.Slot(source(), confirmed, 0)),
                () -> now);
    }

    private void apply(Command command) {
        machine.apply(
                1,
                machine.appliedIndex() + 1,
                CommandCodec.envelope(1, 0, 0, List.of(CommandCodec.encodeCommand(command))));
    }

    private SourceState source() {
        return SourceTable.get(store, 1).orElseThrow();
    }

    private void readUpTo(long lsn) {
        apply(new Command.SourceBound(1, source().last(), new Lsn(lsn)));
    }

    /** Returns the numbers of the backups in the target. */
    private List<Long> stepAfter(long seconds) throws IOException {
        now = now.plusSeconds(seconds);
        schedule.step();
        return BackupId.allIn(target).stream().map(BackupId::number).toList();
    }

    private long backedUp() {
        return schedule.hold(source()).orElseThrow().backedUp().value();
    }

    @Test
    void shouldBackUpOnceInEachIntervalAndOnlyOnTheLeader() throws IOException {
        assertThat(stepAfter(0)).containsExactly(1L);
        assertThat(stepAfter(HOUR - 10)).containsExactly(1L);
        assertThat(stepAfter(10)).containsExactly(1L, 2L);
        assertThat(stepAfter(-100 * HOUR)).as("a clock that was ahead").containsExactly(2L, 3L);
        role = LeaderView.Role.FOLLOWER;
        assertThat(stepAfter(HOUR)).containsExactly(2L, 3L);
    }

    @Test
    void shouldLearnFromTheTargetWhatAnEarlierLeaderBackedUp() throws IOException {
        readUpTo(50);
        stepAfter(0);
        readUpTo(90);

        schedule = schedule(true);

        assertThat(backedUp()).isZero();
        assertThat(stepAfter(1)).containsExactly(1L);
        assertThat(backedUp()).isEqualTo(50);
        assertThat(schedule.hold(source().ready(2, "slot", "7", 1, new Lsn(20)))
                        .orElseThrow()
                        .backedUp())
                .as("after a gap")
                .isEqualTo(Lsn.ZERO);
    }

    @Test
    void shouldReportAFailureAndHoldTheSlotUntilABackupSucceeds() throws IOException {
        stepAfter(0);
        readUpTo(50);
        target.changesLeft = 2;

        assertThat(stepAfter(HOUR)).containsExactly(1L);
        assertThat(schedule.status().failure()).isEqualTo("the target is gone");
        assertThat(backedUp()).isEqualTo(5);

        target.changesLeft = Integer.MAX_VALUE;
        assertThat(stepAfter(30)).containsExactly(1L);
        assertThat(stepAfter(30)).containsExactly(1L, 2L);
        assertThat(schedule.status().failure()).isEmpty();
        assertThat(backedUp()).isEqualTo(50);
    }

    @Test
    void shouldBackUpEarlyWhenMuchIsHeldOrTheSlotHasPassedTheBackup() throws IOException {
        stepAfter(0);
        readUpTo(5 + MAX_WAL / 4);
        assertThat(stepAfter(5)).containsExactly(1L, 2L);

        readUpTo(1_100);
        confirmed = new Lsn(1_100);
        assertThat(schedule.status().sources().get(0).covered()).isFalse();
        assertThat(stepAfter(5)).containsExactly(2L, 3L);
        assertThat(schedule.status().sources().get(0).covered()).isTrue();
    }

    @Test
    void shouldLeaveTheSlotAloneWithoutNoGap() throws IOException {
        schedule = schedule(false);
        stepAfter(0);
        readUpTo(10 * MAX_WAL);

        assertThat(stepAfter(100)).containsExactly(1L);
        assertThat(schedule.hold(source())).isEmpty();
    }
}
