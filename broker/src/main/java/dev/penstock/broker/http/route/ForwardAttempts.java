package dev.penstock.broker.http.route;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.peer.PeerFailure;
import dev.penstock.broker.http.peer.PeerResponse;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards one request to the leader, with all retries. Its state belongs to the exchange's event loop.
 *
 * <p>Repeats a request that was certainly not applied. Repeats one that may have been applied only if its route allows
 * that.
 */
final class ForwardAttempts {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardAttempts.class);

    /** Leadership changes wake us; this is for the news that does not come, such as a peer that is up again. */
    private static final long RETRY_MILLIS = 100;

    /**
     * Larger responses carry events. Smaller ones carry results of acknowledgements, and two thousand of them need
     * little memory.
     */
    private static final int SMALL_BYTES = 16 * 1024;

    private final LeaderForward forward;
    private final Exchange exchange;
    private final Route route;
    private final long heldUntilNanos;
    private final CompletableFuture<Response> result = new CompletableFuture<>();
    private int attempt;
    private boolean waiting;
    private boolean mayBeApplied;
    private boolean readsEvents = true;
    private @Nullable CompletableFuture<PeerResponse> sent;
    private @Nullable URI sentTo;

    ForwardAttempts(LeaderForward forward, Exchange exchange, Route route, long heldMillis) {
        this.forward = forward;
        this.exchange = exchange;
        this.route = route;
        this.heldUntilNanos = exchange.startNanos() + TimeUnit.MILLISECONDS.toNanos(heldMillis);
    }

    CompletableFuture<Response> start() {
        exchange.onAbandoned(() -> onLoop(this::cancelSent));
        attempt();
        if (!result.isDone()) {
            ScheduledFuture<?> timer = exchange.executor()
                    .schedule(
                            this::deadline,
                            Math.max(0, exchange.deadlineNanos() - System.nanoTime()),
                            TimeUnit.NANOSECONDS);
            Ignored.outcome(result.whenComplete((response, failure) -> timer.cancel(false)));
        }
        return result;
    }

    private void deadline() {
        boolean inFlight = !waiting;
        if (result.completeExceptionally(
                inFlight || mayBeApplied
                        ? new HttpFailure(
                                ErrorCode.OUTCOME_UNKNOWN, "the leader has not answered in time; repeat the request")
                        : new HttpFailure(ErrorCode.NO_LEADER, "no leader was found in time; repeat the request"))) {
            exchange.abandon();
        }
    }

    private void cancelSent() {
        if (sent != null) {
            sent.cancel(false);
        }
    }

    private void attempt() {
        if (result.isDone() || exchange.abandoned()) {
            return;
        }
        attempt++;
        waiting = false;
        LeaderView.Leadership leadership = forward.leadership();
        if (leadership.leads()) {
            here();
            return;
        }
        Optional<URI> leader = forward.remoteLeader(leadership);
        if (leader.isPresent()) {
            there(leader.get());
        } else {
            later();
        }
    }

    private void here() {
        Ignored.outcome(Router.call(exchange, route).whenComplete((response, thrown) -> {
            if (response != null) {
                complete(response);
                return;
            }
            Throwable cause = Router.cause(thrown);
            boolean unknown = LeaderForward.isUnknown(cause);
            if (LeaderForward.needsLeader(cause) || (unknown && route.repeat().allows(exchange))) {
                onLoop(() -> again(unknown));
            } else {
                result.completeExceptionally(cause);
            }
        }));
    }

    private void there(URI leader) {
        long sentNanos = forward.clock().getAsLong();
        int number = attempt;
        CompletableFuture<PeerResponse> asked =
                forward.send(leader, exchange, readsEvents ? forward.events().readableIndex() : 0);
        sent = asked;
        sentTo = leader;
        Ignored.outcome(asked.whenComplete((reply, failure) ->
                onLoop(reply == null ? 0 : reply.body().length, () -> complete(number, sentNanos, reply, failure))));
    }

    private void complete(int number, long sentNanos, @Nullable PeerResponse reply, @Nullable Throwable failure) {
        if (number != attempt || result.isDone()) {
            if (reply != null) {
                reply.unused().run();
            }
            return;
        }
        sent = null;
        sentTo = null;
        if (reply == null) {
            boolean notSent =
                    Router.cause(failure) instanceof PeerFailure known && known.kind() == PeerFailure.Cause.NOT_SENT;
            retryOrFail(!notSent);
            return;
        }
        ForwardedResponse decoded;
        try {
            decoded = ForwardedResponse.decode(reply.body());
        } catch (IllegalArgumentException unreadable) {
            decoded = new ForwardedResponse.Unknown(String.valueOf(unreadable.getMessage()));
        }
        if (decoded instanceof ForwardedResponse.Relayed relayed) {
            take(relay(relayed, sentNanos, reply), reply);
        } else {
            retryOrFail(decoded instanceof ForwardedResponse.Unknown);
        }
    }

    /**
     * All requests of a burst were forwarded while there was memory. Responses that exceed it are refused, which
     * releases their messages.
     */
    private void take(Response response, PeerResponse reply) {
        if (response.bodyBytes() > SMALL_BYTES) {
            try {
                forward.responseMemory().check();
            } catch (Refused full) {
                reply.unused().run();
                result.completeExceptionally(full);
                return;
            }
        }
        // It may have to wait for a reader.
        forward.responseMemory().add(response.bodyBytes());
        Ignored.outcome(forward.events().fillIn(response).whenComplete((whole, failure) -> {
            forward.responseMemory().add(-response.bodyBytes());
            if (whole != null) {
                complete(whole);
            } else {
                reply.unused().run();
                onLoop(() -> askForEvents(Router.cause(failure)));
            }
        }));
    }

    /** The receive may be repeated, because its messages are released and acknowledgements are idempotent. */
    private void askForEvents(Throwable cause) {
        if (!route.form().knows(cause)) {
            LOG.warn(
                    "request {} gets its events from the leader, because this node cannot read them",
                    exchange.requestId(),
                    cause);
        }
        readsEvents = false;
        again(true);
    }

    private Response relay(ForwardedResponse.Relayed relayed, long sentNanos, PeerResponse reply) {
        if (relayed.grantedAfterNanos() < 0) {
            return relayed.response();
        }
        // The request arrived there after it was sent here, so this is not later than the grant.
        return relayed.response()
                .carrying(new Response.SendDeadline(
                        forward.clock(),
                        sentNanos + relayed.grantedAfterNanos(),
                        relayed.sendWithinNanos(),
                        reply.unused()));
    }

    private void retryOrFail(boolean unknown) {
        if (unknown && !route.repeat().allows(exchange)) {
            result.completeExceptionally(new HttpFailure(
                    ErrorCode.OUTCOME_UNKNOWN, "the leader was lost before it answered; repeat the request"));
            return;
        }
        again(unknown);
    }

    private void again(boolean unknown) {
        mayBeApplied |= unknown;
        later();
    }

    private void later() {
        if (route.placement() == Route.Placement.LEADER_IF_ANY) {
            Ignored.outcome(Router.call(exchange, route).whenComplete((response, thrown) -> {
                if (response != null) {
                    complete(response);
                } else {
                    result.completeExceptionally(Router.cause(thrown));
                }
            }));
            return;
        }
        waiting = true;
        if (System.nanoTime() - heldUntilNanos >= 0 || isBetterServedElsewhere()) {
            deadline();
            return;
        }
        int number = attempt;
        Ignored.outcome(exchange.executor()
                .schedule(
                        () -> {
                            if (number == attempt) {
                                attempt();
                            }
                        },
                        RETRY_MILLIS,
                        TimeUnit.MILLISECONDS));
    }

    /**
     * A client that names its attempt repeats it at another node for as long as it takes. Other clients are held, because an AWS SDK
     * uses up its retries in less time than an election takes.
     */
    private boolean isBetterServedElsewhere() {
        return route.repeat() == Route.Repeat.WITH_ATTEMPT
                && AttemptFields.hasOurs(exchange)
                && forward.contact().isLost()
                && forward.leadership().leader().isEmpty();
    }

    /** Runs on any thread. */
    void leadershipChanged() {
        onLoop(() -> {
            if (result.isDone()) {
                return;
            }
            if (waiting) {
                attempt();
                return;
            }
            LeaderView.Leadership now = forward.leadership();
            boolean elsewhere = now.leads()
                    || forward.remoteLeader(now)
                            .filter(leader -> !leader.equals(sentTo))
                            .isPresent();
            if (sent != null && (elsewhere || isBetterServedElsewhere())) {
                // The old leader may have failed: its response, if one arrives, is refused as unused.
                CompletableFuture<PeerResponse> old = sent;
                attempt++;
                sent = null;
                sentTo = null;
                old.cancel(false);
                retryOrFail(true);
            }
        });
    }

    private void complete(Response response) {
        if (!result.complete(response)) {
            response.sendDeadline()
                    .ifPresent(sendDeadline -> sendDeadline.releaseMessages().run());
        }
    }

    private void onLoop(Runnable task) {
        onLoop(0, task);
    }

    /** A response is not counted while the task decides on it, or it would take its own room. */
    private void onLoop(long responseBytes, Runnable task) {
        forward.responseMemory().add(responseBytes);
        try {
            exchange.executor().execute(() -> {
                forward.responseMemory().add(-responseBytes);
                task.run();
            });
        } catch (RejectedExecutionException shutDown) {
            forward.responseMemory().add(-responseBytes);
            result.completeExceptionally(new HttpFailure(ErrorCode.NO_LEADER, "this node is shutting down"));
        }
    }
}
