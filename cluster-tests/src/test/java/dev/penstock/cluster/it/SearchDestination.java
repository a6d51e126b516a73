package dev.penstock.cluster.it;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.local.process.FileTrees;
import dev.penstock.sinks.SearchProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An OpenSearch or a Meilisearch that has no index before its sink writes. */
final class SearchDestination implements SinkDestination {

    private static final int MAX_ROWS = 10_000;
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final Path directory = Files.createTempDirectory("penstock-search-");
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final boolean isMeilisearch;
    private final SearchProcess server;

    private SearchDestination(boolean isMeilisearch) throws IOException {
        this.isMeilisearch = isMeilisearch;
        this.server = isMeilisearch ? SearchProcess.meilisearch(directory) : SearchProcess.openSearch(directory);
    }

    static SinkDestination openSearch() throws IOException {
        return new SearchDestination(false);
    }

    static SinkDestination meilisearch() throws IOException {
        return new SearchDestination(true);
    }

    /** A missing program must not skip the scenario for the other destinations. */
    static boolean hasMeilisearch() {
        boolean found = SearchProcess.findMeilisearch().isPresent();
        if (!found) {
            System.out.println("The scenario runs without Meilisearch, because that program is not on the PATH.");
        }
        return found;
    }

    @Override
    public boolean keepsDoubles() {
        return !isMeilisearch;
    }

    @Override
    public List<Sink> sinks() {
        String url = server.url().toString();
        return List.of(
                isMeilisearch
                        ? new Sink(
                                "meilisearch",
                                "meilisearch",
                                Map.of(
                                        "endpoint",
                                        url,
                                        "api_key",
                                        SearchProcess.MEILISEARCH_KEY,
                                        "accept",
                                        List.of("unordered_destination")))
                        : new Sink("opensearch", "opensearch", Map.of("endpoint", url)));
    }

    @Override
    public void restart() throws IOException {
        server.close();
        server.start();
    }

    @Override
    public List<JsonNode> rows(String table) throws IOException, InterruptedException {
        if (isMeilisearch) {
            return get("/indexes/" + table + "/documents?limit=" + MAX_ROWS)
                    .path("results")
                    .valueStream()
                    .toList();
        }
        get("/" + table + "/_refresh");
        return get("/" + table + "/_search?size=" + MAX_ROWS)
                .at("/hits/hits")
                .valueStream()
                .map(hit -> hit.path("_source"))
                .toList();
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(path))
                .header("authorization", "Bearer " + SearchProcess.MEILISEARCH_KEY)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("expected the status 200 for " + path + ", but got " + response.body());
        }
        return JSON.readTree(response.body());
    }

    @Override
    public void close() throws IOException {
        server.close();
        FileTrees.delete(directory);
    }
}
