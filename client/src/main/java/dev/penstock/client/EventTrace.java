package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Trace of an event: its position at the source and in the log, and its state in each group.
 *
 * @param json whole response; callers must not change it
 */
public record EventTrace(@JsonValue ObjectNode json) {

    /**
     * State of the event in a group.
     *
     * @param json the whole item; not to be changed
     */
    public record InGroup(ObjectNode json) {

        public String group() {
            return json.path("group").asText();
        }

        /**
         * {@code in_flight}, {@code delayed}, {@code ready}, {@code dying}, {@code dead}, {@code parked}, {@code
         * ahead}, {@code not_matched}, {@code before_start}, {@code settled} or {@code unknown}.
         */
        public String state() {
            return json.path("state").asText();
        }

        /** 0 if unknown, or not delivered. */
        public int deliveryCount() {
            return json.path("delivery_count").asInt();
        }

        /** ISO 8601; empty if unknown, or not delivered. */
        public String lastDeliveredAt() {
            return json.path("last_delivered_at").asText("");
        }

        /** Time until its lease or delay ends, such as {@code 12500ms}; empty if it has none. */
        public String endsIn() {
            return json.path("ends_in").asText("");
        }

        /** Reason why it is blocked ({@code parked}) or a dead letter; else empty. */
        public String why() {
            return json.path("why").asText(json.path("reason").asText(""));
        }

        /** Why it is not known whether a consumer has acknowledged the event, in sentences; else empty. */
        public String doubt() {
            return json.path("doubt").asText("");
        }

        /** The last error that a consumer has reported; empty if there is none. */
        public String lastError() {
            return json.path("last_error").asText("");
        }

        /** Why the group's filter does not select the event, in sentences; empty unless it is {@code not_matched}. */
        public String mismatch() {
            return json.path("mismatch").path("detail").asText("");
        }

        /** The condition of the group's expression that is not true for the event; else empty. */
        public String unmetCondition() {
            return json.path("mismatch").path("condition").asText("");
        }

        /** Why the group's expression fails on the event; else empty. */
        public String filterError() {
            return json.path("filter_error").asText("");
        }

        /** For a blocked event: the unacknowledged message that it waits for. */
        public Optional<GroupMessages.Unsettled> blockedBy() {
            return json.path("blocked_by") instanceof ObjectNode found
                    ? Optional.of(new GroupMessages.Unsettled(found))
                    : Optional.empty();
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public EventTrace {}

    public String id() {
        return json.path("id").asText();
    }

    public String stream() {
        return json.path("stream").asText();
    }

    public String offset() {
        return json.path("offset").asText();
    }

    /** {@code schema.table}; empty if the event belongs to none. */
    public String table() {
        return json.path("table").asText("");
    }

    public String action() {
        return json.path("action").asText();
    }

    /** Epoch of the source: the part of the stream between two gaps. */
    public int epoch() {
        return json.path("position").path("epoch").asInt();
    }

    public String commitLsn() {
        return json.path("position").path("commit_lsn").asText();
    }

    public int commitOrdinal() {
        return json.path("position").path("commit_ordinal").asInt();
    }

    /** ISO 8601. */
    public String committedAt() {
        return json.path("committed_at").asText();
    }

    /** ISO 8601. */
    public String appendedAt() {
        return json.path("appended_at").asText();
    }

    /** Raft index of the append. */
    public long logIndex() {
        return json.path("log_index").asLong();
    }

    public List<InGroup> groups() {
        List<InGroup> groups = new ArrayList<>();
        for (JsonNode one : json.path("groups")) {
            if (one instanceof ObjectNode found) {
                groups.add(new InGroup(found));
            }
        }
        return groups;
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
