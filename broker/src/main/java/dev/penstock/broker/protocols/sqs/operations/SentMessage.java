package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.replicator.envelope.AttributeRules;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.replicator.envelope.MessageEnvelope;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A valid message from a client: {@link #of} throws {@link SqsFailure} for any other.
 *
 * @param body UTF-8
 * @param attributes the sender's
 * @param system the only system attribute that can be sent
 */
record SentMessage(
        byte[] body,
        SortedMap<String, MessageAttribute> attributes,
        SortedMap<String, MessageAttribute> system,
        OptionalInt delaySeconds,
        Optional<String> group,
        Optional<String> dedup) {

    private static final String TRACE = "AWSTraceHeader";

    /**
     * Limit of the trace header, which does not count towards the size of a message: several times the length that
     * X-Ray writes.
     */
    private static final int MAX_TRACE_BYTES = 2_048;

    private static final String WRONG_QUEUE_TYPE =
            "The request include parameter that is not valid for this queue type";

    static SentMessage of(SqsInput input, QueueConfig queue, boolean fifo) {
        String text = input.text("MessageBody").orElse("");
        if (text.isEmpty()) {
            throw SqsFailure.missing("MessageBody");
        }
        if (!AttributeRules.areValidCharacters(text)) {
            throw new SqsFailure(
                    SqsError.INVALID_CONTENTS,
                    "Invalid characters found. Valid unicode characters are " + AttributeRules.VALID_CHARACTERS);
        }
        Optional<String> group = id(input, "MessageGroupId");
        if (fifo) {
            requireIds(input, queue);
        }
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        SentMessage message = new SentMessage(
                body, attributes(input), system(input), delay(input, fifo), group, dedup(input, fifo, body));
        if (message.bytes() > queue.maxMessageBytes()) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "One or more parameters are invalid. Reason: Message must be shorter than "
                            + queue.maxMessageBytes() + " bytes.");
        }
        return message;
    }

    /** The trace header of the request, in which X-Ray's SDKs pass it on. */
    static Optional<MessageAttribute> traceOf(Request request) {
        return request.headers()
                .first("X-Amzn-Trace-Id")
                .filter(trace -> trace.length() <= MAX_TRACE_BYTES
                        && AttributeRules.areValidCharacters(trace)
                        && !trace.isEmpty())
                .map(MessageAttribute::ofText);
    }

    /** A trace that the message has itself goes before that of the request. */
    SentMessage withTrace(Optional<MessageAttribute> trace) {
        if (trace.isEmpty() || system.containsKey(TRACE)) {
            return this;
        }
        return new SentMessage(body, attributes, new TreeMap<>(Map.of(TRACE, trace.get())), delaySeconds, group, dedup);
    }

    /** The body, and name, type and value of each of the sender's attributes: what counts towards the limits. */
    long bytes() {
        return bytes(body, attributes);
    }

    private static long bytes(byte[] body, Map<String, MessageAttribute> attributes) {
        long bytes = body.length;
        for (Map.Entry<String, MessageAttribute> attribute : attributes.entrySet()) {
            bytes += attribute.getKey().getBytes(StandardCharsets.UTF_8).length
                    + attribute.getValue().dataType().length()
                    + attribute.getValue().bytes().length;
        }
        return bytes;
    }

    /** The size of a message that may be invalid. */
    static long bytesOf(SqsInput input) {
        TreeMap<String, MessageAttribute> attributes = new TreeMap<>();
        input.nodes("MessageAttributes")
                .forEach((name, node) -> MessageAttributes.read(node).ifPresent(value -> attributes.put(name, value)));
        return bytes(input.text("MessageBody").orElse("").getBytes(StandardCharsets.UTF_8), attributes);
    }

    private static SortedMap<String, MessageAttribute> attributes(SqsInput input) {
        TreeMap<String, MessageAttribute> attributes = new TreeMap<>();
        for (Map.Entry<String, JsonNode> member :
                input.nodes("MessageAttributes").entrySet()) {
            attributes.put(member.getKey(), attribute(member.getKey(), member.getValue()));
        }
        if (attributes.size() > AttributeRules.MAX_ATTRIBUTES) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "Number of message attributes [" + attributes.size() + "] exceeds the allowed maximum ["
                            + AttributeRules.MAX_ATTRIBUTES + "].");
        }
        return attributes;
    }

    private static MessageAttribute attribute(String name, JsonNode node) {
        if (!node.path("StringListValues").isEmpty()
                || !node.path("BinaryListValues").isEmpty()) {
            throw SqsFailure.unsupported("Message attribute list values in SendMessage operation are not supported.");
        }
        if (node.path("StringValue").asText("").codePoints().anyMatch(SentMessage::isHalfACharacter)) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "The message attribute '" + SqsFailure.shown(name)
                            + "' has half a character (an unpaired surrogate).");
        }
        MessageAttribute value = MessageAttributes.read(node)
                .orElseGet(() -> new MessageAttribute(node.path("DataType").asText(""), new byte[0]));
        Optional<String> fault = AttributeRules.faultOf(name, value);
        if (fault.isPresent()) {
            throw new SqsFailure(SqsError.INVALID_PARAMETER_VALUE, fault.get());
        }
        return value;
    }

    private static boolean isHalfACharacter(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    private static SortedMap<String, MessageAttribute> system(SqsInput input) {
        TreeMap<String, MessageAttribute> system = new TreeMap<>();
        for (Map.Entry<String, JsonNode> member :
                input.nodes("MessageSystemAttributes").entrySet()) {
            if (!member.getKey().equals(TRACE)) {
                throw new SqsFailure(
                        SqsError.INVALID_PARAMETER_VALUE,
                        "Message system attribute name '" + SqsFailure.shown(member.getKey()) + "' is invalid.");
            }
            MessageAttribute value = attribute(TRACE, member.getValue());
            if (!value.baseType().equals("String") || value.bytes().length > MAX_TRACE_BYTES) {
                throw new SqsFailure(
                        SqsError.INVALID_PARAMETER_VALUE,
                        "The message system attribute '" + TRACE + "' must be of type String, of at most "
                                + MAX_TRACE_BYTES + " bytes.");
            }
            system.put(TRACE, value);
        }
        return system;
    }

    private static OptionalInt delay(SqsInput input, boolean fifo) {
        OptionalInt delay = input.integer("DelaySeconds");
        if (delay.isEmpty()) {
            return delay;
        }
        int seconds = delay.getAsInt();
        if (seconds < 0 || seconds > SendOptions.MAX_DELAY_SECONDS) {
            throw SqsFailure.invalidValue(
                    Integer.toString(seconds), "DelaySeconds", "DelaySeconds must be >= 0 and <= 900.");
        }
        if (fifo && seconds > 0) {
            throw SqsFailure.invalidValue(Integer.toString(seconds), "DelaySeconds", WRONG_QUEUE_TYPE + ".");
        }
        return fifo ? OptionalInt.empty() : delay;
    }

    private static Optional<String> id(SqsInput input, String name) {
        Optional<String> id = input.text(name);
        if (id.isPresent() && !MessageEnvelope.isId(id.get())) {
            throw SqsFailure.invalidValue(
                    id.get(),
                    name,
                    name + " can only include alphanumeric and punctuation characters. 1 to 128 in length.");
        }
        return id;
    }

    /** Requires the ids that every message to a FIFO queue has. */
    static void requireIds(SqsInput input, QueueConfig queue) {
        if (!input.has("MessageGroupId")) {
            throw SqsFailure.missing("MessageGroupId");
        }
        if (!queue.contentBasedDeduplication() && !input.has("MessageDeduplicationId")) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "The queue should either have ContentBasedDeduplication enabled or MessageDeduplicationId provided"
                            + " explicitly");
        }
    }

    private static Optional<String> dedup(SqsInput input, boolean fifo, byte[] body) {
        Optional<String> id = id(input, "MessageDeduplicationId");
        if (id.isPresent() && !fifo) {
            throw SqsFailure.invalidValue(id.get(), "MessageDeduplicationId", WRONG_QUEUE_TYPE);
        }
        if (id.isPresent() || !fifo) {
            return id;
        }
        return Optional.of(HexFormat.of().formatHex(Digests.sha256().digest(body)));
    }

    /** The JSON that {@link MessageEnvelope} parses. */
    byte[] envelope(UUID id) {
        TreeMap<String, MessageAttribute> all = new TreeMap<>(attributes);
        if (system.containsKey(TRACE)) {
            all.put(MessageEnvelope.TRACE_HEADER, system.get(TRACE));
        }
        return Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("uuid", id.toString());
            if (!all.isEmpty()) {
                out.writeFieldName("attributes");
                MessageAttributes.writeMap(out, all);
            }
            if (delaySeconds.isPresent()) {
                out.writeNumberField("delay", delaySeconds.getAsInt());
            }
            if (group.isPresent()) {
                out.writeStringField("group", group.get());
            }
            if (dedup.isPresent()) {
                out.writeStringField("dedup", dedup.get());
            }
            out.writeFieldName("body");
            out.writeUTF8String(body, 0, body.length);
            out.writeEndObject();
        });
    }
}
