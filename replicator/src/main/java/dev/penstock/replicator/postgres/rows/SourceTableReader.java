package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads what a copy of a table needs and its events lack, over one connection. It blocks, and is for one thread. */
public final class SourceTableReader implements AutoCloseable {

    /** The role may not read the row, or the table has changed so that it cannot be read like this. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;

        Unreadable(String reason) {
            super(reason, null, false, false);
        }
    }

    /**
     * @param type as SQL writes it, with domains replaced by their base types
     * @param substitute the built-in type that takes the JSON of its values as it is
     */
    public record Column(String name, String type, String substitute, boolean inIdentityIndex) {}

    /** @param columns those that the publication sends */
    public record Table(List<Column> columns, List<String> primaryKey) {}

    /** @param byColumn texts in UTF-8, which are all null if they have more bytes together than were asked for */
    public record Values(long bytes, Map<String, byte @Nullable []> byColumn) {}

    /** @param columns by {@code attnum} */
    public record Names(TableName table, Map<Integer, String> columns) {}

    /**
     * A row of {@link #CONSTRAINTS}.
     *
     * @param definition is equal in two databases for the same rule, whatever its name is
     * @param column the column that is NOT NULL, or else empty
     */
    public record Constraint(String name, String definition, String column) {
        public static Constraint read(ResultSet row) throws SQLException {
            return new Constraint(row.getString(1), row.getString(2), row.getString(3));
        }
    }

    /** Lists what can refuse a row of a table, apart from foreign keys. Both databases must run it with the same search path. */
    public static final String CONSTRAINTS = """
            with t(oid) as (select pg_catalog.to_regclass(?))
            select pg_catalog.quote_ident(conname), pg_catalog.pg_get_constraintdef(k.oid), ''
            from pg_catalog.pg_constraint k, t where conrelid = t.oid and contype in ('c', 'x')
            union all
            select pg_catalog.quote_ident(c.relname),
              pg_catalog.concat(indimmediate, pg_catalog.pg_get_expr(indpred, indrelid),
                array(select pg_catalog.pg_get_indexdef(indexrelid, n, false) from pg_catalog.generate_series(1, indnkeyatts) n order by 1)), ''
            from pg_catalog.pg_index, pg_catalog.pg_class c, t where indrelid = t.oid and indisunique and c.oid = indexrelid
            union all
            select 'NOT NULL on ' || pg_catalog.quote_ident(attname), 'NOT NULL ' || attname, cast(attname as text)
            from pg_catalog.pg_attribute, t where attrelid = t.oid and attnum > 0 and attnotnull
            union all
            select pg_catalog.quote_ident(conname), pg_catalog.concat('ON UPDATE ', confupdtype,
              array(select attname from pg_catalog.pg_attribute where attrelid = t.oid and attnum = any (conkey) order by 1)), ''
            from pg_catalog.pg_constraint, t where conrelid = t.oid and contype = 'f' and confupdtype not in ('a', 'r')
            """;

    /** Begins the definition of a foreign key that changes its rows when the key of their parent changes. */
    public static final String ON_UPDATE = "ON UPDATE ";

    /** A commit is sent a moment before other sessions see it. */
    private static final long SHORT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final PgSettings settings;
    private final Connection connection;
    private final PgTableShapes shapes;
    private @Nullable Snapshot seen;

    public SourceTableReader(PgSettings settings) throws SourceFault {
        this.settings = settings;
        this.connection = PgConnections.rows(settings);
        this.shapes = new PgTableShapes(connection, settings);
    }

    /** Returns nothing if there is no such table. */
    public Optional<Table> table(TableName name) throws SourceFault {
        try {
            CatalogView view = shapes.named(name);
            return view.table(name)
                    .filter(table ->
                            table.isTable() && !table.publishedAttributes().isEmpty())
                    .map(table -> table(table, view));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of a table");
        }
    }

    private static Table table(TableShape table, CatalogView view) {
        List<String> primaryKey = table.eventKey().primaryKey();
        List<String> index = table.identityIndex().equals(primaryKey) ? List.of() : table.identityIndex();
        return new Table(
                table.publishedAttributes().stream()
                        .map(one -> new Column(
                                one.name(),
                                view.typeOrText(one).sql(),
                                view.typeOrText(one).substitute(),
                                index.contains(one.name())))
                        .toList(),
                primaryKey.stream().filter(table.publishedColumns()::contains).toList());
    }

    /** Returns the generated columns of a table that its events lack. */
    public List<String> unsentGenerated(TableName name) throws SourceFault {
        try {
            return shapes.named(name)
                    .table(name)
                    .map(table ->
                            table.columns(one -> one.generated() && one.presence() != TableShape.Presence.PUBLISHED))
                    .orElse(List.of());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of a table");
        }
    }

    /** Returns the definitions of a table's constraints, or none if the role may not use its schema. */
    public List<String> constraints(TableName table) throws SourceFault {
        try (PreparedStatement statement = connection.prepareStatement(CONSTRAINTS)) {
            statement.setString(1, table.sql());
            List<String> definitions = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    definitions.add(Constraint.read(row).definition());
                }
            }
            return definitions;
        } catch (SQLException e) {
            if (SqlFaults.PRIVILEGE.equals(e.getSQLState())) {
                return List.of();
            }
            throw SqlFaults.of(e, settings, "looking up the constraints of a table");
        }
    }

    public boolean hasDeferrableKey(int oid) throws SourceFault {
        return shape(oid).filter(table -> table.key().deferrable()).isPresent();
    }

    /** Returns the names that a table and its columns have now, or nothing if it is gone. An excluded column counts as dropped, so nobody reads it. */
    public Optional<Names> names(int oid) throws SourceFault {
        return shape(oid)
                .map(table -> new Names(
                        table.name(),
                        table.attributes().stream()
                                .filter(one -> !one.isDropped() && one.presence() != TableShape.Presence.EXCLUDED)
                                .collect(Collectors.toMap(TableShape.Attribute::number, TableShape.Attribute::name))));
    }

    private Optional<TableShape> shape(int oid) throws SourceFault {
        try {
            return shapes.table(oid);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up a table");
        }
    }

    /**
     * Returns how many of these keys the table has, or nothing if it cannot be read like this.
     *
     * @param types the type of each column of the key as the catalog writes it, in the order of the values
     */
    public OptionalLong count(TableName table, Map<String, String> types, List<List<String>> keys) throws SourceFault {
        StringJoiner arrays = new StringJoiner(", ");
        StringJoiner aliases = new StringJoiner(", ");
        StringJoiner equal = new StringJoiner(" and ");
        types.forEach((column, type) -> {
            String name = TableName.quoted(column);
            arrays.add("pg_catalog.unnest(cast(? as text[]))");
            aliases.add(name);
            equal.add("t." + name + " = cast(k." + name + " as " + type + ")");
        });
        String sql = "select pg_catalog.count(*) from rows from (" + arrays + ") k(" + aliases
                + ") where exists (select from " + table.sql() + " t where " + equal + ")";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < types.size(); i++) {
                int index = i;
                statement.setObject(
                        i + 1, keys.stream().map(key -> key.get(index)).toArray(String[]::new));
            }
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return OptionalLong.of(row.getLong(1));
            }
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (state.startsWith("42") || state.startsWith("22")) {
                return OptionalLong.empty();
            }
            throw SqlFaults.of(e, settings, "looking up keys");
        }
    }

    /** Waits a moment until this connection sees what a transaction has committed. */
    public void awaitVisible(int xid) throws SourceFault {
        if (seen != null && seen.sees(xid)) {
            return;
        }
        SnapshotGate gate = SnapshotGate.resumed();
        gate.delivered(xid);
        while (true) {
            seen = snapshot();
            Optional<SnapshotGate.Wait> wait = gate.nextRead().judge(seen, System.nanoTime());
            if (wait.isEmpty()) {
                return;
            }
            LockSupport.parkNanos(wait.get().restNanosWithin(SHORT_WAIT_NANOS));
        }
    }

    private Snapshot snapshot() throws SourceFault {
        try {
            return Snapshot.parse(Queries.script(connection, "select cast(pg_catalog.pg_current_snapshot() as text)")
                    .get(0));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "taking a snapshot");
        }
    }

    /** Returns the present values of a row's columns, or nothing if there is no such row. All values are text. */
    public Optional<Values> values(
            TableName table, Map<String, @Nullable String> key, List<String> columns, long maxBytes)
            throws SourceFault, Unreadable {
        String sql = selectValues(table, key.keySet(), columns, maxBytes);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int index = 1;
            for (String value : key.values()) {
                statement.setObject(index++, value, Types.OTHER);
            }
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.of(values(row, columns)) : Optional.empty();
            }
        } catch (SQLException e) {
            // Postgres' messages of these classes can have the key.
            String state = String.valueOf(e.getSQLState());
            if (state.startsWith("42") || state.startsWith("22")) {
                throw new Unreadable(
                        state.equals("42501")
                                ? "the role " + settings.user() + " needs SELECT, and BYPASSRLS if there are policies"
                                : "the table has been altered (SQLSTATE " + state + ")");
            }
            throw SqlFaults.of(e, settings, "reading a row");
        }
    }

    Connection connection() {
        return connection;
    }

    private static String selectValues(TableName table, Set<String> key, List<String> columns, long maxBytes) {
        StringJoiner texts = new StringJoiner(", ");
        StringBuilder size = new StringBuilder("cast(0 as bigint)");
        StringBuilder results = new StringBuilder("bytes");
        for (int i = 0; i < columns.size(); i++) {
            String name = TableName.quoted(columns.get(i));
            // A cast to text gives another text than the stream has for some types, and format turns null into ''.
            texts.add("case when pg_catalog.num_nulls(" + name + ") = 0 then pg_catalog.format('%s', " + name
                    + ") end as v" + i);
            size.append(" + coalesce(pg_catalog.octet_length(v" + i + "), 0)");
            results.append(", case when bytes <= " + maxBytes + " then v" + i + " end");
        }
        String hasKey =
                key.stream().map(name -> TableName.quoted(name) + " = ?").collect(Collectors.joining(" and "));
        return "select " + results + " from (select " + texts + " from " + table.sql() + " where " + hasKey
                + " limit 1) texts, lateral (select " + size + " as bytes offset 0) size";
    }

    private static Values values(ResultSet row, List<String> columns) throws SQLException {
        Map<String, byte @Nullable []> values = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            values.put(columns.get(i), row.getBytes(i + 2));
        }
        return new Values(row.getLong(1), values);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            PgConnections.abort(connection);
        }
    }
}
