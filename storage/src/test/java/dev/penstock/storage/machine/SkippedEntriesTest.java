package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.SkippedEntry;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.table.StateDigest;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SkippedEntriesTest {

    private final MachineFixture fixture = new MachineFixture();

    /** Entry that creates a group and then makes apply throw. */
    private static byte[] poison() {
        Stream<Command> commands = Stream.of(
                new GroupCommand.CreateGroup("half", 1, new StartPosition.Latest(), GroupConfig.defaults()),
                new Command.RaiseFeatureLevel(999));
        return CommandCodec.envelope(
                1, 2_000, 3_000, commands.map(CommandCodec::encodeCommand).toList());
    }

    @Test
    void shouldLeaveOutAnEntryThatFailedHalfWay() {
        // given: an entry that fails after its first command
        long digest = fixture.machine.stateDigest();
        long index = fixture.index + 1;
        assertThatThrownBy(() -> fixture.machine.apply(1, index, poison())).isInstanceOf(UnknownFormatException.class);

        // then: nothing of it is stored, and this machine refuses all further entries
        assertThat(StateDigest.recompute(fixture.store)).isEqualTo(digest);
        assertThatThrownBy(() -> fixture.machine.skipEntry(1, index)).isInstanceOf(IllegalStateException.class);

        // when
        InMemoryStore untried = fixture.store.copy();
        fixture.restart();
        fixture.machine.skipEntry(1, index);
        fixture.index = index;

        // then: the state records it, equals that of a node that never tried, and accepts further entries
        Machine other = new Machine(untried);
        other.skipEntry(1, index);
        assertThat(other.stateDigest())
                .isEqualTo(fixture.machine.stateDigest())
                .isEqualTo(StateDigest.recompute(fixture.store))
                .isNotEqualTo(digest);
        assertThat(fixture.machine.appliedIndex()).isEqualTo(index);
        assertThat(fixture.create("whole", Ordering.NONE).id()).isEqualTo(1);
        try (MachineView view = fixture.machine.openView()) {
            assertThat(view.group("half")).isEmpty();
            assertThat(view.skippedEntries()).containsExactly(new SkippedEntry(1, index, 1000));
        }
    }

    @Test
    void shouldKeepTheRowOfASkippedEntryAsItIs() {
        fixture.machine.skipEntry(7, 0x1234);

        byte[] row = fixture.store.get(ColumnFamily.STATE, HexFormat.of().parseHex("1a0000000000001234"));
        assertThat(row).isEqualTo(HexFormat.of().parseHex("01" + "0000000000000007" + "00000000000003e8"));
    }
}
