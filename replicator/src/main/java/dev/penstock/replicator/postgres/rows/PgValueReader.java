package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.feed.ValueRequest.Result;
import dev.penstock.replicator.feed.ValueRequest.SilentChanges;
import dev.penstock.replicator.feed.ValueRequest.Unreadable;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion.Ancestor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

    /**
     * A table as the catalog had it at this {@linkplain ReadingSql#look digest}.
     *
     * @param leaves the table itself, or its partitions that store rows
     */
    private record Known(
            TableShape table,
            List<TableShape> leaves,
            ValueAccess access,
            RecentAlterations alterations,
            String digest,
            String rowFilter,
            Map<List<String>, KeyOrderSql> orders) {}

    private final PgSettings settings;
    private final Connection connection;
    private final PgTableShapes shapes;
    private final Map<Integer, Known> tables = new HashMap<>();
    private String encoding = "";
    private boolean isPrepared;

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

    /**
     * Runs the query for the TOAST values of a table without asking for a row, and returns why it fails. It returns nothing if the query works,
     * if the table is locked, or if its updates never need one. The table need not be published yet. Any connection of the source's role will do
     * that is not in a transaction, and nothing stays behind in its session.
     */
    public Optional<String> trial(int oid) throws SourceFault {
        try {
            Optional<TableShape> named = shapes.table(oid);
            if (named.isPresent()) {
                Ancestor readable = ValueAccess.nearestReadable(connection, named.get());
                Queries.script(connection, BEGIN.formatted(NO_LOCK_WAIT));
                Optional<Known> known = describe(oid, readable, "");
                if (known.isPresent()) {
                    tryWithoutRows(known.get());
                }
                Queries.script(connection, "commit");
            }
            return Optional.empty();
        } catch (SQLException e) {
            rollBack(e);
            return Optional.of(unreadable(String.valueOf(e.getSQLState())))
                    .filter(cause -> !cause.isLocked())
                    .map(cause -> String.valueOf(cause.getMessage()));
        } catch (Unreadable e) {
            rollBack(new SQLException(e));
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void tryWithoutRows(Known known) throws SQLException, Unreadable {
        TableShape table = known.table;
        List<TableShape.Attribute> attributes = table.publishedAttributes();
        List<String> keyNames = table.identityIndex().isEmpty() ? table.key().primaryKey() : table.identityIndex();
        List<Integer> key = IntStream.range(0, attributes.size())
                .filter(i -> keyNames.contains(attributes.get(i).name()))
                .boxed()
                .toList();
        BitSet wanted = new BitSet();
        IntStream.range(0, attributes.size())
                .filter(i -> attributes.get(i).toastable() && !key.contains(i))
                .forEach(wanted::set);
        // Postgres sends all values of a table with the identity FULL, and refuses the updates of one without an
        // identity.
        if (wanted.isEmpty()
                || known.leaves.stream().allMatch(leaf -> leaf.identityIndex().isEmpty())) {
            return;
        }
        List<ValueRequest.Column> columns = attributes.stream()
                .map(one -> new ValueRequest.Column(one.column(), List.of(one.number())))
                .toList();
        ValueRequest request = new ValueRequest(table.oid(), 0, columns, key, List.of(), 0, false);
        Optional<ValueSql> sql = sql(known, request, wanted);
        if (sql.isPresent()) {
            Queries.script(connection, sql.get().of(request));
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
        if (!isFresh && (known == null || !hasAllColumns(known.table, request))) {
            // The digest does not cover the source's definition, which may have a column again.
            return Optional.empty();
        }
        Optional<ValueSql> sql =
                known == null || !known.table.published() ? Optional.empty() : sql(known, request, request.wanted());
        if (known == null || sql.isEmpty()) {
            Result nothing = new Result(
                    Collections.nCopies(request.rows().size(), Found.NOTHING),
                    Lsn.ZERO,
                    known == null ? Set.of() : retired(known.table, request),
                    SilentChanges.NONE);
            return isFresh ? Optional.of(nothing) : Optional.empty();
        }
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // The digest follows the rows, whose lock keeps the columns as the query has found them.
            statement.execute(
                    begin + sql.get().of(request) + "; " + look(known.access.name()) + "; " + WAL_END + "; commit");
            List<Found> rows =
                    found(nextRows(statement), List.copyOf(sql.get().names().keySet()));
            boolean isAsKnown = firstRow(statement).getString(2).equals(known.digest);
            Result result = new Result(
                    rows,
                    Lsn.parse(firstRow(statement).getString(1)),
                    retired(known.table, request),
                    known.alterations.concerning(request));
            return Optional.of(result).filter(_ -> isAsKnown);
        }
    }

    /** Notes the table unless it is gone. The digest comes first, so that an alteration in between makes it differ later. */
    private void lookUp(int oid, String begin) throws SQLException {
        if (!isPrepared) {
            Queries.script(connection, ReadingSql.preparation(settings, connection));
            isPrepared = true;
        }
        Optional<TableShape> named = shapes.table(oid);
        if (named.isPresent()) {
            Ancestor readable = ValueAccess.nearestReadable(connection, named.get());
            String digest =
                    Queries.script(connection, begin + look(readable.name())).get(1);
            describe(oid, readable, digest).ifPresent(known -> tables.put(oid, known));
            Queries.script(connection, "commit");
        }
    }

    private Optional<Known> describe(int oid, Ancestor readable, String digest) throws SQLException {
        if (encoding.isEmpty()) {
            encoding = Queries.script(connection, "show server_encoding").getFirst();
        }
        CatalogView view = shapes.withPartitions(shapes.describe(Set.of(oid), List.of()));
        TableShape table = view.table(oid).orElse(null);
        return table == null
                ? Optional.empty()
                : Optional.of(new Known(
                        table,
                        view.leaves(table),
                        ValueAccess.of(connection, table, readable),
                        RecentAlterations.of(connection, settings, table, view.snapshot()),
                        digest,
                        shapes.rowFilter(table),
                        new HashMap<>()));
    }

    private static String look(TableName table) {
        return ReadingSql.look(List.of(table.sql()));
    }

    private static boolean hasAllColumns(TableShape table, ValueRequest request) {
        return request.wanted().stream()
                .allMatch(i -> presentName(table, request.columns().get(i)).isPresent());
    }

    /** Returns nothing if a migration has left no column to read, or no way to find the rows. */
    private Optional<ValueSql> sql(Known known, ValueRequest request, BitSet wanted) throws SQLException, Unreadable {
        TableShape table = known.table;
        if (request.key().isEmpty() && table.keyColumns().isEmpty()) {
            throw new Unreadable("it has no primary key by which to find a row", false);
        }
        List<String> key = request.key().stream()
                .flatMap(i -> presentName(table, request.columns().get(i)).stream())
                .toList();
        SequencedMap<Integer, String> names = new TreeMap<>();
        for (int i : wanted.stream().toArray()) {
            presentName(table, request.columns().get(i)).ifPresent(name -> names.put(i, name));
        }
        if (names.isEmpty() || key.size() < request.key().size() || !isUnique(table, key)) {
            return Optional.empty();
        }
        requireFollowable(known, key);
        KeyOrderSql order = known.orders.get(key);
        if (order == null) {
            order = new TableLookup(settings, connection).order(table.oid(), key);
            known.orders.put(key, order);
        }
        return Optional.of(
                new ValueSql(known.access, order, names, known.rowFilter, !encoding.equals(KeyOrderSql.NO_ENCODING)));
    }

    /** The stream has to show when another row takes a key. */
    private static void requireFollowable(Known known, List<String> key) throws Unreadable {
        if (known.table.traits().contains(TableTrait.NO_INSERTS)) {
            throw new Unreadable(
                    "the publication leaves out inserts, so that a row cannot be told from a later one with its key",
                    false);
        }
        for (TableShape leaf : known.leaves) {
            if (leaf.oid() != known.table.oid()
                    && !leaf.identityIndex().isEmpty()
                    && !leaf.identityIndex().containsAll(key)) {
                throw new Unreadable(
                        "the replica identity of its partition " + leaf.name().text() + " lacks a column of its key",
                        false);
            }
        }
    }

    /** A column that the source's definition excludes is not among them, because it can come back without an announcement. */
    private static Set<Integer> retired(TableShape table, ValueRequest request) {
        List<Integer> sent = table.attributes().stream()
                .filter(one -> one.presence() == TableShape.Presence.PUBLISHED
                        || one.presence() == TableShape.Presence.EXCLUDED)
                .map(TableShape.Attribute::number)
                .toList();
        return request.wanted().stream()
                .filter(i -> {
                    List<Integer> numbers = request.columns().get(i).numbers();
                    return !numbers.isEmpty() && Collections.disjoint(sent, numbers);
                })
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
                byte[] value = row.getBytes(i + 3);
                if (value != null) {
                    values.put(columns.get(i), value);
                }
            }
            rows.add(new Found((int) row.getLong(1), values, row.getLong(2)));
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
