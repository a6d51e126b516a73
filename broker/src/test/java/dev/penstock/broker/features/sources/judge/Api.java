package dev.penstock.broker.features.sources.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Calls a cluster whose leader any trial may move. A body has single quotes for double ones, and backticks for single ones. */
record Api(TestCluster cluster) {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("judge.timeout", 180));

    JsonNode get(String path) throws IOException {
        return require(send("GET", path, ""));
    }

    JsonNode post(String path, String body) throws IOException {
        return require(send("POST", path, body));
    }

    HttpResponse<String> send(String method, String path, String body) {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> cluster.send(
                                0,
                                method,
                                "/v1/" + path,
                                body.replace('\'', '"').replace('`', '\'')),
                        response -> response.statusCode() != 503);
    }

    private static JsonNode require(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isLessThan(300);
        return JSON.readTree(response.body());
    }
}
