package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands that report errors and discard messages, and the rows of the errors, byte for byte. */
class GoldenFailedMessagesTest {

    private static final GoldenRun RUN =
            new GoldenRun("failed-messages-v1.txt", new KeyRange(new byte[] {0x07}, new byte[] {0x23}), commands());

    /** Three messages fail: the first becomes a dead letter, the second is discarded, and the third stays. */
    private static List<Command> commands() {
        GroupConfig once = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.NONE)
                .maxDeliveries(1)
                .build();
        List<LeaseRef> leases = List.of(new LeaseRef(0, 5, 0), new LeaseRef(1, 5, 1), new LeaseRef(2, 5, 2));
        byte[] payload = new MachineFixture().batch(SourcePosition.ORIGIN, 100, 1);
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new Command.Append(1, new MachineFixture().batch(SourcePosition.ORIGIN, 100, 3)),
                new GroupCommand.CreateGroup("workers", 1, new StartPosition.Earliest(), once),
                new Command.Grant(1, 4, 4, 0, 3, new long[] {0, 1, 2}, new long[0], KeyPlan.NONE, 30_000),
                new Command.NackWithError(new Command.Nack(1, 4, leases, 0), "no such customer"),
                new DeadLetterCommand.DeadLetter(
                        1, 4, List.of(new DeadLetterCommand.Dead(0, DeadLetter.MAX_DELIVERIES, payload))),
                new Command.Discard(1, 4, 1),
                new Command.Discard(1, 4, 1)));
        commands.addAll(GoldenCommands.ofFailedMessages());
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
                .containsExactly("07", "14", "15", "21", "22");
    }
}
