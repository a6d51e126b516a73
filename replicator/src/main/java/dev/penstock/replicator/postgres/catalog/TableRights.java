package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the source's role may do with a table.
 *
 * @param hidesRows whether row security applies to the role
 * @param unreadable the columns that it may not select
 */
public record TableRights(boolean mayUseSchema, boolean hidesRows, boolean owned, List<String> unreadable) {

    /** Stands for a table that has been dropped meanwhile. */
    public static final TableRights NONE = new TableRights(false, false, false, List.of());

    private static final String RIGHTS = """
            select cast(oid as bigint), has_schema_privilege(relnamespace, 'usage'), row_security_active(oid), pg_has_role(relowner, 'usage'),
                array(select cast(attname as text) from pg_attribute
                    where attrelid = c.oid and attnum > 0 and not has_column_privilege(c.oid, attnum, 'select'))
            from pg_class c where oid = any (cast(? as oid[]))
            """;

    public static Map<Integer, TableRights> read(Connection connection, Set<Integer> oids) throws SQLException {
        return Queries.list(
                        connection,
                        RIGHTS,
                        row -> Map.entry(
                                (int) row.getLong(1),
                                new TableRights(
                                        row.getBoolean(2),
                                        row.getBoolean(3),
                                        row.getBoolean(4),
                                        Queries.texts(row, 5))),
                        Queries.array(oids))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public boolean readsAll() {
        return mayUseSchema && !hidesRows && unreadable.isEmpty();
    }
}
