package dev.penstock.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A node that gives the prepared responses, in order, and remembers what it was asked. Thread-safe. */
final class FakeNode implements AutoCloseable {

    /** What to answer. Status 0: hang up without an answer. Status -1: never answer. */
    record Response(int status, String body, List<String> headers) {}

    private final HttpServer server;
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile Function<String, Response> otherwise =
            request -> new Response(500, "{\"code\":\"UNEXPECTED\"}", List.of());
    private volatile Response probed = new Response(200, "", List.of());

    FakeNode() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(executor);
        server.start();
    }

    FakeNode responses(int status, String body, String... headers) {
        responses.add(new Response(status, body, List.of(headers)));
        return this;
    }

    /** Answers all other requests, which come as in {@link #asked}. */
    FakeNode otherwise(Function<String, Response> answer) {
        otherwise = answer;
        return this;
    }

    /** Sets the header fields of the response to a probe. */
    FakeNode probedAs(List<String> headers) {
        probed = new Response(200, "", headers);
        return this;
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Each request as {@code METHOD path body}, except for the probes, which a client sends whenever a response is late. */
    List<String> asked() {
        return asked;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        String request = (exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip();
        if (request.equals("GET /health/live")) {
            respond(exchange, probed);
            return;
        }
        asked.add(request);
        if (!token.equals("Bearer id.secret")) {
            reply(exchange, 401, "{\"code\":\"UNAUTHENTICATED\"}".getBytes(StandardCharsets.UTF_8));
            return;
        }
        Response answer = responses.poll();
        if (answer == null) {
            answer = otherwise.apply(request);
        }
        respond(exchange, answer);
    }

    private static void respond(HttpExchange exchange, Response answer) throws IOException {
        if (answer.status() < 0) {
            return;
        }
        if (answer.status() == 0) {
            exchange.close();
            return;
        }
        for (String header : answer.headers()) {
            int colon = header.indexOf(':');
            exchange.getResponseHeaders()
                    .add(header.substring(0, colon), header.substring(colon + 1).strip());
        }
        reply(exchange, answer.status(), answer.body().getBytes(StandardCharsets.UTF_8));
    }

    private static void reply(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    /** A URL where nobody listens. */
    static URI nowhere() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}
