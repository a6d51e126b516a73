package dev.penstock.sinks.postgres;

import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Inserts large sets of new rows with COPY, which takes Postgres far less work than {@code INSERT … ON CONFLICT}. COPY
 * fails if one of the rows exists, as it does after a seek. The caller then writes the set in the usual way.
 */
final class BulkInserts {

    /** For fewer rows the savepoint costs more than COPY saves. */
    private static final int MIN_ROWS = 50;

    /** After a failure, this many sets are not tried, because each failure is wasted work and a line in Postgres' log. */
    private static final int SETS_AFTER_FAILURE = 100;

    private final Session session;
    private final Map<TableName, Integer> setsToSkip = new HashMap<>();

    BulkInserts(Session session) {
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
            session.copy(
                    "copy " + table.name().sql() + " (" + Statements.names(columns) + ") from stdin",
                    lines(set, columns));
            session.execute("release bulk");
            return true;
        } catch (SQLException e) {
            Outcome.Fault fault = SqlFailures.of(e).fault();
            if (fault == Outcome.Fault.DESTINATION) {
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

    private static byte[] lines(List<Change> set, List<String> columns) {
        StringBuilder lines = new StringBuilder();
        for (Change change : set) {
            for (int i = 0; i < columns.size(); i++) {
                String value = change.row().get(columns.get(i));
                lines.append(value == null ? "\\N" : escaped(value)).append(i + 1 < columns.size() ? '\t' : '\n');
            }
        }
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String escaped(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\\' || c < ' ') {
                return value.replace("\\", "\\\\")
                        .replace("\t", "\\t")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r");
            }
        }
        return value;
    }
}
