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
        return TargetLock.take(target, purpose, () -> Instant.ofEpochSecond(60 * minutes));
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
}
