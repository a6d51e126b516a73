package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists, redrives and deletes the dead letters of a group. Each call does a limited amount of work, and returns where
 * the next one continues. Thread-safe.
 */
public final class DeadLetters {

    private final Requests requests;
    private final String groupPath;
    private final @Nullable Instant diedUntil;

    DeadLetters(Requests requests, String groupPath) {
        this(requests, groupPath, null);
    }

    private DeadLetters(Requests requests, String groupPath, @Nullable Instant diedUntil) {
        this.requests = requests;
        this.groupPath = groupPath;
        this.diedUntil = diedUntil;
    }

    /**
     * Number of the dead letters of a group.
     *
     * @param lastDiedAt when the last of them died, or the start of 1970 if there is none
     */
    public record Total(long total, Instant lastDiedAt) {}

    /** Counts the dead letters. With {@link #diedUntil} you can then redrive or purge those that were counted, and no others. */
    public Total total() {
        ObjectNode json = list(null, 1, false, "&total=true").json();
        return new Total(
                json.path("total").asLong(),
                Instant.parse(json.path("last_died_at").asText(Instant.EPOCH.toString())));
    }

    /** Returns a copy whose {@link #redrive} and {@link #purge} spare the dead letters that have died after this time. */
    public DeadLetters diedUntil(Instant time) {
        return new DeadLetters(requests, groupPath, time);
    }

    /**
     * Dead letter.
     *
     * @param json the whole item; not to be changed
     */
    public record Letter(@JsonValue ObjectNode json) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public Letter {}

        /** Its number, by which it is put back or dropped. */
        public String number() {
            return json.path("dead_letter").asText();
        }

        /** Of the event in the stream. */
        public String offset() {
            return json.path("offset").asText();
        }

        /** The event's. */
        public String id() {
            return json.path("id").asText();
        }

        /** {@code schema.table}; empty if the event belongs to none. */
        public String table() {
            return json.path("table").asText("");
        }

        public String action() {
            return json.path("action").asText();
        }

        /** {@code max_deliveries}. */
        public String reason() {
            return json.path("reason").asText();
        }

        public int deliveryCount() {
            return json.path("delivery_count").asInt();
        }

        /** Whether a replay has sent it. */
        public boolean replay() {
            return json.path("replay").asBoolean();
        }

        /** ISO 8601. */
        public String diedAt() {
            return json.path("died_at").asText();
        }

        /** The last error that a consumer has reported; empty if there is none. */
        public String lastError() {
            return json.path("last_error").asText("");
        }

        /** Empty unless asked for. */
        public Optional<Event> event() {
            return json.hasNonNull("event") ? Optional.of(Event.of(json.path("event"))) : Optional.empty();
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    /**
     * Page of dead letters, in order of their numbers.
     *
     * @param json the whole answer; not to be changed
     */
    public record Page(@JsonValue ObjectNode json) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public Page {}

        public List<Letter> letters() {
            List<Letter> letters = new ArrayList<>();
            for (JsonNode letter : json.path("dead_letters")) {
                if (letter instanceof ObjectNode found) {
                    letters.add(new Letter(found));
                }
            }
            return letters;
        }

        /** Start of the next page; empty at the end. */
        public Optional<String> next() {
            return nextOf(json);
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    /**
     * Result of a redrive or a deletion.
     *
     * @param json the whole answer; not to be changed
     */
    public record Changed(@JsonValue ObjectNode json) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public Changed {}

        /** Number of dead letters that were redriven or deleted. */
        public int count() {
            return json.path("redriven").asInt(json.path("dropped").asInt());
        }

        /** Start of the next call; empty if none is left. */
        public Optional<String> next() {
            return nextOf(json);
        }

        /** Says which rows a redrive can leave in old states, and names the command that corrects them. */
        public List<String> warnings() {
            return json.path("warnings").valueStream().map(JsonNode::asText).toList();
        }

        /** Returns the members that let the warnings of the next request cover this one too. */
        Map<String, String> carried() {
            return Stream.of("redriven_from", "redriven_until")
                    .filter(json::hasNonNull)
                    .collect(Collectors.toMap(
                            name -> name, name -> json.path(name).asText()));
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    /**
     * Selects the dead letters to redrive.
     *
     * @param tables only events of these tables; empty = all
     * @param actions only these actions; empty = all
     * @param where only events for which this filter is true; null = all
     * @param numbers only these dead letters; empty = all
     * @param offset first dead letter, such as {@link Changed#next}; null = the oldest
     * @param max maximum number, 1 to 10,000; null = 1,000
     * @param rate dead letters a second: limits this call, and the caller waits a second before the next one; null = no
     *     limit
     */
    public record Selection(
            List<String> tables,
            List<String> actions,
            @Nullable String where,
            List<String> numbers,
            @Nullable String offset,
            @Nullable Integer max,
            @Nullable Integer rate) {

        public static final Selection ALL = new Selection(List.of(), List.of(), null, List.of(), null, null, null);

        public Selection {
            tables = List.copyOf(tables);
            actions = List.copyOf(actions);
            numbers = List.copyOf(numbers);
        }

        public Selection from(@Nullable String place) {
            return new Selection(tables, actions, where, numbers, place, max, rate);
        }

        public Selection atMost(int count) {
            return new Selection(tables, actions, where, numbers, offset, count, rate);
        }

        private Map<String, Object> toJson() {
            Map<String, Object> json = new LinkedHashMap<>();
            Map<String, Object> filter = GroupSpec.filter(tables, actions, where);
            if (!filter.isEmpty()) {
                json.put("filter", filter);
            }
            if (!numbers.isEmpty()) {
                json.put("dead_letters", numbers);
            }
            if (offset != null) {
                json.put("offset", offset);
            }
            if (max != null) {
                json.put("max", max);
            }
            if (rate != null) {
                json.put("rate", rate);
            }
            return json;
        }
    }

    /**
     * Lists dead letters.
     *
     * @param offset first dead letter; null = the oldest
     * @param limit 1 to 1,000
     * @param events true to include the events
     */
    public Page list(@Nullable String offset, int limit, boolean events) {
        return list(offset, limit, events, "");
    }

    /** Like {@link #list}, but from the newest dead letter to the oldest. */
    public Page listNewestFirst(@Nullable String offset, int limit, boolean events) {
        return list(offset, limit, events, "&order=desc");
    }

    /** Lists those whose last error, table or row contains the text, with their events. An empty page need not be the last. */
    public Page search(String text, @Nullable String offset, int limit, boolean newestFirst) {
        return list(offset, limit, true, "&search=" + Requests.encoded(text) + (newestFirst ? "&order=desc" : ""));
    }

    private Page list(@Nullable String offset, int limit, boolean events, String more) {
        String path = groupPath + "/dead-letters?limit=" + limit + more
                + (offset == null ? "" : "&offset=" + Requests.encoded(offset)) + (events ? "&events=true" : "");
        return requests.call("GET", path, null, true, Page.class);
    }

    /** Dead letter with its event. */
    public Letter show(String number) {
        return requests.call("GET", groupPath + "/dead-letters/" + Requests.encoded(number), null, true, Letter.class);
    }

    /**
     * Delivers dead letters again, and counts their deliveries from 0. The client does not repeat this request. You can
     * repeat it: it then redrives further dead letters.
     */
    public Changed redrive(Selection selection) {
        return redrive(selection, Map.of());
    }

    /** Continues a redrive where the previous call has ended. The warnings of the result cover the earlier calls too. */
    public Changed redrive(Selection selection, Changed previous) {
        return redrive(selection.from(previous.next().orElseThrow()), previous.carried());
    }

    private Changed redrive(Selection selection, Map<String, String> carried) {
        Map<String, Object> json = selection.toJson();
        if (diedUntil != null) {
            json.put("died_until", diedUntil.toString());
        }
        json.putAll(carried);
        return requests.call("POST", groupPath + "/redrive", Json.write(json), false, Changed.class);
    }

    /**
     * Deletes dead letters with their events.
     *
     * @param offset first dead letter; null = the oldest
     * @param max maximum number, 1 to 10,000
     */
    public Changed purge(@Nullable String offset, int max) {
        String path =
                groupPath + "/dead-letters?max=" + max + (offset == null ? "" : "&offset=" + Requests.encoded(offset))
                        + (diedUntil == null ? "" : "&died_until=" + Requests.encoded(diedUntil.toString()));
        return requests.call("DELETE", path, null, false, Changed.class);
    }

    /** Deletes one dead letter. Can be repeated. */
    public Changed drop(String number) {
        return requests.call(
                "DELETE", groupPath + "/dead-letters/" + Requests.encoded(number), null, true, Changed.class);
    }

    private static Optional<String> nextOf(ObjectNode json) {
        return json.path("next").isTextual() ? Optional.of(json.path("next").asText()) : Optional.empty();
    }
}
