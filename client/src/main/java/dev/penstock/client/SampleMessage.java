package dev.penstock.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds a message without a server, to test a handler. Values become what an event has, so a decimal or a time is a string. One thread. */
public final class SampleMessage {

    private static final List<String> ACTIONS = List.of("insert", "update", "delete", "read");
    private static final int ID_LENGTH = 26;

    private final ObjectNode event = Json.object(Map.of());
    private final ObjectNode metadata;
    private int deliveryCount = 1;
    private boolean replay;

    private SampleMessage(String schema, String table, Map<String, ?> row) {
        String id = UUID.randomUUID().toString().replace("-", "").substring(0, ID_LENGTH);
        event.put("id", id.toUpperCase(Locale.ROOT))
                .put("offset", "0".repeat(16))
                .put("action", "insert");
        event.set("record", columns(row));
        event.putObject("changes");
        event.putArray("unchanged");
        metadata = event.putObject("metadata")
                .put("stream", "main")
                .put("database", "test")
                .put("schema", schema)
                .put("table", table)
                .putNull("key")
                .put("commit_lsn", "0/0")
                .put("commit_ordinal", 0)
                .put("commit_timestamp", Instant.now().toString())
                .put("xid", 0);
        if (row.containsKey("id")) {
            metadata.set("key", columns(row).retain("id"));
        }
    }

    /** Begins an insert into a table such as {@code public.orders} or {@code timers.unpaid}. Its key is the column {@code id}, if the row has one. */
    public static SampleMessage of(String table, Map<String, ?> row) {
        String[] parts = table.replace("\"", "").split("\\.", 2);
        if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new IllegalArgumentException(
                    "expected a table as schema.table, such as public.orders, but got '" + table + "'");
        }
        return new SampleMessage(parts[0], parts[1], row);
    }

    public SampleMessage action(String action) {
        if (!ACTIONS.contains(action)) {
            throw new IllegalArgumentException(
                    "expected one of " + ACTIONS + " as the action, but got '" + action + "'");
        }
        event.put("action", action);
        return this;
    }

    /** Sets the old values of an update. */
    public SampleMessage changes(Map<String, ?> old) {
        event.set("changes", columns(old));
        return this;
    }

    public SampleMessage key(Map<String, ?> key) {
        metadata.set("key", columns(key));
        return this;
    }

    public SampleMessage context(Map<String, ?> context) {
        metadata.set("context", columns(context));
        return this;
    }

    public SampleMessage deliveryCount(int count) {
        deliveryCount = count;
        return this;
    }

    public SampleMessage asReplay() {
        replay = true;
        return this;
    }

    public Message build() {
        try {
            // Parsing gives the numbers the types that they have in a received event.
            return new Message(
                    "test", deliveryCount, Instant.now(), null, Event.of(Json.tree(Json.write(event))), replay);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode columns(Map<String, ?> row) {
        ObjectNode columns = Json.object(Map.of());
        for (String name : row.keySet()) {
            columns.putPOJO(name, asInEvent(row.get(name)));
        }
        return columns;
    }

    private static @Nullable Object asInEvent(@Nullable Object value) {
        if (value instanceof Instant || value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return Instant.from((Temporal) value).toString().replace("Z", "+00:00");
        }
        if (value instanceof LocalDateTime time) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        if (value instanceof LocalTime time) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        }
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof byte[] bytes) {
            return "\\x" + HexFormat.of().formatHex(bytes);
        }
        return value instanceof Temporal ? value.toString() : value;
    }
}
