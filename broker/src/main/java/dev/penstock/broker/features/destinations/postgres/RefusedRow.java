package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.ServerErrorMessage;

/** Explains why Postgres has refused one change. Stateless. */
final class RefusedRow {

    /** The states of a text that is too long, and of a number that is too large. */
    private static final Set<String> OUT_OF_RANGE = Set.of("22001", "22003");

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
        Optional<TargetTable.Column> unfit = unfitColumn(change, session);
        return unfit.flatMap(column -> repair(change.route(), column, SqlFailures.state(e)))
                .map(Outcome::unavailable)
                .orElseGet(() -> Outcome.invalid(outcome.reason() + " in the table " + table
                        + unfit.map(column ->
                                        ", column " + TableName.quoted(column.name()) + " of type " + column.type())
                                .orElse("")));
    }

    /** Says how to alter a column that is narrower than its source. A value that another kind of type cannot read is the event's fault. */
    private static Optional<String> repair(Route route, TargetTable.Column column, String state) {
        TableColumn source = route.sourceColumn(column.name()).orElse(null);
        if (source == null) {
            return Optional.empty();
        }
        SqlType type = column.storedType();
        if (source.type().kind() == ColumnType.Kind.ENUM
                && !type.isText()
                && !route.retyped().contains(source.id())) {
            return Optional.of("the type of the column " + TableName.quoted(column.name()) + " of "
                    + route.table().name().text() + " lacks a label of the source; run ALTER TYPE "
                    + type.element().sql() + " ADD VALUE with each new label");
        }
        SqlType from = SqlType.of(source.type().sql());
        boolean isNarrower = from.widest().equals(type.widest())
                || OUT_OF_RANGE.contains(state)
                || route.retyped().contains(source.id());
        return isNarrower && !type.holds(from) ? Optional.of(Rounding.reason(route, column)) : Optional.empty();
    }

    /** Postgres does not name the column whose value it cannot read, so each value is tried alone. */
    private static Optional<TargetTable.Column> unfitColumn(Change change, Session session) {
        TargetTable.@Nullable Column tried = null;
        try {
            session.begin();
            for (Map.Entry<String, @Nullable Value> entry :
                    (change.row().isEmpty() ? change.match() : change.row()).entrySet()) {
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
