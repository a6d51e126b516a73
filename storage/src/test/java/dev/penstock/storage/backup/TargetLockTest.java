package dev.penstock.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.backup.TargetLock.Purpose;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TargetLockTest {

    private final MemoryTarget target = new MemoryTarget();
    private long minutes;

    private TargetLock take(Purpose purpose) throws IOException {
        return take(purpose, LockHolder.ofCommand());
    }

    private TargetLock take(Purpose purpose, LockHolder holder) throws IOException {
        return TargetLock.take(target, purpose, holder, () -> Instant.ofEpochSecond(60 * minutes));
    }

    @Test
    void shouldKeepAPruneOutForAsLongAsABackupRenews() throws IOException {
        try (TargetLock backup = take(Purpose.BACKUP)) {
            for (; minutes < 100; minutes += 5) {
                backup.renew();
            }

            take(Purpose.BACKUP).close();
            assertThatThrownBy(() -> take(Purpose.PRUNE)).isInstanceOf(TargetBusyException.class);
        }
        assertThat(target.files).isEmpty();
    }

    @Test
    void shouldStopAStalledHolderBeforeOthersIgnoreIt() throws IOException {
        TargetLock stalled = take(Purpose.PRUNE);

        minutes = 10;
        assertThatThrownBy(stalled::renew).hasMessageContaining("has expired");
        assertThatThrownBy(() -> take(Purpose.BACKUP)).hasMessageContaining(target.files.firstKey());

        minutes = 30;
        take(Purpose.BACKUP).close();
        assertThat(target.files).isEmpty();
    }

    @Test
    void shouldTakeOverFromAnEarlierLeaderSoonAndStopIt() throws IOException {
        TargetLock deposed = take(Purpose.PRUNE, LockHolder.ofNode("c1", BackupHistory.UNNAMED, "n1"));
        LockHolder successor = LockHolder.ofNode("c1", BackupHistory.UNNAMED, "n2");
        LockHolder stranger = LockHolder.ofNode("c2", BackupHistory.UNNAMED, "n1");

        minutes = 2;
        assertThatThrownBy(() -> take(Purpose.BACKUP, successor)).isInstanceOf(TargetBusyException.class);
        minutes = 3;
        assertThatThrownBy(() -> take(Purpose.BACKUP, stranger)).isInstanceOf(TargetBusyException.class);
        take(Purpose.BACKUP, successor).close();

        assertThatThrownBy(deposed::renew).hasMessageContaining("has vanished");
    }
}
