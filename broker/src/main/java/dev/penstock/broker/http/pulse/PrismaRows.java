package dev.penstock.broker.http.pulse;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.model.Action;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Writes events as Prisma Pulse's client reads them. Pure. */
final class PrismaRows {

    private static final byte[] NONE = "{}".getBytes(StandardCharsets.UTF_8);

    private PrismaRows() {}

    /**
     * Empty if the filter does not select the event.
     *
     * @param afterGap whether changes before this one may be missing. The client would fail on a message for the gap itself.
     */
    static Optional<byte[]> event(RenderedEvent event, PulseFilter filter, boolean afterGap) {
        Map<String, byte[]> parts = Json.membersOf(event.json());
        Map<String, byte[]> row = Json.membersOf(parts.getOrDefault("record", NONE));
        if (!filter.selects(event.action(), row)) {
            return Optional.empty();
        }
        ModelTable table = filter.table();
        return Optional.of(Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("action", PulseFilter.kind(event.action()));
            out.writeStringField("id", event.ulid());
            out.writeStringField("modelName", table.model());
            if (event.action() == Action.UPDATE) {
                update(out, table, before(parts, row), row);
            } else {
                row(out, event.action() == Action.INSERT ? "created" : "deleted", table, row);
            }
            if (afterGap) {
                out.writeBooleanField("afterGap", true);
            }
            out.writeEndObject();
        }));
    }

    private static void update(
            JsonGenerator out, ModelTable table, Map<String, byte[]> before, Map<String, byte[]> after)
            throws IOException {
        if (before.isEmpty()) {
            out.writeNullField("before");
        } else {
            row(out, "before", table, before);
        }
        row(out, "after", table, after);
    }

    /** The whole old row; none if Postgres sent nothing of it but the key. */
    private static Map<String, byte[]> before(Map<String, byte[]> parts, Map<String, byte[]> row) {
        Map<String, byte[]> metadata = Json.membersOf(parts.getOrDefault("metadata", NONE));
        Map<String, byte[]> key = Json.membersOf(metadata.getOrDefault("key", NONE));
        Map<String, byte[]> changes = Json.membersOf(parts.getOrDefault("changes", NONE));
        if (key.keySet().containsAll(changes.keySet()) || metadata.containsKey("changes_omitted")) {
            return Map.of();
        }
        Map<String, byte[]> before = new HashMap<>(row);
        before.putAll(changes);
        return before;
    }

    private static void row(JsonGenerator out, String name, ModelTable table, Map<String, byte[]> row)
            throws IOException {
        out.writeObjectFieldStart(name);
        for (ModelColumn column : table.columns()) {
            byte[] value = row.get(column.field().column());
            if (value != null && !column.field().isOmitted()) {
                out.writeFieldName(column.field().name());
                PrismaValues.write(out, column, value);
            }
        }
        out.writeEndObject();
    }
}
