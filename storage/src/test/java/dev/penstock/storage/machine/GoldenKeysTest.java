package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.kv.KeyRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Released commands and rows of API keys: written byte for byte, and read to the recorded replies, rows and digest. */
class GoldenKeysTest {

    private static final GoldenRun RUN =
            new GoldenRun("keys-v1.txt", new KeyRange(new byte[] {0x0e}, new byte[] {0x0f}), commands());

    private static List<Command> commands() {
        return List.of(
                new KeyCommand.PutKey("app", -1, new byte[] {1, 2, 3}, List.of("consume:orders-*", "monitor"), 0),
                new KeyCommand.PutKey("Zeta_9", -1, new byte[] {(byte) 0xff}, List.of("admin"), 43_200_000),
                new KeyCommand.PutKey("app", 1, new byte[] {4}, List.of("read:ä", "send:*"), 43_200_000),
                new KeyCommand.PutKey("Zeta_9", 2, new byte[] {5}, List.of("admin"), 60_000),
                new KeyCommand.RevokeKey("Zeta_9", true),
                new KeyCommand.PutKey("gone", -1, new byte[] {6}, List.of("admin"), 0),
                new KeyCommand.RevokeKey("gone", false),
                new KeyCommand.PutKey("", Long.MIN_VALUE, new byte[0], List.of(), Long.MAX_VALUE));
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        RUN.checkReading();
    }
}
