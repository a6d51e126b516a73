package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.EventRenderer;
import dev.penstock.broker.events.Offsets;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Webhook;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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
    public static WebhookBody events(List<RenderedEvent> events, boolean batch) {
        if (!batch && events.size() == 1) {
            return new WebhookBody("application/json", events.get(0).json());
        }
        List<byte[]> pieces = new ArrayList<>();
        for (RenderedEvent event : events) {
            pieces.add(ascii(pieces.isEmpty() ? "" : ","));
            pieces.add(event.json());
        }
        return new WebhookBody("application/json", joined(pieces, batch));
    }

    /**
     * CloudEvents 1.0 in JSON; {@code data} is the event as the API has it.
     *
     * @param source URI reference of the stream; an event's id is unique within it
     */
    public static WebhookBody cloudEvents(String source, List<RenderedEvent> events, boolean batch) {
        List<byte[]> pieces = new ArrayList<>();
        for (RenderedEvent event : events) {
            pieces.add(ascii(pieces.isEmpty() ? "" : ","));
            pieces.add(attributes(source, event));
            pieces.add(event.json());
            pieces.add(ascii("}"));
        }
        return new WebhookBody(
                batch ? "application/cloudevents-batch+json" : "application/cloudevents+json", joined(pieces, batch));
    }

    /** Returns what the event adds to the body of a batch, with the comma or bracket after it. */
    static long bytesInBatch(Endpoint to, RenderedEvent event) {
        boolean wrapped = to.webhook().format() == Webhook.Format.CLOUDEVENTS;
        return event.json().length + 1L + (wrapped ? attributes(to.source(), event).length + 1 : 0);
    }

    /** A CloudEvent up to its data. */
    private static byte[] attributes(String source, RenderedEvent event) {
        String action = event.action().word();
        String subject = event.table().isEmpty()
                ? ""
                : ",\"subject\":" + EventRenderer.quoted(event.schema() + "." + event.table());
        String attributes = "{\"specversion\":\"1.0\",\"id\":\"" + event.ulid() + "\",\"source\":"
                + EventRenderer.quoted(source) + ",\"type\":\"io.penstock."
                + (OF_ROWS.contains(event.action()) ? "row." : "") + action + ".v1\",\"time\":\""
                + EventRenderer.timestamp(event.commitMicros()) + "\",\"sequence\":\""
                + Offsets.format(event.offset()) + "\"" + subject
                + ",\"datacontenttype\":\"application/json\",\"data\":";
        return attributes.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] joined(List<byte[]> pieces, boolean batch) {
        ByteBuffer all = ByteBuffer.allocate(
                pieces.stream().mapToInt(piece -> piece.length).sum() + (batch ? 2 : 0));
        if (batch) {
            all.put((byte) '[');
        }
        pieces.forEach(all::put);
        if (batch) {
            all.put((byte) ']');
        }
        return all.array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
