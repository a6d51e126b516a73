package dev.penstock.sinks;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;

/**
 * One event as a sink gets it. Nobody changes its arrays, which hold UTF-8.
 *
 * @param id the event's ULID
 * @param schema empty if the event has no table
 * @param table empty if the event has no table
 * @param commitMicros the time of the commit, since 1970
 * @param key the row's key as a JSON object; empty if the event has none
 * @param json the event as docs/reference/http-api.md describes it, for a sink that reads its values
 * @param body the message, for a sink that passes it on
 * @param version the event's table as the transform shows it; empty if the event has no table, or was stored without a version
 */
public record SinkEvent(
        long offset,
        String id,
        Action action,
        String schema,
        String table,
        long commitMicros,
        byte[] key,
        byte[] json,
        byte[] body,
        Optional<TableVersion> version) {

    /** Makes an event without a version. */
    public SinkEvent(
            long offset,
            String id,
            Action action,
            String schema,
            String table,
            long commitMicros,
            byte[] key,
            byte[] json,
            byte[] body) {
        this(offset, id, action, schema, table, commitMicros, key, json, body, Optional.empty());
    }

    /** Returns the columns of the event's row, with the unchanged and the omitted ones last. Each call reads the JSON. An event without a row has none. */
    public List<SinkColumn> columns() {
        return switch (action) {
            case INSERT, UPDATE, DELETE, READ -> EventColumns.of(this);
            case TRUNCATE, MESSAGE, GAP, SCHEMA -> List.of();
        };
    }

    public SinkEvent withVersion(Optional<TableVersion> other) {
        return new SinkEvent(offset, id, action, schema, table, commitMicros, key, json, body, other);
    }

    /** Returns the names of the key's columns, in the key's order. */
    public List<String> keyColumns() {
        return List.copyOf(JsonSlice.of(key).members().keySet());
    }
}
