package dev.penstock.broker.cli.dev;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.features.sources.api.DevApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Has the node of {@code penstock dev} exclude columns. Thread-safe. */
public record ColumnRequests(URI node, String token) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns when the source stores no further value of the columns. */
    void exclude(DevApi.Exclusion exclusion) throws InterruptedException, DevException {
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpRequest request = HttpRequest.newBuilder(node.resolve(DevApi.EXCLUDE))
                    .header("Authorization", "Bearer " + token)
                    .header("Content-Type", "application/json")
                    .timeout(TIMEOUT)
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(exclusion)))
                    .build();
            HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() / 100 != 2) {
                throw new DevException("excluded_columns: "
                        + JSON.readTree(response.body()).path("detail").asText());
            }
        } catch (IOException e) {
            throw new DevException("excluded_columns: the node has not responded: " + e);
        }
    }
}
