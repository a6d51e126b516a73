package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FillsTest {

    private final MachineFixture f = new MachineFixture();
    private final FillCommand.BeginFill begin =
            (FillCommand.BeginFill) GoldenCommands.ofFills().get(0);
    private final FillCommand.AppendFilled first =
            (FillCommand.AppendFilled) GoldenCommands.ofFills().get(1);

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "1", 1, Lsn.ZERO),
                new Command.RaiseFeatureLevel(Feature.ARCHIVES.level()),
                new BackfillCommand.StartBackfill(1, "public", "orders", "", 0),
                new BackfillCommand.BackfillChunk(
                        1, 1, 0, new byte[0], 1, 1, true, f.batch(SourcePosition.ORIGIN, 100, 3))));
        commands.addAll(GoldenCommands.ofFills());
        GoldenRun run = new GoldenRun("fills-v1.txt", new KeyRange(new byte[] {0x32}, new byte[] {0x35}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .contains("ROW 3200000002 = 010000000000004711", "ROW 34000000010000000000000001 = 010006");
    }

    @Test
    void shouldStoreEachBatchOnceAndNoneBeyondTheRange() {
        assertThat(List.of(f.apply(begin), f.apply(begin))).containsOnly(new Reply.SourceOpened(2));

        assertThat(f.apply(first)).isEqualTo(new Reply.Appended(7, 8));
        assertThat(f.apply(first)).isInstanceOf(Reply.Rejected.class);
        assertThat(f.apply(at(8, f.batch(SourcePosition.ORIGIN, 200, 2)))).isInstanceOf(Reply.Rejected.class);
        assertThat(f.apply(at(8, f.batch(SourcePosition.ORIGIN, 200, 1)))).isEqualTo(new Reply.Appended(8, 9));

        try (MachineView view = f.machine.openView()) {
            StreamState stream = view.stream("main.replay").orElseThrow();
            assertThat(view.isFilling(stream)).isFalse();
            assertThat(view.fill(stream)).contains(begin.fill().withoutAccess());
            assertThat(view.tables(2).all()).isEqualTo(first.versions());
        }
    }

    @Test
    void shouldKeepItsNumberingThroughARestoreAndEndWithItsStream() {
        f.apply(begin);

        f.apply(new HistoryCommand.BeginHistory(new UUID(1, 2), "new", ClusterHistory.Kind.RESTORED, "old"));

        try (MachineView view = f.machine.openView()) {
            assertThat(view.numbering(2)).isEqualTo(begin.numbering());
        }
        f.apply(new Command.DeleteStream(2));
        assertThat(f.apply(first)).isInstanceOf(Reply.Rejected.class);
    }

    private static Command at(long offset, byte[] batch) {
        return new FillCommand.AppendFilled(2, offset, List.of(), new long[0], batch);
    }
}
