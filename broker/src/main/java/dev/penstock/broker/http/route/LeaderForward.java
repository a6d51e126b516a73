package dev.penstock.broker.http.route;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerResponse;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Has the leader handle requests: here if this node leads, else one hop away, else when there is a leader again, all
 * within the request's deadline. Thread-safe, never blocks.
 *
 * <p>A node that receives a forwarded request and does not lead reports that. It never forwards it again.
 */
public final class LeaderForward {

    /** The peer handler that takes forwarded requests. */
    public static final String PATH = "/internal/forward";

    private final String nodeId;
    private final LeaderView leaders;
    private final LeaderContact contact;
    private final Function<String, Optional<URI>> addresses;
    private final PeerClient peers;
    private final LocalEvents events;
    private final HttpCounters counters;
    private final LongSupplier clock;
    private final NodeHeaders nodeHeaders;
    private final Set<ForwardAttempts> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Router router;

    /**
     * @param addresses HTTP addresses of nodes by id
     * @param clock measures the age of messages in a response
     */
    public LeaderForward(
            String nodeId,
            LeaderView leaders,
            LeaderContact contact,
            Function<String, Optional<URI>> addresses,
            PeerClient peers,
            LocalEvents events,
            HttpCounters counters,
            LongSupplier clock) {
        this.nodeId = nodeId;
        this.leaders = leaders;
        this.contact = contact;
        this.addresses = addresses;
        this.peers = peers;
        this.events = events;
        this.counters = counters;
        this.clock = clock;
        this.nodeHeaders = new NodeHeaders(nodeId, leaders);
        leaders.onChange(() -> open.forEach(ForwardAttempts::leadershipChanged));
        contact.onLoss(() -> open.forEach(ForwardAttempts::leadershipChanged));
    }

    void serve(Router forwardedTo) {
        this.router = forwardedTo;
    }

    /** @param heldMillis how long the request is held, from its start, while no leader is found */
    CompletableFuture<Response> run(Exchange exchange, Route route, long heldMillis) {
        ForwardAttempts attempts = new ForwardAttempts(this, exchange, route, heldMillis);
        open.add(attempts);
        CompletableFuture<Response> result = attempts.start();
        Ignored.outcome(result.whenComplete((response, failure) -> open.remove(attempts)));
        return result;
    }

    ResponseMemory responseMemory() {
        return counters.responseMemory();
    }

    LeaderContact contact() {
        return contact;
    }

    LocalEvents events() {
        return events;
    }

    NodeHeaders nodeHeaders() {
        return nodeHeaders;
    }

    LongSupplier clock() {
        return clock;
    }

    LeaderView.Leadership leadership() {
        return leaders.leadership();
    }

    /** The leader's address, if it is known and another node. */
    Optional<URI> remoteLeader(LeaderView.Leadership leadership) {
        return leadership.leader().filter(leader -> !leader.equals(nodeId)).flatMap(addresses);
    }

    CompletableFuture<PeerResponse> send(URI leader, Exchange exchange, long followerIndex) {
        counters.requestForwarded();
        long remainingNanos = Math.max(0, exchange.deadlineNanos() - System.nanoTime());
        ForwardedRequest request = new ForwardedRequest(
                exchange.request(),
                exchange.requestId(),
                exchange.identity(),
                TimeUnit.NANOSECONDS.toMillis(remainingNanos),
                followerIndex);
        return peers.ask(leader, PATH, request.encode(), Duration.ofNanos(remainingNanos));
    }

    /** Responds to a request that another node forwarded: the peer handler at {@link #PATH}. */
    public CompletableFuture<byte[]> respond(PeerCall call) {
        Router target = router;
        if (target == null) {
            return CompletableFuture.completedFuture(new ForwardedResponse.NotLeader().encode());
        }
        ForwardedRequest forwarded = ForwardedRequest.decode(call.body());
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        Exchange exchange = new Exchange(
                forwarded.request(), Optional.empty(), forwarded.requestId(), call.executor(), response -> {});
        exchange.identity(forwarded.identity());
        exchange.deadlineNanos(exchange.startNanos() + TimeUnit.MILLISECONDS.toNanos(forwarded.remainingMillis()));
        exchange.followerIndex(forwarded.followerIndex());
        call.onCancelled(exchange::abandon);
        if (!leaders.leadership().leads()) {
            result.complete(new ForwardedResponse.NotLeader().encode());
            return result;
        }
        if (target.isReceiveWithoutAttempt(exchange)) {
            // Messages that went to a follower that has vanished would be lost until their lease ends.
            call.endWithSilence();
        }
        Ignored.outcome(target.handleForwarded(exchange).whenComplete((response, thrown) -> {
            if (response != null) {
                result.complete(toResponse(call, exchange, response).encode());
            } else {
                Throwable cause = Router.cause(thrown);
                result.complete(
                        needsLeader(cause)
                                ? new ForwardedResponse.NotLeader().encode()
                                : new ForwardedResponse.Unknown(String.valueOf(cause.getMessage())).encode());
            }
        }));
        return result;
    }

    private ForwardedResponse.Relayed toResponse(PeerCall call, Exchange exchange, Response response) {
        if (response.sendDeadline().isEmpty()) {
            return new ForwardedResponse.Relayed(response, -1, Long.MAX_VALUE);
        }
        Response.SendDeadline sendDeadline = response.sendDeadline().get();
        call.onUnused(() -> {
            counters.responseReleased();
            sendDeadline.releaseMessages().run();
        });
        if (sendDeadline.tooLate()) {
            // The response is sent with an age that is too high: the other node refuses it in the client's protocol,
            // and reports it as unused, which releases the messages.
            return new ForwardedResponse.Relayed(response, 0, 0);
        }
        // Rather too little than too much: a wall clock that was set forward must not make them look younger there.
        long after = Math.max(0, System.nanoTime() - exchange.startNanos() - sendDeadline.ageNanos());
        return new ForwardedResponse.Relayed(response, after, sendDeadline.sendWithinNanos());
    }

    /** Whether the failure means that nothing was done because this node does not lead. */
    static boolean needsLeader(Throwable failure) {
        return failure instanceof Refused refused && refused.code() == ErrorCode.NO_LEADER;
    }

    static boolean isUnknown(Throwable failure) {
        return failure instanceof Refused refused && refused.code() == ErrorCode.OUTCOME_UNKNOWN;
    }
}
