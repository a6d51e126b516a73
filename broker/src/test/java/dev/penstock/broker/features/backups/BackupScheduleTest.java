package dev.penstock.broker.features.backups;

import static dev.penstock.broker.features.backups.ScheduledCluster.HOUR;
import static dev.penstock.broker.features.backups.ScheduledCluster.MAX_WAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.model.ClusterHistory.Kind;
import dev.penstock.storage.model.Lsn;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupScheduleTest {

    private final MemoryTarget target = new MemoryTarget();
    private final ScheduledCluster c = new ScheduledCluster(target).begin(Kind.FOUNDED);

    @Test
    void shouldBackUpOnceInEachIntervalAndOnlyOnTheLeader() throws IOException {
        assertThat(c.stepAfter(0)).containsExactly(1L);
        assertThat(c.stepAfter(HOUR - 10)).containsExactly(1L);
        assertThat(c.stepAfter(10)).containsExactly(1L, 2L);
        assertThat(c.stepAfter(-100 * HOUR)).as("a clock that was ahead").containsExactly(2L, 3L);
        c.log.lead(false);
        assertThat(c.stepAfter(HOUR)).containsExactly(2L, 3L);
    }

    @Test
    void shouldLearnFromTheTargetWhatAnEarlierLeaderBackedUp() throws IOException {
        c.readUpTo(50);
        c.stepAfter(0);
        c.readUpTo(90);

        c.restart();

        assertThat(c.backedUp()).isZero();
        assertThat(c.stepAfter(1)).containsExactly(1L);
        assertThat(c.backedUp()).isEqualTo(50);
        assertThat(c.schedule
                        .hold(c.source().ready(2, "slot", "7", 1, new Lsn(20)))
                        .orElseThrow()
                        .backedUp())
                .as("after a gap")
                .isEqualTo(Lsn.ZERO);
    }

    @Test
    void shouldReportAFailureAndHoldTheSlotUntilABackupSucceeds() throws IOException {
        c.stepAfter(0);
        c.readUpTo(50);
        target.changesLeft = 2;

        assertThat(c.stepAfter(HOUR)).containsExactly(1L);
        assertThat(c.schedule.status().failure()).isEqualTo("the target is gone");
        assertThat(c.backedUp()).isEqualTo(5);

        target.changesLeft = Integer.MAX_VALUE;
        assertThat(c.stepAfter(3)).containsExactly(1L);
        assertThat(c.stepAfter(3)).containsExactly(1L, 2L);
        assertThat(c.schedule.status().failure()).isEmpty();
        assertThat(c.backedUp()).isEqualTo(50);
    }

    @Test
    void shouldBackUpEarlyWhenMuchIsHeldOrTheSlotHasPassedTheBackup() throws IOException {
        c.stepAfter(0);
        c.readUpTo(5 + MAX_WAL / 4);
        assertThat(c.stepAfter(5)).containsExactly(1L, 2L);

        c.readUpTo(1_100);
        c.confirmed = new Lsn(1_100);
        assertThat(c.schedule.status().sources().get(0).covered()).isFalse();
        assertThat(c.stepAfter(5)).containsExactly(1L, 3L);
        assertThat(c.schedule.status().sources().get(0).covered()).isTrue();
    }

    @Test
    void shouldBackUpEarlySoThatARestoreDoesNotBringARevokedKeyBack() throws IOException {
        c.noGap = false;
        c.restart();
        c.stepAfter(0);
        c.apply(new KeyCommand.PutKey("app", KeyCommand.PutKey.NEW, new byte[] {1}, List.of("admin"), 0));
        assertThat(c.stepAfter(5)).containsExactly(1L);

        c.apply(new KeyCommand.RevokeKey("app", false));

        assertThat(c.stepAfter(5)).containsExactly(1L, 2L);
        assertThat(c.stepAfter(100)).containsExactly(1L, 2L);
    }

    @Test
    void shouldLeaveTheSlotAloneWithoutNoGap() throws IOException {
        c.noGap = false;
        c.restart();
        c.stepAfter(0);
        c.readUpTo(10 * MAX_WAL);

        assertThat(c.stepAfter(100)).containsExactly(1L);
        assertThat(c.schedule.hold(c.source())).isEmpty();
    }

    @Test
    void shouldLetEarlyBackupsNeitherReplaceNorPutOffRegularOnes() throws IOException {
        c.stepAfter(0);
        c.stepAfter(HOUR);
        for (long early = 3; early < 8; early++) {
            c.readUpTo(early * MAX_WAL);
            c.restart();
            assertThat(c.stepAfter(600)).containsExactly(1L, 2L, early);
        }

        assertThat(c.stepAfter(600)).containsExactly(2L, 8L);
        assertThat(target.list("early/")).isEmpty();
    }

    @Test
    void shouldBackUpEarlyForTheLimitOfPostgres() throws IOException {
        c.safeBytes = 800;
        c.stepAfter(0);
        c.readUpTo(104);
        assertThat(c.stepAfter(20)).containsExactly(1L);
        c.readUpTo(105);
        assertThat(c.stepAfter(5)).containsExactly(1L, 2L);

        c.retainedBytes = 300;
        c.safeBytes = 500;
        c.readUpTo(106);
        assertThat(c.stepAfter(5)).containsExactly(1L, 2L);
        assertThat(c.stepAfter(10)).as("the first confirmation freed nothing").containsExactly(1L, 3L);
    }

    @Test
    void shouldBoundTheHoldByTimeAlsoAcrossARestart() throws IOException {
        c.maxHold = 1_000;
        c.restart();
        c.stepAfter(0);
        assertThat(c.stepAfter(500)).containsExactly(1L, 2L);

        target.unreadable = true;
        c.now = c.now.plusSeconds(900);
        c.restart();
        c.schedule.step();
        assertThat(c.hold().maxBytes()).isPositive();
        c.now = c.now.plusSeconds(100);
        assertThat(c.hold().maxBytes()).isZero();

        target.unreadable = false;
        c.stepAfter(0);
        assertThat(c.hold().maxBytes()).isPositive();
    }

    @Test
    void shouldNotBeLockedOutWhereverAnOutageBegins() throws IOException {
        for (int changes = 0; changes < 20; changes++) {
            target.changesLeft = changes;
            c.stepAfter(HOUR);
            target.changesLeft = Integer.MAX_VALUE;
            c.readUpTo((changes + 1) * MAX_WAL);
            c.restart();

            c.stepAfter(1);

            assertThat(c.schedule.status().failure()).isEmpty();
            assertThat(target.list("locks/")).isEmpty();
        }
    }
}
