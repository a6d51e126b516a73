package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands that end leases uncounted and delays early, and the rows of their messages, byte for byte. */
class GoldenRetriesTest {

    private static final GoldenRun RUN = new GoldenRun(
            "retries-v1.txt",
            new KeyRange(new byte[] {0x07}, new byte[] {0x0a}),
            commands(new Command.RetryNow(1, 4, new long[] {0, 1}), GoldenCommands.ofRetries()));

    private static final GoldenRun LATER = new GoldenRun(
            "later-retries-v1.txt",
            new KeyRange(new byte[] {0x07}, new byte[] {0x0a}),
            commands(
                    new Command.RetryLater(new Command.Release(2, 5, List.of(new LeaseRef(0, 7, 0))), 60_000, "busy"),
                    GoldenCommands.ofLaterRetries()));

    private static List<Command> commands(Command ninth, List<Command> examples) {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new Command.Append(1, new MachineFixture().batch(SourcePosition.ORIGIN, 100, 2)),
                new GroupCommand.CreateWebhook(create("hook"), GoldenCommands.webhook("")),
                create("workers"),
                grant(1, 4),
                grant(2, 5),
                new Command.Nack(1, 4, List.of(new LeaseRef(0, 6, 0)), 60_000),
                ninth));
        commands.addAll(examples);
        return commands;
    }

    private static GroupCommand.CreateGroup create(String name) {
        GroupConfig config =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE).build();
        return new GroupCommand.CreateGroup(name, 1, new StartPosition.Earliest(), config);
    }

    private static Command grant(int groupId, long generation) {
        return new Command.Grant(
                groupId, generation, generation, 0, 2, new long[] {0, 1}, new long[0], KeyPlan.NONE, 2_500);
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
        LATER.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        List<String> recorded = RUN.checkReading();

        assertThat(recorded).filteredOn(line -> line.startsWith("ROW 08")).hasSize(4);
        assertThat(LATER.checkReading()).anyMatch(line -> line.startsWith("ROW 07"));
    }
}
