package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Names what the work of an event overwrites, so that a replay finds the events whose work an earlier one has undone. The client for TypeScript
 * uses the same names.
 *
 * @param written the marks that get the time of this event's work
 * @param undoneBy the marks of the earlier events that undo this one if their work is done later
 */
record RowMarks(List<String> written, List<String> undoneBy) {

    static RowMarks of(Event event) {
        String table = Json.text(List.of(event.schema(), event.table()));
        String truncate = table + " truncate";
        return switch (event.action()) {
            case "truncate" -> new RowMarks(List.of(table, truncate), List.of(table));
            case "insert", "read", "update", "delete" -> {
                boolean hasKey = event.key().isObject();
                JsonNode identity = hasKey ? event.key() : event.row();
                String row = table + " " + Json.text(identity);
                String oldRow = table + " " + Json.text(before(identity, event.changes()));
                // A table without a key can have equal rows, so a repeated insert would add another one.
                boolean appends = !hasKey && List.of("insert", "read").contains(event.action());
                yield new RowMarks(
                        List.of(table, row, oldRow), appends ? List.of(truncate) : List.of(truncate, row, oldRow));
            }
            default -> new RowMarks(List.of(), List.of());
        };
    }

    private static JsonNode before(JsonNode identity, JsonNode changes) {
        JsonNode old = identity.deepCopy();
        if (old instanceof ObjectNode columns) {
            changes.fieldNames().forEachRemaining(column -> {
                if (columns.has(column)) {
                    columns.set(column, changes.get(column));
                }
            });
        }
        return old;
    }
}
