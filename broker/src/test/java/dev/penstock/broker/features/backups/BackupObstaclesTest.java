package dev.penstock.broker.features.backups;

import static dev.penstock.broker.features.backups.ScheduledCluster.HOUR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.status.BackupStatus.Obstacle;
import dev.penstock.replicator.log.SourceLog.RetryLater;
import dev.penstock.storage.backup.ForeignHistoryException;
import dev.penstock.storage.backup.LockHolder;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.model.ClusterHistory.Kind;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A target with the backups of another history, or without those that the cluster knows of. */
class BackupObstaclesTest {

    private final MemoryTarget target = new MemoryTarget();
    private final ScheduledCluster c = new ScheduledCluster(target).begin(Kind.FOUNDED);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLeaveAnotherHistoryAloneUntilItStartsOver(boolean hadIdentity) throws IOException {
        ScheduledCluster lost = new ScheduledCluster(target);
        (hadIdentity ? lost.begin(Kind.FOUNDED) : lost).stepAfter(0);
        MemoryTarget before = target.copy();

        assertThat(c.schedule.slotRefusal(true).map(RetryLater::code)).contains("backup_unchecked");
        c.stepAfter(HOUR);
        assertThatThrownBy(c::backUpByCommand).isInstanceOf(ForeignHistoryException.class);
        assertThat(target.files).isEqualTo(before.files);
        assertThat(c.obstacle()).contains(Obstacle.Kind.FOREIGN);
        assertThat(c.schedule.slotRefusal(false).map(RetryLater::code)).contains("backup_foreign");
        assertThat(c.backedUp()).isZero();

        assertThat(c.schedule.startOver().join()).isTrue();
        c.restart();
        assertThat(c.schedule.slotRefusal(true)).isEmpty();
        c.stepAfter(0);
        c.stepAfter(HOUR);
        assertThat(c.stepAfter(HOUR)).containsExactly(1L, 3L, 4L);
        Pruning.prune(target, any -> true, 1, LockHolder.ofCommand(), () -> c.now);
        assertThat(c.stepAfter(60)).containsExactly(1L, 4L);
    }

    @Test
    void shouldCreateButNotAdoptASlotWhileTheTargetCannotBeRead() {
        target.unreadable = true;
        assertThat(c.schedule.slotRefusal(false)).isPresent();

        c.schedule.step();

        assertThat(c.schedule.slotRefusal(false)).isEmpty();
        assertThat(c.schedule.slotRefusal(true)).isPresent();
    }

    @Test
    void shouldContinueWithTheBackupsFromBeforeAnUpgrade() throws IOException {
        ScheduledCluster old = new ScheduledCluster(target);
        old.stepAfter(0);
        old.stepAfter(HOUR);

        old.begin(Kind.UPGRADED).restart();

        assertThat(old.stepAfter(1)).containsExactly(2L, 3L);
        assertThat(old.stepAfter(HOUR)).containsExactly(3L, 4L);
    }

    @Test
    void shouldMissVanishedBackupsAfterARestartAndTrustNoNewOne() throws IOException {
        c.stepAfter(0);
        MemoryTarget share = target.copy();
        target.files.clear();
        c.readUpTo(50);
        c.restart();

        assertThat(c.stepAfter(HOUR)).isEmpty();
        c.backUpByCommand();
        c.backUpByCommand();
        c.stepAfter(5);
        assertThat(c.obstacle()).contains(Obstacle.Kind.MISSING);
        assertThat(c.backedUp()).isZero();

        target.files.clear();
        target.files.putAll(share.files);
        assertThat(c.stepAfter(5)).containsExactly(1L, 2L);
        assertThat(c.backedUp()).isEqualTo(50);
    }

    @Test
    void shouldNotFinishABackupDuringWhichTheShareVanishes() throws IOException {
        c.stepAfter(0);
        c.atSnapshot = target.files::clear;
        assertThat(c.stepAfter(HOUR)).isEmpty();
        c.atSnapshot = () -> {};
        assertThat(c.stepAfter(60)).isEmpty();

        assertThat(c.schedule.startOver().join()).isTrue();

        assertThat(c.stepAfter(5)).containsExactly(1L);
        assertThat(c.schedule.startOver().join()).isFalse();
    }

    @Test
    void shouldNotMissABackupThatWasPrunedForALaterOne() throws IOException {
        c.stepAfter(0);
        c.backUpByCommand();
        Pruning.prune(target, any -> true, 1, LockHolder.ofCommand(), () -> c.now);

        assertThat(c.stepAfter(60)).containsExactly(2L);
        assertThat(c.obstacle()).isEmpty();
    }

    @Test
    void shouldNotMissTheBackupsOfItsParent() throws IOException {
        c.stepAfter(0);
        target.files.clear();

        c.begin(Kind.RESTORED).restart();

        assertThat(c.stepAfter(1)).containsExactly(1L);
    }
}
