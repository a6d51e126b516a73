package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.connection.PendingFrame;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Reads the rows of published tables as their events would have them, and writes nothing to the database. A row that is too large for an
 * event lacks its largest values. One thread; calls block.
 */
public final class TableScan implements AutoCloseable {

    private static final int CHUNK_BYTES = 512 << 10;
    private static final int FIRST_ROWS = 200;

    private static final String ESTIMATE = """
            select cast(coalesce(sum(greatest(c.reltuples, 0)), 0) as bigint) from pg_catalog.pg_class c
            where cast(c.oid as bigint) = any (?) and c.relkind = 'r'""";

    /** Takes the rows of a table. */
    public interface Chunks {
        /** Is called before each snapshot is taken. */
        void beforeRead();

        void accept(List<ChangeEvent> rows);

        /** Returns whether to try again, after another session has held a lock on the table. */
        boolean awaitLock();
    }

    private final PgSettings settings;
    private final NumberForms forms;
    private final int maxEventBytes;
    private final Connection connection;
    private final PgRowReader reader;

    public TableScan(PgSettings settings, NumberForms forms, int maxEventBytes) throws SourceFault {
        this.settings = settings;
        this.forms = forms;
        this.maxEventBytes = maxEventBytes;
        this.connection = PgConnections.rows(settings);
        this.reader = new PgRowReader(settings, () -> PgConnections.rows(settings), closed -> {}).forScan();
    }

    public Snapshot snapshot() throws SourceFault {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select cast(pg_catalog.pg_current_snapshot() as text)")) {
            row.next();
            return Snapshot.parse(row.getString(1));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "taking a snapshot");
        }
    }

    /** Returns how many rows the statistics give to the tables with these oids together. */
    public long estimate(IntStream oids) throws SourceFault {
        try (PreparedStatement statement = connection.prepareStatement(ESTIMATE)) {
            statement.setObject(1, oids.mapToLong(Integer::toUnsignedLong).toArray());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "estimating the number of rows");
        }
    }

    /** Reads a table with a key in chunks, each with a snapshot of its own, and any other table in one snapshot. */
    public void read(TableVersion table, int maxRows, Chunks chunks) throws SourceFault, BackfillRefused {
        TableName name = table.name();
        Optional<RowReader.Request> next =
                Optional.of(new RowReader.Request(name.schema(), name.table(), "", "", Math.min(FIRST_ROWS, maxRows)));
        while (next.isPresent()) {
            chunks.beforeRead();
            try {
                if (table.key().isEmpty()) {
                    readWithoutKey(next.get(), maxRows, chunks);
                    return;
                }
                next = readChunk(next.get(), maxRows, chunks);
            } catch (SourceFault fault) {
                if (!fault.code().equals(RowReader.TABLE_LOCKED) || !chunks.awaitLock()) {
                    throw fault;
                }
            }
        }
    }

    private Optional<RowReader.Request> readChunk(RowReader.Request request, int maxRows, Chunks chunks)
            throws SourceFault, BackfillRefused {
        RowReader.Rows rows = reader.read(request, snapshot -> true);
        List<Tuple> tuples = rows.tuples();
        chunks.accept(render(rows.relation(), rows.key(), rows.types(), tuples));
        if (rows.complete()) {
            return Optional.empty();
        }
        long bytes = tuples.stream().mapToLong(TableScan::weight).sum();
        int fitting = tuples.isEmpty()
                ? request.maxRows()
                : (int) Math.min(maxRows, 1 + (long) CHUNK_BYTES * tuples.size() / bytes);
        return Optional.of(new RowReader.Request(
                request.schema(),
                request.table(),
                "",
                rows.end().isEmpty() ? rows.cursorAt(tuples.size() - 1) : rows.end(),
                fitting));
    }

    /** Even a null takes memory when it is rendered with its name. */
    private static long weight(Tuple row) {
        return row.bytes().length + 16L * row.size();
    }

    private void readWithoutKey(RowReader.Request request, int maxRows, Chunks chunks)
            throws SourceFault, BackfillRefused {
        String name = new TableName(request.schema(), request.table()).sql();
        Connection own = PgConnections.rows(settings);
        try (Statement statement = own.createStatement()) {
            // The lock comes before the snapshot of the copy, to which a rewritten table would look empty.
            statement.execute(
                    "begin isolation level read committed read only; set local statement_timeout = 0; select from "
                            + name + " limit 0");
            TableLookup.DatabaseState table =
                    new TableLookup(settings, own).forScan().find(request.schema(), request.table());
            String sql = PgRowReader.rest(name, table, request)
                    + (table.rowFilter().isEmpty() ? "" : " and (" + table.rowFilter() + ")");
            CopyOut copy = own.unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyOut("copy (" + sql + ") to stdout" + PgRowReader.encoding(own));
            PendingFrame pending = PendingFrame.of(own);
            List<Tuple> tuples = new ArrayList<>();
            long bytes = 0;
            for (Tuple row = PgRowReader.nextRow(copy, pending);
                    row != null;
                    row = PgRowReader.nextRow(copy, pending)) {
                tuples.add(row);
                bytes += weight(row);
                if (bytes >= CHUNK_BYTES || tuples.size() == maxRows) {
                    chunks.accept(render(table.relation(), table.key(), table.types(), tuples));
                    tuples.clear();
                    bytes = 0;
                }
            }
            chunks.accept(render(table.relation(), table.key(), table.types(), tuples));
        } catch (SQLException e) {
            throw reader.refusedOrFault(e, request, "reading rows of table " + name);
        } finally {
            PgConnections.abort(own);
        }
    }

    private List<ChangeEvent> render(
            Relation relation, SourceSession.KeyFacts key, Map<Integer, TypeDefinition> types, List<Tuple> tuples)
            throws BackfillRefused {
        try {
            TableRenderer renderer = new TableRenderer(
                            relation, key.primaryKey(), key.deferrable(), types, forms, new JsonBytes(maxEventBytes))
                    .omittingIf(() -> true);
            List<ChangeEvent> events = new ArrayList<>(tuples.size());
            for (Tuple tuple : tuples) {
                events.add(renderer.read(tuple));
            }
            return events;
        } catch (EventTooLargeException e) {
            throw new BackfillRefused("a row is larger than the limit of " + e.limitBytes() + " bytes for an event");
        } catch (MalformedMessageException e) {
            throw new BackfillRefused("a row cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        reader.close();
        PgConnections.abort(connection);
    }
}
