package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowCursor;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.postgres.connection.PendingFrame;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.model.ChangeEvent;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.postgresql.copy.CopyOut;

/** Rows of one snapshot, which stay lines of COPY until their events are asked for. One thread. */
public final class ScannedRows {

    private static final int LARGE_BYTES = 1 << 20;

    private final TableTransactions.Seen seen;
    private final TableRenderer renderer;
    private final List<byte[]> lines = new ArrayList<>();

    /** By their indexes, the rows that are too large to be kept twice. Their lines are empty. */
    private final Map<Integer, Tuple> large = new HashMap<>();

    private long bytes;

    ScannedRows(TableTransactions.Seen seen, TableRenderer renderer) {
        this.seen = seen;
        this.renderer = renderer;
    }

    /** Returns false at the end of the copy. */
    boolean readOne(CopyOut copy, PendingFrame pending) throws SQLException, IOException {
        if (pending.oversizedLength() > 0) {
            addLarge(Objects.requireNonNull(PgRowReader.nextRow(copy, pending)));
            return true;
        }
        byte[] line = copy.readFromCopy();
        if (line != null && line.length > LARGE_BYTES) {
            addLarge(CopyText.row(line, columns()));
        } else if (line != null) {
            lines.add(line);
            // Even a null takes memory when it is rendered with its name.
            bytes += line.length + 16L * columns();
        }
        return line != null;
    }

    private void addLarge(Tuple row) {
        large.put(lines.size(), row);
        lines.add(new byte[0]);
        bytes += Math.max(LARGE_BYTES, row.bytes().length);
    }

    long bytes() {
        return bytes;
    }

    public int size() {
        return lines.size();
    }

    public boolean hasLarge() {
        return !large.isEmpty();
    }

    public Snapshot snapshot() {
        return seen.snapshot();
    }

    /** Returns no bytes for a large row. */
    public byte[] line(int row) {
        return lines.get(row);
    }

    public List<String> key(int row) {
        return RowCursor.of(seen.table().relation(), seen.table().keyColumns(), tuple(row))
                .values();
    }

    /** The event of a row that is too large lacks its largest values. */
    public ChangeEvent event(int row) throws BackfillRefused {
        try {
            return renderer.read(tuple(row));
        } catch (EventTooLargeException e) {
            throw new BackfillRefused("a row is larger than the limit of " + e.limitBytes() + " bytes for an event");
        } catch (MalformedMessageException e) {
            throw new BackfillRefused("a row cannot be read: " + e.getMessage());
        }
    }

    private Tuple tuple(int row) {
        return Objects.requireNonNullElseGet(
                large.get(row), () -> CopyText.row(lines.get(row).clone(), columns()));
    }

    private int columns() {
        return seen.table().relation().columns().size();
    }
}
