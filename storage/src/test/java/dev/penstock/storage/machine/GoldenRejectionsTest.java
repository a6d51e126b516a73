package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The command that rejects messages, and the rows of a dead letter that leaves a group with a transform, byte for byte. */
class GoldenRejectionsTest {

    private static final GoldenRun RUN =
            new GoldenRun("rejections-v1.txt", new KeyRange(new byte[] {0x14}, new byte[] {0x26}), commands());

    /** Two messages are rejected, and the first of them moves on to the dead-letter group. */
    private static List<Command> commands() {
        GroupConfig plain =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE).build();
        GroupConfig hiding = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.NONE)
                .deadLetterGroup("failed")
                .build()
                .withSettings(TaggedFields.NONE.with(1, new byte[] {'{', '}'}));
        List<LeaseRef> leases = List.of(new LeaseRef(0, 6, 0), new LeaseRef(1, 6, 1));
        byte[] payload = new MachineFixture().batch(SourcePosition.ORIGIN, 100, 1);
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new Command.Append(1, new MachineFixture().batch(SourcePosition.ORIGIN, 100, 2)),
                new GroupCommand.CreateGroup("failed", 1, new StartPosition.Latest(), plain),
                new GroupCommand.CreateGroupWithParts(
                        new GroupCommand.CreateGroup("workers", 1, new StartPosition.Earliest(), hiding),
                        new TreeMap<>(),
                        GroupParts.NONE),
                new Command.Grant(2, 5, 5, 0, 2, new long[] {0, 1}, new long[0], KeyPlan.NONE, 30_000),
                new DeadLetterCommand.Reject(2, 5, leases, DeadLetter.TRANSFORM_FAILED, "division by zero"),
                new DeadLetterCommand.DeadLetter(
                        2, 5, List.of(new DeadLetterCommand.Dead(0, DeadLetter.MAX_DELIVERIES, payload)))));
        commands.addAll(GoldenCommands.ofRejections());
        return commands;
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .extracting(line -> line.substring(4, 6))
                .containsExactly("14", "15", "21", "22", "23", "25", "25");
    }
}
