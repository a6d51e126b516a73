package dev.penstock.cluster.it;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.cluster.it.KeyOrderWatch.Version;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An endpoint on this machine that fails once for each fifth event, and verifies signatures by the public library. One failure
 * in four is no response at all. By chance one event could fail so often that its next attempt is minutes away.
 */
final class WebhookReceiver implements AutoCloseable {
    private static final int EACH_FAILS = 5;
    private static final int EACH_STALLS = 20;

    /** A request as it was received. */
    record Request(Map<String, String> headers, String body) {}

    private final KeyOrderWatch watch;
    private final int port = FreePorts.one();
    private final AtomicInteger forged = new AtomicInteger();
    private final Set<Version> refused = ConcurrentHashMap.newKeySet();
    private final Set<Version> stalled = ConcurrentHashMap.newKeySet();
    private final Set<Version> accepted = ConcurrentHashMap.newKeySet();
    private final ConcurrentLinkedQueue<Request> requests = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<String> secret = new CompletableFuture<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(8);
    private HttpServer server;

    WebhookReceiver(KeyOrderWatch watch) throws IOException {
        this.watch = watch;
        this.server = listen();
    }

    private HttpServer listen() throws IOException {
        HttpServer opened = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        opened.setExecutor(threads);
        opened.createContext("/", this::answer);
        opened.start();
        return opened;
    }

    String url() {
        return "http://127.0.0.1:" + port + "/hook";
    }

    /** Sets the secret of the webhook; requests wait for it. */
    void verifyBy(String signingSecret) {
        secret.complete(signingSecret);
    }

    /** Ends all connections and accepts none. */
    void stop() {
        server.stop(0);
    }

    void startAgain() throws IOException {
        server = listen();
    }

    /** Number of requests with a wrong signature. */
    int forged() {
        return forged.get();
    }

    Set<Version> refused() {
        return Set.copyOf(refused);
    }

    /** Events whose first request got no response. */
    Set<Version> stalled() {
        return Set.copyOf(stalled);
    }

    /** Events that got a 2xx. */
    Set<Version> accepted() {
        return Set.copyOf(accepted);
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        verify(exchange, body);
        Version version = KeyOrderWatch.version(body);
        watch.received(List.of(version));
        long number = version.row() + version.round();
        if (number % EACH_STALLS == 0 && stalled.add(version)) {
            // Stays open until the client gives up.
            return;
        }
        boolean accepts = number % EACH_FAILS != 0 || stalled.contains(version) || !refused.add(version);
        if (accepts) {
            watch.deleting(version);
            // The leader may die before it has acknowledged the event.
            watch.unsure(version);
        }
        exchange.sendResponseHeaders(accepts ? 204 : 500, -1);
        if (accepts) {
            accepted.add(version);
        }
        exchange.close();
    }

    private void verify(HttpExchange exchange, String body) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(exchange.getRequestHeaders());
        try {
            new Webhook(secret.join()).verify(body, headers);
        } catch (WebhookVerificationException | EmptyWebhookSecretException e) {
            forged.incrementAndGet();
        }
        Map<String, String> first = new TreeMap<>();
        headers.forEach((name, values) -> first.put(name, values.get(0)));
        requests.add(new Request(first, body));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
