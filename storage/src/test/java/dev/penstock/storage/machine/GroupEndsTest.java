package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupEndsTest {

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.RaiseFeatureLevel(Feature.GROUP_ENDS.level()),
                new GroupCommand.CreateGroup("again", 1, new StartPosition.Latest(), GroupConfig.defaults())));
        commands.addAll(GoldenCommands.ofGroupEnds());
        GoldenRun run =
                new GoldenRun("group-ends-v1.txt", new KeyRange(new byte[] {0x23}, new byte[] {0x24}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW 23"))
                .singleElement()
                .asString()
                .endsWith("000000000000000902");
    }

    @Test
    void shouldHoldEventsOnlyUntilItHasFinishedAndLoseNoneAfterItsEnd() {
        MachineFixture f = new MachineFixture();
        f.apply(new Command.RaiseFeatureLevel(Feature.GROUP_ENDS.level()));
        for (long lsn = 100; lsn < 140; lsn += 10) {
            f.append(lsn, 10);
        }
        f.create("again", GroupConfig.Ordering.NONE);
        f.apply(f.update("again", new GroupChange.Builder().hold(true).build()));
        GroupState group = f.group("again");
        f.apply(new GroupCommand.SeekWithSettings(
                new GroupCommand.SeekGroup(group.id(), group.generation(), new StartPosition.Earliest()),
                TaggedFields.NONE.with(
                        GroupConfig.END_TAG, ByteBuffer.allocate(8).putLong(15).array())));
        f.apply(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)));
        List<LeaseRef> leases = f.grant("again", 15, 1_000);
        f.ack("again", leases.subList(0, 14));

        Reply held = f.apply(new RetentionCommand.Trim(1, 9));
        f.ack("again", leases.subList(14, 15));

        assertThat(held).isEqualTo(new Reply.Trimmed(10, 1, List.of(), false));
        try (MachineView view = f.machine.openView()) {
            assertThat(view.trims().trimNeeded(1, f.stampMillis)).isTrue();
        }
        assertThat(f.apply(new RetentionCommand.Trim(1, 9))).isEqualTo(new Reply.Trimmed(40, 3, List.of(), false));
        assertThat(f.group("again").losses()).isEqualTo(Losses.NONE);
    }
}
