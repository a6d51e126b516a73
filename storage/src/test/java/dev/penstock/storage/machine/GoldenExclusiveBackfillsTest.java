package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Backfills for one group and their batches, in the log and in the state, byte for byte. */
class GoldenExclusiveBackfillsTest {

    private static final List<String> ORDERS = List.of("public.orders");

    private static final GoldenRun RUN = new GoldenRun(
            "exclusive-backfills-v1.txt",
            new KeyRange(new byte[] {0x0f}, new byte[] {0x10}),
            List.of(
                    new Command.SourceIntent("main", "shop", "slot", "pub"),
                    new Command.SourceReady(1, "7", 1, new Lsn(5)),
                    new GroupCommand.CreateGroup("g", 1, new StartPosition.Latest(), GroupConfig.defaults()),
                    new BackfillCommand.BackfillForGroup(1, List.of("public.orders", "ä.日本"), "id > 5", 100, false),
                    new BackfillCommand.BackfillForGroup(1, ORDERS, "", 0, false),
                    new BackfillCommand.BackfillForGroup(1, ORDERS, "", 0, true),
                    new BackfillCommand.BackfillForGroup(2, ORDERS, "", 0, false),
                    new BackfillCommand.BackfillTables(1, ORDERS, Long.MAX_VALUE),
                    new BackfillCommand.BackfillChunk(1, 1, 0, new byte[] {1}, 1, 9, false, rowOfGroup())));

    private static byte[] rowOfGroup() {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        EventSubject table = EventSubject.table("public", "orders", List.of("id"));
        batch.add(new ChangeEvent.Builder(new SourcePosition(1, new Lsn(16), 0), Action.READ, table)
                .record("{\"id\":6}".getBytes(StandardCharsets.UTF_8))
                .build());
        batch.endTransaction(new Lsn(24));
        batch.forGroup(1);
        return BatchCodec.encode(batch.build());
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldKeepTheGroupOfABackfillAndOfItsBatch() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .map(line -> line.endsWith("00000001"))
                .containsExactly(true, true, false);
        assertThat(BatchCodec.header(rowOfGroup()).groupId()).isEqualTo(1);
    }

    @Test
    void shouldKeepThePaceOfABackfillUntilItIsStartedWithoutOne() {
        List<Command> commands = new ArrayList<>(RUN.commands().subList(0, 3));
        commands.add(new BackfillCommand.PacedBackfill(
                new BackfillCommand.BackfillForGroup(1, List.of("ä.日本", "public.orders"), "", 100, false)));
        commands.add(new BackfillCommand.BackfillChunk(1, 1, 0, new byte[] {1}, 1, 9, false, rowOfGroup()));
        commands.add(new BackfillCommand.BackfillForGroup(1, ORDERS, "", 100, false));
        GoldenRun run = new GoldenRun("paced-backfills-v1.txt", RUN.rows(), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .map(line -> line.endsWith("0000000101"))
                .containsExactly(true, false);
    }
}
