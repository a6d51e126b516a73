package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion.Ancestor;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the source's role can select the values of a table.
 *
 * @param name the table itself, or for a partition that the role may not read its nearest ancestor that it may read
 * @param from that table as a FROM clause has it
 * @param constraint selects the rows of the partition in that ancestor; empty if no condition is needed
 * @param showsWriter whether the role may select {@code xmin}, which a grant on columns does not cover
 */
record ValueAccess(TableName name, String from, String constraint, boolean showsWriter) {
    private static final String QUERY = """
            select coalesce(has_column_privilege(cast(? as oid), 'xmin', 'select'), false),
                   coalesce(case when ? then pg_get_partition_constraintdef(cast(? as oid)) end, '')""";

    /** Returns the table itself if the role may read none, so that the query fails with the reason. It locks no table. */
    static Ancestor nearestReadable(Connection connection, TableShape table) throws SQLException {
        Ancestor own = new Ancestor(table.oid(), table.name());
        if (!table.isPartition()) {
            return own;
        }
        List<Ancestor> line =
                Stream.concat(Stream.of(own), table.ancestors().stream()).toList();
        Map<Integer, TableRights> rights =
                TableRights.read(connection, line.stream().map(Ancestor::oid).collect(Collectors.toSet()));
        List<String> needed = table.columns(one -> one.presence() == TableShape.Presence.PUBLISHED
                && (one.toastable() || table.isKey(one) || table.identityIndex().contains(one.name())));
        return line.stream()
                .filter(one -> mayRead(rights.getOrDefault(one.oid(), TableRights.NONE), needed))
                .findFirst()
                .orElse(own);
    }

    private static boolean mayRead(TableRights rights, List<String> columns) {
        return rights.mayUseSchema() && !rights.hidesRows() && Collections.disjoint(rights.unreadable(), columns);
    }

    /** @param readable what {@link #nearestReadable} has found. It counts only if it still is an ancestor. */
    static ValueAccess of(Connection connection, TableShape table, Ancestor readable) throws SQLException {
        boolean isIndirect = table.ancestors().contains(readable);
        TableName name = isIndirect ? readable.name() : table.name();
        String from = (table.storesRows() && !isIndirect ? "only " : "") + name.sql();
        return Queries.list(
                        connection,
                        QUERY,
                        row -> new ValueAccess(name, from, row.getString(2), row.getBoolean(1)),
                        Integer.toUnsignedLong(isIndirect ? readable.oid() : table.oid()),
                        isIndirect,
                        Integer.toUnsignedLong(table.oid()))
                .getFirst();
    }
}
