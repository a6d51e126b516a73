package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Compares a response with what the OpenAPI document says of it. */
record ResponseCheck(ApiDocument document) {

    private static final ObjectMapper JSON = new ObjectMapper();

    void check(Example example, HttpResponse<String> answer) throws Exception {
        checkHeaders(example, answer);
        checkBody(example, answer);
    }

    private void checkHeaders(Example example, HttpResponse<String> answer) {
        JsonNode headers = example.answer().path("headers");
        headers.properties().forEach(header -> {
            Optional<String> value = answer.headers().firstValue(header.getKey());
            JsonNode described = document.resolve(header.getValue());
            if (value.isEmpty() && !described.path("required").asBoolean()) {
                return;
            }
            assertThat(value).as(header.getKey()).isPresent();
            assertThat(document.faults(
                            described.get("schema"), JSON.getNodeFactory().textNode(value.get())))
                    .as(header.getKey())
                    .isEmpty();
        });
        if (example.status() < 300) {
            assertThat(headers.has("penstock-log-index"))
                    .as("penstock-log-index is documented where it is sent")
                    .isEqualTo(answer.headers().firstValue("penstock-log-index").isPresent());
        }
    }

    private void checkBody(Example example, HttpResponse<String> answer) throws Exception {
        if (example.content().isEmpty()) {
            assertThat(answer.body()).isEmpty();
            return;
        }
        Map.Entry<String, JsonNode> content = example.content().get();
        String type = answer.headers().firstValue("content-type").orElse("");
        assertThat(type.split(";", 2)[0]).isEqualTo(content.getKey());
        if (example.isLive()) {
            checkEvents(answer.body());
        }
        boolean json = content.getKey().endsWith("json") && !example.isLive();
        JsonNode body =
                json ? JSON.readTree(answer.body()) : JSON.getNodeFactory().textNode(answer.body());

        assertThat(document.faults(content.getValue().get("schema"), body))
                .as(answer.body())
                .isEmpty();
        if (json) {
            JsonNode shown = Objects.requireNonNull(
                    ApiDocument.examples(content.getValue()).get(example.name()));
            List<String> missing = new ArrayList<>();
            missing(shown, body, "", missing);
            assertThat(missing)
                    .as("shown in the example, but not in " + answer.body())
                    .isEmpty();
        }
    }

    /** Of server-sent events those of the name data, which are arrays; else a line for each event. */
    private void checkEvents(String live) throws Exception {
        List<String> events = live.lines()
                .filter(line -> line.startsWith("data: [") || line.startsWith("{"))
                .map(line -> line.startsWith("{") ? "[" + line + "]" : line.substring("data: ".length()))
                .toList();
        assertThat(events).isNotEmpty();
        for (String some : events) {
            assertThat(document.faults(document.component("schemas/Events"), JSON.readTree(some)))
                    .as(some)
                    .isEmpty();
        }
    }

    /** What the example shows must be there: its members, and something in its lists. Contents of rows are the table's own. */
    private static void missing(JsonNode shown, JsonNode there, String at, List<String> missing) {
        if (shown.isArray() && !shown.isEmpty() && !at.endsWith("/unchanged")) {
            if (there.isEmpty()) {
                missing.add(at + "/0");
            } else {
                missing(shown.get(0), there.get(0), at + "/0", missing);
            }
        }
        boolean row = at.endsWith("/record") || at.endsWith("/changes") || at.endsWith("/key");
        if (shown.isObject() && !row && !there.isNull()) {
            shown.properties().forEach(member -> {
                if (!there.has(member.getKey())) {
                    missing.add(at + "/" + member.getKey());
                } else {
                    missing(member.getValue(), there.get(member.getKey()), at + "/" + member.getKey(), missing);
                }
            });
        }
    }
}
