package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.GoldenVersions;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.table.VersionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Versions of tables in the machine, and their stored bytes. */
class TableVersionsTest {

    private static final SourcePosition ROW = new SourcePosition(1, new Lsn(100), 7);

    private static final TableName CARTS = new TableName("public", "carts");
    private static final List<Command> OPENING = List.of(
            new Command.SourceIntent("main", "shop", "slot", "pub"), new Command.SourceReady(1, "7", 1, new Lsn(5)));

    private final InMemoryStore store = new InMemoryStore();
    private final Machine machine = new Machine(store, Transaction.Checks.FULL);

    @BeforeEach
    void openSource() {
        OPENING.forEach(this::apply);
    }

    @Test
    void shouldStoreAVersionOnlyTogetherWithItsEvents() {
        assertThat(apply(append(2, 2, batch(2)))).isInstanceOf(Reply.Mismatch.class);
        assertThat(apply(append(1, 1, new byte[] {1}))).isInstanceOf(Reply.Rejected.class);
        assertThat(numbers()).isEmpty();

        assertThat(apply(append(1, 2, batch(2)))).isEqualTo(new Reply.Appended(0, 2));
        assertThat(apply(append(1, 2, batch(2)))).isEqualTo(new Reply.Mismatch(ROW));

        try (MachineView view = machine.openView()) {
            StoredBatch stored = view.batchAt(1, 0).orElseThrow();
            EventBatch batch = BatchCodec.decode(stored.encoded());
            assertThat(batch.event(0).action()).isEqualTo(Action.SCHEMA);
            assertThat(batch.event(0).subject().formerName()).contains(CARTS);
            assertThat(batch.event(0).position()).isEqualTo(new SourcePosition(1, new Lsn(100), 7, 1));
            assertThat(batch.event(1).position()).isEqualTo(ROW);
            assertThat(stored.tables().version(batch.event(1).subject().version()))
                    .contains(GoldenVersions.version(2));
        }
    }

    @Test
    void shouldPutSchemaEventsBetweenTwoChanges() {
        SourcePosition before = new SourcePosition(1, new Lsn(100), 6);
        SourcePosition first = ROW.schemaEventAfter(before);

        assertThat(List.of(SourcePosition.firstOf(1, new Lsn(100)), before, first, ROW.schemaEventAfter(first), ROW))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldTrimOnlyByACurrentPlanAndLeaveOpenViewsAsTheyWere() {
        apply(append(1, 3, new byte[0]));
        try (MachineView earlier = machine.openView()) {
            apply(new VersionCommand.TrimVersions(1, 1, List.of(1, 3)));
            apply(new VersionCommand.TrimVersions(1, 1, List.of(2)));

            assertThat(numbers()).containsExactly(2, 3);
            assertThat(earlier.tables(1).all()).hasSize(3);
        }
    }

    @Test
    void shouldDeleteTheVersionsOfAStreamInSteps() {
        apply(append(1, 1_000, new byte[0]));
        apply(append(1_001, 1_002, batch(1_002)));

        assertThat(((Reply.Trimmed) apply(new Command.DeleteStream(1))).more()).isTrue();
        assertThat(((Reply.Trimmed) apply(new Command.DeleteStream(1))).more()).isFalse();

        assertThat(VersionTable.numbers(store, 1, 1)).isEmpty();
        assertThat(VersionTable.head(store, 1)).isEqualTo(VersionTable.Head.NONE);
    }

    @Test
    void shouldSpendOneByteOfABatchOnAVersion() {
        assertThat(batch(127, false)).hasSize(batch(TableVersion.NONE, false).length + 1);
    }

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(OPENING);
        commands.addAll(GoldenVersions.commands());
        commands.add(append(3, 3, batch(3)));
        GoldenRun run =
                new GoldenRun("table-versions-v1.txt", new KeyRange(new byte[] {0x2a}, new byte[] {0x2c}), commands);

        run.checkWriting();
        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW"))
                .hasSize(3);
    }

    private static Command append(int first, int last, byte[] batch) {
        return new VersionCommand.AppendVersions(
                1,
                SourcePosition.ORIGIN,
                IntStream.rangeClosed(first, last)
                        .mapToObj(GoldenVersions::version)
                        .toList(),
                batch);
    }

    private static byte[] batch(int version) {
        return batch(version, true);
    }

    private static byte[] batch(int version, boolean isRename) {
        EventSubject orders =
                EventSubject.table("public", "orders", List.of("id")).withVersion(version);
        EventSubject renamed = isRename ? orders.renamedFrom(CARTS) : orders;
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        batch.add(new ChangeEvent.Builder(ROW.schemaEventAfter(SourcePosition.ORIGIN), Action.SCHEMA, renamed)
                .barrier(true)
                .build());
        batch.add(new ChangeEvent.Builder(ROW, Action.INSERT, orders).build());
        return BatchCodec.encode(batch.build());
    }

    private Reply apply(Command command) {
        byte[] entry = CommandCodec.envelope(1, 0, 0, List.of(CommandCodec.encodeCommand(command)));
        return machine.apply(1, machine.appliedIndex() + 1, entry).replies().get(0);
    }

    private List<Integer> numbers() {
        try (MachineView view = machine.openView()) {
            return view.tables(1).all().stream()
                    .map(stored -> stored.version().number())
                    .toList();
        }
    }
}
