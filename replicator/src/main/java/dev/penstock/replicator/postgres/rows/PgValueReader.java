package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.feed.ValueRequest.Result;
import dev.penstock.replicator.feed.ValueRequest.Unreadable;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.Lsn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the values of a {@link ValueRequest} in one round trip. It uses the session's connection for the catalog, which leads to the server of
 * the stream, and whose loss makes the source read the changes again. It blocks, and is for one thread.
 */
public final class PgValueReader {

    /** Under this isolation a statement takes its snapshot after its locks, so it sees the rows of a table that was rewritten meanwhile. */
    private static final String BEGIN = """
            begin isolation level read committed read only; set local lock_timeout = '%s'; set local row_security = off;
            set local lc_monetary = 'C'; set local xmlbinary = 'base64';""";

    /** Not the end of the flushed WAL, because with {@code synchronous_commit = off} a query sees commits beyond that. */
    private static final String WAL_END =
            "select cast(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_insert_lsn() end as text)";

    /** Most migrations hold their lock for less. */
    private static final String LOCK_WAIT = "1s";

    private static final String NO_LOCK_WAIT = "5ms";
    private static final int ATTEMPTS = 3;

    /** A table as the catalog had it at this {@linkplain ReadingSql#look digest}. */
    private record Known(TableShape table, String digest, String rowFilter, Map<List<String>, KeyOrderSql> orders) {}

    private final PgSettings settings;
    private final Connection connection;
    private final PgTableShapes shapes;
    private final Map<Integer, Known> tables = new HashMap<>();
    private String encoding = "";

    public PgValueReader(PgSettings settings, Connection connection) {
        this.settings = settings;
        this.connection = connection;
        this.shapes = new PgTableShapes(connection, settings);
    }

    /** Commits an empty transaction that has an id. That waits for no standby, and Postgres flushes the WAL up to it in the background. */
    public void requestFlush() throws SourceFault {
        try {
            Queries.script(
                    connection, "select case when pg_is_in_recovery() then '' else cast(txid_current() as text) end");
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "asking for a flush of the WAL");
        }
    }

    /** Returns whether a commit can wait until this source has stored it, because the source may count as a synchronous standby. */
    public boolean mayBeAwaited() throws SourceFault {
        try {
            String names =
                    Queries.script(connection, "show synchronous_standby_names").getFirst();
            return names.contains("*") || names.contains(settings.applicationName());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the synchronous standbys");
        }
    }

    public Result read(ValueRequest request) throws SourceFault, Unreadable {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            boolean wasKnown = tables.containsKey(request.oid());
            try {
                Optional<Result> result = attempt(request);
                if (result.isPresent()) {
                    return result.get();
                }
                tables.remove(request.oid());
            } catch (SQLException e) {
                rollBack(e);
                // The class 42 has the errors of a name that is no longer right, and 3F those of a schema.
                String state = String.valueOf(e.getSQLState());
                if (!wasKnown || !(state.startsWith("42") || state.startsWith("3F"))) {
                    throw unreadable(state);
                }
                tables.remove(request.oid());
            }
        }
        throw new Unreadable("it is altered again and again", false);
    }

    /** Returns nothing if the table is not as it was known. */
    private Optional<Result> attempt(ValueRequest request) throws SQLException, Unreadable {
        String begin = BEGIN.formatted(request.waitsForLock() ? LOCK_WAIT : NO_LOCK_WAIT);
        boolean isFresh = !tables.containsKey(request.oid());
        if (isFresh) {
            lookUp(request.oid(), begin);
        }
        Known known = tables.get(request.oid());
        Optional<ValueSql> sql = known == null ? Optional.empty() : sql(known, request);
        if (known == null || sql.isEmpty()) {
            Result nothing = new Result(
                    Collections.nCopies(request.rows().size(), Found.NOTHING),
                    Lsn.ZERO,
                    known == null ? Set.of() : retired(known.table, request));
            return isFresh ? Optional.of(nothing) : Optional.empty();
        }
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // The digest follows the rows, whose lock keeps the columns as the query has found them.
            statement.execute(begin + sql.get().of(request) + "; " + look(known.table) + "; " + WAL_END + "; commit");
            List<Found> rows =
                    found(nextRows(statement), List.copyOf(sql.get().names().keySet()));
            boolean isAsKnown = firstRow(statement).getString(2).equals(known.digest);
            Result result =
                    new Result(rows, Lsn.parse(firstRow(statement).getString(1)), retired(known.table, request));
            return Optional.of(result).filter(_ -> isAsKnown);
        }
    }

    /** Notes the table unless it is gone. The digest comes first, so that an alteration in between makes it differ later. */
    private void lookUp(int oid, String begin) throws SQLException {
        if (encoding.isEmpty()) {
            encoding = Queries.script(
                            connection, ReadingSql.preparation(settings, connection) + "; show server_encoding")
                    .getFirst();
        }
        Optional<TableShape> named = shapes.table(oid);
        if (named.isPresent()) {
            String digest =
                    Queries.script(connection, begin + look(named.get())).get(1);
            Optional<TableShape> table = shapes.table(oid);
            if (table.isPresent()) {
                tables.put(oid, new Known(table.get(), digest, shapes.rowFilter(table.get()), new HashMap<>()));
            }
            Queries.script(connection, "commit");
        }
    }

    private static String look(TableShape table) {
        return ReadingSql.look(List.of(table.name().sql()));
    }

    /** Returns nothing if a migration has left no column to read, or no way to find the rows. */
    private Optional<ValueSql> sql(Known known, ValueRequest request) throws SQLException, Unreadable {
        TableShape table = known.table;
        if (!table.published()) {
            return Optional.empty();
        }
        if (request.key().isEmpty() && table.keyColumns().isEmpty()) {
            throw new Unreadable("it has no primary key by which to find a row", false);
        }
        List<String> key = request.key().stream()
                .flatMap(i -> presentName(table, request.columns().get(i)).stream())
                .toList();
        SequencedMap<Integer, String> names = new TreeMap<>();
        for (int i : request.wanted().stream().toArray()) {
            presentName(table, request.columns().get(i)).ifPresent(name -> names.put(i, name));
        }
        if (names.isEmpty() || key.size() < request.key().size() || !isUnique(table, key)) {
            return Optional.empty();
        }
        KeyOrderSql order = known.orders.get(key);
        if (order == null) {
            order = new TableLookup(settings, connection).order(table.oid(), key);
            known.orders.put(key, order);
        }
        return Optional.of(
                new ValueSql(table, order, names, known.rowFilter, !encoding.equals(KeyOrderSql.NO_ENCODING)));
    }

    private static Set<Integer> retired(TableShape table, ValueRequest request) {
        List<Integer> published = table.publishedAttributes().stream()
                .map(TableShape.Attribute::number)
                .toList();
        return request.wanted().stream()
                .filter(i ->
                        Collections.disjoint(published, request.columns().get(i).numbers()))
                .boxed()
                .collect(Collectors.toSet());
    }

    private static boolean isUnique(TableShape table, List<String> key) {
        return List.of(table.key().primaryKey(), table.identityIndex()).stream()
                .anyMatch(index -> !index.isEmpty() && key.containsAll(index));
    }

    /** The name decides only among the numbers of a column that is in doubt. */
    private static Optional<String> presentName(TableShape table, ValueRequest.Column column) {
        return table.publishedAttributes().stream()
                .filter(one -> column.numbers().contains(one.number())
                        && one.column().type() == column.announced().type())
                .map(TableShape.Attribute::name)
                .filter(name -> column.numbers().size() == 1
                        || name.equals(column.announced().name()))
                .findFirst();
    }

    private static List<Found> found(ResultSet row, List<Integer> columns) throws SQLException {
        List<Found> rows = new ArrayList<>();
        while (row.next()) {
            Map<Integer, byte[]> values = new HashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                byte[] value = row.getBytes(i + 2);
                if (value != null) {
                    values.put(columns.get(i), value);
                }
            }
            rows.add(new Found((int) row.getLong(1), values));
        }
        return rows;
    }

    private static ResultSet nextRows(Statement statement) throws SQLException {
        while (!statement.getMoreResults()) {
            if (statement.getUpdateCount() < 0) {
                throw new IllegalStateException("expected one more query in the script");
            }
        }
        return statement.getResultSet();
    }

    private static ResultSet firstRow(Statement statement) throws SQLException {
        ResultSet row = nextRows(statement);
        row.next();
        return row;
    }

    /** Fails if the connection is what has failed. */
    private void rollBack(SQLException cause) throws SourceFault {
        try {
            Queries.script(connection, "rollback");
        } catch (SQLException lost) {
            throw SqlFaults.of(cause, settings, "reading large values");
        }
    }

    /** Postgres' own message can have a key. */
    private Unreadable unreadable(String state) {
        return switch (state) {
            case SqlFaults.LOCK_NOT_AVAILABLE -> new Unreadable("it is locked", true);
            case SqlFaults.PRIVILEGE ->
                new Unreadable(
                        "the role " + settings.user()
                                + " needs SELECT on it, USAGE on its schema, and BYPASSRLS if it has policies",
                        false);
            default -> new Unreadable("the query fails with SQLSTATE " + state, false);
        };
    }
}
