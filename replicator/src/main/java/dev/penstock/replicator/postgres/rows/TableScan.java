package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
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
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Reads the rows of published tables as their events would have them, and writes nothing to the database. A row that is too large for an
 * event lacks its largest values. One thread; calls block.
 */
public final class TableScan implements AutoCloseable {

    private static final int CHUNK_BYTES = 512 << 10;
    private static final int BULK_BYTES = 8 << 20;
    private static final int FIRST_ROWS = 200;

    /** A chunk from a distant server may have up to this many times the bytes. */
    private static final int MOST_SCALE = 4;

    private static final String ESTIMATE = """
            select cast(coalesce(sum(greatest(c.reltuples, 0)), 0) as bigint) from pg_catalog.pg_class c
            where cast(c.oid as bigint) = any (?) and c.relkind = 'r'""";

    /** Only keys of one plain column in its type's own order are listed. Without a relation, the deparser takes no lock. */
    private static final String BOUNDS = """
            select a.attname, cast(c.oid as bigint), pg_get_expr(c.relpartbound, 0)
            from pg_partitioned_table p
                join pg_attribute a on a.attrelid = p.partrelid and a.attnum = p.partattrs[0]
                join pg_opclass o on o.oid = p.partclass[0] and o.opcdefault
                join pg_inherits i on i.inhparent = p.partrelid and not i.inhdetachpending
                join pg_class c on c.oid = i.inhrelid and c.relkind = 'r'
            where p.partrelid = cast(? as oid) and p.partnatts = 1
                and not exists (select from pg_collation l where l.oid = p.partcollation[0] and not l.collisdeterministic)""";

    /** A partition directly below its table, with its bound as Postgres writes it. */
    public record Partition(String column, int oid, String bound) {}

    /**
     * Some rows of a table. A key has the text of each column, and an empty list is no limit.
     *
     * @param condition in SQL
     */
    public record Part(String condition, List<String> after, List<String> upTo, List<List<String>> keys) {
        public static final Part ALL = where("true");

        public static Part where(String condition) {
            return new Part(condition, List.of(), List.of(), List.of());
        }

        public Part between(List<String> lower, List<String> upper) {
            return new Part(condition, lower, upper, keys);
        }

        public Part at(List<List<String>> only) {
            return new Part(condition, after, upTo, only);
        }
    }

    /** Takes the rows of a table. */
    public interface Chunks {

        /** Is called before each snapshot is taken, and again if the check has refused it. */
        SnapshotGate.Check beforeRead();

        int maxRows();

        /** Returns whether the next rows stay lines, so that there is room for many more. */
        boolean isBulk();

        /** For a table with a key no transaction is open during this call. */
        void accept(ScannedRows rows) throws BackfillRefused;

        /** Returns whether to try again, after another session has held a lock on the table. */
        boolean awaitLock();
    }

    private final PgSettings settings;
    private final NumberForms forms;
    private final int maxEventBytes;
    private final Connection connection;
    private final PgRowReader reader;
    private final LockWatch locks;

    public TableScan(PgSettings settings, NumberForms forms, int maxEventBytes) throws SourceFault {
        this.settings = settings;
        this.forms = forms;
        this.maxEventBytes = maxEventBytes;
        this.connection = PgConnections.rows(settings);
        this.reader = new PgRowReader(settings, () -> PgConnections.rows(settings), closed -> {});
        this.locks = new LockWatch(connection);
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

    public List<Partition> partitions(int oid) throws SourceFault {
        try {
            return Queries.list(
                    connection,
                    BOUNDS,
                    row -> new Partition(row.getString(1), (int) row.getLong(2), row.getString(3)),
                    Integer.toUnsignedLong(oid));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up partitions");
        }
    }

    /** Reads a table with a key in chunks, each with a snapshot of its own, and any other table in one snapshot. */
    public void read(TableVersion table, Part part, Chunks chunks) throws SourceFault, BackfillRefused {
        Part rest = part;
        for (long rowBytes = 0; ; ) {
            SnapshotGate.Check check = chunks.beforeRead();
            long room = room(chunks);
            int limit = (int) Math.min(chunks.maxRows(), rowBytes == 0 ? FIRST_ROWS : 1 + room / rowBytes);
            ScannedRows rows;
            try {
                rows = readInOneSnapshot(table, rest, limit, room, check, chunks);
            } catch (SourceFault fault) {
                if (SnapshotGate.hasRefused(fault)
                        || (fault.code().equals(RowReader.TABLE_LOCKED) && chunks.awaitLock())) {
                    continue;
                }
                throw fault;
            }
            chunks.accept(rows);
            if (table.key().isEmpty() || (rows.size() < limit && rows.bytes() < 2 * room)) {
                return;
            }
            rowBytes = rows.bytes() / rows.size();
            rest = part.between(rows.key(rows.size() - 1), part.upTo);
        }
    }

    private long room(Chunks chunks) {
        return chunks.isBulk() ? BULK_BYTES : (long) CHUNK_BYTES * Math.min(MOST_SCALE, reader.chunksPerRead());
    }

    /** Returns the columns of these tables that the publication does not send, each with the name of its table. */
    public List<String> unpublishedColumns(Set<Integer> oids) throws SourceFault {
        try {
            return new PgTableShapes(connection, settings)
                    .describe(oids, List.of()).published().stream()
                            .flatMap(table ->
                                    table.columns(column -> column.presence() != TableShape.Presence.PUBLISHED).stream()
                                            .map(column -> table.name().text() + "." + column))
                            .toList();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "describing tables");
        }
    }

    /** Returns the last rows. Only a table without a key has earlier ones, which it passes on. */
    private ScannedRows readInOneSnapshot(
            TableVersion table, Part part, int limit, long room, SnapshotGate.Check check, Chunks chunks)
            throws SourceFault, BackfillRefused {
        RowReader.Request request =
                new RowReader.Request(table.name().schema(), table.name().table(), "", "", limit);
        Connection own = reader.connection();
        boolean isAtEnd = false;
        try {
            TableTransactions.Seen seen = reader.begin(table.name(), check);
            Future<?> watch = locks.watch(own);
            try {
                TableRenderer renderer = renderer(table, seen.table());
                if (table.key().isEmpty() || !seen.table().rowFilter().isEmpty()) {
                    Queries.script(own, "set local statement_timeout = 0");
                }
                CopyOut copy = own.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("copy (" + select(table, seen.table(), part, request) + ") to stdout"
                                + PgRowReader.encoding(own));
                PendingFrame pending = PendingFrame.of(own);
                ScannedRows rows = new ScannedRows(seen, renderer);
                while (rows.readOne(copy, pending)) {
                    if (table.key().isEmpty() && (rows.size() >= chunks.maxRows() || rows.bytes() >= room)) {
                        chunks.accept(rows);
                        rows = new ScannedRows(seen, renderer);
                    } else if (rows.bytes() >= 2 * room && rows.size() < limit) {
                        return rows;
                    }
                }
                isAtEnd = true;
                return rows;
            } finally {
                watch.cancel(false);
                reader.endReading(isAtEnd);
            }
        } catch (SQLException | IOException e) {
            if (locks.hasGivenWay()) {
                throw new SourceFault.Retry(
                        "table_altered", "a migration of " + table.name().text() + " was let through");
            }
            throw reader.refusedOrFault(
                    e instanceof SQLException failure
                            ? failure
                            : new SQLException("the connection failed during a copy", "08006", e),
                    request,
                    "reading rows of table " + table.name().sql());
        }
    }

    private static String select(
            TableVersion table, TableLookup.DatabaseState found, Part part, RowReader.Request request)
            throws BackfillRefused {
        KeyOrderSql order = found.order();
        return PgRowReader.rest(table.name().sql(), found, request)
                + Stream.of(
                                part.condition,
                                found.rowFilter(),
                                part.after.isEmpty() ? "" : order.behind(part.after),
                                part.upTo.isEmpty() ? "" : order.upTo(part.upTo),
                                part.keys.isEmpty() ? "" : order.atAny(part.keys))
                        .filter(condition -> !condition.isEmpty())
                        .map(condition -> " and (" + condition + ")")
                        .collect(Collectors.joining())
                + (table.key().isEmpty() ? "" : " order by " + order.sql() + " limit " + request.maxRows());
    }

    private TableRenderer renderer(TableVersion table, TableLookup.DatabaseState found)
            throws SourceFault, BackfillRefused {
        if (!found.found()
                        .publishedColumns()
                        .equals(table.columns().stream().map(TableColumn::name).toList())
                || !(table.key().isEmpty() || table.key().equals(found.order().names()))) {
            throw new SourceFault.Retry(
                    "table_altered", "the table " + table.name().text() + " was altered meanwhile");
        }
        try {
            return new TableRenderer(
                            found.relation(),
                            found.key().primaryKey(),
                            found.key().deferrable(),
                            found.types(),
                            forms,
                            new JsonBytes(maxEventBytes))
                    .omittingIf(() -> true);
        } catch (EventTooLargeException e) {
            throw new BackfillRefused("the names of its columns are larger than the limit of an event");
        }
    }

    @Override
    public void close() {
        locks.close();
        reader.close();
        PgConnections.abort(connection);
    }
}
