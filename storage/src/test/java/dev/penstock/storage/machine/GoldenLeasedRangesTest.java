package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The rows of leased ranges, byte for byte, and when they are written and split. */
class GoldenLeasedRangesTest {

    private static final GoldenRun RUN =
            new GoldenRun("leased-ranges-v1.txt", new KeyRange(new byte[] {0x07}, new byte[] {0x27}), commands());

    private static List<Command> commands() {
        GroupConfig config =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE).build();
        return List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "7", 1, new Lsn(5)),
                new Command.Append(1, new MachineFixture().batch(SourcePosition.ORIGIN, 100, 70)),
                new GroupCommand.CreateGroup("workers", 1, new StartPosition.Earliest(), config),
                new Command.RaiseFeatureLevel(4),
                grant(0, 1),
                new Command.RaiseFeatureLevel(5),
                grant(2, 4, 5),
                grant(6, 63, 64, 66),
                grant(67, 68),
                grant(69),
                new Command.Ack(1, 4, List.of(new LeaseRef(2, 8, 0))),
                new Command.Nack(1, 4, List.of(new LeaseRef(68, 10, 1)), 0));
    }

    private static Command grant(long... fresh) {
        return new Command.Grant(
                1, 4, 4, fresh[0], fresh[fresh.length - 1] + 1, fresh, new long[0], KeyPlan.NONE, 30_000);
    }

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .extracting(line -> line.substring(4, 6))
                .containsExactly(
                        "07", "07", "07", "07", "07", "08", "09", "09", "09", "09", "09", "09", "09", "26", "26");
    }

    @Test
    void shouldStoreTheKeysOfAnOrderedGroupInItsRangesFromLevel7On() {
        GroupConfig config =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();
        List<Command> commands = new ArrayList<>(commands().subList(0, 3));
        commands.addAll(List.of(
                new GroupCommand.CreateGroup("keyed", 1, new StartPosition.Earliest(), config),
                new Command.RaiseFeatureLevel(6),
                keyed(0, new KeyOrder(1, 0, 9), new KeyOrder(2, 0, 9)),
                new Command.RaiseFeatureLevel(7),
                keyed(2, new KeyOrder(3, 0, 9), new KeyOrder(4, 5, 9), new KeyOrder(0, 0, 8), new KeyOrder(6, 0, 8)),
                new Command.Ack(1, 4, List.of(new LeaseRef(2, 8, 0)))));

        assertThat(new GoldenRun("leased-ranges-v2.txt", RUN.rows(), commands).checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .extracting(line -> line.substring(4, 6))
                .containsExactly("07", "07", "09", "09", "09", "0b", "0b", "26");
    }

    private static Command keyed(long from, KeyOrder... orders) {
        long to = from + orders.length;
        return new Command.Grant(
                1,
                4,
                4,
                from,
                to,
                LongStream.range(from, to).toArray(),
                new long[0],
                new KeyPlan(List.of(orders), new long[0], List.of(), List.of()),
                30_000);
    }
}
