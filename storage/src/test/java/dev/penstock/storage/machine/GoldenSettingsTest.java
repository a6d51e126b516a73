package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Further settings of groups and sources, in the log and in the state, byte for byte. */
class GoldenSettingsTest {

    private static final GoldenRun RUN =
            new GoldenRun("settings-v1.txt", new KeyRange(new byte[] {0x05}, new byte[] {0x25}), commands());

    private static List<Command> commands() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5))));
        commands.addAll(GoldenCommands.ofSettings());
        // A released command leaves the settings as they are.
        commands.add(new GroupCommand.UpdateGroup(
                1, 3, 4, new GroupChange.Builder().maxDeliveries(3).build()));
        return commands;
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldKeepTheFieldsThatACommandDoesNotName() {
        assertThat(RUN.checkReading())
                .contains("ROW 2300000001 = 0102020132ac020200ff", "ROW 2463726d = 0102010131ac020200ff");
    }
}
