package dev.penstock.sinks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A stream of events of the schema public, written as a node writes them. Offsets start at 0. */
public final class TestEvents {

    private static final long COMMIT_MICROS = 1_795_255_200_123_456L;

    private final List<SinkEvent> events = new ArrayList<>();

    /** Adds an insert of a row with the columns id and note. The id is the offset plus one. */
    public SinkEvent insert(String table, String noteJson) {
        String id = "{\"id\":" + (events.size() + 1);
        return add(Action.INSERT, table, id + "}", id + ",\"note\":" + noteJson + "}", "{}", "[]");
    }

    /** Adds an event. The table and the key may be empty, and the last four arguments are JSON. */
    public SinkEvent add(Action action, String table, String key, String record, String changes, String unchanged) {
        long offset = events.size();
        String id = String.format(Locale.ROOT, "01J5BCFR8F%016d", offset);
        String schema = table.isEmpty() ? "" : "public";
        String text = String.format(
                Locale.ROOT,
                "{\"id\":\"%s\",\"offset\":\"%016d\",\"action\":\"%s\",\"record\":%s,\"changes\":%s,"
                        + "\"unchanged\":%s,\"metadata\":{\"stream\":\"main\",\"database\":\"shop\",\"schema\":%s,\"table\":%s,"
                        + "\"key\":%s,\"commit_lsn\":\"0/16B3748\",\"commit_ordinal\":%d,"
                        + "\"commit_timestamp\":\"2026-11-21T10:00:00.123456Z\",\"xid\":565}}",
                id,
                offset,
                action.word(),
                record,
                changes,
                unchanged,
                name(schema),
                name(table),
                key.isEmpty() ? "null" : key,
                offset);
        byte[] json = text.getBytes(UTF_8);
        events.add(new SinkEvent(offset, id, action, schema, table, COMMIT_MICROS, key.getBytes(UTF_8), json, json));
        return events.get(events.size() - 1);
    }

    private static String name(String text) {
        return text.isEmpty() ? "null" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    public List<SinkEvent> range(int from, int count) {
        return List.copyOf(events.subList(from, from + count));
    }
}
