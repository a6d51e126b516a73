package dev.penstock.broker.http.sequin;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.plan.filter.JsonSlice;
import dev.penstock.storage.model.Action;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * An event as Sequin's MESSAGE. Record and changes are copied as they are stored, so that no number loses a digit.
 * Members that Sequin does not have are in {@code metadata.penstock}. For the messages of one response; one thread.
 */
final class SequinMessage {

    /** Events that LSN and ordinal identify. Logical messages and rows of backfills share theirs with other events. */
    private static final Set<Action> KNOWN_BY_POSITION =
            EnumSet.of(Action.INSERT, Action.UPDATE, Action.DELETE, Action.TRUNCATE);

    private static final int FIRST_EPOCH = 1;
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EMPTY_ARRAY = "[]".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CLOSE = {'}'};

    /** Sequin's word for a source. */
    private record Database(String name, String id, Optional<String> host) {}

    private final String group;
    private final String groupId;
    private final Function<String, Optional<String>> hostOf;
    private final Map<String, Database> databases = new HashMap<>();

    SequinMessage(String group, Function<String, Optional<String>> hostOf) {
        this.group = group;
        this.groupId = idOf("group", group);
        this.hostOf = hostOf;
    }

    void addTo(List<byte[]> body, DeliveredMessage delivery) {
        RenderedEvent event = delivery.event();
        if (event.isShaped()) {
            // As with a transform of Sequin, the result takes the place of the whole message.
            body.add(event.body());
            return;
        }
        Map<String, byte[]> members = Json.membersOf(event.json());
        body.add("{\"record\":".getBytes(StandardCharsets.US_ASCII));
        body.add(members.getOrDefault("record", NULL));
        body.add(",\"changes\":".getBytes(StandardCharsets.US_ASCII));
        // The old values of an update; of all else there are none, whatever the event has there.
        body.add(event.action() == Action.UPDATE ? members.getOrDefault("changes", NULL) : NULL);
        body.add((",\"action\":\"" + event.action().word() + "\",\"metadata\":").getBytes(StandardCharsets.US_ASCII));
        body.add(Json.bytes(out -> writeMetadata(out, delivery, members)));
        body.add(CLOSE);
    }

    private void writeMetadata(JsonGenerator out, DeliveredMessage delivery, Map<String, byte[]> members)
            throws IOException {
        RenderedEvent event = delivery.event();
        Map<String, byte[]> metadata = Json.membersOf(members.getOrDefault("metadata", NULL));
        byte[] ordinal = metadata.getOrDefault("commit_ordinal", NULL);
        out.writeStartObject();
        writeRaw(out, "table_schema", metadata.getOrDefault("schema", NULL));
        writeRaw(out, "table_name", metadata.getOrDefault("table", NULL));
        writeRaw(out, "commit_timestamp", metadata.getOrDefault("commit_timestamp", NULL));
        writeRaw(
                out, "commit_lsn", ascii(Long.toUnsignedString(event.commitLsn().value())));
        writeRaw(out, "commit_idx", ordinal);
        writeRaw(out, "database_name", metadata.getOrDefault("database", NULL));
        out.writeArrayFieldStart("record_pks");
        for (byte[] value :
                keyValues(Json.membersOf(metadata.getOrDefault("key", NULL)), members.getOrDefault("record", NULL))) {
            out.writeString(Json.textOf(value));
        }
        out.writeEndArray();
        out.writeStringField("idempotency_key", idempotencyKey(event, new String(ordinal, StandardCharsets.US_ASCII)));
        out.writeNullField("transaction_annotations");
        out.writeNullField("enrichment");
        writeConsumer(out);
        writeDatabase(out, metadata);
        writeOurs(out, delivery, members, metadata);
        out.writeEndObject();
    }

    /** Values in the order of the table's columns, as Sequin has them. The event has them in the order of the key. */
    private static Collection<byte[]> keyValues(Map<String, byte[]> key, byte[] record) {
        if (key.size() < 2) {
            return key.values();
        }
        Set<String> columns = JsonSlice.of(record).members().keySet();
        if (!columns.containsAll(key.keySet())) {
            return key.values();
        }
        return columns.stream()
                .filter(key::containsKey)
                .map(column -> key.getOrDefault(column, NULL))
                .toList();
    }

    private void writeConsumer(JsonGenerator out) throws IOException {
        out.writeObjectFieldStart("consumer");
        out.writeStringField("id", groupId);
        out.writeStringField("name", group);
        out.writeObjectFieldStart("annotations");
        out.writeEndObject();
        out.writeEndObject();
    }

    private void writeDatabase(JsonGenerator out, Map<String, byte[]> metadata) throws IOException {
        Database database = databases.computeIfAbsent(
                Json.textOf(metadata.getOrDefault("stream", NULL)),
                stream -> new Database(stream, idOf("source", stream), hostOf.apply(stream)));
        out.writeObjectFieldStart("database");
        out.writeStringField("id", database.id());
        out.writeStringField("name", database.name());
        out.writeObjectFieldStart("annotations");
        out.writeEndObject();
        writeRaw(out, "database", metadata.getOrDefault("database", NULL));
        out.writeStringField("hostname", database.host().orElse(null));
        out.writeEndObject();
    }

    private static void writeOurs(
            JsonGenerator out, DeliveredMessage delivery, Map<String, byte[]> members, Map<String, byte[]> metadata)
            throws IOException {
        out.writeObjectFieldStart("penstock");
        writeRaw(out, "id", members.getOrDefault("id", NULL));
        writeRaw(out, "offset", members.getOrDefault("offset", NULL));
        writeRaw(out, "xid", metadata.getOrDefault("xid", NULL));
        writeRaw(out, "unchanged", members.getOrDefault("unchanged", EMPTY_ARRAY));
        if (metadata.containsKey("unparsed")) {
            writeRaw(out, "unparsed", metadata.getOrDefault("unparsed", EMPTY_ARRAY));
        }
        if (metadata.containsKey("changes_omitted")) {
            writeRaw(out, "changes_omitted", metadata.getOrDefault("changes_omitted", EMPTY_ARRAY));
        }
        out.writeNumberField("delivery_count", delivery.deliveryCount());
        if (delivery.filterError().isPresent()) {
            out.writeStringField("filter_error", delivery.filterError().get());
        }
        out.writeEndObject();
    }

    /** Sequin's own where the position is the event's alone and for ever; else the event's id, of which that is true too. */
    private static String idempotencyKey(RenderedEvent event, String ordinal) {
        boolean byPosition = KNOWN_BY_POSITION.contains(event.action()) && epoch(event.id()) == FIRST_EPOCH;
        String key = byPosition ? Long.toUnsignedString(event.commitLsn().value()) + ":" + ordinal : event.ulid();
        return Base64.getEncoder().encodeToString(ascii(key));
    }

    private static int epoch(UUID eventId) {
        return (int) eventId.getMostSignificantBits() & 0xffff;
    }

    /** Groups and sources have names only; Sequin's clients may expect a UUID, always the same. */
    private static String idOf(String kind, String name) {
        return UUID.nameUUIDFromBytes(("penstock:" + kind + ":" + name).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static void writeRaw(JsonGenerator out, String name, byte[] json) throws IOException {
        out.writeFieldName(name);
        out.writeRawValue(new String(json, StandardCharsets.UTF_8));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
