package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.EventId;
import dev.penstock.broker.events.EventRenderer;
import dev.penstock.broker.events.Offsets;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Webhook;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Makes the signed request for events. Pure. */
final class EndpointRequests {

    /** Bytes of the digest in the id of a batch. */
    private static final int DIGEST_BYTES = 8;

    private EndpointRequests() {}

    /** @param wallMillis time of this attempt */
    static EndpointRequest of(Endpoint endpoint, List<RenderedEvent> events, long wallMillis) {
        Webhook webhook = endpoint.webhook();
        boolean batch = webhook.batchSize() > 1;
        WebhookBody body = webhook.format() == Webhook.Format.CLOUDEVENTS
                ? WebhookBody.cloudEvents(endpoint.source(), events, batch)
                : WebhookBody.events(events, batch);
        Map<String, String> headers = new TreeMap<>(endpoint.headers());
        headers.put("content-type", body.contentType());
        headers.putAll(RequestSignature.headers(
                idOf(events), wallMillis / 1_000, body.bytes(), endpoint.secretsAt(wallMillis)));
        return new EndpointRequest(
                endpoint.url(),
                webhook.method().name(),
                headers,
                body.bytes(),
                webhook.timeoutMillis(),
                batch,
                endpoint.transport());
    }

    /** An event for a test: a message that is in no stream. */
    static RenderedEvent test(long wallMillis) {
        UUID id = EventId.of(wallMillis * 1_000, 0, 0);
        String json = "{\"id\":\"" + EventId.text(id) + "\",\"offset\":\"" + Offsets.format(0)
                + "\",\"action\":\"message\",\"record\":{\"prefix\":\"penstock:test\",\"content\":\"This is a test.\","
                + "\"transactional\":false},\"changes\":{},\"unchanged\":[],\"metadata\":{\"commit_timestamp\":\""
                + EventRenderer.timestamp(wallMillis * 1_000) + "\"}}";
        return new RenderedEvent(
                0, id, json.getBytes(StandardCharsets.UTF_8), Action.MESSAGE, "", "", new Lsn(0), wallMillis * 1_000);
    }

    /**
     * The id of a single event is the event's own. That of several begins with the first one's and has a digest of all: a
     * receiver that ignores known ids must not ignore other events.
     */
    static String idOf(List<RenderedEvent> events) {
        String first = events.get(0).ulid();
        if (events.size() == 1) {
            return first;
        }
        String all = events.stream().map(RenderedEvent::ulid).collect(Collectors.joining(" "));
        byte[] digest = Digests.sha256().digest(all.getBytes(StandardCharsets.US_ASCII));
        return first + "_" + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
    }
}
