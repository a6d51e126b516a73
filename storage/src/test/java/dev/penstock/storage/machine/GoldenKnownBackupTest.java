package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.kv.KeyRange;
import org.junit.jupiter.api.Test;

/** The command and the row of the known backup, byte for byte. */
class GoldenKnownBackupTest {

    private static final GoldenRun RUN = new GoldenRun(
            "known-backup-v1.txt", new KeyRange(new byte[] {0x2f}, new byte[] {0x30}), GoldenCommands.ofBackups());

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW 2f"))
                .hasSize(1);
    }
}
