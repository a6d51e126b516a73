package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.replicator.envelope.MalformedEnvelopeException;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.replicator.envelope.MessageEnvelope;
import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.replicator.envelope.RenderedMessage;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.JsonString;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.StrictJsonReader;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A delivery in SQS' form: the event of a queue over changes, or the message that was sent. Anyone who writes SQL can
 * write messages to the log: a malformed one is delivered as it is, and marked. If it were refused it would be
 * delivered for ever.
 *
 * @param body UTF-8
 * @param escapedBody the same with the escapes of JSON, where the log has it so
 * @param groupId empty where the queue is not ordered and the sender named none
 * @param dedupId empty where the queue is not ordered
 */
record ReceivedMessage(
        String id,
        JsonString.Range body,
        Optional<JsonString.Range> escapedBody,
        SortedMap<String, MessageAttribute> attributes,
        Optional<String> groupId,
        Optional<String> dedupId,
        Optional<String> traceHeader) {

    /** Marks content that is not UTF-8, and so is shown in base64. */
    private static final String ENCODING = "encoding";

    /** Has the size of content that was too large for an event. The body is then that event. */
    private static final String OMITTED = "omitted_bytes";

    /** @param withAttributes whether the request asks for any: those of an event are made for it alone */
    static ReceivedMessage of(DeliveredMessage delivery, Queues.Queue queue, boolean withAttributes) {
        boolean isSentTo = source(delivery)
                .map(GroupConfig::queue)
                .orElse(queue.group().queue())
                .isPresent();
        boolean sent = isSentTo && delivery.event().action() == Action.MESSAGE;
        ReceivedMessage message =
                sent ? ofMessage(delivery.event(), queue.fifo()) : ofEvent(delivery, queue, withAttributes);
        if (withAttributes) {
            MessageAttributes.addTrace(delivery.event(), message.attributes);
        }
        return message;
    }

    /** Settings of the queue that a dead letter came from. They decide its form, because a message does not change when it moves. */
    private static Optional<GroupConfig> source(DeliveredMessage delivery) {
        return delivery.deadLetterOrigin()
                .flatMap(DeliveredMessage.DeadLetterOrigin::group)
                .map(GroupState::config);
    }

    /** The MessageId of a message that was sent to a queue. */
    static String idOf(RenderedEvent event) {
        return ofMessage(event, true).id();
    }

    private static ReceivedMessage ofEvent(DeliveredMessage delivery, Queues.Queue queue, boolean withAttributes) {
        RenderedEvent event = delivery.event();
        boolean fifo = queue.fifo();
        return new ReceivedMessage(
                event.id().toString(),
                new JsonString.Range(event.body(), 0, event.body().length),
                Optional.empty(),
                withAttributes ? MessageAttributes.ofEvent(delivery) : new TreeMap<>(),
                fifo ? Optional.of(MessageGroupId.of(event, keyColumns(delivery, queue))) : Optional.empty(),
                fifo ? Optional.of(event.id().toString()) : Optional.empty(),
                Optional.empty());
    }

    private static Map<String, List<String>> keyColumns(DeliveredMessage delivery, Queues.Queue queue) {
        Optional<GroupConfig> source = source(delivery);
        return source.isPresent() ? source.get().keyColumns() : queue.group().keyColumns();
    }

    private static ReceivedMessage ofMessage(RenderedEvent event, boolean fifo) {
        RenderedMessage message = RenderedMessage.of(event.json());
        TreeMap<String, MessageAttribute> marks = new TreeMap<>();
        JsonString content = message.content().orElse(null);
        if (content == null) {
            JsonSlice json = JsonSlice.of(event.json());
            long bytes = Omissions.in(json.member("metadata")).record().getOrDefault("content", 0L);
            marks.put(OMITTED, MessageAttribute.ofText(Long.toString(bytes)));
            byte[] quoted = JsonOutput.quoted(json.written()).copy();
            return raw(event, new StrictJsonReader(quoted, 0, quoted.length).string(), marks, fifo);
        }
        message.encoding().ifPresent(encoding -> marks.put(ENCODING, MessageAttribute.ofText(encoding)));
        if (!QueueConfig.isEnvelopePrefix(message.prefix())) {
            return raw(event, content, marks, fifo);
        }
        if (!marks.isEmpty()) {
            marks.put(QueueMessage.MALFORMED, MessageAttribute.ofText("expected text in UTF-8"));
            return raw(event, content, marks, fifo);
        }
        try {
            JsonString.Range envelope = content.unescaped();
            ReceivedMessage opened =
                    opened(event, MessageEnvelope.parse(envelope.bytes(), envelope.from(), envelope.to()), fifo);
            message.ignoredDelay()
                    .ifPresent(why -> opened.attributes.put(QueueMessage.IGNORED_DELAY, MessageAttribute.ofText(why)));
            return opened;
        } catch (MalformedEnvelopeException malformed) {
            marks.put(QueueMessage.MALFORMED, MessageAttribute.ofText(malformed.reason()));
            return raw(event, content, marks, fifo);
        }
    }

    private static ReceivedMessage raw(
            RenderedEvent event, JsonString content, SortedMap<String, MessageAttribute> marks, boolean fifo) {
        String id = event.id().toString();
        return new ReceivedMessage(
                id,
                content.unescaped(),
                Optional.of(content.escaped()),
                marks,
                fifo ? Optional.of(MessageEnvelope.DEFAULT_GROUP) : Optional.empty(),
                fifo ? Optional.of(id) : Optional.empty(),
                Optional.empty());
    }

    private static ReceivedMessage opened(RenderedEvent event, MessageEnvelope envelope, boolean fifo) {
        String id = envelope.uuid().orElseGet(() -> event.id().toString());
        SortedMap<String, MessageAttribute> attributes = new TreeMap<>(envelope.attributes());
        MessageAttribute trace = attributes.remove(MessageEnvelope.TRACE_HEADER);
        return new ReceivedMessage(
                id,
                envelope.body().unescaped(),
                Optional.of(envelope.body().escaped()),
                attributes,
                envelope.group().or(() -> fifo ? Optional.of(MessageEnvelope.DEFAULT_GROUP) : Optional.empty()),
                fifo ? Optional.of(envelope.dedup().orElse(id)) : envelope.dedup(),
                Optional.ofNullable(trace).map(MessageAttribute::text));
    }
}
