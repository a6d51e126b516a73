package dev.penstock.sinks.types.redis;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.queues.Names;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives each row its key in the cache. Pure.
 *
 * @param ownsPrefix false if others may have keys that begin like those of a table
 */
record CacheKeys(String prefix, Optional<Function<SinkEvent, String>> expression, boolean ownsPrefix) {

    /** A number and its text give the same key, because a source can write a bigint in either form. */
    String of(SinkEvent event) {
        if (expression.isPresent()) {
            return expression.get().apply(event);
        }
        if (event.action() == Action.DELETE
                && event.version()
                        .filter(table -> !table.key().isEmpty() && !table.key().equals(event.keyColumns()))
                        .isPresent()) {
            throw new InvalidEventException(
                    "the delete lacks the primary key, because the replica identity is another index; run penstock sources replica-identity for the table, delete the row's key in Redis, and skip this event");
        }
        List<String> values = new ArrayList<>();
        JsonSlice.of(event.key())
                .forEachPair((name, value) -> values.add(Names.escaped(value.text(), c -> c != ':' && c != '%')));
        if (values.isEmpty()) {
            throw new InvalidEventException(
                    "the row has no key, or the transform hides it; give the table a primary key, or leave it out of the sink's filter");
        }
        return startOf(event.schema(), event.table()) + String.join(":", values);
    }

    /** Returns the key that the row had before the event, if the event has old values. */
    Optional<String> former(EventParts parts) {
        try {
            return parts.hasOldValues()
                    ? Optional.of(of(expression.isPresent() ? parts.oldEvent() : parts.copy(parts.oldKey(), Map.of())))
                    : Optional.empty();
        } catch (InvalidEventException oldRowHadNoKey) {
            return Optional.empty();
        }
    }

    /** Returns how all keys of a table begin unless there is an expression. No character of it has a meaning in a pattern. */
    String startOf(String schema, String table) {
        return prefix + ":" + Names.ofTable(schema, table) + ":";
    }
}
