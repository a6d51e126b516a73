package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.Migration;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out whether a rewrite has changed the values of a table's key, because a backfill would then leave the old rows beside the new ones.
 * Postgres does not tell, so the lowest and the highest keys of the copy are looked up at the source. A row that was deleted since counts as
 * changed, which is the safe side. The calls are within a transaction of the session.
 */
record KeyCheck(Session session, Source source, VersionedEvent event) {

    /** From each end of the key's order. */
    private static final int MAX_KEYS = 5_000;

    /** Keeps the response below the limit of {@link LimitedSocket}. */
    private static final int MAX_BYTES = 256 << 10;

    private enum Keys {
        SAME,
        /** The source cannot be asked, or it lacks a few keys of a large copy. */
        IN_DOUBT,
        CHANGED
    }

    /** Returns true if the copy must be emptied. A large copy is not emptied for a mere doubt, which raises an alert instead. */
    boolean needsRefill(TableName copy) throws SQLException, NotWritten {
        Keys keys = check(copy);
        if (keys == Keys.IN_DOUBT) {
            report(copy);
        }
        return keys == Keys.CHANGED;
    }

    /** For a table that the sink may not empty. */
    void reportIfChanged(TargetTable table) throws SQLException, NotWritten {
        if (mayHaveChanged()
                && (!table.columns().keySet().containsAll(event.version().key()) || check(table.name()) != Keys.SAME)) {
            report(table.name());
        }
    }

    private void report(TableName copy) {
        event.batch()
                .tables()
                .reportStale("a migration may have changed the keys of "
                        + event.version().name().text() + "; delete the rows of " + copy.text()
                        + " that the source lacks");
    }

    /** A rewrite is put down to the new or retyped columns, if there are any. A source that lags sees a new type before the rewrite. */
    private boolean mayHaveChanged() {
        Migration migration = event.migration().orElse(null);
        if (migration == null || migration.after().key().isEmpty()) {
            return false;
        }
        if (!migration.rewritesValues()) {
            return migration.after().key().stream()
                    .flatMap(name -> migration.after().column(name).stream())
                    .anyMatch(now -> migration
                            .before()
                            .column(now.id())
                            .filter(was -> !was.type().name().equals(now.type().name())
                                    && !SqlType.of(was.type().sql()).isText())
                            .isPresent());
        }
        List<String> causes = migration.after().columns().stream()
                .filter(now -> migration
                        .before()
                        .column(now.id())
                        .map(was -> !was.type().equals(now.type()))
                        .orElse(now.oldRows().kind() == TableColumn.OldRows.Kind.UNKNOWN))
                .map(TableColumn::name)
                .toList();
        return causes.isEmpty()
                || !Collections.disjoint(causes, migration.after().key());
    }

    private Keys check(TableName copy) throws SQLException, NotWritten {
        if (!mayHaveChanged()) {
            return Keys.SAME;
        }
        Set<List<String>> sample = new LinkedHashSet<>(keys(copy, ""));
        List<List<String>> highest = keys(copy, " desc");
        boolean isWhole = !Collections.disjoint(sample, highest);
        sample.addAll(highest);
        OptionalLong missing =
                new PresentRows(source, event.batch().tables()).missing(event.version(), List.copyOf(sample));
        if (missing.isEmpty()) {
            return Keys.IN_DOUBT;
        }
        if (missing.getAsLong() == 0) {
            return Keys.SAME;
        }
        return isWhole || missing.getAsLong() == sample.size() ? Keys.CHANGED : Keys.IN_DOUBT;
    }

    private List<List<String>> keys(TableName copy, String direction) throws SQLException {
        List<String> key = event.version().key().stream()
                .map(name -> "t." + TableName.quoted(name))
                .toList();
        String texts = key.stream()
                .map(column -> "pg_catalog.format('%s', " + column + ")")
                .collect(Collectors.joining(", "));
        String order = key.stream().map(column -> column + direction).collect(Collectors.joining(", "));
        return session.query(
                "select k from (select k, pg_catalog.sum(pg_catalog.octet_length(cast(k as text))) over (rows unbounded preceding) as bytes"
                        + " from (select array[" + texts + "] as k from " + copy.sql() + " t order by " + order
                        + " limit " + MAX_KEYS + ") keys) sized where bytes <= " + MAX_BYTES,
                row -> List.of((String[]) row.getArray(1).getArray()));
    }
}
