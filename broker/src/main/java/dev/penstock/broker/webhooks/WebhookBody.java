package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.EventRenderer;
import dev.penstock.broker.events.Offsets;
import dev.penstock.broker.plan.format.CloudEvent;
import dev.penstock.sinks.SinkEvent;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/**
 * Body of a request to an endpoint: an array of events if the endpoint takes batches, also of a single one; else one
 * event.
 *
 * @param contentType header field of the request
 * @param bytes those of the event itself if the body is nothing else: do not change them
 */
public record WebhookBody(String contentType, byte[] bytes) {

    /** The messages as they are. The events decide the content type, because their transform can change at any time. */
    public static WebhookBody events(List<SinkEvent> events, boolean batch) {
        String type = events.stream().allMatch(WebhookBody::isCloudEvent) ? cloudEventsType(batch) : "application/json";
        return new WebhookBody(type, joined(events, batch, SinkEvent::body));
    }

    /**
     * CloudEvents 1.0 in JSON; {@code data} is the message, unless a transform has made a CloudEvent already.
     *
     * @param source URI reference of the stream; an event's id is unique within it
     */
    public static WebhookBody cloudEvents(String source, List<SinkEvent> events, boolean batch) {
        Function<SinkEvent, byte[]> wrapped = event ->
                isCloudEvent(event) ? event.body() : cloudEvent(source, event).around(event.body());
        return new WebhookBody(cloudEventsType(batch), joined(events, batch, wrapped));
    }

    private static String cloudEventsType(boolean batch) {
        return batch ? "application/cloudevents-batch+json" : "application/cloudevents+json";
    }

    private static boolean isCloudEvent(SinkEvent event) {
        return CloudEvent.isOf(event.id(), event.body());
    }

    static CloudEvent cloudEvent(String source, SinkEvent event) {
        String time = EventRenderer.timestamp(event.commitMicros());
        String sequence = Offsets.format(event.offset());
        return new CloudEvent(source, event.id(), event.action(), time, sequence, event.schema(), event.table());
    }

    private static byte[] joined(List<SinkEvent> events, boolean batch, Function<SinkEvent, byte[]> message) {
        if (!batch) {
            return message.apply(events.get(0));
        }
        List<byte[]> messages = events.stream().map(message).toList();
        ByteBuffer all = ByteBuffer.allocate(
                1 + messages.stream().mapToInt(one -> one.length + 1).sum());
        messages.forEach(
                one -> all.put((byte) (all.position() == 0 ? '[' : ',')).put(one));
        return all.put((byte) ']').array();
    }
}
