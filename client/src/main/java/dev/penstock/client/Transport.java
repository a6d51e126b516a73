package dev.penstock.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the node that {@link Nodes} selects, and has {@link Tries} repeat them at other nodes. Thread-safe, never blocks;
 * futures complete on virtual threads of their own.
 */
final class Transport {

    /**
     * Nothing may wait for the common pool, which the application can fill, and which has a single thread on two cores. The JDK's
     * {@code sendAsync} completes there, so requests are sent by {@link #exchange}.
     */
    static final Executor OWN_THREADS =
            task -> Thread.ofVirtual().name("penstock-request").start(task);

    private final List<URI> urls;
    private final Nodes nodes;
    private final String token;
    private final ClientOptions options;
    private final List<NodeWatch> watches;
    private volatile HttpClient http;

    /** Guarded by this. */
    private @Nullable HttpClient sockets;

    Transport(List<URI> urls, String token, ClientOptions options) {
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("expected at least one URL, but got none");
        }
        this.urls = urls.stream().map(Transport::withoutFinalSlashes).toList();
        this.nodes = new Nodes(urls.size(), System.nanoTime());
        this.token = sendable(token);
        this.options = options;
        this.http = builder(options).build();
        this.watches = IntStream.range(0, urls.size())
                .mapToObj(url -> new NodeWatch(() -> probe(url), () -> leaveSilent(url)))
                .toList();
    }

    private static HttpClient.Builder builder(ClientOptions options) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(options.connectTimeout());
        SSLContext tls = options.tls();
        if (tls != null) {
            builder.sslContext(tls);
        }
        return builder;
    }

    /**
     * Works on the thread that reads the connections, because a change of threads for each TLS record costs more than the record.
     * Ordinary requests cannot do so, since their responses may run the caller's code.
     */
    private synchronized HttpClient sockets() {
        if (sockets == null) {
            sockets = builder(options).executor(Runnable::run).build();
        }
        return sockets;
    }

    /** Keys from files and environments often end with a line end. */
    private static String sendable(String token) {
        String stripped = token.strip();
        try {
            HttpRequest.newBuilder().header("Authorization", "Bearer " + stripped);
        } catch (IllegalArgumentException e) {
            // No cause: its message quotes the key.
            throw new IllegalArgumentException(
                    "expected a key such as <id>.<secret>, but it has a character that no key has, or several lines");
        }
        return stripped;
    }

    private static URI withoutFinalSlashes(URI url) {
        String authority = url.getRawAuthority();
        if (url.getHost() == null && authority != null && authority.indexOf('_') >= 0) {
            throw new IllegalArgumentException(
                    "expected a host name without an underscore, with which Java's HTTP client"
                            + " cannot connect, but got '" + url + "': use another name or the address of the node");
        }
        if (url.getHost() == null || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
            throw new IllegalArgumentException("expected a URL such as http://127.0.0.1:7800, but got '" + url + "'");
        }
        String text = url.toString();
        return URI.create(text.replaceFirst("/+$", ""));
    }

    /**
     * @param path encoded path with its leading {@code /}
     * @param body JSON; null = none
     * @param hold time for which the server may hold the request
     * @param repeatable true if the request may be sent again although it may have been applied
     * @param isWatched true if the request leaves a node that falls silent, as those of consumers and streams do
     * @param attempt null unless the request is a receive
     */
    record Call(
            String method,
            String path,
            byte @Nullable [] body,
            Duration hold,
            boolean repeatable,
            boolean isWatched,
            @Nullable ReceiveAttempt attempt) {

        Call(String method, String path, byte @Nullable [] body, Duration hold, boolean repeatable) {
            this(method, path, body, hold, repeatable, false, null);
        }

        static Call watched(String method, String path, byte @Nullable [] body) {
            return new Call(method, path, body, Duration.ZERO, true, true, null);
        }

        static Call receive(String path, ReceiveAttempt attempt, Duration wait) {
            byte[] body = Json.write(attempt.options().waiting(wait).toJson());
            return new Call("POST", path, body, wait, true, true, attempt);
        }

        /**
         * True for receives and acknowledgements, which are frequent. Followers forward other requests to the leader.
         */
        boolean isForLeader() {
            return path.startsWith("/v1/groups");
        }
    }

    CompletableFuture<HttpResponse<byte[]>> send(Call call) {
        return send(call, url -> BodyHandlers.ofByteArray());
    }

    /** @param readers makes the reader of a response that does not end, for each try and from the number of its URL */
    CompletableFuture<HttpResponse<byte[]>> send(Call call, IntFunction<BodyHandler<byte[]>> readers) {
        return new Tries(this, nodes, options, call, readers).begin();
    }

    /** Begins to connect to the node that gets the receives. */
    ReceiveSocket connect(String path, ReceiveSocket.Repeater repeater) {
        int url = nodes.leader();
        ReceiveSocket socket = new ReceiveSocket(
                options.answerTimeout(), () -> nodes.leader() == url, () -> nodes.failed(url), watch(url), repeater);
        // Another thread connects, because the name of the node is looked up on it.
        CompletableFuture<?> unused = CompletableFuture.completedFuture(socket)
                .thenComposeAsync(
                        listener -> sockets()
                                .newWebSocketBuilder()
                                .header("Authorization", "Bearer " + token)
                                .header("Prefer", ReceiveAttempt.COMPACT)
                                .header(ReceiveAttempt.ID_HEADER, socket.id())
                                .connectTimeout(options.answerTimeout())
                                .buildAsync(
                                        URI.create(urls.get(url).toString().replaceFirst("^http", "ws") + path),
                                        listener),
                        OWN_THREADS)
                .whenComplete((open, failure) -> {
                    if (failure != null) {
                        socket.close();
                    }
                });
        return socket;
    }

    /** Called after an incomplete response: the next request goes to another node. */
    void leave(int url) {
        nodes.failed(url);
    }

    /** The JDK cannot close the idle connections to one node, so a new pool takes the place of the old one. */
    private synchronized void leaveSilent(int url) {
        nodes.fellSilent(url);
        HttpClient old = http;
        http = builder(options).build();
        // It finishes its requests, but refuses new ones, and another thread may be about to send one.
        CompletableFuture.delayedExecutor(options.answerTimeout().toNanos(), TimeUnit.NANOSECONDS, OWN_THREADS)
                .execute(old::shutdown);
    }

    NodeWatch watch(int url) {
        return watches.get(url);
    }

    String urlsText() {
        return urls.stream().map(URI::toString).collect(Collectors.joining(", "));
    }

    private HttpRequest.Builder request(int url, String path) {
        return HttpRequest.newBuilder(URI.create(urls.get(url) + path))
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json");
    }

    private void learn(int url, HttpResponse<?> answer) {
        HttpHeaders headers = answer.headers();
        nodes.answered(
                url,
                headers.firstValue("penstock-node").orElse(""),
                headers.firstValue("penstock-leader").orElse(""));
    }

    /** Makes one try of a request. Cancelling the result closes the connection. */
    CompletableFuture<HttpResponse<byte[]>> exchange(int url, Call call, BodyHandler<byte[]> reader) {
        NodeWatch watch = watch(url);
        long sentNanos = System.nanoTime();
        CompletableFuture<HttpResponse<byte[]>> response = exchange(url, request(url, call), head -> {
            watch.responded(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNanos));
            return new HeardBody<>(reader.apply(head), watch);
        });
        // A request that has a single try gains nothing by giving it up.
        if (!call.isWatched() || (urls.size() == 1 && options.retryFor().isZero())) {
            return response;
        }
        Runnable abandon = () -> response.completeExceptionally(new NodeWatch.SilentException());
        watch.begin(abandon);
        // The wait ends before the caller's code runs, which may take long.
        CompletableFuture<HttpResponse<byte[]>> watched =
                response.whenComplete((answer, failure) -> watch.end(abandon));
        CompletableFuture<?> unused = watched.whenComplete((answer, failure) -> {
            if (watched.isCancelled()) {
                watch.end(abandon);
                response.cancel(true);
            }
        });
        return watched;
    }

    private HttpRequest request(int url, Call call) {
        HttpRequest.Builder request =
                request(url, call.path()).timeout(call.hold().plus(options.answerTimeout()));
        ReceiveAttempt attempt = call.attempt();
        if (attempt != null) {
            attempt.addHeaders(request);
        }
        byte[] body = call.body();
        if (body == null) {
            return request.method(call.method(), BodyPublishers.noBody()).build();
        }
        return request.header("Content-Type", "application/json")
                .method(call.method(), BodyPublishers.ofByteArray(body))
                .build();
    }

    private <T> CompletableFuture<HttpResponse<T>> exchange(int url, HttpRequest request, BodyHandler<T> reader) {
        CompletableFuture<HttpResponse<T>> response = new CompletableFuture<>();
        OWN_THREADS.execute(() -> {
            Thread sender = Thread.currentThread();
            CompletableFuture<?> unused = response.whenComplete((answer, failure) -> {
                if (response.isCancelled() || failure instanceof NodeWatch.SilentException) {
                    sender.interrupt();
                }
            });
            try {
                HttpResponse<T> answer = http.send(request, reader);
                learn(url, answer);
                response.complete(answer);
            } catch (IOException | InterruptedException | RuntimeException e) {
                response.completeExceptionally(e);
            }
        });
        return response;
    }

    private CompletableFuture<?> probe(int url) {
        HttpRequest question =
                request(url, "/health/live").timeout(options.answerTimeout()).build();
        return exchange(url, question, BodyHandlers.discarding());
    }

    /** Asks other nodes for their id, in the background: one of them may be down. */
    void lookForLeader() {
        nodes.toAsk(System.nanoTime()).forEach(url -> watch(url).probe());
    }
}
