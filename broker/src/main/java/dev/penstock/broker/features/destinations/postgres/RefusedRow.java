package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.ServerErrorMessage;

/** Explains why Postgres has refused one change. Stateless. */
final class RefusedRow {

    private RefusedRow() {}

    static Outcome outcome(SQLException e, Change change, Session session) {
        String table = change.table().name().text();
        Optional<String> neverWritten = SqlFailures.details(e)
                .map(ServerErrorMessage::getColumn)
                .filter(column -> change.table().columns().containsKey(column)
                        && !change.row().isEmpty()
                        && !change.row().containsKey(column));
        if (SqlFailures.state(e).equals(SqlFailures.NOT_NULL) && neverWritten.isPresent()) {
            return Outcome.misconfigured("the column " + TableName.quoted(neverWritten.get()) + " of " + table
                    + " is NOT NULL, but the events do not have it; give it a default, or allow null");
        }
        Outcome outcome = SqlFailures.of(e);
        if (!SqlFailures.state(e).startsWith("22")) {
            return outcome;
        }
        return Outcome.invalid(outcome.reason() + " in the table " + table
                + unfitColumn(change, session)
                        .map(column -> ", column " + TableName.quoted(column.name()) + " of type " + column.type())
                        .orElse(""));
    }

    /** Postgres does not name the column whose value it cannot read, so each value is tried alone. */
    private static Optional<TargetTable.Column> unfitColumn(Change change, Session session) {
        TargetTable.@Nullable Column tried = null;
        try {
            session.begin();
            for (Map.Entry<String, @Nullable Value> entry : change.row().entrySet()) {
                Value value = entry.getValue();
                tried = change.table().column(entry.getKey());
                if (value != null && isCutOff(tried, value, session)) {
                    return Optional.of(tried);
                }
            }
            return Optional.empty();
        } catch (SQLException e) {
            return SqlFailures.state(e).startsWith("22") ? Optional.ofNullable(tried) : Optional.empty();
        }
    }

    /** A cast fails for most values that do not fit, but it shortens a text. */
    private static boolean isCutOff(TargetTable.Column column, Value value, Session session) throws SQLException {
        String sql = "select pg_catalog.length(stored) < pg_catalog.length(pg_catalog.rtrim(given))"
                + " from pg_catalog.unnest(cast(? as text[])) given,"
                + " lateral (select cast(cast(given as " + column.type() + ") as text) as stored) s";
        boolean isShorter = session.query(sql, row -> row.getBoolean(1), new TextArray(new Value[] {value}))
                .get(0);
        return isShorter && column.type().startsWith("character");
    }
}
