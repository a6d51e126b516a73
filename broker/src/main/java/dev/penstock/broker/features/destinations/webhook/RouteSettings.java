package dev.penstock.broker.features.destinations.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.text.Excerpt;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.expressions.ExpressionRefused;
import dev.penstock.broker.expressions.ValueExpression;
import dev.penstock.storage.model.TaggedFields;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings by which each event chooses the path and headers of its request, and the envelope of the body. They are stored
 * among the tagged settings of the webhook's group, and only the routes of webhooks take them. Stateless.
 */
public final class RouteSettings {

    static final Setting<String> PATH = Setting.tagged(
                    2,
                    5,
                    "path",
                    ValueType.text("EXPRESSION", (text, name) -> {
                        if (!text.isEmpty()) {
                            compiled(text, name);
                        }
                    }),
                    "Expression for a path that is appended to the URL, such as '/orders/' + record.id.")
            .byDefault("", "the URL as it is");

    static final Setting<Map<String, ValueExpression>> EVENT_HEADERS = Setting.tagged(
                    3,
                    5,
                    "event_headers",
                    ValueType.json(
                            "type: object, maxProperties: " + HeaderNames.MAX_HEADERS
                                    + ", additionalProperties: { type: string }",
                            RouteSettings::headers,
                            RouteSettings::written),
                    "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}.")
            .byDefault(Map.of());

    static final Setting<String> ENVELOPE = Setting.tagged(
                    4,
                    6,
                    "envelope",
                    ValueType.words("auto", "data"),
                    "data: every body is an object with the array of messages in 'data', as in Sequin's batches.")
            .byDefault("auto", "only batches of the format sequin have it");

    public static final List<Setting<?>> ALL = List.of(PATH, EVENT_HEADERS, ENVELOPE);

    private RouteSettings() {}

    /** Returns the expressions among the settings, each by the name that messages give it. */
    public static Map<String, ValueExpression> expressions(TaggedFields settings) {
        Map<String, ValueExpression> all = new TreeMap<>();
        PATH.in(settings)
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> all.put(PATH.name(), ValueExpression.compileText(text)));
        EVENT_HEADERS
                .in(settings)
                .orElseThrow()
                .forEach((name, expression) -> all.put(EVENT_HEADERS.name() + "." + name, expression));
        return all;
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
        ValueType.require(
                value.isObject() && value.size() <= HeaderNames.MAX_HEADERS,
                "an object of at most " + HeaderNames.MAX_HEADERS + " header fields",
                name);
        Map<String, ValueExpression> headers = new TreeMap<>();
        for (Map.Entry<String, JsonNode> header : value.properties()) {
            String lower = header.getKey().toLowerCase(Locale.ROOT);
            if (!HeaderNames.isAllowed(lower) || headers.containsKey(lower)) {
                throw new IllegalArgumentException("expected names of header fields in '" + name
                        + "' that requests do not have already, but got '" + Excerpt.of(header.getKey()) + "'");
            }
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
