package dev.penstock.broker.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node's HTTP API with fixed answers. Thread-safe. */
public final class FakeApi implements AutoCloseable {

    public static final String TOKEN = "id.secret";

    private final HttpServer server;
    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> askedWithKey = new CopyOnWriteArrayList<>();

    public FakeApi() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    /** @param request such as {@code GET /v1/cluster}; an answer that begins with three digits has this status */
    public FakeApi responses(String request, String response) {
        responses.put(request, response);
        return this;
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public List<String> asked() {
        return asked;
    }

    public List<String> askedWithKey() {
        return askedWithKey;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        asked.add((request + " " + body).strip());
        String response = responses.getOrDefault(request, "404{\"code\":\"NOT_FOUND\",\"detail\":\"nothing here\"}");
        if (("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            askedWithKey.add(request);
        } else if (!request.endsWith("/health/live")) {
            response = "401{\"code\":\"UNAUTHENTICATED\",\"detail\":\"a valid key is needed\",\"request_id\":\"q7\"}";
        }
        boolean named = response.matches("(?s)[0-9]{3}.*");
        byte[] json = (named ? response.substring(3) : response).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(
                named ? Integer.parseInt(response.substring(0, 3)) : 200, json.length == 0 ? -1 : json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
