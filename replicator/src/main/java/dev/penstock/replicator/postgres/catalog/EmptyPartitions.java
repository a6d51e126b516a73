package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells the empty tables that tools like pg_partman create and attach from those that were filled in between. The catalog has no sign of
 * that, and the size of a file needs the lock of a {@code SELECT}. So each is asked for once, and a locked one counts as filled. One thread.
 */
final class EmptyPartitions {

    private static final String IF_EMPTY = """
            select where case when set_config('lock_timeout', '10ms', true) <> '' then
                (select sum(pg_relation_size(relid)) = 0 from pg_partition_tree(cast(? as oid))) end
            """;

    private final Connection connection;
    private final Map<Integer, Boolean> found = new HashMap<>();

    EmptyPartitions(Connection connection) {
        this.connection = connection;
    }

    boolean includes(int oid) throws SQLException {
        Boolean isEmpty = found.get(oid);
        if (isEmpty == null) {
            isEmpty = isEmptyNow(oid);
            found.put(oid, isEmpty);
        }
        return isEmpty;
    }

    boolean isEmptyNow(int oid) throws SQLException {
        try {
            return !Queries.list(connection, IF_EMPTY, row -> true, Integer.toUnsignedLong(oid))
                    .isEmpty();
        } catch (SQLException e) {
            if (SqlFaults.LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }
}
