package dev.penstock.testkit;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntUnaryOperator;

/** An HTTP server on loopback that keeps the requests of webhooks and other programs. It handles one at a time. Thread-safe. */
public final class TestEndpoint implements AutoCloseable {
    /** @param path with its query */
    public record Request(String method, String path, Headers headers, String body) {
        /** Returns the text {@code null} if there is no such header. */
        public String header(String name) {
            return String.valueOf(headers.getFirst(name));
        }
    }

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

    /** Accepts every request. */
    public TestEndpoint() throws IOException {
        this(number -> 204);
    }

    /** @param status of the response, for the number of the request, which begins at 1 */
    public TestEndpoint(IntUnaryOperator status) throws IOException {
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().toString();
            requests.add(new Request(exchange.getRequestMethod(), path, exchange.getRequestHeaders(), body));
            exchange.sendResponseHeaders(status.applyAsInt(requests.size()), -1);
            exchange.close();
        });
        server.start();
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
