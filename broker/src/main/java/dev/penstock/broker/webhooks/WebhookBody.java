package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.EventRenderer;
import dev.penstock.broker.events.Offsets;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Action;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Body of a request to an endpoint: an array of events if the endpoint takes batches, also of a single one; else one
 * event.
 *
 * @param contentType header field of the request
 * @param bytes those of the event itself if the body is nothing else: do not change them
 */
public record WebhookBody(String contentType, byte[] bytes) {

    private static final Set<Action> OF_ROWS = EnumSet.of(Action.INSERT, Action.UPDATE, Action.DELETE, Action.READ);

    /** The events as the API has them. */
    public static WebhookBody events(List<SinkEvent> events, boolean batch) {
        byte[] bytes = batch
                ? joined(events, true, event -> new byte[0])
                : events.get(0).body();
        return new WebhookBody("application/json", bytes);
    }

    /**
     * CloudEvents 1.0 in JSON; {@code data} is the event as the API has it.
     *
     * @param source URI reference of the stream; an event's id is unique within it
     */
    public static WebhookBody cloudEvents(String source, List<SinkEvent> events, boolean batch) {
        String type = batch ? "application/cloudevents-batch+json" : "application/cloudevents+json";
        return new WebhookBody(type, joined(events, batch, event -> attributes(source, event)));
    }

    /** A CloudEvent up to its data. */
    static byte[] attributes(String source, SinkEvent event) {
        String action = event.action().word();
        String subject = event.table().isEmpty()
                ? ""
                : ",\"subject\":" + EventRenderer.quoted(event.schema() + "." + event.table());
        String attributes = "{\"specversion\":\"1.0\",\"id\":\"" + event.id() + "\",\"source\":"
                + EventRenderer.quoted(source) + ",\"type\":\"io.penstock."
                + (OF_ROWS.contains(event.action()) ? "row." : "") + action + ".v1\",\"time\":\""
                + EventRenderer.timestamp(event.commitMicros()) + "\",\"sequence\":\""
                + Offsets.format(event.offset()) + "\"" + subject
                + ",\"datacontenttype\":\"application/json\",\"data\":";
        return attributes.getBytes(StandardCharsets.UTF_8);
    }

    /** @param wrapper gives the start of an object around the event, or nothing */
    private static byte[] joined(List<SinkEvent> events, boolean batch, Function<SinkEvent, byte[]> wrapper) {
        List<byte[]> pieces = new ArrayList<>();
        for (SinkEvent event : events) {
            byte[] start = wrapper.apply(event);
            pieces.add(ascii(!batch ? "" : pieces.isEmpty() ? "[" : ","));
            pieces.addAll(List.of(start, event.body(), ascii(start.length == 0 ? "" : "}")));
        }
        pieces.add(ascii(batch ? "]" : ""));
        ByteBuffer all = ByteBuffer.allocate(
                pieces.stream().mapToInt(piece -> piece.length).sum());
        pieces.forEach(all::put);
        return all.array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
