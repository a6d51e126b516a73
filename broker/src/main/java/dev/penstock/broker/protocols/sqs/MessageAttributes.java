package dev.penstock.broker.protocols.sqs;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.sinks.TraceHeaders;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Message attributes: the sender's, or those made from an event, so that a consumer need not parse it. Stateless. */
public final class MessageAttributes {

    /** Marks a text value in the digest. */
    private static final byte TEXT_VALUE = 1;

    private static final byte BINARY_VALUE = 2;

    private static final String TEXT_MEMBER = "StringValue";
    private static final String BINARY_MEMBER = "BinaryValue";

    /** SQS allows no more, so a consumer could not send a message with more on to another queue. */
    private static final int MAX_ATTRIBUTES = 10;

    private MessageAttributes() {}

    /** Adds the trace of the event's transaction, unless the sender has given one or has left no room for it. */
    public static void addTrace(RenderedEvent event, SortedMap<String, MessageAttribute> attributes) {
        Map<String, String> trace = TraceHeaders.of(event.json());
        if (!attributes.containsKey(TraceHeaders.PARENT) && attributes.size() + trace.size() <= MAX_ATTRIBUTES) {
            trace.forEach((name, value) -> attributes.putIfAbsent(name, MessageAttribute.ofText(value)));
        }
    }

    /** Attributes of an event, all of type String. */
    public static SortedMap<String, MessageAttribute> ofEvent(DeliveredMessage delivery) {
        RenderedEvent event = delivery.event();
        TreeMap<String, String> all = new TreeMap<>();
        all.put("action", event.action().word());
        all.put("commit_lsn", event.commitLsn().toString());
        all.put("offset", Offsets.format(event.offset()));
        if (delivery.isReplay()) {
            all.put("replay", "true");
        }
        all.put("schema", event.schema());
        all.put("table", event.table());
        // SQS knows no empty value; messages and gaps have no table.
        all.values().removeIf(String::isEmpty);
        TreeMap<String, MessageAttribute> attributes = new TreeMap<>();
        all.forEach((name, value) -> attributes.put(name, MessageAttribute.ofText(value)));
        return attributes;
    }

    /** Selects attributes by {@code All}, {@code *}, {@code .*}, {@code prefix.*} or a name. */
    public static SortedMap<String, MessageAttribute> selected(
            SortedMap<String, MessageAttribute> all, List<String> names) {
        if (all.isEmpty()) {
            return all;
        }
        TreeMap<String, MessageAttribute> selected = new TreeMap<>(all);
        selected.keySet().removeIf(name -> !isAskedFor(name, names));
        return selected;
    }

    private static boolean isAskedFor(String name, List<String> names) {
        for (String asked : names) {
            boolean prefix = asked.endsWith(".*") && name.startsWith(asked.substring(0, asked.length() - 2));
            if (prefix || asked.equals("All") || asked.equals("*") || asked.equals(name)) {
                return true;
            }
        }
        return false;
    }

    public static void write(JsonGenerator out, Map<String, MessageAttribute> attributes) throws IOException {
        out.writeStringField("MD5OfMessageAttributes", md5(attributes));
        out.writeFieldName("MessageAttributes");
        writeMap(out, attributes);
    }

    public static void writeMap(JsonGenerator out, Map<String, MessageAttribute> attributes) throws IOException {
        out.writeStartObject();
        for (Map.Entry<String, MessageAttribute> attribute : attributes.entrySet()) {
            MessageAttribute value = attribute.getValue();
            out.writeObjectFieldStart(attribute.getKey());
            if (value.isBinary()) {
                out.writeStringField(BINARY_MEMBER, Base64.getEncoder().encodeToString(value.bytes()));
            } else {
                out.writeStringField(TEXT_MEMBER, value.text());
            }
            out.writeStringField("DataType", value.dataType());
            out.writeEndObject();
        }
        out.writeEndObject();
    }

    /** An attribute of a request. Empty if it has no type, or not the value of its type. */
    public static Optional<MessageAttribute> read(JsonNode attribute) {
        JsonNode type = attribute.path("DataType");
        boolean binary = MessageAttribute.isBinary(type.asText(""));
        JsonNode value = attribute.path(binary ? BINARY_MEMBER : TEXT_MEMBER);
        if (!type.isTextual() || !value.isTextual()) {
            return Optional.empty();
        }
        byte[] bytes = value.textValue().getBytes(StandardCharsets.UTF_8);
        return binary
                ? MessageAttribute.ofBase64(type.textValue(), bytes)
                : Optional.of(new MessageAttribute(type.textValue(), bytes));
    }

    /** The digest that clients compute: by name, each part after its length. */
    public static String md5(Map<String, MessageAttribute> attributes) {
        ByteWriter parts = new ByteWriter(256);
        for (Map.Entry<String, MessageAttribute> attribute : new TreeMap<>(attributes).entrySet()) {
            MessageAttribute value = attribute.getValue();
            add(parts, attribute.getKey().getBytes(StandardCharsets.UTF_8));
            add(parts, value.dataType().getBytes(StandardCharsets.UTF_8));
            add(parts.u8(value.isBinary() ? BINARY_VALUE : TEXT_VALUE), value.bytes());
        }
        return Digests.md5Hex(parts.toBytes());
    }

    private static void add(ByteWriter parts, byte[] part) {
        parts.i32(part.length).raw(part);
    }
}
