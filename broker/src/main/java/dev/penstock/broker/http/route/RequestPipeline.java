package dev.penstock.broker.http.route;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.WebSocketHandshake;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket whose messages are the bodies of requests to one path. The client need not wait for a response before it sends
 * the next request, and gets the bodies of the responses in the order of the requests. Each request passes the router like any
 * other, so it is authenticated, limited, counted and forwarded in the same way. Used on the connection's event loop.
 *
 * <p>Forwarded requests can overtake each other, so a follower starts a request when the one before has its response. A long poll
 * holds back nothing, because it may be waiting for the acknowledgements of the next request.
 */
public final class RequestPipeline implements Response.Feed, Response.Listener {

    /** Limit of the requests that have no response yet. */
    static final int MAX_PENDING = 4;

    private static final int POLICY_VIOLATION = 1008;

    /** A request, until its response is handed to the connection. */
    private static final class Pending {

        private final Exchange exchange;
        private @Nullable Response response;
        private boolean started;
        private boolean holdsBackNext;

        Pending(Exchange exchange) {
            this.exchange = exchange;
        }
    }

    private final Exchange handshake;
    private final RequestHead head;
    private final Router router;
    private final HttpLimits limits;
    private final HttpCounters counters;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private @Nullable CompletableFuture<List<byte[]>> asked;
    private @Nullable Response writing;
    private @Nullable List<String> leader;
    private int closeCode = WebSocketHandshake.COME_AGAIN;
    private boolean draining;
    private long requests;

    RequestPipeline(Exchange handshake, Router router, HttpLimits limits, HttpCounters counters) {
        List<Headers.Header> kept = handshake.request().headers().fields().stream()
                .filter(field -> field.name().equalsIgnoreCase("Authorization")
                        || field.name().equalsIgnoreCase("Prefer"))
                .toList();
        this.head = new RequestHead("POST", handshake.request().head().rawPath(), true, new Headers(kept));
        this.handshake = handshake;
        this.router = router;
        this.limits = limits;
        this.counters = counters;
    }

    /** Handles a GET that opens a pipeline for the POST requests of the same path. */
    public static CompletableFuture<Response> open(Exchange exchange) {
        RequestHead head = exchange.request().head();
        if (!WebSocketHandshake.isAsked(head)) {
            throw new HttpFailure(
                    ErrorCode.METHOD_NOT_ALLOWED,
                    "expected POST, or the handshake of a WebSocket of version 13",
                    Map.of("allow", "POST"));
        }
        exchange.request().onlyQuery();
        return CompletableFuture.completedFuture(WebSocketHandshake.accept(head));
    }

    /** Returns whether {@link #open} has made this response, which still lacks its pipeline. */
    static boolean isOpenedBy(Response response) {
        return response.status() == 101 && response.listener().isEmpty();
    }

    @Override
    public boolean isPipeline() {
        return true;
    }

    @Override
    public void received(String text) {
        if (draining) {
            return;
        }
        if (pending.size() == MAX_PENDING) {
            closeCode = POLICY_VIOLATION;
            drain();
            return;
        }
        Request first = handshake.request();
        Request request = new Request(headOf(++requests), text.getBytes(StandardCharsets.UTF_8), first.secure())
                .viaTrustedProxy(first.isViaTrustedProxy());
        String id = Exchange.newRequestId();
        Exchange exchange = new Exchange(
                request, handshake.client(), id, handshake.executor(), response -> respondSoon(id, response));
        Pending added = new Pending(exchange);
        pending.add(added);
        if (counters.addBufferedBodyBytes(request.body().length) > limits.maxBufferedBodyBytes()) {
            added.started = true;
            exchange.reply(refusal(new HttpFailure(ErrorCode.OVERLOADED, "the node holds too many bytes of requests")));
        } else {
            startNext();
        }
    }

    /** If the handshake has the attempt id S, the n-th request has the id S.n. */
    private RequestHead headOf(long number) {
        Optional<String> attempts = handshake.request().headers().first(AttemptFields.ID);
        if (attempts.isEmpty()) {
            return head;
        }
        List<Headers.Header> fields = new ArrayList<>(head.headers().fields());
        fields.add(new Headers.Header(AttemptFields.ID, attempts.get() + "." + number));
        return new RequestHead(head.method(), head.target(), true, new Headers(fields));
    }

    private void startNext() {
        // A copy, because a request that is refused at once can leave the queue meanwhile.
        for (Pending request : List.copyOf(pending)) {
            if (!request.started) {
                request.started = true;
                request.holdsBackNext = router.forwardsWithoutWait(request.exchange);
                router.handle(request.exchange);
            }
            if (request.holdsBackNext && request.response == null) {
                return;
            }
        }
    }

    private void respondSoon(String requestId, Response response) {
        try {
            counters.responseMemory()
                    .handOver(response.bodyBytes(), handshake.executor(), () -> respond(requestId, response));
        } catch (RejectedExecutionException shutDown) {
            response.releaseMessages(counters);
        }
    }

    private void respond(String requestId, Response response) {
        for (Pending request : pending) {
            if (request.exchange.requestId().equals(requestId)) {
                request.response = response;
                counters.responseMemory().add(response.bodyBytes());
                handOn();
                startNext();
                return;
            }
        }
        response.releaseMessages(counters);
    }

    @Override
    public CompletableFuture<List<byte[]>> next() {
        CompletableFuture<List<byte[]>> next = new CompletableFuture<>();
        writing = null;
        asked = next;
        handOn();
        return next;
    }

    /** Gives the connection the oldest response or the end, if it has asked and one of them is due. */
    private void handOn() {
        CompletableFuture<List<byte[]>> connection = asked;
        Response response = pending.isEmpty() ? null : pending.element().response;
        if (connection != null && response != null) {
            removeOldest();
            if (response.tooLate()) {
                response.releaseMessages(counters);
                response = refusal(HttpFailure.tooLate());
            }
            draining |= response.status() != 200 || namesAnotherLeader(response);
            asked = null;
            writing = response;
            connection.complete(response.body());
        } else if (connection != null && draining && pending.isEmpty()) {
            connection.complete(List.of());
        }
    }

    /** The client sees no header fields here, so it has to connect again to learn of a new leader. */
    private boolean namesAnotherLeader(Response response) {
        List<String> before = leader;
        leader = new Headers(response.headers()).all(NodeHeaders.LEADER);
        return before != null && !before.equals(leader);
    }

    private Response refusal(HttpFailure failure) {
        return router.failed(Optional.of(head), failure);
    }

    private Pending removeOldest() {
        Pending oldest = pending.remove();
        counters.addBufferedBodyBytes(-oldest.exchange.request().body().length);
        if (oldest.response != null) {
            counters.responseMemory().add(-oldest.response.bodyBytes());
        }
        return oldest;
    }

    @Override
    public boolean isOverdue() {
        return (writing != null && writing.tooLate())
                || pending.stream().anyMatch(request -> request.response != null && request.response.tooLate());
    }

    @Override
    public boolean isIdle() {
        return !draining && pending.isEmpty() && writing == null;
    }

    @Override
    public void drain() {
        draining = true;
        handOn();
    }

    @Override
    public void closed() {
        if (writing != null) {
            writing.releaseMessages(counters);
            writing = null;
        }
        while (!pending.isEmpty()) {
            Pending request = removeOldest();
            if (request.response != null) {
                request.response.releaseMessages(counters);
            } else {
                counters.clientGone();
                request.exchange.abandon();
            }
        }
    }

    @Override
    public int closeCode() {
        return closeCode;
    }
}
