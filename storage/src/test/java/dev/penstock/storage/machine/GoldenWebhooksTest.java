package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Endpoints of groups in the log and in the state, byte for byte. */
class GoldenWebhooksTest {

    private static final GoldenRun RUN =
            new GoldenRun("webhooks-v1.txt", new KeyRange(new byte[] {0x1c}, new byte[] {0x1d}), commands());

    private static List<Command> commands() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                create("first"),
                create("second"),
                new GroupCommand.UpdateWebhook(
                        new GroupCommand.UpdateGroup(
                                1, 3, 3, new GroupChange.Builder().paused(true).build()),
                        3,
                        GoldenCommands.webhook("the endpoint is gone (410)")),
                new GroupCommand.DeleteGroup(2, 4)));
        commands.addAll(GoldenCommands.ofWebhooks());
        return commands;
    }

    private static Command create(String name) {
        return new GroupCommand.CreateWebhook(
                new GroupCommand.CreateGroup(name, 1, new StartPosition.Latest(), GroupConfig.defaults()),
                GoldenCommands.webhook(""));
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        List<String> recorded = RUN.checkReading();

        assertThat(recorded).filteredOn(line -> line.startsWith("ROW 1c")).hasSize(2);
    }
}
