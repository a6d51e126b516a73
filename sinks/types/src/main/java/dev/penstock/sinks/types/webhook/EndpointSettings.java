package dev.penstock.sinks.types.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.httpclient.ClientCertificate;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.httpclient.EndpointProxy;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.ExpressionRefused;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The settings of a webhook. Those without a tag have a place in the row of its endpoint. A new one is a {@link Setting#tagged}
 * constant in {@link #ALL}, with a tag that no setting of a group has. Stateless.
 */
public final class EndpointSettings {

    private static final Webhook USUAL = new Webhook.Builder().build();
    private static final Pattern HEADER_VALUE =
            Pattern.compile("[\\x20-\\x7e]{0," + HeaderNames.MAX_VALUE_CHARACTERS + "}");

    public static final Setting<String> URL = inRow(
                    "url",
                    ValueType.text("URL", EndpointSettings::checkUrl),
                    "URL of the endpoint, with http or https.")
            .required()
            .as(Role.SERVER);

    static final Setting<String> METHOD = inRow("method", ValueType.words("POST", "PUT"), "Method of the requests.")
            .byDefault(USUAL.method().name())
            .safe();

    public static final Setting<String> FORMAT = inRow(
                    "format",
                    ValueType.words("native", "cloudevents"),
                    "cloudevents: each message is wrapped in a CloudEvent.")
            .byDefault("native")
            .safe();

    static final Setting<Long> TIMEOUT = inRow(
                    "timeout",
                    ValueType.duration(1, WebhookTransport.MAX_TIMEOUT_MILLIS),
                    "Time limit of a request, up to 1h.")
            .byDefault(USUAL.timeoutMillis())
            .safe();

    static final Setting<Integer> BATCH_SIZE = inRow(
                    "batch_size",
                    ValueType.integer(1, Webhook.MAX_BATCH_SIZE),
                    "Maximum number of events in a request, 1 to 100. Above 1 the body is an array.")
            .byDefault(USUAL.batchSize())
            .safe();

    static final Setting<Integer> CONCURRENCY = inRow(
                    "concurrency",
                    ValueType.integer(1, Webhook.MAX_CONCURRENCY),
                    "Maximum number of concurrent requests, 1 to 256.")
            .byDefault(USUAL.concurrency())
            .safe();

    public static final Setting<String> SECRET = inRow(
                    "secret",
                    canonical(
                            ValueType.text("SECRET"),
                            text -> SigningSecret.parse(text).reveal()),
                    "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret.")
            .secret();

    public static final Setting<JsonNode> HEADERS = inRow(
                    "headers",
                    ValueType.json(
                            "type: object, maxProperties: " + HeaderNames.MAX_HEADERS
                                    + ", additionalProperties: { type: [string, 'null'] }",
                            EndpointSettings::secretHeaders,
                            value -> value),
                    "Further header fields of each request. A change keeps those that it does not name, and null removes one.")
            .byDefault(JsonNodeFactory.instance.objectNode())
            .secret();

    public static final Setting<String> PROXY = inRow(
                    "proxy",
                    ValueType.text("URL", EndpointSettings::checkProxy),
                    "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies.")
            .secret();

    public static final Setting<String> CLIENT_CERTIFICATE = inRow(
                    "client_certificate",
                    canonical(
                            ValueType.pem(),
                            pem -> ClientCertificate.of(pem, pem).pem()),
                    "Certificate, intermediates and private key in one PEM text, for an endpoint that requires mutual TLS.")
            .secret();

    static final Setting<String> PATH = Setting.tagged(
                    2,
                    Feature.WEBHOOK_OPTIONS,
                    "path",
                    ValueType.text("EXPRESSION", (text, name) -> {
                        if (!text.isEmpty()) {
                            compiled(text, name);
                        }
                    }),
                    "Expression for a path that is appended to the URL, such as '/orders/' + record.id.")
            .byDefault("", "the URL as it is");

    public static final Setting<Map<String, ValueExpression>> EVENT_HEADERS = Setting.tagged(
                    3,
                    Feature.WEBHOOK_OPTIONS,
                    "event_headers",
                    ValueType.json(
                            "type: object, maxProperties: " + HeaderNames.MAX_HEADERS
                                    + ", additionalProperties: { type: [string, 'null'] }",
                            EndpointSettings::headers,
                            EndpointSettings::written),
                    "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}.")
            .byDefault(Map.of());

    public static final Setting<String> ENVELOPE = Setting.tagged(
                    4,
                    Feature.MORE_FORMATS,
                    "envelope",
                    ValueType.words("auto", "data"),
                    "data: every body is an object with the array of messages in 'data', as in Sequin's batches.")
            .byDefault("auto", "only batches of the format sequin have it")
            .safe();

    public static final List<Setting<?>> ALL = List.of(
            URL,
            METHOD,
            FORMAT,
            TIMEOUT,
            BATCH_SIZE,
            CONCURRENCY,
            SECRET,
            HEADERS,
            PROXY,
            CLIENT_CERTIFICATE,
            PATH,
            EVENT_HEADERS,
            ENVELOPE);

    /** This goes with a new secret, and is not stored itself. */
    public static final Setting<Long> OVERLAP = inRow(
                    "overlap",
                    ValueType.duration(ApiKeyState.MAX_OVERLAP_MILLIS),
                    "Time for which the old secret signs too.")
            .byDefault(TimeUnit.HOURS.toMillis(24))
            .safe();

    public static final Setting<String> PREVIOUS_SECRET = inRow(
                    "previous_secret", SECRET.type(), "The secret from before the last rotation.")
            .secret();

    public static final Setting<Long> PREVIOUS_UNTIL = inRow(
                    "previous_until",
                    ValueType.json("type: integer", (value, name) -> value.longValue(), LongNode::valueOf),
                    "The wall-clock time until which that secret signs too.")
            .byDefault(0L);

    private EndpointSettings() {}

    private static <T> Setting<T> inRow(String name, ValueType<T> type, String description) {
        return Setting.tagged(0, Feature.FIRST_RELEASE, name, type, description);
    }

    private static void checkUrl(String text, String name) {
        try {
            URI url = new URI(text);
            EndpointAddress.of(url);
            if (url.getRawFragment() == null && text.length() <= Webhook.MAX_URL_CHARACTERS) {
                return;
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // Its message quotes the text, which may have a password.
        }
        throw new IllegalArgumentException("expected an address such as https://example.com/hook for '" + name
                + "', of at most " + Webhook.MAX_URL_CHARACTERS
                + " characters, without a user (give 'headers') and without a fragment");
    }

    private static void checkProxy(String text, String name) {
        try {
            EndpointProxy.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("in '" + name + "': " + e.getMessage(), e);
        }
    }

    /** Returns a type that checks a text and writes it in one way, so that a resource file equals what is stored. */
    private static ValueType<String> canonical(ValueType<String> type, UnaryOperator<String> rewrite) {
        return new ValueType<>(
                (value, name) -> {
                    ValueType.require(value.isTextual(), "a string", name);
                    return rewrite.apply(value.textValue());
                },
                type.writer(),
                type.schema(),
                type.argument(),
                type.label());
    }

    private static void requireHeaders(JsonNode value, String name) {
        ValueType.require(
                value.isObject()
                        && value.valueStream().filter(JsonNode::isTextual).count() <= HeaderNames.MAX_HEADERS,
                "an object of at most " + HeaderNames.MAX_HEADERS + " header fields",
                name);
    }

    /** No message quotes a value. An empty value counts as null, and true stands for the stored one. */
    private static JsonNode secretHeaders(JsonNode value, String name) {
        requireHeaders(value, name);
        ObjectNode headers = JsonNodeFactory.instance.objectNode();
        value.forEachEntry((header, text) -> {
            String lower = HeaderNames.checked(header, name, taken -> false);
            if (text.isNull() || text.booleanValue()) {
                headers.set(lower, text);
            } else if (text.isTextual()
                    && HEADER_VALUE.matcher(text.textValue()).matches()) {
                headers.put(
                        lower,
                        text.textValue().isBlank() ? null : text.textValue().strip());
            } else {
                throw new IllegalArgumentException("expected a text of at most " + HeaderNames.MAX_VALUE_CHARACTERS
                        + " printable ASCII characters, or null, for the header '" + lower + "'");
            }
        });
        return headers;
    }

    private static ValueExpression compiled(String text, String name) {
        try {
            return ValueExpression.compileText(text);
        } catch (ExpressionRefused refused) {
            String hint = text.startsWith("/") ? "\nConstant text needs quotes, as in '/orders/' + record.id" : "";
            throw new IllegalArgumentException("in '" + name + "': " + refused.getMessage() + hint, refused);
        }
    }

    private static Map<String, ValueExpression> headers(JsonNode value, String name) {
        requireHeaders(value, name);
        Map<String, ValueExpression> headers = new TreeMap<>();
        for (Map.Entry<String, JsonNode> header : value.properties()) {
            String lower = HeaderNames.checked(header.getKey(), name, headers::containsKey);

            ValueType.require(header.getValue().isTextual(), "an expression in a string", name + "." + lower);
            headers.put(lower, compiled(header.getValue().textValue(), name + "." + lower));
        }
        return Collections.unmodifiableMap(headers);
    }

    private static JsonNode written(Map<String, ValueExpression> headers) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        headers.forEach((name, expression) -> object.put(name, expression.source()));
        return object;
    }
}
