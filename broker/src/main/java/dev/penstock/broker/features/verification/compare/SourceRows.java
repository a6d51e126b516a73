package dev.penstock.broker.features.verification.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.expressions.lineage.DocumentNames;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.DocumentPages;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.rows.ScannedRows;
import dev.penstock.replicator.postgres.rows.TableScan;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the tables and the documents of a sink's source, with the source's own role. It connects at its first use. For one thread. */
final class SourceRows implements AutoCloseable {

    private static final long LOCK_PAUSE_MILLIS = 800;
    private static final int MAX_LOCK_PAUSES = 60;

    /** @param key that of the last row, if there is one */
    record Chunk(List<ChangeEvent> rows, List<String> key, Snapshot snapshot) {}

    /** Takes the rows of a table. */
    interface Reader {

        void accept(Chunk chunk);

        /** Returns how many lines of COPY it takes at once, in place of rendered rows, or 0. */
        default int maxLines() {
            return 0;
        }

        default void acceptLines(ScannedRows lines) {}
    }

    private final Comparison.Ports ports;
    private final StoredSink sink;
    private final Throttle throttle;
    private @Nullable TableScan scan;

    SourceRows(Comparison.Ports ports, StoredSink sink, Throttle throttle) {
        this.ports = ports;
        this.sink = sink;
        this.throttle = throttle;
    }

    long estimate(List<TableVersion> tables) {
        try {
            return connected()
                    .estimate(tables.stream()
                            .map(TableVersion::origin)
                            .flatMap(origin ->
                                    Stream.concat(Stream.of(origin.oid()), origin.partitions().oids().stream()))
                            .mapToInt(Integer::intValue));
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    void scan(
            TableVersion table,
            TableScan.Part part,
            Supplier<SnapshotGate.Check> beforeRead,
            ExpectedRows.Refusals refusals,
            Reader reader) {
        Versioned chunks = new Versioned(table, beforeRead, reader);
        try {
            if (table.isDerived()) {
                scanDocuments(table.name(), part, chunks, refusals);
            } else {
                connected().read(table, part, chunks);
            }
        } catch (BackfillRefused refused) {
            refusals.add(String.valueOf(refused.getMessage()), "");
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    List<TableScan.Partition> partitions(int oid) {
        try {
            return connected().partitions(oid);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    List<String> unpublishedColumns(List<TableVersion> tables) {
        try {
            return connected()
                    .unpublishedColumns(
                            tables.stream().map(table -> table.origin().oid()).collect(Collectors.toSet()));
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    /** It reads on to the end, whatever the upper limit is. It needs no check, because the events of documents come from earlier queries. */
    private void scanDocuments(TableName name, TableScan.Part part, Versioned chunks, ExpectedRows.Refusals refusals)
            throws SourceFault, BackfillRefused {
        DocumentDefinition definition;
        try (MachineView view = ports.state().openView()) {
            definition = view.documents(sink.group().streamId()).stream()
                    .map(DocumentState::definition)
                    .filter(one -> one.table().equals(name))
                    .map(one ->
                            DocumentNames.today(one, view.tables(sink.group().streamId())))
                    .findFirst()
                    .orElseThrow(() -> new BackfillRefused("its definition was removed"));
        }
        if (definition.isTimer()) {
            throw new BackfillRefused("the firings of a timer cannot be read again");
        }
        try (DocumentPages pages = DocumentPages.open(config(), definition)) {
            List<String> cursor = part.after();
            for (boolean complete = false; !complete; ) {
                chunks.beforeRead();
                DocumentPages.Page page = pages.after(cursor, throttle.chunkRows());
                page.oversized()
                        .forEach(document -> refusals.add(
                                "a document is larger than the limit of an event", new String(document.key(), UTF_8)));
                chunks.pass(page.documents(), page.cursor(), page.snapshot());
                cursor = page.cursor();
                complete = page.complete();
            }
        }
    }

    /** Gives rows the version of their table, by which the transform knows their columns. */
    private final class Versioned implements TableScan.Chunks {
        private final TableVersion table;
        private final Supplier<SnapshotGate.Check> beforeRead;
        private final Reader next;
        private int lockPauses;

        Versioned(TableVersion table, Supplier<SnapshotGate.Check> beforeRead, Reader next) {
            this.table = table;
            this.beforeRead = beforeRead;
            this.next = next;
        }

        @Override
        public SnapshotGate.Check beforeRead() {
            return beforeRead.get();
        }

        @Override
        public int maxRows() {
            return isBulk() ? next.maxLines() : throttle.chunkRows();
        }

        @Override
        public boolean isBulk() {
            return next.maxLines() > 0;
        }

        @Override
        public void accept(ScannedRows rows) throws BackfillRefused {
            lockPauses = 0;
            if (isBulk()) {
                next.acceptLines(rows);
            } else if (rows.hasLarge()) {
                ports.largeRows().take(throttle);
                try {
                    render(rows);
                } finally {
                    ports.largeRows().leave();
                }
            } else {
                render(rows);
            }
        }

        private void render(ScannedRows rows) throws BackfillRefused {
            List<ChangeEvent> events = new ArrayList<>(rows.size());
            for (int i = 0; i < rows.size(); i++) {
                events.add(rows.event(i));
            }
            pass(events, events.isEmpty() ? List.of() : rows.key(rows.size() - 1), rows.snapshot());
        }

        void pass(List<ChangeEvent> rows, List<String> key, Snapshot snapshot) {
            next.accept(new Chunk(rows.isEmpty() ? rows : versioned(rows), key, snapshot));
        }

        private List<ChangeEvent> versioned(List<ChangeEvent> rows) {
            List<String> columns =
                    List.copyOf(JsonSlice.of(rows.get(0).record()).members().keySet());
            if (Omissions.of(rows.get(0)).isEmpty()
                    && !columns.equals(
                            table.columns().stream().map(TableColumn::name).toList())) {
                throw NotCompared.forNow("the table " + table.name().text() + " was altered meanwhile");
            }
            EventSubject subject = rows.get(0).subject().withVersion(table.number());
            return rows.stream()
                    .map(row -> row.at(row.position(), subject, 0, 0))
                    .toList();
        }

        @Override
        public boolean awaitLock() {
            throttle.pause(LOCK_PAUSE_MILLIS);
            return ++lockPauses < MAX_LOCK_PAUSES;
        }
    }

    private TableScan connected() throws SourceFault {
        if (scan == null) {
            SourceConfig config = config();
            scan = new TableScan(
                    Replicator.settings(config, 0),
                    config.numbers(),
                    config.limits().maxEventBytes());
        }
        return scan;
    }

    private SourceConfig config() {
        return ports.node().sources().get().stream()
                .filter(source -> source.name().equals(sink.stream()))
                .findFirst()
                .orElseThrow(() -> NotCompared.because("the source " + sink.stream() + " has been removed"));
    }

    private NotCompared unavailable(SourceFault fault) {
        return NotCompared.forNow("the source " + sink.stream() + " cannot be read: " + fault.getMessage());
    }

    @Override
    public void close() {
        if (scan != null) {
            scan.close();
        }
    }
}
