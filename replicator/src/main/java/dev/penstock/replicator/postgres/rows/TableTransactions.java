package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The transactions of one connection in which a table cannot be altered. A table is looked up only when its digest has changed, so it usually takes one
 * round trip to begin a read, and one to commit markers. One thread.
 */
final class TableTransactions {

    private static final String BEGIN_MARKING = "begin isolation level read committed";
    private static final String BEGIN_READING = "begin isolation level repeatable read read only";

    /** Most transactions end in a moment. If one takes longer, the caller gets the connection back, so that other tables are read meanwhile. */
    private static final long SHORT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * The table's file in the snapshot, and the current one. They differ if the table was rewritten between snapshot
     * and lock: then it looks empty.
     */
    private static final String REWRITTEN = """
            select coalesce(pg_catalog.bool_or(c.relfilenode <> pg_catalog.pg_relation_filenode(c.oid)), false)
            from (select cast(? as pg_catalog.regclass)
              union select relid from pg_catalog.pg_partition_tree(cast(? as pg_catalog.regclass))) t(oid)
            join pg_catalog.pg_class c on c.oid = t.oid
            where c.relfilenode <> 0
            """;

    /** As many as can have a backfill at a time. */
    private static final int MOST_KNOWN = 1_000;

    record Seen(Snapshot snapshot, TableLookup.DatabaseState table) {}

    private record Known(String digest, TableLookup.DatabaseState table) {}

    private final Connection connection;
    private final TableLookup lookup;
    private final Map<TableName, Known> known = new HashMap<>();

    /** Tables of which the role may read some columns only. */
    private final Set<TableName> lockedByQuery = new HashSet<>();

    TableTransactions(PgSettings settings, Connection connection) throws SQLException {
        this.connection = connection;
        this.lookup = new TableLookup(settings, connection);
        Queries.script(connection, ReadingSql.preparation(settings, connection));
    }

    /** Begins a read-only transaction of one trusted snapshot, which the caller ends. Else it fails with {@link SnapshotGate#CLOSED}. */
    Seen begin(TableName name, SnapshotGate.Check check) throws SQLException, SourceFault, BackfillRefused {
        while (true) {
            List<String> look = look(name, check);
            Snapshot snapshot = Snapshot.parse(look.get(0));
            TableLookup.DatabaseState table = table(name, look);
            SnapshotGate.Wait wait = check.judge(snapshot, System.nanoTime()).orElse(null);
            if (wait == null) {
                return new Seen(snapshot, table);
            }
            Queries.script(connection, "rollback");
            LockSupport.parkNanos(wait.restNanosWithin(SHORT_WAIT_NANOS));
        }
    }

    /** The writers are listed in the same round trip, but before the snapshot, so that it sees those that are not listed. */
    private List<String> look(TableName name, SnapshotGate.Check check) throws SQLException {
        List<String> tables = List.of(name.sql());
        while (true) {
            String listing = check.needsWriters() ? "begin; " + WritersSql.of(tables) + "; commit; " : "";
            List<String> values = lockAndRun(listing + BEGIN_READING, "", name, ReadingSql.look(tables));
            if (!listing.isEmpty()) {
                check.found(WritersSql.parse(values), System.nanoTime());
                values = values.subList(WritersSql.VALUES, values.size());
            }
            if (check.keepsWritersFor(values.get(1))) {
                return values;
            }
            Queries.script(connection, "rollback");
        }
    }

    private TableLookup.DatabaseState table(TableName name, List<String> look) throws SourceFault, BackfillRefused {
        Known last = known.get(name);
        if (last == null || !last.digest.equals(look.get(1))) {
            if (known.size() > MOST_KNOWN) {
                known.clear();
            }
            last = new Known(look.get(1), lookup.find(name, Integer.parseUnsignedInt(look.get(2))));
            known.put(name, last);
        }
        return last.table;
    }

    /** Commits each marker in a transaction of its own, as long as the table has this shape. Returns whether that held for all. */
    boolean mark(TableName name, String shape, List<String> contents)
            throws SQLException, SourceFault, BackfillRefused {
        try {
            int done = markWhileUnaltered(name, shape, contents);
            while (done < contents.size()) {
                // Many alterations, such as a grant or a new partition, leave the shape as it is.
                List<String> look = lockAndRun(BEGIN_MARKING, "only ", name, ReadingSql.look(List.of(name.sql())));
                if (!table(name, look).shape().equals(shape)) {
                    Queries.script(connection, "rollback");
                    return false;
                }
                Queries.script(connection, ReadingSql.mark(contents.get(done++)) + "; commit");
                done += markWhileUnaltered(name, shape, contents.subList(done, contents.size()));
            }
            return true;
        } catch (SQLException | SourceFault | BackfillRefused e) {
            Queries.script(connection, "rollback");
            throw e;
        }
    }

    /** Returns how many markers are committed. Nobody can alter the table between the check of its digest and a commit. */
    private int markWhileUnaltered(TableName name, String shape, List<String> contents) throws SQLException {
        Known last = known.get(name);
        if (contents.isEmpty() || last == null || !last.table.shape().equals(shape)) {
            return 0;
        }
        String begin = BEGIN_MARKING + "; select from only " + name.sql() + " limit 0; ";
        String all = contents.stream()
                .map(content -> begin + ReadingSql.markIfUnaltered(name.sql(), last.digest, content) + "; commit")
                .collect(Collectors.joining("; "));
        return Queries.script(connection, all).size();
    }

    /**
     * Locks the table before the snapshot, because it looks empty to one that is older than a rewrite by ALTER TABLE. LOCK TABLE needs SELECT on the
     * whole table. For a role with some columns a query locks it, but after its snapshot: another one is taken if the table was rewritten in between.
     */
    private List<String> lockAndRun(String begin, String only, TableName name, String queries) throws SQLException {
        if (!lockedByQuery.contains(name)) {
            try {
                return Queries.script(
                        connection, begin + "; lock table " + only + name.sql() + " in access share mode; " + queries);
            } catch (SQLException e) {
                if (!SqlFaults.PRIVILEGE.equals(e.getSQLState())) {
                    throw e;
                }
                Queries.script(connection, "rollback");
            }
        }
        while (true) {
            List<String> values =
                    Queries.script(connection, begin + "; select from " + only + name.sql() + " limit 0; " + queries);
            lockedByQuery.add(name);
            if (!Queries.list(connection, REWRITTEN, row -> row.getBoolean(1), name.sql(), name.sql())
                    .get(0)) {
                return values;
            }
            Queries.script(connection, "rollback");
        }
    }
}
