package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands and rows of disk shares, byte for byte. */
class GoldenDiskSharesTest {

    private static final GoldenRun RUN =
            new GoldenRun("disk-shares-v1.txt", new KeyRange(new byte[] {0x1e}, new byte[] {0x1f}), commands());

    private static List<Command> commands() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new Command.Append(1, new MachineFixture().batch(SourcePosition.ORIGIN, 100, 2)),
                new GroupCommand.CreateGroup("idle", 1, new StartPosition.Earliest(), GroupConfig.defaults()),
                new RetentionCommand.SetDefaultDiskShare(70, true),
                new Command.SourceIntent("crm", "crm", "slot2", "pub")));
        commands.addAll(GoldenCommands.ofDiskShares());
        return commands;
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW"))
                .containsExactly("ROW 1e00000000 = 0146", "ROW 1e00000001 = 0146", "ROW 1e00000002 = 015a");
    }
}
