package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;

/** Calls the HTTP API, and repeats a request that has got 503. Thread-safe. */
record Api(TestCluster cluster) {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("judge.timeout", 180));

    private static final HttpClient HTTP = HttpClient.newHttpClient();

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

    /** Asks with the key of a consumer, or without one as a page does. The response must be a success. */
    HttpResponse<String> getAs(Optional<String> key, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(cluster.uri(0, "/v1/" + path));
        key.ifPresent(token -> request.header("Authorization", "Bearer " + token));
        HttpResponse<String> response = awaiting("GET " + path)
                .until(
                        () -> HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()),
                        one -> one.statusCode() != 503);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response;
    }

    private JsonNode require(String method, String path, Map<String, ?> body) throws IOException {
        Response response = send(method, path, body);
        assertThat(response.isSuccess())
                .withFailMessage(() -> method + " " + path + " has got " + response)
                .isTrue();
        return response.body();
    }
}
