package dev.penstock.cluster.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The log and the health of a node, byte for byte as the node sends them. Thread-safe. Never retries. */
final class RawNodeApi {
    /** Events are as deep and as long as Postgres lets them be. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build());

    private static final int OK = 200;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** Time limit for a response, in addition to the wait that a request asks for. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http;
    private final String url;
    private final String token;

    RawNodeApi(String url, String token) {
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        this.url = url;
        this.token = token;
    }

    String url() {
        return url;
    }

    BrokerApi.Health health(String probe) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/health/" + probe))
                .timeout(RESPONSE_TIMEOUT)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return new BrokerApi.Health(response.statusCode() == OK, response.body());
    }

    Event event(String stream, long offset) throws IOException, InterruptedException {
        byte[] body = get("/v1/streams/" + stream + "/events/" + offset, Duration.ZERO)
                .body();
        try (JsonParser parser = JSON.createParser(body)) {
            parser.nextToken();
            return event(parser, body);
        }
    }

    BrokerApi.Page events(String stream, long offset, int limit, Duration wait)
            throws IOException, InterruptedException {
        String query = "offset=" + offset + "&limit=" + limit + "&wait=" + wait.toSeconds();
        byte[] body = get("/v1/streams/" + stream + "/events?" + query, wait).body();
        List<Event> events = new ArrayList<>();
        long next = -1;
        try (JsonParser parser = JSON.createParser(body)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                switch (name) {
                    case "events" -> {
                        while (parser.nextToken() == JsonToken.START_OBJECT) {
                            events.add(event(parser, body));
                        }
                    }
                    case "next" -> next = Long.parseLong(parser.getText());
                    default -> parser.skipChildren();
                }
            }
        }
        if (next < 0) {
            throw new IOException(url + " answered a page without next");
        }
        return new BrokerApi.Page(List.copyOf(events), next);
    }

    private static Event event(JsonParser parser, byte[] body) throws IOException {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        JsonNode json = parser.readValueAsTree();
        int to = (int) parser.currentLocation().getByteOffset();
        return new Event(json, Arrays.copyOfRange(body, from, to));
    }

    private HttpResponse<byte[]> get(String path, Duration wait) throws IOException, InterruptedException {
        return send(request(path, wait).GET().build());
    }

    private HttpRequest.Builder request(String path, Duration wait) {
        return HttpRequest.newBuilder(URI.create(url + path))
                .timeout(RESPONSE_TIMEOUT.plus(wait))
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        int status = response.statusCode();
        if (status == 503) {
            throw new IOException(request.uri() + " answered 503: " + problem(response));
        }
        if (status >= 300) {
            throw new BrokerApi.RefusedException(
                    status, request.uri() + " answered " + status + ": " + problem(response));
        }
        return response;
    }

    /** The start of the answer: enough to see what is wrong. */
    private static String problem(HttpResponse<byte[]> response) {
        String text = new String(response.body(), java.nio.charset.StandardCharsets.UTF_8);
        return text.length() > 500 ? text.substring(0, 500) : text;
    }
}
