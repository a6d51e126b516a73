package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes requests about some events for each operation and format of the OpenAPI document. A new GET joins by its parameters. Any
 * other new operation fails {@code EveryRouteTest} until it has a body below, or is listed as one that reads no events.
 */
final class EveryRoute {

    /** The group whose messages are in flight. */
    static final String HELD = "held";

    /** The group whose messages are dead letters. */
    static final String DEAD = "dead";

    /** It reads every large value, and selects every row. */
    static final String WHERE =
            "has(record.doc.none) || 1 in record.numbers || lower(record.note) == 'none' || record.id > 0";

    private static final Pattern READS_NO_EVENTS = Pattern.compile(String.join(
            "|",
            "(DELETE|PATCH) .*",
            "(GET|POST) /v1/(documents|timers).*",
            "POST /v1/(keys|sources|databases|backfills|fills|cluster|resources|backup)(/.*)?",
            "POST /v1/(groups|(sinks|webhooks)(/test|/\\{\\w+}/test)?)",
            "POST .*/(pause|resume|ack|nack|reject|retry-later|release|extend|discard|wait|retry-now|skip|accept-loss|accept-gap|rotate-secret|recover|tokens)",
            "GET /v1/streams/\\{stream}/(tables.*|table-names|position|row-types)",
            ".* /v1/sinks/.*/(verify|verification.*|tables)",
            "GET /v1/sources/\\{source}/backfills/\\{backfill}"));

    record Call(String method, String path, String body) {}

    private final JsonNode document;
    private final int events;

    EveryRoute(JsonNode document, int events) {
        this.events = events;
        this.document = document;
    }

    /** Returns a transform with a mask for each format, and one with a body. */
    List<String> transforms() {
        List<String> all = new ArrayList<>();
        for (JsonNode format : document.requiredAt("/components/schemas/Transform/properties/format/enum")) {
            all.add("{\"mask\":{\"public.orders\":[\"status\"]},\"format\":" + format + "}");
        }
        all.add("{\"body\":\"coalesce(record.doc, upper(record.note), record.numbers)\"}");
        return all;
    }

    /** Spreads the transforms over the events, for each route in another way. All combinations would take too long. */
    private Stream<String> transforms(String path, int offset) {
        List<String> all = transforms();
        return IntStream.range(0, all.size())
                .filter(i -> (i + path.length()) % events == offset)
                .mapToObj(all::get);
    }

    /** Returns the operations that lease messages, with {@code {group}} in their paths. */
    List<Call> receives() {
        return operations().stream()
                .filter(call -> call.path().endsWith("/receive"))
                .toList();
    }

    private List<Call> operations() {
        List<Call> all = new ArrayList<>();
        document.required("paths")
                .properties()
                .forEach(path -> path.getValue().properties().stream()
                        .filter(method -> method.getValue().has("responses"))
                        .forEach(method ->
                                all.add(new Call(method.getKey().toUpperCase(Locale.ROOT), path.getKey(), ""))));
        return all;
    }

    /** Returns values for the parameters of paths, beside the group, the event and its dead letter. */
    static Map<String, String> names(String stream, String sink, String webhook, String snapshot) {
        return Map.of("stream", stream, "source", stream, "sink", sink, "webhook", webhook, "snapshot", snapshot);
    }

    /**
     * Returns the requests about one event, for all operations but the receives.
     *
     * @param names the result of {@link #names}
     */
    List<Call> about(int offset, String deadLetter, Map<String, String> names) {
        List<Call> calls = new ArrayList<>();
        for (Call operation : operations()) {
            if (operation.path().endsWith("/receive")
                    || READS_NO_EVENTS
                            .matcher(operation.method() + " " + operation.path())
                            .matches()) {
                continue;
            }
            String path = path(operation.path().replace("{dead_letter}", deadLetter), offset, names);
            if (operation.method().equals("GET")) {
                queries(operation.path(), offset).forEach(query -> calls.add(new Call("GET", path + query, "")));
            } else {
                bodies(operation, offset).forEach(body -> calls.add(new Call(operation.method(), path, body)));
            }
        }
        return calls;
    }

    private static String path(String template, int offset, Map<String, String> names) {
        String path = template.replace("{group}", template.matches(".*(dead-letters|redrive).*") ? DEAD : HELD)
                .replace("{event}", Integer.toString(offset));
        for (Map.Entry<String, String> name : names.entrySet()) {
            path = path.replace("{" + name.getKey() + "}", name.getValue());
        }
        assertThat(path).as("a path with a value for each parameter").doesNotContain("{");
        return path;
    }

    private List<String> queries(String path, int offset) {
        // The protocol of this route names the event before the first one that is wanted.
        String from =
                !path.equals("/v1/streams/{stream}") ? "" + offset : offset == 0 ? "-1" : "%016d".formatted(offset - 1);
        Map<String, String> values =
                Map.of("offset", from, "events", "true", "table", "orders", "key", "" + (offset + 1), "family", "log");
        StringJoiner always = new StringJoiner("&", "?", "").setEmptyValue("");
        if (path.equals("/v1/streams/{stream}/end")) {
            always.add("until=latest");
        }
        List<String> variants = new ArrayList<>();
        for (JsonNode parameter : document.path("paths").path(path).path("get").path("parameters")) {
            String name = (parameter.has("$ref")
                            ? document.at(parameter.path("$ref").asText().substring(1))
                            : parameter)
                    .path("name")
                    .asText();
            switch (name) {
                case "accept" -> always.add("accept=missing_old_values,missed_events");
                case "preview" -> variants.add("preview=1000");
                case "where" -> variants.add("where=" + encoded(WHERE));
                case "transform" ->
                    transforms(path, offset).forEach(transform -> variants.add("transform=" + encoded(transform)));
                default -> Optional.ofNullable(values.get(name)).ifPresent(value -> always.add(name + "=" + value));
            }
        }
        String query = always.toString();
        variants.replaceAll(variant -> query + (query.isEmpty() ? "?" : "&") + variant);
        variants.add(query);
        return variants;
    }

    private List<String> bodies(Call operation, int offset) {
        return switch (operation.path()) {
            case "/v1/filters/test" ->
                List.of("{\"last\":" + (offset + 1) + ",\"filter\":{\"where\":\"" + WHERE + "\"}}");
            case "/v1/transforms/test" ->
                transforms(operation.path(), offset)
                        .map(transform -> "{\"offset\":\"" + offset + "\",\"limit\":1,\"transform\":" + transform + "}")
                        .toList();
            case "/v1/groups/{group}/seek" -> List.of("{\"to\":\"earliest\",\"dry_run\":true}");
            case "/v1/groups/{group}/replays" -> List.of("{\"start\":\"earliest\",\"dry_run\":true}");
            case "/v1/groups/{group}/redrive" -> List.of("{\"filter\":{\"where\":\"has(record.doc.none)\"}}");
            default -> throw new AssertionError("EveryRoute needs a request for " + operation);
        };
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
