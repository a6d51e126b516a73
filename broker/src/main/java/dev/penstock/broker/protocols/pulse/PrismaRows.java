package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Pieces;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.Action;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes events as Prisma Pulse's client reads them. Pure. */
final class PrismaRows {

    private PrismaRows() {}

    /** What becomes of an event. */
    sealed interface Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // Nothing compares messages.
    record Message(byte[] bytes) implements Outcome {}

    record Unselected() implements Outcome {}

    /** The event lacks what would decide the filter. It may be a row that the filter is meant to hide. */
    record Undecided() implements Outcome {}

    /**
     * Throws {@link Pieces.TooLarge} if the message exceeds {@code maxBytes}.
     *
     * @param afterGap whether changes before this one may be missing. The client would fail on a message for the gap itself.
     */
    static Outcome event(RenderedEvent event, PulseFilter filter, boolean afterGap, long maxBytes) {
        Map<String, JsonSlice> parts = JsonSlice.of(event.json()).members();
        if (parts.containsKey("error")) {
            // The protocol has no message for it, and the client has no dead letters, so its connection ends.
            throw new IllegalStateException("cannot send offset " + event.offset()
                    + " to a client of Prisma Pulse, because the filter of its group fails on it; correct that filter");
        }
        Map<String, JsonSlice> row =
                parts.getOrDefault("record", JsonSlice.NULL).members();
        Truth selected = filter.test(event.action(), row);
        if (selected != Truth.TRUE) {
            return selected == Truth.UNDECIDED ? new Undecided() : new Unselected();
        }
        ModelTable table = filter.table();
        return new Message(Pieces.joined(Json.pieces(maxBytes, out -> {
            out.writeStartObject();
            out.writeStringField("action", PulseFilter.kind(event.action()));
            out.writeStringField("id", event.ulid());
            out.writeStringField("modelName", table.model());
            if (event.action() == Action.UPDATE) {
                update(out, table, before(parts, row), row);
            } else {
                row(out, event.action() == Action.INSERT ? "created" : "deleted", table, row);
            }
            omitted(
                    out,
                    table,
                    Omissions.in(parts.getOrDefault("metadata", JsonSlice.NULL)).record());
            if (afterGap) {
                out.writeBooleanField("afterGap", true);
            }
            out.writeEndObject();
        })));
    }

    /** Names the fields whose values are too large for the event, with their sizes. */
    private static void omitted(JsonGenerator out, ModelTable table, Map<String, Long> sizes) throws IOException {
        Map<String, Long> fields = new LinkedHashMap<>();
        for (ModelColumn column : sizes.isEmpty() ? List.<ModelColumn>of() : table.columns()) {
            Long bytes = sizes.get(column.field().column());
            if (bytes != null && !column.field().isOmitted()) {
                fields.put(column.field().name(), bytes);
            }
        }
        if (!fields.isEmpty()) {
            out.writeObjectFieldStart(Omissions.MEMBER);
            for (Map.Entry<String, Long> field : fields.entrySet()) {
                out.writeNumberField(field.getKey(), field.getValue());
            }
            out.writeEndObject();
        }
    }

    private static void update(
            JsonGenerator out, ModelTable table, Map<String, JsonSlice> before, Map<String, JsonSlice> after)
            throws IOException {
        if (before.isEmpty()) {
            out.writeNullField("before");
        } else {
            row(out, "before", table, before);
        }
        row(out, "after", table, after);
    }

    /** The whole old row; none if Postgres sent nothing of it but the key. */
    private static Map<String, JsonSlice> before(Map<String, JsonSlice> parts, Map<String, JsonSlice> row) {
        Map<String, JsonSlice> metadata =
                parts.getOrDefault("metadata", JsonSlice.NULL).members();
        Map<String, JsonSlice> key =
                metadata.getOrDefault("key", JsonSlice.NULL).members();
        Map<String, JsonSlice> changes =
                parts.getOrDefault("changes", JsonSlice.NULL).members();
        if (key.keySet().containsAll(changes.keySet()) || metadata.containsKey("changes_omitted")) {
            return Map.of();
        }
        Map<String, JsonSlice> before = new HashMap<>(row);
        before.putAll(changes);
        return before;
    }

    private static void row(JsonGenerator out, String name, ModelTable table, Map<String, JsonSlice> row)
            throws IOException {
        out.writeObjectFieldStart(name);
        for (ModelColumn column : table.columns()) {
            JsonSlice value = row.get(column.field().column());
            if (value != null && !column.field().isOmitted()) {
                out.writeFieldName(column.field().name());
                PrismaValues.write(out, column, value);
            }
        }
        out.writeEndObject();
    }
}
