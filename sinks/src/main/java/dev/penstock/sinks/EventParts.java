package dev.penstock.sinks;

import dev.penstock.storage.json.ArrayBounds;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The members of an event's JSON. They refer to its bytes, so they take little memory however large the values are. */
public final class EventParts {

    private final SinkEvent event;
    private final Map<String, JsonSlice> members;

    public EventParts(SinkEvent event) {
        this.event = event;
        this.members = JsonSlice.of(event.json()).members();
    }

    /** Returns a member such as {@code record}, or {@link JsonSlice#ABSENT}. */
    public JsonSlice get(String name) {
        return members.getOrDefault(name, JsonSlice.ABSENT);
    }

    /** Returns the row for a destination that stores it as a whole. Throws {@link InvalidEventException} if a value is omitted. */
    public JsonSlice wholeRecord() {
        Set<String> omitted = Omissions.in(get("metadata")).record().keySet();
        if (!omitted.isEmpty()) {
            throw new InvalidEventException(
                    "the event lacks the values of " + String.join(", ", omitted)
                            + ", with which it would be larger than 16 MiB; exclude these columns with a transform, or skip the event");
        }
        return get("record");
    }

    /** Returns the unchanged columns whose values the record lacks. */
    public List<String> lacking() {
        List<String> unchanged = get("unchanged").texts();
        Set<String> present =
                unchanged.isEmpty() ? Set.of() : get("record").members().keySet();
        return unchanged.stream().filter(column -> !present.contains(column)).toList();
    }

    public boolean hasOldValues() {
        return get("changes").contains(":");
    }

    /** Returns the key from before an update, with exactly the bytes that the earlier events had. */
    public byte[] oldKey() {
        return event.key().length == 0
                ? event.key()
                : ArrayBounds.withoutNotes(
                        withOldValues(JsonSlice.of(event.key())).bytes());
    }

    /** Returns a copy of the event with the key and the row from before an update. */
    public SinkEvent oldEvent() {
        byte[] key = oldKey();
        JsonDocument metadata = JsonDocument.of(get("metadata"));
        if (key.length > 0) {
            metadata = metadata.with("key", JsonDocument.of(key));
        }
        return copy(key, Map.of("record", withOldValues(get("record")), "metadata", metadata));
    }

    /** Returns a copy of the event with this key, in whose JSON these members are replaced. */
    public SinkEvent copy(byte[] key, Map<String, JsonDocument> replaced) {
        byte[] json = replaced.isEmpty()
                ? event.json()
                : JsonDocument.of(event.json()).with(replaced).bytes();
        return new SinkEvent(
                event.offset(),
                event.id(),
                event.action(),
                event.schema(),
                event.table(),
                event.commitMicros(),
                key,
                json,
                json,
                event.version());
    }

    private JsonDocument withOldValues(JsonSlice row) {
        return JsonDocument.of(row)
                .with(JsonDocument.of(get("changes")).members(row.members().keySet()));
    }
}
