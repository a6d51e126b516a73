package dev.penstock.broker.features.history;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An event in the history of a row.
 *
 * @param key the JSON of each column's value; empty for a truncate and a gap
 * @param changes the JSON of each old value that the event has
 */
record RowChange(long offset, ChangeEvent event, Map<String, byte[]> key, Map<String, JsonSlice> changes) {

    static RowChange at(LogBatch batch, int i) {
        ChangeEvent event = batch.decoded().event(i);
        return new RowChange(
                batch.baseOffset() + i,
                event,
                Json.membersOf(event.key()),
                JsonSlice.of(event.changes()).members());
    }

    /** Returns about how large the event is as JSON. */
    long bytes() {
        return (long) event.record().length
                + event.changes().length
                + event.context().length
                + EventRenderer.ENVELOPE_BYTES;
    }

    Action action() {
        return event.action();
    }

    /** Returns the key that the row had before; empty unless this is an update that has changed it. */
    Optional<Map<String, byte[]>> previousKey() {
        if (Collections.disjoint(key.keySet(), changes.keySet())) {
            return Optional.empty();
        }
        Map<String, byte[]> previous = new LinkedHashMap<>(key);
        previous.replaceAll((column, value) ->
                changes.getOrDefault(column, JsonSlice.of(value)).copy());
        return Optional.of(previous);
    }

    /** Returns each value as a person types it. */
    static Map<String, String> texts(Map<String, byte[]> key) {
        Map<String, String> texts = new LinkedHashMap<>();
        key.forEach((column, value) -> texts.put(column, Json.textOf(value)));
        return texts;
    }
}
