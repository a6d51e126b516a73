package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** Calls the HTTP API, and repeats a request that has got 503. Thread-safe. */
record Api(TestCluster cluster) {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("judge.timeout", 180));

    record Response(int status, JsonNode body) {
        boolean isSuccess() {
            return status < 300;
        }
    }

    static ConditionFactory awaiting(String what) {
        return await(what)
                .atMost(TIMEOUT)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50));
    }

    JsonNode get(String path) throws IOException {
        return require("GET", path, Map.of());
    }

    JsonNode post(String path, Map<String, ?> body) throws IOException {
        return require("POST", path, body);
    }

    JsonNode delete(String path) throws IOException {
        return require("DELETE", path, Map.of());
    }

    Response send(String method, String path, Map<String, ?> body) throws IOException {
        String text = method.equals("POST") ? JSON.writeValueAsString(body) : "";
        HttpResponse<String> response = awaiting(method + " " + path)
                .until(() -> cluster.send(0, method, "/v1/" + path, text), one -> one.statusCode() != 503);
        return new Response(response.statusCode(), JSON.readTree(response.body()));
    }

    private JsonNode require(String method, String path, Map<String, ?> body) throws IOException {
        Response response = send(method, path, body);
        assertThat(response.isSuccess())
                .withFailMessage(() -> method + " " + path + " has got " + response)
                .isTrue();
        return response.body();
    }
}
