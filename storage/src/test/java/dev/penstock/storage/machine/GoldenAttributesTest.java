package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.machine.QueueFixture.Sent;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Attributes of queues in the log and in the state, and their effect on deduplication, byte for byte. */
class GoldenAttributesTest {

    private static final GoldenRun RUN =
            new GoldenRun("queue-attributes-v1.txt", new KeyRange(new byte[] {0x18}, new byte[] {0x1c}), commands());

    private static List<Command> commands() {
        GroupChange none = new GroupChange.Builder().build();
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new GroupCommand.CreateQueue(
                        QueueFixture.queue("line", Ordering.KEY),
                        new TreeMap<>(Map.of("DeduplicationScope", "messageGroup", "Policy", "{}"))),
                QueueFixture.queue("jobs", Ordering.NONE),
                QueueFixture.append(
                        SourcePosition.ORIGIN,
                        100,
                        new Sent("penstock:m:line", 7, -1, 1),
                        new Sent("penstock:m:line", 7, -1, 2),
                        new Sent("penstock:m:line", 7, -1, 1)),
                new GroupCommand.UpdateQueue(
                        new GroupCommand.UpdateGroup(1, 3, 3, none),
                        new TreeMap<>(Map.of("Policy", "", "KmsMasterKeyId", "alias/ä"))),
                new GroupCommand.UpdateQueue(
                        new GroupCommand.UpdateGroup(2, 4, 4, none),
                        new TreeMap<>(Map.of("SqsManagedSseEnabled", "true"))),
                new GroupCommand.UpdateQueue(
                        new GroupCommand.UpdateGroup(2, 4, 4, none),
                        new TreeMap<>(Map.of("SqsManagedSseEnabled", "")))));
        commands.addAll(GoldenCommands.ofQueues());
        return commands;
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        List<String> recorded = RUN.checkReading();

        assertThat(recorded).filteredOn(line -> line.startsWith("ROW 1b")).hasSize(1);
        assertThat(recorded).filteredOn(line -> line.startsWith("ROW 18")).hasSize(2);
    }
}
