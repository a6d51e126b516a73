package dev.penstock.sinks;

import dev.penstock.sinks.json.Json;
import dev.penstock.sinks.json.RawJson;
import java.util.Map;

/** The members of an event's JSON. They refer to its bytes, so they take little memory however large the values are. */
public final class EventParts {

    private final SinkEvent event;
    private final Map<String, RawJson> members;

    public EventParts(SinkEvent event) {
        this.event = event;
        this.members = new RawJson(event.json()).members();
    }

    /** Returns a member such as {@code record}, or {@link RawJson#ABSENT}. */
    public RawJson get(String name) {
        return members.getOrDefault(name, RawJson.ABSENT);
    }

    public boolean hasOldValues() {
        return get("changes").contains(":");
    }

    /** Returns the key from before an update, with exactly the bytes that the earlier events had. */
    public byte[] oldKey() {
        return event.key().length == 0
                ? event.key()
                : withOldValues(new RawJson(event.key())).bytes();
    }

    /** Returns a copy of the event with the key and the row from before an update. */
    public SinkEvent oldEvent() {
        byte[] key = oldKey();
        Json metadata = key.length == 0 ? get("metadata") : get("metadata").with("key", new RawJson(key));
        return copy(key, Map.of("record", withOldValues(get("record")), "metadata", metadata));
    }

    /** Returns a copy of the event with this key, in whose JSON these members are replaced. */
    public SinkEvent copy(byte[] key, Map<String, Json> replaced) {
        byte[] json = replaced.isEmpty()
                ? event.json()
                : new RawJson(event.json()).with(replaced).bytes();
        return new SinkEvent(
                event.offset(),
                event.id(),
                event.action(),
                event.schema(),
                event.table(),
                event.commitMicros(),
                key,
                json,
                json);
    }

    private Json withOldValues(RawJson row) {
        return row.with(get("changes").members(row.members().keySet()));
    }
}
