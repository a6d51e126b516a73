package dev.penstock.broker.cli.dev;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.features.groups.api.TestApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** Hears from a throw-away node when a test waits for a look at the tables. Confined to one thread. */
public final class TestRequests {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ObjectMapper json = new ObjectMapper();
    private final URI route;
    private final String token;
    private long round;

    TestRequests(URI node, String token) {
        this.route = node.resolve(TestApi.LOOKED);
        this.token = token;
    }

    /**
     * Reports the look since the last call, and returns when the next one is due.
     *
     * @param late the tables that had rows when this look published them
     */
    void awaitNext(List<String> late) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(route)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofByteArray(json.writeValueAsBytes(new TestApi.Look(round, late))))
                .build();
        HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException("the node has responded with " + response.statusCode());
        }
        round = json.readValue(response.body(), TestApi.NextLook.class).round();
    }
}
