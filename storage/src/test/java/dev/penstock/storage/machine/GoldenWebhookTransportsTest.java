package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.WebhookTransport;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Proxies, client certificates and long timeouts of webhooks in the log and in the state, byte for byte. */
class GoldenWebhookTransportsTest {

    private static final GoldenRun RUN =
            new GoldenRun("webhook-transports-v1.txt", new KeyRange(new byte[] {0x1c}, new byte[] {0x1e}), commands());

    /** The first webhook keeps its transport in an update that names none, the second loses it, the third is deleted. */
    private static List<Command> commands() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                create("first"),
                create("second"),
                create("third"),
                update(1, 3),
                new GroupCommand.UpdateWebhookWithTransport(update(2, 4), WebhookTransport.NONE),
                new GroupCommand.DeleteGroup(3, 5)));
        commands.addAll(GoldenCommands.ofWebhookTransports());
        return commands;
    }

    private static Command create(String name) {
        return new GroupCommand.CreateWebhookWithTransport(
                new GroupCommand.CreateWebhook(
                        new GroupCommand.CreateGroup(name, 1, new StartPosition.Latest(), GroupConfig.defaults()),
                        GoldenCommands.webhook("")),
                new WebhookTransport(300_000, new byte[] {1}, new byte[] {2, 3}));
    }

    private static GroupCommand.UpdateWebhook update(int groupId, long createdAt) {
        return new GroupCommand.UpdateWebhook(
                new GroupCommand.UpdateGroup(groupId, createdAt, createdAt, new GroupChange.Builder().build()),
                createdAt,
                GoldenCommands.webhook("gone"));
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        List<String> recorded = RUN.checkReading();

        assertThat(recorded)
                .filteredOn(line -> line.startsWith("ROW 1d"))
                .map(line -> line.split(" ", 3)[1])
                .containsExactly("1d00000001", "1d00000004");
    }
}
