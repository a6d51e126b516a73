package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointRequest;
import dev.penstock.broker.base.httpclient.EndpointTransport;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.expressions.ExpressionFailed;
import dev.penstock.broker.expressions.formats.MessageContext;
import dev.penstock.broker.expressions.formats.MessageShape;
import dev.penstock.broker.features.destinations.webhook.WebhookBody.Framing;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TraceHeaders;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What requests to a group's endpoint need, its secrets open. Printing one never shows them.
 *
 * @param revision of the stored webhook
 * @param source URI reference of the stream, for CloudEvents
 * @param ordered whether the group's messages come in order of their keys
 * @param webhook with the timeout that applies
 * @param headers further header fields
 * @param previousSecret signs too, until {@link Webhook#previousUntilWallMillis}
 * @param shape of the group's transform, for the test event; other events come with their bodies
 * @param isAlwaysInData see {@link RouteSettings#ENVELOPE}
 */
record Endpoint(
        String group,
        long revision,
        String source,
        boolean ordered,
        URI url,
        Webhook webhook,
        Map<String, String> headers,
        SigningSecret secret,
        Optional<SigningSecret> previousSecret,
        EndpointTransport transport,
        MessageShape shape,
        EventRoutes routes,
        boolean isAlwaysInData) {

    /** The id of a batch has this many bytes of a digest. */
    private static final int DIGEST_BYTES = 8;

    /** Throws {@link Refused} if a secret that requests need could not be opened. */
    static Endpoint of(GroupState group, WebhookState state, EndpointSecrets.Opened secrets, String source) {
        if (!secrets.fault().isEmpty()) {
            throw new Refused(ErrorCode.MASTER_KEY, secrets.fault());
        }
        Webhook webhook = state.effective();
        return new Endpoint(
                group.name(),
                state.revision(),
                source,
                group.config().ordering() == GroupConfig.Ordering.KEY,
                URI.create(webhook.url()),
                webhook,
                secrets.headers(),
                secrets.secret().orElseThrow(),
                secrets.previousSecret(),
                secrets.transport(),
                GroupSettings.transformOf(group.config()).shape(),
                EventRoutes.in(group.config().settings()),
                RouteSettings.ENVELOPE
                        .in(group.config().settings())
                        .orElseThrow()
                        .equals("data"));
    }

    /** Makes the request for these events, signed at the time of the attempt. */
    EndpointRequest request(List<SinkEvent> events, EventRoutes.Route route, long wallMillis) {
        boolean batch = webhook.batchSize() > 1 || isAlwaysInData;
        WebhookBody body = body(events, batch);
        List<SigningSecret> secrets = previousSecret
                .filter(previous -> wallMillis < webhook.previousUntilWallMillis())
                .map(previous -> List.of(secret, previous))
                .orElse(List.of(secret));
        Map<String, String> all = new TreeMap<>(route.headers());
        all.putAll(headers);
        if (!all.containsKey(TraceHeaders.PARENT)) {
            TraceHeaders.ofAll(events).forEach(all::putIfAbsent);
        }
        all.put("content-type", body.contentType());
        all.putAll(SigningSecret.headers(idOf(events), wallMillis / 1_000, body.bytes(), secrets));
        return new EndpointRequest(
                route.under(url),
                webhook.method().name(),
                all,
                body.bytes(),
                webhook.timeoutMillis(),
                batch,
                transport);
    }

    private WebhookBody body(List<SinkEvent> events, boolean batch) {
        Framing framing = isAlwaysInData ? Framing.DATA : batch ? Framing.ARRAY : Framing.SINGLE;
        return isWrapped() ? WebhookBody.cloudEvents(source, events, framing) : WebhookBody.events(events, framing);
    }

    /** The id of several events has a digest of all, because a receiver that ignores known ids must not miss an event. */
    private static String idOf(List<SinkEvent> events) {
        String first = events.get(0).id();
        if (events.size() == 1) {
            return first;
        }
        String all = events.stream().map(SinkEvent::id).collect(Collectors.joining(" "));
        byte[] digest = Digests.sha256().digest(all.getBytes(StandardCharsets.US_ASCII));
        return first + "_" + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
    }

    /** Returns what the event adds to the body of a batch, with the comma or bracket after it. */
    long bytesInBatch(SinkEvent event) {
        return event.body().length
                + 1L
                + (isWrapped() ? WebhookBody.cloudEvent(source, event).envelopeBytes() : 0);
    }

    private boolean isWrapped() {
        return webhook.format() == Webhook.Format.CLOUDEVENTS;
    }

    /** Returns the test event in the webhook's format. A body that expects rows would make it look like a real change. */
    SinkEvent shapedTest(SinkEvent event) {
        if (shape instanceof MessageShape.Body body
                && !body.expression().namesAction(event.action().word())) {
            return event;
        }
        try {
            return new SinkEvent(
                    event.offset(),
                    event.id(),
                    event.action(),
                    event.schema(),
                    event.table(),
                    event.commitMicros(),
                    event.key(),
                    event.json(),
                    shape.message(event.json(), new MessageContext(group, 0)));
        } catch (ExpressionFailed failed) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "the body fails on the test event: " + failed.getMessage());
        }
    }

    @Override
    public String toString() {
        return "Endpoint[" + group + ", revision " + revision + "]";
    }
}
