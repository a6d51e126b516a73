package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a table without a key. It sends a truncate, and then the rows that the table had at that place in the stream: those of a
 * snapshot, corrected by the changes between the snapshot and the truncate. The replicator's thread and the reading thread take turns.
 */
final class KeylessRun {

    /** A change of the stream. Either row may be missing. */
    private record RowChange(
            int xid,
            Relation relation,
            @Nullable Tuple before,
            @Nullable Tuple after) {}

    /** Limit of the changes that are recorded until the truncate has its place. */
    private static final int MAX_BYTES = 16 << 20;

    private static final int CHANGE_BYTES = 200;

    final int groupId;
    final TableName table;

    private final List<RowChange> changes = new ArrayList<>();
    private long bytes;
    private boolean isSpoiled;
    private boolean isPlaced;
    private RowReader.@Nullable Rows last;
    private final List<Tuple> unsent = new ArrayList<>();
    /** How many rows with each digest are to be left out. */
    private final Map<UUID, Integer> deleted = new HashMap<>();

    private final long firstChunk;
    private long chunk;

    /** The number of rows in each chunk of the last read, which began with {@link #chunk}. */
    private List<Integer> rowsOfChunks = List.of();

    KeylessRun(BackfillState of, int groupId) {
        this.groupId = groupId;
        this.table = new TableName(of.schema(), of.table());
        this.firstChunk = of.chunks();
        this.chunk = of.chunks();
    }

    /** Returns whether its truncate is stored, and its rows are still those of the table. */
    boolean continues(BackfillState of) {
        return isPlaced && !isSpoiled && of.chunks() > firstChunk;
    }

    void spoil() {
        isSpoiled = true;
        changes.clear();
    }

    void changed(int xid, Relation relation, PgOutputMessage.RowChange change) {
        if (isPlaced || isSpoiled) {
            return;
        }
        if (change instanceof PgOutputMessage.Insert insert) {
            record(new RowChange(xid, relation, null, insert.row()));
        } else if (change instanceof PgOutputMessage.Delete delete && !delete.oldIsKey()) {
            record(new RowChange(xid, relation, delete.old(), null));
        } else if (change instanceof PgOutputMessage.Update update && update.old() != null && !update.oldIsKey()) {
            record(new RowChange(xid, relation, update.old(), update.row().over(update.old())));
        } else {
            spoil();
        }
    }

    private void record(RowChange change) {
        changes.add(change);
        bytes += CHANGE_BYTES
                + (change.before == null ? 0 : weight(change.before))
                + (change.after == null ? 0 : weight(change.after));
        if (bytes > MAX_BYTES) {
            spoil();
        }
    }

    /** Omitted values count too, because a row with one cannot be recognised among those of the snapshot. */
    private static long weight(Tuple row) {
        return Math.max(row.bytes().length, row.textBytes());
    }

    /** Reads chunks, on the reading thread. The first one is the truncate, unless the table turns out to have a key. */
    List<ReadRows> read(TableRead work, RowReader reader, NumberForms forms, EventLimit limit)
            throws SourceFault, BackfillRefused {
        RowReader.Rows rows = last;
        if (rows == null) {
            Optional<RowReader.Rows> held = reader.hold(work.request, work.check);
            if (held.isEmpty()) {
                return ReadRows.render(work.request, reader.read(work.request, work.check), forms, limit);
            }
            last = held.get();
            ChangeEvent truncate = new ChangeEvent.Builder(
                            SourcePosition.ORIGIN,
                            Action.TRUNCATE,
                            EventSubject.table(table.schema(), table.table(), List.of()))
                    .barrier(true)
                    .build();
            return List.of(new ReadRows(held.get(), List.of(truncate), "", false));
        }
        if (work.of.chunks() > chunk) {
            rowsOfChunks.stream()
                    .limit(work.of.chunks() - chunk)
                    .forEach(stored -> unsent.subList(0, stored).clear());
            chunk = work.of.chunks();
            rowsOfChunks = List.of();
        }
        if (unsent.isEmpty() && !rows.complete()) {
            rows = reader.fetch(work.request, rows);
            rows.tuples().forEach(this::offer);
            last = rows.with(List.of(), rows.complete());
        }
        int count = Math.min(unsent.size(), work.request.maxRows());
        List<ReadRows> rendered = ReadRows.render(
                work.request,
                rows.with(unsent.subList(0, count), rows.complete() && count == unsent.size()),
                forms,
                limit);
        rowsOfChunks = rendered.stream().map(one -> one.events().size()).toList();
        // Without a stored cursor, the next leader begins again.
        return rendered.stream()
                .map(one -> new ReadRows(one.of(), one.events(), "", one.complete()))
                .toList();
    }

    /** Is called when the message of a chunk arrives. There is no result if the pass has to begin again. */
    Optional<TouchedKeys.Evaluated> evaluate(ReadRows rows) {
        changes.removeIf(change -> rows.of().snapshot().sees(change.xid));
        if (changes.stream()
                .anyMatch(change ->
                        !change.relation.columns().equals(rows.of().relation().columns()))) {
            spoil();
        }
        changes.stream()
                .flatMap(change -> Stream.ofNullable(change.before))
                .forEach(row -> deleted.merge(digest(row), 1, Integer::sum));
        changes.stream().flatMap(change -> Stream.ofNullable(change.after)).forEach(this::offer);
        changes.clear();
        isPlaced = true;
        return isSpoiled
                ? Optional.empty()
                : Optional.of(new TouchedKeys.Evaluated(rows.events().size(), rows.events()));
    }

    private void offer(Tuple row) {
        if (!deleted.isEmpty() && deleted.containsKey(digest(row))) {
            deleted.computeIfPresent(digest(row), (digest, count) -> count == 1 ? null : count - 1);
        } else {
            unsent.add(row);
        }
    }

    private static UUID digest(Tuple row) {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            all.append(
                    row.isNull(i)
                            ? ","
                            : UUID.nameUUIDFromBytes(Arrays.copyOfRange(row.bytes(), row.start(i), row.end(i))));
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
