package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Page of the unacknowledged messages of a group, or of its blocked keys.
 *
 * @param json whole response; callers must not change it
 */
public record GroupMessages(@JsonValue ObjectNode json) {

    /**
     * Message that was delivered, and is not acknowledged.
     *
     * @param json the whole item; not to be changed
     */
    public record Unsettled(ObjectNode json) {

        public String offset() {
            return json.path("offset").asText();
        }

        /** Id of the event; empty if it is no longer stored. */
        public String id() {
            return json.path("id").asText("");
        }

        /** {@code schema.table}; empty if the event belongs to none. */
        public String table() {
            return json.path("table").asText("");
        }

        public String action() {
            return json.path("action").asText("");
        }

        /** {@code in_flight}, {@code delayed}, {@code ready}, {@code dying}, or {@code dead} if that was asked for. */
        public String state() {
            return json.path("state").asText();
        }

        public int deliveryCount() {
            return json.path("delivery_count").asInt();
        }

        /** Whether a replay has sent it. */
        public boolean replay() {
            return json.path("replay").asBoolean();
        }

        /** ISO 8601. */
        public String firstDeliveredAt() {
            return json.path("first_delivered_at").asText();
        }

        /** Time until its lease or delay ends, such as {@code 12500ms}; empty if it is ready. */
        public String endsIn() {
            return json.path("ends_in").asText("");
        }

        /** The last error that a consumer has reported; empty if there is none. */
        public String lastError() {
            return json.path("last_error").asText("");
        }

        /** Empty unless asked for. */
        public Optional<Event> event() {
            return eventOf(json);
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    /**
     * Blocked key of an ordered group: its events wait for an earlier message.
     *
     * @param json the whole item; not to be changed
     */
    public record Parked(ObjectNode json) {

        public String keyHash() {
            return json.path("key_hash").asText();
        }

        /** {@code schema.table}; empty if it is unknown. */
        public String table() {
            return json.path("table").asText("");
        }

        /** Lower bound of the offsets of the waiting events. */
        public String offset() {
            return json.path("offset").asText();
        }

        /** {@code key}, {@code truncate}, {@code table}, {@code other_key}, {@code nothing} or {@code unknown}. */
        public String why() {
            return json.path("why").asText();
        }

        /** The unacknowledged message that the key waits for. */
        public Optional<Unsettled> blockedBy() {
            return json.path("blocked_by") instanceof ObjectNode found
                    ? Optional.of(new Unsettled(found))
                    : Optional.empty();
        }

        /** First waiting event; empty unless asked for and known. */
        public Optional<Event> event() {
            return eventOf(json);
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public GroupMessages {}

    /** Empty when blocked keys were asked for. */
    public List<Unsettled> messages() {
        return items("messages", Unsettled::new);
    }

    /** Empty unless blocked keys were asked for. */
    public List<Parked> parked() {
        return items("parked", Parked::new);
    }

    /** Start of the next page; empty at the end. Even an empty page may have a next one. */
    public Optional<String> next() {
        return json.path("next").isTextual() ? Optional.of(json.path("next").asText()) : Optional.empty();
    }

    private <T> List<T> items(String member, Function<ObjectNode, T> item) {
        List<T> items = new ArrayList<>();
        for (JsonNode one : json.path(member)) {
            if (one instanceof ObjectNode found) {
                items.add(item.apply(found));
            }
        }
        return items;
    }

    private static Optional<Event> eventOf(ObjectNode item) {
        return item.hasNonNull("event") ? Optional.of(Event.of(item.path("event"))) : Optional.empty();
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
