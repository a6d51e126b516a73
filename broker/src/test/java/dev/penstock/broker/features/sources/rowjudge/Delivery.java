package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A message, and the change that has caused it.
 *
 * @param event the message in the native format. A bare row becomes an event with only an action and a record.
 */
record Delivery(Change change, JsonNode event) {
    static final String DELETED = "__deleted";

    static Delivery ofRow(Change change, JsonNode row) {
        ObjectNode record = row.deepCopy();
        record.remove(DELETED);
        ObjectNode event = Api.JSON.createObjectNode();
        event.put("action", row.has(DELETED) ? "delete" : change.action()).set("record", record);
        return new Delivery(change, event);
    }

    String action() {
        return event.path("action").asText();
    }

    boolean isDelete() {
        return action().equals("delete");
    }

    JsonNode record() {
        return event.path("record");
    }

    /** Returns what the record must show. */
    JsonNode trueRow() {
        return isDelete() ? change.before() : change.after();
    }
}
