package dev.penstock.sinks.types.queues;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Says which earlier messages of its table must be confirmed before a message is sent.
 *
 * @param keys it waits for the messages that have one of these; the first is its group in a FIFO queue
 * @param isBarrier true if it waits for all of them, and all later ones wait for it
 */
public record MessageOrder(String table, List<String> keys, boolean isBarrier) {

    /** @param keyColumns the group's setting of that name */
    static MessageOrder of(SinkEvent event, Map<String, List<String>> keyColumns) {
        String table = event.schema() + '\0' + event.table();
        return switch (event.action()) {
            case TRUNCATE, SCHEMA, GAP -> new MessageOrder(table, List.of(), true);
            case MESSAGE ->
                new MessageOrder(
                        table,
                        List.of(JsonSlice.of(event.json())
                                .member("record")
                                .member("prefix")
                                .name()),
                        false);
            case INSERT, READ, UPDATE, DELETE ->
                ofRow(
                        event,
                        table,
                        keyColumns.isEmpty()
                                ? List.of()
                                : KeyColumns.of(keyColumns, new TableName(event.schema(), event.table()))
                                        .orElse(List.of()));
        };
    }

    private static MessageOrder ofRow(SinkEvent event, String table, List<String> columns) {
        List<String> keys = new ArrayList<>(2);
        // Without a key, nothing tells which earlier event had the same row.
        boolean isBarrier =
                event.key().length == 0 && (event.action() == Action.UPDATE || event.action() == Action.DELETE);
        if (!columns.isEmpty()) {
            EventParts parts = new EventParts(event);
            JsonSlice row = parts.get("record");
            if (row.members().keySet().containsAll(columns)) {
                keys.add(columns.stream().map(name -> row.member(name).name()).collect(Collectors.joining("\0")));
            }
            isBarrier = keys.isEmpty()
                    || !Collections.disjoint(parts.get("changes").members().keySet(), columns);
        }
        if (event.key().length > 0) {
            keys.add(new String(event.key(), UTF_8));
            if (event.action() == Action.UPDATE
                    && JsonSlice.of(event.json()).member("changes").contains(":")) {
                keys.add(new String(new EventParts(event).oldKey(), UTF_8));
            }
        }
        return new MessageOrder(table, keys, isBarrier);
    }

    /** Returns whether an earlier message of one of the event's rows can be in another group of a FIFO queue. */
    static boolean crossesGroups(SinkEvent event, Map<String, List<String>> keyColumns) {
        if (event.action() != Action.UPDATE) {
            return event.action() == Action.TRUNCATE;
        }
        EventParts parts = new EventParts(event);
        return parts.hasOldValues()
                && !of(parts.oldEvent(), keyColumns)
                        .groupId()
                        .equals(of(event, keyColumns).groupId());
    }

    /** Returns the id of its group in a FIFO queue, where an id has at most 128 characters of ASCII. */
    public String groupId() {
        return Names.digest(keys.isEmpty() ? table : table + '\0' + keys.get(0));
    }
}
