package dev.penstock.sinks;

import dev.penstock.storage.model.Action;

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
        byte[] body) {}
