package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.ClusterHistory.Kind;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.table.HistoryTable;
import dev.penstock.storage.table.StreamTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The identity of a cluster, and the numbering of its streams after a restore. */
class HistoryTest {

    private final MachineFixture f = new MachineFixture();

    private void begin(int id, Kind kind) {
        f.apply(new HistoryCommand.BeginHistory(new UUID(0, id), "c" + id, kind, "c" + (id - 1)));
    }

    private ClusterHistory history() {
        return HistoryTable.get(f.store).orElseThrow();
    }

    private Numbering numbering(int streamId) {
        return StreamTable.get(f.store, streamId).orElseThrow().numbering();
    }

    @Test
    void shouldReplaceAnIdentityOnlyByARestore() {
        begin(1, Kind.FOUNDED);
        begin(9, Kind.FOUNDED);
        Numbering.PositionIds ids = numbering(1).ids();
        begin(2, Kind.RESTORED);
        f.restart();
        begin(2, Kind.RESTORED);
        begin(3, Kind.RESTORED);

        assertThat(history().ancestors())
                .containsExactly(
                        new ClusterHistory.Ancestor(Optional.of(new UUID(0, 2)), "c2", 6),
                        new ClusterHistory.Ancestor(Optional.of(new UUID(0, 1)), "c1", 4));
        assertThat(numbering(1).ids()).isEqualTo(ids);
    }

    @Test
    void shouldDateARestoreByItsNextEntry() {
        f.append(100, 3);
        f.wallMillis = 0;
        begin(2, Kind.RESTORED);
        f.restart();
        f.wallMillis = 7_000;

        f.append(200, 1);

        assertThat(history().begunMillis()).isEqualTo(7_000);
        assertThat(numbering(1).ids().fromOffset()).isEqualTo(3);
        assertThat(numbering(1).ids().fromMicros()).isEqualTo(7_000_000);
        assertThat(numbering(1).shown(3)).isEqualTo(3);
    }

    @Test
    void shouldJumpOnceAndBeforeTheGapEvent() {
        f.append(100, 3);
        begin(2, Kind.RESTORED);
        SourcePosition last = f.source().last();

        f.apply(new Command.StopSource(1, last, "gap", f.batch(last, 200, 1)));
        f.apply(new Command.ResumeSource(1, f.source().last(), 2, "slot", "7", 1, new Lsn(300)));

        assertThat(numbering(1).jumps()).containsExactly(new Numbering.Jump(3, 5_000_000));
    }

    @Test
    void shouldJumpAtAPromotionOnlyAfterARestore() {
        begin(1, Kind.FOUNDED);
        f.apply(new Command.SourceTimeline(1, SourcePosition.ORIGIN, 2));
        assertThat(numbering(1).jumps()).isEmpty();

        begin(2, Kind.RESTORED);
        f.apply(new Command.SourceTimeline(1, SourcePosition.ORIGIN, 3));
        assertThat(numbering(1).jumps()).hasSize(1);
    }

    @Test
    void shouldBeginAStreamThatTheBackupLacksAtUnusedOffsets() {
        begin(2, Kind.RESTORED);

        f.apply(new Command.SourceIntent("crm", "shop", "other", "pub"));
        f.apply(new Command.SourceReady(2, "7", 1, new Lsn(5)));

        assertThat(numbering(2).shown(0)).isEqualTo(5_000_000);
        assertThat(numbering(2).ids().salt()).isNotEqualTo(numbering(1).ids().salt());
    }

    @Test
    void shouldNumberADeadLetterAsItsEvent() {
        begin(2, Kind.RESTORED);
        f.apply(new HistoryCommand.Diverge(1));
        f.append(100, 1);
        f.create("g", GroupConfig.Ordering.NONE);
        f.maxDeliveries("g", 1);
        f.nack("g", f.grant("g", 1, 1_000), 0);

        f.moveToDeadLetters("g", 0);

        try (MachineView view = f.machine.openView()) {
            assertThat(view.batchAt(2, 0).orElseThrow().numbering()).isEqualTo(numbering(1));
        }
    }

    @Test
    void shouldMapOffsetsOverSeveralJumps() {
        Numbering n = Numbering.PLAIN.divergedAt(2, 1).divergedAt(2, 2).divergedAt(3, 3);

        assertThat(List.of(1L, 2L, 3L, RedrivenOffset.BASE))
                .map(n::shown)
                .containsExactly(1L, 2_000L, 3_000L, RedrivenOffset.BASE);
        assertThat(List.of(1L, 500L, 1_500L, 2_000L, 2_500L, 3_001L))
                .map(n::stored)
                .containsExactly(1L, 2L, 2L, 2L, 3L, 4L);
        assertThat(List.of(2L, 1_000L, 2_000L, 2_001L, 3_000L)).noneMatch(n::isAbandoned);
        assertThat(List.of(3L, 999L, 1_001L, 2_002L, 2_999L)).allMatch(n::isAbandoned);
    }

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(List.of(new Command.SourceIntent("main", "shop", "slot", "pub")));
        commands.addAll(GoldenCommands.ofHistories());
        GoldenRun run = new GoldenRun("histories-v1.txt", new KeyRange(new byte[] {0x03}, new byte[] {0x28}), commands);

        run.checkWriting();
        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .hasSize(2);
    }
}
