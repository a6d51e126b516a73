package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.bind.Schemas;
import java.net.http.HttpResponse;
import java.util.List;

/** Compares a response with what the OpenAPI document says of it. */
record ResponseCheck(ApiDocument document) {

    private static final ObjectMapper JSON = new ObjectMapper();

    void check(Example example, HttpResponse<String> answer) throws Exception {
        JsonNode described = document.responses(example.operation()).get(Integer.toString(example.status()));
        assertThat(described).as("the status is documented").isNotNull();
        checkHeaders(described.path("headers"), answer);
        checkBody(described.path("content"), answer);
    }

    private static void checkHeaders(JsonNode described, HttpResponse<String> answer) {
        if (answer.statusCode() < 300
                && answer.headers().firstValue("penstock-log-index").isPresent()) {
            assertThat(described.has("penstock-log-index"))
                    .as("penstock-log-index is documented where it is sent")
                    .isTrue();
        }
    }

    private void checkBody(JsonNode content, HttpResponse<String> answer) throws Exception {
        if (content.isEmpty()) {
            assertThat(answer.body()).isEmpty();
            return;
        }
        String type = answer.headers().firstValue("content-type").orElse("").split(";", 2)[0];
        assertThat(content.has(type)).as(type + " is documented").isTrue();
        if (Example.LIVE.contains(type)) {
            checkEvents(answer.body());
            return;
        }
        JsonNode body = type.endsWith("json")
                ? JSON.readTree(answer.body())
                : JSON.getNodeFactory().textNode(answer.body());
        assertThat(document.faults(content.get(type).get("schema"), body))
                .as(answer.body())
                .isEmpty();
    }

    /** Of server-sent events those of the name data, which are arrays; else a line for each event. */
    private void checkEvents(String live) throws Exception {
        List<String> events = live.lines()
                .filter(line -> line.startsWith("data: [") || line.startsWith("{"))
                .map(line -> line.startsWith("{") ? "[" + line + "]" : line.substring("data: ".length()))
                .toList();
        assertThat(events).isNotEmpty();
        for (String some : events) {
            assertThat(document.faults(
                            Schemas.arrayOf((ObjectNode) document.component("schemas/Event")), JSON.readTree(some)))
                    .as(some)
                    .isEmpty();
        }
    }
}
