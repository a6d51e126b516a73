package dev.penstock.sinks.types.webhook;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointTransport;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.expressions.ExpressionFailed;
import dev.penstock.expressions.formats.MessageContext;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TraceHeaders;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.webhook.WebhookBody.Framing;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The URL, headers and decrypted secrets for the requests of a webhook. Printing one never shows them.
 *
 * @param source the URI reference of the stream, for CloudEvents
 * @param isWrapped whether each message is wrapped in a CloudEvent
 * @param previousSecret signs too, until {@code previousUntilWallMillis}
 * @param shape of the group's transform, for the test event; other events come with their bodies
 * @param isAlwaysInData see {@link EndpointSettings#ENVELOPE}
 */
record Endpoint(
        String group,
        String source,
        URI url,
        String method,
        boolean isWrapped,
        long timeoutMillis,
        int batchSize,
        Map<String, String> headers,
        SigningSecret secret,
        Optional<SigningSecret> previousSecret,
        long previousUntilWallMillis,
        EndpointTransport transport,
        MessageShape shape,
        EventRoutes routes,
        boolean isAlwaysInData) {

    /** A webhook that is tested before it is saved may have no secret, and then signs with one that nobody knows. */
    static Endpoint of(SinkConfig config) {
        // The limit on their number is one of a request, so several changes can have stored more headers than the
        // reader accepts.
        Map<String, String> headers = new TreeMap<>();
        config.values()
                .all()
                .getOrDefault(EndpointSettings.HEADERS, NullNode.getInstance())
                .forEachEntry((name, value) -> headers.put(name, value.asText()));
        return new Endpoint(
                config.name(),
                "/penstock/" + config.cluster() + (config.stream().isEmpty() ? "" : "/" + config.stream()),
                URI.create(config.get(EndpointSettings.URL)),
                config.get(EndpointSettings.METHOD),
                config.get(EndpointSettings.FORMAT).equals("cloudevents"),
                config.get(EndpointSettings.TIMEOUT),
                config.get(EndpointSettings.BATCH_SIZE),
                headers,
                config.find(EndpointSettings.SECRET)
                        .map(SigningSecret::parse)
                        .orElseGet(() -> SigningSecret.create(new SecureRandom())),
                config.find(EndpointSettings.PREVIOUS_SECRET).map(SigningSecret::parse),
                config.get(EndpointSettings.PREVIOUS_UNTIL),
                EndpointTransport.of(
                        config.find(EndpointSettings.PROXY), config.find(EndpointSettings.CLIENT_CERTIFICATE)),
                GroupSettings.transformOf(config.group()).shape(),
                EventRoutes.in(config),
                config.get(EndpointSettings.ENVELOPE).equals("data"));
    }

    /** Makes the request for these events, signed at the time of the attempt. */
    EndpointRequest request(List<SinkEvent> events, boolean isReplay, EventRoutes.Route route, long wallMillis) {
        boolean batch = batchSize > 1 || isAlwaysInData;
        WebhookBody body = body(events, batch);
        List<SigningSecret> secrets = previousSecret
                .filter(previous -> wallMillis < previousUntilWallMillis)
                .map(previous -> List.of(secret, previous))
                .orElse(List.of(secret));
        Map<String, String> all = new TreeMap<>(route.headers());
        all.putAll(headers);
        if (!all.containsKey(TraceHeaders.PARENT)) {
            TraceHeaders.ofAll(events).forEach(all::putIfAbsent);
        }
        if (isReplay) {
            all.put("penstock-replay", "true");
        }
        all.put("content-type", body.contentType());
        all.putAll(SigningSecret.headers(idOf(events), wallMillis / 1_000, body.bytes(), secrets));
        return new EndpointRequest(route.under(url), method, all, body.bytes(), timeoutMillis, batch, transport);
    }

    private WebhookBody body(List<SinkEvent> events, boolean batch) {
        Framing framing = isAlwaysInData ? Framing.DATA : batch ? Framing.ARRAY : Framing.SINGLE;
        return isWrapped() ? WebhookBody.cloudEvents(source, events, framing) : WebhookBody.events(events, framing);
    }

    /**
     * An endpoint that takes batches can respond with success and name events in {@code failed}. If it ignores known ids, it would then miss
     * these events, so each of its requests has a new id.
     */
    private String idOf(List<SinkEvent> events) {
        String first = events.get(0).id();
        return batchSize > 1
                ? first + "_"
                        + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong())
                : first;
    }

    /** Returns what the event adds to the body of a batch, with the comma or bracket after it. */
    long bytesInBatch(SinkEvent event) {
        return event.body().length
                + 1L
                + (isWrapped() ? WebhookBody.cloudEvent(source, event).envelopeBytes() : 0);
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
        return "Endpoint[" + group + "]";
    }
}
