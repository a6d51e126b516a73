package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Description of a group. {@link #json} also has members that this version does not know.
 *
 * @param json whole description; callers must not change it
 */
public record GroupInfo(@JsonValue ObjectNode json) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public GroupInfo {}

    public String name() {
        return json.path("name").asText();
    }

    public String stream() {
        return json.path("stream").asText();
    }

    /** Low watermark: the group has finished all events below this offset. */
    public String floor() {
        return json.path("floor").asText();
    }

    /** Read position: the group has applied its filter to all events below this offset. */
    public String scan() {
        return json.path("scan").asText();
    }

    /** {@code pull}, {@code webhook} or {@code pulse}; empty if the node is of a version that does not say it. */
    public String delivery() {
        return json.path("delivery").asText("");
    }

    /** {@code none} or {@code key}. */
    public String ordering() {
        return json.path("ordering").asText();
    }

    /** {@code changes} or {@code rows}. */
    public String mode() {
        return json.path("mode").asText();
    }

    /** Only events of these tables, {@code schema.table} or a pattern such as {@code tenant_*.orders}; empty = all. */
    public List<String> tables() {
        return texts(json.path("filter").path("tables"));
    }

    /** Tables of {@link #tables} that the source does not publish: misspelt, renamed, or not there yet. */
    public List<String> unpublishedTables() {
        return texts(json.path("unpublished_tables"));
    }

    /** Columns of its filter or order that the source does not publish, {@code schema.table.column}. */
    public List<String> missingColumns() {
        return texts(json.path("missing_columns"));
    }

    /** Parts of its filter that can never match, each with what helps; empty if there are none. */
    public List<String> warnings() {
        return texts(json.path("warnings"));
    }

    /** Only these actions; empty = all. */
    public List<String> actions() {
        return texts(json.path("filter").path("actions"));
    }

    /** Filter expression; empty = none. */
    public String where() {
        return json.path("filter").path("where").asText("");
    }

    public String visibilityTimeout() {
        return json.path("visibility_timeout").asText();
    }

    /** Events that the filter selects and that were never delivered; an estimate if they are many. */
    public long backlog() {
        return json.path("backlog").asLong();
    }

    /** False while the leader has counted too little of the stream. {@link #backlog} is then a guess of at least 1. */
    public boolean isBacklogKnown() {
        return !json.path("backlog_unknown").asBoolean();
    }

    /** Messages under a lease. */
    public long inFlight() {
        return json.path("in_flight").asLong();
    }

    /** Messages released with a delay that is not over. */
    public long delayed() {
        return json.path("delayed").asLong();
    }

    /** Messages released or expired, ready for the next receive. */
    public long ready() {
        return json.path("ready").asLong();
    }

    /** Keys of an ordered group behind which events wait. */
    public long parked() {
        return json.path("parked").asLong();
    }

    /** Events that became dead letters because the filter failed on them, since this leader's start. */
    public long filterFailures() {
        return json.path("filter_failures").asLong();
    }

    /** {@code hold} if retention keeps the events that the group has not acknowledged, else {@code trim}. */
    public String retention() {
        return json.path("retention").asText();
    }

    /** The group that receives its dead letters; empty = they are kept. */
    public String deadLetterGroup() {
        return json.path("dead_letter_group").asText("");
    }

    /** Upper bound of the messages that retention deleted before they were acknowledged. */
    public long lostAtMost() {
        return json.path("lost_at_most").asLong();
    }

    /** Messages whose deliveries are exhausted, and that are not stored as dead letters yet. */
    public long dying() {
        return json.path("dying").asLong();
    }

    /** Number of dead letters that the group keeps. */
    public long deadLetters() {
        return json.path("dead_letters").asLong();
    }

    /** Time at which the oldest dead letter became one, ISO 8601; empty if there is none. */
    public String oldestDeadLetter() {
        return json.path("oldest_dead_letter").asText("");
    }

    /** 0 = unlimited. */
    public int maxDeliveries() {
        return json.path("max_deliveries").asInt();
    }

    /** Age of the oldest unacknowledged event in seconds; 0 if there is none. */
    public double oldestUnsettledAge() {
        return json.path("oldest_unsettled_age").asDouble();
    }

    /** The offset before which the group ends; empty if it has no end. */
    public String until() {
        return json.path("until").asText("");
    }

    /** {@code active} or {@code paused}; {@code finished} if it has an end, and nothing is left before it. */
    public String state() {
        return json.path("state").asText("");
    }

    /** Empty if the response has none. */
    public Optional<GroupActivity> activity() {
        return json.get("activity") instanceof ObjectNode activity
                ? Optional.of(new GroupActivity(activity))
                : Optional.empty();
    }

    private static List<String> texts(JsonNode member) {
        List<String> texts = new ArrayList<>();
        for (JsonNode text : member) {
            texts.add(text.asText());
        }
        return texts;
    }

    public Transform transform() {
        return json.path("transform") instanceof ObjectNode transform ? new Transform(transform) : Transform.none();
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
