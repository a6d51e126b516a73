package dev.penstock.sinks.types.postgres.rows;

import dev.penstock.sinks.types.postgres.migrations.Route;
import dev.penstock.sinks.types.postgres.tables.TargetTable;
import dev.penstock.sinks.types.postgres.values.Value;
import dev.penstock.storage.model.Action;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an event does to a table of the destination. Values are Postgres' text.
 *
 * @param action that of the event; a truncate with which a backfill begins has {@code READ}
 * @param match the columns and old values by which the row is found
 * @param row the new values
 * @param unchanged the columns whose large values the event lacks, because they stay as they are
 * @param omitted the columns whose values must be read from the source  before the change is written
 * @param isSuperseded whether its unchanged values must not be read, because they are those of a later change that the filter may not select
 */
public record Change(
        Kind kind,
        Action action,
        Route route,
        Map<String, @Nullable Value> match,
        Map<String, @Nullable Value> row,
        List<String> unchanged,
        List<String> omitted,
        boolean isSuperseded) {

    public Change(
            Kind kind,
            Action action,
            Route route,
            Map<String, @Nullable Value> match,
            Map<String, @Nullable Value> row,
            List<String> unchanged) {
        this(kind, action, route, match, row, unchanged, List.of(), false);
    }

    public enum Kind {
        /** Inserts a row that has no key. */
        APPEND,
        /** Like {@link #UPSERT}, for a row that is not expected to exist. */
        INSERT,
        /** Writes a whole row, whether it exists or not. */
        UPSERT,
        /** Updates a row without its unchanged values. */
        PATCH,
        /** Updates a row and its key. */
        MOVE,
        DELETE,
        /** Updates one of the rows that have all the old values, in a table whose key is missing or deferrable. */
        UPDATE_ONE,
        DELETE_ONE,
        TRUNCATE
    }

    static long bytesOf(Map<String, @Nullable Value> values) {
        long bytes = 0;
        for (Value value : values.values()) {
            bytes += value == null ? 0 : value.length();
        }
        return bytes;
    }

    public TargetTable table() {
        return route.table();
    }

    /** Returns whether it deletes a row that the source still has. */
    boolean isRemoval() {
        return action == Action.UPDATE && (kind == Kind.DELETE || kind == Kind.DELETE_ONE);
    }

    Change asRemoval() {
        return new Change(kind, Action.UPDATE, route, match, row, unchanged);
    }

    public boolean findsByValues() {
        return kind == Kind.UPDATE_ONE || kind == Kind.DELETE_ONE;
    }

    /** Returns the size of its parameters. */
    public long bytes() {
        return bytesOf(row) + bytesOf(match);
    }

    /** Returns the key that the row has afterwards. */
    Map<String, @Nullable Value> newKey() {
        Map<String, @Nullable Value> key = new LinkedHashMap<>();
        match.keySet().forEach(column -> key.put(column, row.get(column)));
        return key;
    }

    /** Returns a value that is equal for two keys that identify the same row. */
    static List<Object> identity(TargetTable table, Map<String, @Nullable Value> key) {
        List<Object> identity = new ArrayList<>(key.size() + 1);
        identity.add(table.name());
        key.forEach((column, value) -> identity.add(
                value == null ? Optional.empty() : table.column(column).form().comparable(value.text())));
        return identity;
    }

    /** Returns the change that finds its row by these columns of the old values alone. */
    Change byKey(List<String> key) {
        Map<String, @Nullable Value> old = new LinkedHashMap<>(match);
        old.keySet().retainAll(key);
        return kind == Kind.DELETE_ONE
                ? new Change(Kind.DELETE, action, route, old, row, unchanged)
                : new Change(Kind.UPSERT, action, route, old, row, unchanged).orMove();
    }

    /** Returns this update, as a move if it changes the key. */
    Change orMove() {
        return identity(table(), match).equals(identity(table(), newKey())) ? this : as(Kind.MOVE);
    }

    /** Returns a digest of a whole row, which stands for it where there is no key. */
    static UUID digest(Map<String, @Nullable Value> values) {
        StringBuilder all = new StringBuilder();
        values.values().forEach(value -> all.append(value == null ? "," : UUID.nameUUIDFromBytes(value.bytes())));
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.US_ASCII));
    }

    Change as(Kind other) {
        return new Change(other, action, route, match, row, unchanged, List.of(), isSuperseded);
    }

    Change superseded() {
        return new Change(kind, action, route, match, row, unchanged, omitted, true);
    }

    Change reading(List<String> stillUnchanged, List<String> fromSource) {
        return new Change(kind, action, route, match, row, stillUnchanged, fromSource, isSuperseded);
    }

    /** Returns the change with the values of its omitted columns. */
    Change with(Map<String, @Nullable Value> values) {
        Map<String, @Nullable Value> whole = new LinkedHashMap<>(row);
        whole.putAll(values);
        return new Change(kind, action, route, match, whole, unchanged, List.of(), isSuperseded);
    }

    /** Returns the change that leaves its omitted columns alone, and so inserts no row without them. */
    Change withoutOmitted() {
        List<String> lacking =
                Stream.concat(unchanged.stream(), omitted.stream()).toList();
        return new Change(
                kind == Kind.MOVE ? Kind.MOVE : Kind.PATCH,
                action,
                route,
                match,
                row,
                lacking,
                List.of(),
                isSuperseded);
    }

    /** Returns the change that writes the new row under its new key, with these values for columns that it lacks. */
    Change completedBy(Map<String, @Nullable Value> values) {
        Map<String, @Nullable Value> more = new LinkedHashMap<>(values);
        more.keySet().retainAll(unchanged);
        more.putAll(row);
        List<String> lacking =
                unchanged.stream().filter(column -> !values.containsKey(column)).toList();
        return new Change(
                lacking.isEmpty() ? Kind.UPSERT : Kind.PATCH,
                action,
                route,
                newKey(),
                more,
                lacking,
                List.of(),
                isSuperseded);
    }
}
