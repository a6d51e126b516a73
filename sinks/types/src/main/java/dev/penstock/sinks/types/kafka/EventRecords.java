package dev.penstock.sinks.types.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.expressions.formats.DebeziumWithSchema;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TraceHeaders;
import dev.penstock.sinks.types.kafka.RecordRules.Envelope;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Decides which records an event becomes. It is for one thread, because it remembers the topic of the last table. */
final class EventRecords {

    private static final byte[] CLOUDEVENTS_TYPE = utf8("application/cloudevents+json; charset=UTF-8");

    /** Where the records of a row go. */
    private record Target(String topic, byte @Nullable [] key) {}

    private record TableTopic(String schema, String table, String topic) {}

    private final RecordRules rules;
    private @Nullable TableTopic last;

    EventRecords(RecordRules rules) {
        this.rules = rules;
    }

    /** Returns the records in their order, or throws {@link InvalidEventException}. */
    List<ProducerRecord<byte[], byte[]>> of(SinkEvent event) {
        return switch (event.action()) {
            case INSERT, READ, MESSAGE -> List.of(record(event, target(event), event.body()));
            case UPDATE -> ofUpdate(event);
            case DELETE -> ofDelete(event);
            case TRUNCATE ->
                rules.truncates() ? List.of(record(event, new Target(topic(event), null), event.body())) : List.of();
            case SCHEMA -> List.of(record(event, new Target(topic(event), null), event.body()));
            case GAP -> List.of();
        };
    }

    private List<ProducerRecord<byte[], byte[]>> ofDelete(SinkEvent event) {
        Target target = target(event);
        ProducerRecord<byte[], byte[]> delete = record(event, target, event.body());
        return rules.tombstones() && target.key != null ? List.of(delete, tombstone(event, target)) : List.of(delete);
    }

    private List<ProducerRecord<byte[], byte[]>> ofUpdate(SinkEvent event) {
        Target target = target(event);
        Optional<Target> former = formerTarget(event).filter(old -> !Arrays.equals(old.key, target.key));
        if (former.isEmpty()) {
            return List.of(record(event, target, event.body()));
        }
        Target old = former.get();
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        ProducerRecord<byte[], byte[]> main;
        if (rules.envelope() == Envelope.DEBEZIUM || hasSchema()) {
            records.add(record(event, old, halfOf(event, "d", "after")));
            records.get(0).headers().add("penstock-part", utf8("delete")).add("__debezium.newkey", target.key);
            main = record(event, target, halfOf(event, "c", "before"));
            main.headers().add("__debezium.oldkey", old.key);
        } else {
            main = record(event, target, event.body());
        }
        if (rules.tombstones()) {
            records.add(tombstone(event, old));
        }
        records.add(main);
        return records;
    }

    /** Makes a delete or a create of Debezium's envelope of an update. */
    private byte[] halfOf(SinkEvent update, String op, String rowToRemove) {
        JsonDocument body = JsonDocument.of(update.body());
        JsonDocument envelope = (hasSchema() ? body.member("payload") : body)
                .with(rowToRemove, JsonDocument.NULL)
                .with("op", JsonDocument.string(op));
        return (hasSchema() ? body.with("payload", envelope) : envelope).bytes();
    }

    private boolean hasSchema() {
        return rules.envelope() == Envelope.DEBEZIUM_SCHEMA;
    }

    /** Returns where the row went before this update, if the event has old values. */
    private Optional<Target> formerTarget(SinkEvent event) {
        if (event.key().length == 0 && rules.key().isEmpty()) {
            return Optional.empty();
        }
        EventParts parts = new EventParts(event);
        if (!parts.hasOldValues() || (rules.key().isEmpty() && Arrays.equals(parts.oldKey(), event.key()))) {
            return Optional.empty();
        }
        // The filter did not select the old row, and what is left of it could name the record of another one.
        if (rules.key().isPresent()
                && !parts.get("metadata").member(WithheldChanges.MEMBER).texts().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(target(parts.oldEvent()));
        } catch (InvalidEventException e) {
            // The expressions fail for the old values, so no record was written with them.
            return Optional.empty();
        }
    }

    private Target target(SinkEvent event) {
        return new Target(topic(event), key(event));
    }

    String topic(SinkEvent event) {
        if (rules.topic().isPresent()) {
            return TopicNames.ofText(rules.topic().get().apply(event));
        }
        if (event.action() == Action.MESSAGE) {
            return TopicNames.ofMessages(rules.topicPrefix());
        }
        TableTopic known = last;
        if (known == null || !known.table.equals(event.table()) || !known.schema.equals(event.schema())) {
            String topic = TopicNames.ofTable(rules.topicPrefix(), event.schema(), event.table());
            known = new TableTopic(event.schema(), event.table(), topic);
            last = known;
        }
        return known.topic;
    }

    private byte @Nullable [] key(SinkEvent event) {
        if (rules.key().isPresent()) {
            return utf8(rules.key().get().apply(event));
        }
        if (event.action() == Action.MESSAGE) {
            JsonSlice prefix = new EventParts(event).get("record").member("prefix");
            if (prefix.isNull()) {
                return null;
            }
            byte[] key = JsonOutput.object().put("prefix", prefix).finish().bytes();
            return hasSchema() ? DebeziumWithSchema.messageKey(key) : key;
        }
        if (event.key().length == 0) {
            return null;
        }
        return hasSchema()
                ? DebeziumWithSchema.rowKey(
                        event.key(),
                        event.version(),
                        String.join(".", rules.topicPrefix(), event.schema(), event.table()))
                : event.key();
    }

    private ProducerRecord<byte[], byte[]> tombstone(SinkEvent event, Target target) {
        ProducerRecord<byte[], byte[]> tombstone = record(event, target, null);
        tombstone.headers().add("penstock-part", utf8("tombstone"));
        return tombstone;
    }

    private ProducerRecord<byte[], byte[]> record(SinkEvent event, Target target, byte @Nullable [] value) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(target.topic, target.key, value);
        Headers headers = record.headers();
        headers.add("penstock-id", utf8(event.id()));
        headers.add("penstock-offset", utf8(Long.toString(event.offset())));
        headers.add("penstock-action", utf8(event.action().word()));
        TraceHeaders.of(event.json()).forEach((name, text) -> headers.add(name, utf8(text)));
        if (value != null && rules.envelope() == Envelope.CLOUDEVENTS) {
            headers.add("content-type", CLOUDEVENTS_TYPE);
        }
        return record;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }
}
