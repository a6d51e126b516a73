package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PendingFrame;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Reads the rows of published tables as their events would have them, and writes nothing to the database. A row that is too large for an
 * event lacks its largest values. One thread; calls block.
 */
public final class TableScan implements AutoCloseable {

    private static final int CHUNK_BYTES = 512 << 10;
    private static final int COPY_BYTES = 8 << 20;
    private static final int FIRST_ROWS = 200;

    /** A chunk from a distant server may have up to this many times the bytes. */
    private static final int MOST_SCALE = 4;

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
                    readAtOnce(
                            next.get(),
                            (found, copy, pending) -> readWithoutKey(found, copy, pending, maxRows, chunks));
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
        int scale = Math.min(MOST_SCALE, reader.chunksPerRead());
        int fitting = tuples.isEmpty()
                ? request.maxRows()
                : (int) Math.min(maxRows, 1 + (long) CHUNK_BYTES * scale * tuples.size() / bytes);
        return Optional.of(new RowReader.Request(
                request.schema(),
                request.table(),
                "",
                rows.end().isEmpty() ? rows.cursorAt(tuples.size() - 1) : rows.end(),
                fitting,
                scale));
    }

    /** Even a null takes memory when it is rendered with its name. */
    private static long weight(Tuple row) {
        return row.bytes().length + 16L * row.size();
    }

    /**
     * Passes on all rows of a table as lines of COPY, some at a time, for as long as they are taken. Returns whether all were. It ends early at a row
     * that is too large for memory, and if the table has other columns than this version.
     */
    public boolean copy(TableVersion table, Predicate<List<byte[]>> takes) throws SourceFault, BackfillRefused {
        return readAtOnce(
                new RowReader.Request(table.name().schema(), table.name().table(), "", "", 1),
                (found, copy, pending) -> {
                    boolean goesOn = found.relation().oid() == table.origin().oid()
                            && found.relation().columns().stream()
                                    .map(Relation.Column::name)
                                    .toList()
                                    .equals(table.columns().stream()
                                            .map(TableColumn::name)
                                            .toList());
                    List<byte[]> lines = new ArrayList<>();
                    for (long bytes = 0; goesOn && pending.oversizedLength() == 0; ) {
                        byte[] line = copy.readFromCopy();
                        if (line == null) {
                            return lines.isEmpty() || takes.test(lines);
                        }
                        lines.add(line);
                        bytes += line.length + 32;
                        if (bytes >= COPY_BYTES) {
                            goesOn = takes.test(lines);
                            lines.clear();
                            bytes = 0;
                        }
                    }
                    return false;
                });
    }

    /** Returns the columns of these tables that the publication does not send, each with the name of its table. */
    public List<String> unpublishedColumns(Set<Integer> oids) throws SourceFault {
        try {
            return new PgTableShapes(connection, settings.publication())
                    .describe(oids, List.of()).published().stream()
                            .flatMap(table ->
                                    table.columns(column -> column.presence() != TableShape.Presence.PUBLISHED).stream()
                                            .map(column -> table.name().text() + "." + column))
                            .toList();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "describing tables");
        }
    }

    private interface CopyReader {
        boolean read(TableLookup.DatabaseState table, CopyOut copy, PendingFrame pending)
                throws SQLException, IOException, BackfillRefused;
    }

    private boolean readAtOnce(RowReader.Request request, CopyReader rows) throws SourceFault, BackfillRefused {
        String name = new TableName(request.schema(), request.table()).sql();
        Connection own = reader.connection();
        boolean whole = false;
        try {
            try {
                TableLookup.DatabaseState table = reader.transactions()
                        .begin(request.name(), snapshot -> true)
                        .table();
                Queries.script(own, "set local statement_timeout = 0");
                String sql = PgRowReader.rest(name, table, request)
                        + (table.rowFilter().isEmpty() ? "" : " and (" + table.rowFilter() + ")");
                CopyOut copy = own.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("copy (" + sql + ") to stdout" + PgRowReader.encoding(own));
                whole = rows.read(table, copy, PendingFrame.of(own));
                return whole;
            } finally {
                reader.endReading(whole);
            }
        } catch (SQLException | IOException e) {
            throw reader.refusedOrFault(
                    e instanceof SQLException failure
                            ? failure
                            : new SQLException("the connection failed during a copy", "08006", e),
                    request,
                    "reading rows of table " + name);
        }
    }

    private boolean readWithoutKey(
            TableLookup.DatabaseState table, CopyOut copy, PendingFrame pending, int maxRows, Chunks chunks)
            throws SQLException, BackfillRefused {
        List<Tuple> tuples = new ArrayList<>();
        long bytes = 0;
        for (Tuple row = PgRowReader.nextRow(copy, pending); row != null; row = PgRowReader.nextRow(copy, pending)) {
            tuples.add(row);
            bytes += weight(row);
            if (bytes >= CHUNK_BYTES || tuples.size() == maxRows) {
                chunks.accept(render(table.relation(), table.key(), table.types(), tuples));
                tuples.clear();
                bytes = 0;
            }
        }
        chunks.accept(render(table.relation(), table.key(), table.types(), tuples));
        return true;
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
