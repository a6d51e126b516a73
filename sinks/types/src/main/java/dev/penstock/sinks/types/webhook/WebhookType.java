package dev.penstock.sinks.types.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.httpclient.ClientCertificate;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The sink that sends signed requests to an HTTP endpoint. */
public final class WebhookType implements SinkType {

    /** This is the default limit of nginx for a body. */
    public static final long MAX_BATCH_BYTES = 1 << 20;

    @Override
    public String name() {
        return ConsumerKind.WEBHOOK.word();
    }

    @Override
    public String description() {
        return "Sends events as signed requests to an HTTP endpoint.";
    }

    @Override
    public List<Setting<?>> settings() {
        return EndpointSettings.ALL;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        Endpoint to = Endpoint.of(config);
        SinkLimits limits = new SinkLimits(
                to.batchSize(),
                MAX_BATCH_BYTES - WebhookBody.DATA_BYTES,
                to::bytesInBatch,
                config.get(EndpointSettings.CONCURRENCY),
                to.timeoutMillis(),
                /* blocks= */ false,
                to.routes()::of,
                /* copies= */ 1);
        // The path and query of an endpoint are often its credential, so the address has neither.
        String address = to.url().getScheme() + "://" + to.url().getRawAuthority();
        return new Destination(address, limits, () -> new WebhookSink(to, ports.http(), ports.wallClock()));
    }

    @Override
    public Map<String, ValueExpression> expressions(Function<Setting<?>, Optional<?>> values) {
        Map<String, ValueExpression> all = new TreeMap<>(
                SinkType.super.expressions(setting -> values.apply(setting).filter(value -> !value.equals(""))));
        if (values.apply(EndpointSettings.EVENT_HEADERS).orElse(null) instanceof Map<?, ?> headers) {
            headers.forEach((name, value) ->
                    all.put(EndpointSettings.EVENT_HEADERS.name() + "." + name, (ValueExpression) value));
        }
        return all;
    }

    @Override
    public void normalize(ObjectNode request) {
        // This is its name on the command line, where --url names a node.
        if (request.has("endpoint") && !request.has("url")) {
            request.set("url", request.remove("endpoint"));
        }
        String format = request.path("format").asText();
        if (List.of("row", "debezium", "debezium-schema", "debezium-legacy", "sequin")
                .contains(format)) {
            throw new IllegalArgumentException("expected \"native\" or \"cloudevents\" for 'format'; " + format
                    + " is a format of" + " the group's transform: \"transform\":{\"format\":\"" + format + "\"}");
        }
        if (request.get("client_certificate") instanceof ObjectNode pair) {
            request.put(
                    "client_certificate",
                    ClientCertificate.of(
                                    pair.path("certificate").asText(),
                                    pair.path("key").asText())
                            .pem());
            ValueType.require(pair.size() == 2, "only 'certificate' and 'key'", "client_certificate");
        }
    }
}
