package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The events of one row, newest first.
 *
 * @param similarKeys keys of other rows that differ only in case, padding or zeros
 * @param complete false if the limit has ended the search before the oldest stored event
 */
public record RowHistory(String table, List<Version> versions, List<ObjectNode> similarKeys, boolean complete) {

    /**
     * A column that an update has changed.
     *
     * @param oldValue a missing node if it is unknown
     */
    public record Difference(String column, JsonNode oldValue, JsonNode newValue) {}

    /** @param json the whole item; callers must not change it */
    public record Version(@JsonValue ObjectNode json) {

        /** An event of the row, a truncate of its table, or a gap. */
        public Event event() {
            return new Event((ObjectNode) json.path("event"));
        }

        /** Empty unless the event is an update. */
        public List<Difference> differences() {
            return json.path("differences")
                    .valueStream()
                    .map(one -> new Difference(one.path("column").asText(), one.path("old"), one.path("new")))
                    .toList();
        }

        /** False if the event is no update, or if the row's previous version is not stored, so that differences may be missing. */
        public boolean isCompared() {
            return !json.path("compared_with").asText("nothing").equals("nothing");
        }
    }

    public RowHistory {
        versions = List.copyOf(versions);
        similarKeys = List.copyOf(similarKeys);
    }

    /** Returns it as JSON, in one line. */
    @Override
    public String toString() {
        return Json.text(this);
    }
}
