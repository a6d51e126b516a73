package dev.penstock.broker.features.destinations.postgres.rows;

import dev.penstock.broker.features.destinations.postgres.connection.CopyRows;
import dev.penstock.broker.features.destinations.postgres.connection.Session;
import dev.penstock.broker.features.destinations.postgres.connection.SqlFailures;
import dev.penstock.broker.features.destinations.postgres.tables.Ddl;
import dev.penstock.broker.features.destinations.postgres.tables.TargetTable;
import dev.penstock.broker.features.destinations.postgres.values.Value;
import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Inserts large sets of new rows with COPY, which takes Postgres far less work than {@code INSERT … ON CONFLICT}. COPY
 * fails if one of the rows exists, as it does after a seek. The caller then writes the set in the usual way.
 */
public final class BulkInserts {

    /** For fewer rows the savepoint costs more than COPY saves. */
    private static final int MIN_ROWS = 50;

    /** After a failure, this many sets are not tried, because each failure is wasted work and a line in Postgres' log. */
    private static final int SETS_AFTER_FAILURE = 100;

    private final Session session;
    private final Map<TableName, Integer> setsToSkip = new HashMap<>();

    public BulkInserts(Session session) {
        this.session = session;
    }

    /** Returns false if it has changed nothing. */
    boolean tryToInsert(List<Change> set) throws SQLException {
        TargetTable table = set.get(0).table();
        if (set.size() < MIN_ROWS || skips(table.name())) {
            return false;
        }
        List<String> columns = set.get(0).row().keySet().stream()
                .filter(name -> !table.column(name).generated())
                .toList();
        session.execute("savepoint bulk");
        try {
            CopyRows out = session.copy("copy " + table.name().sql() + " (" + Ddl.names(columns) + ") from stdin");
            for (Change change : set) {
                writeLine(change, columns, out);
            }
            out.end();
            session.execute("release bulk");
            return true;
        } catch (SQLException e) {
            Outcome.Fault fault = SqlFailures.of(e).fault();
            if (fault == Outcome.Fault.DESTINATION || fault == Outcome.Fault.BATCH_SIZE) {
                throw e;
            }
            session.execute("rollback to bulk; release bulk");
            setsToSkip.put(table.name(), SETS_AFTER_FAILURE);
            return false;
        }
    }

    private boolean skips(TableName table) {
        return setsToSkip.computeIfPresent(table, (name, left) -> left == 0 ? null : left - 1) != null;
    }

    private static void writeLine(Change change, List<String> columns, CopyRows out) throws SQLException {
        for (int i = 0; i < columns.size(); i++) {
            Value value = change.row().get(columns.get(i));
            out.field(value == null ? null : value.bytes(), i + 1 == columns.size());
        }
    }
}
