package dev.penstock.broker.http.route;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.KeyCatchUp;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps a node from answering that something does not exist, only because it has not applied it yet. What a node finds in its own
 * copy is final, and costs no call to the leader. Thread-safe, never blocks.
 */
public record CurrentReads(KeyCatchUp catchUp, LeaderContact contact) {

    /** Marks a response that may lack the newest events. */
    public static final String BEHIND = "Penstock-May-Be-Behind";

    public static final String BEHIND_MEANS =
            "Present if the node could not catch up with a leader, so that the newest changes may be missing.";

    private static final Set<ErrorCode> ABSENT =
            Set.of(ErrorCode.UNKNOWN_STREAM, ErrorCode.UNKNOWN_EVENT, ErrorCode.NOT_FOUND);

    /** Makes every route that looks into this node's copy of a stream catch up and look again before it answers 404. */
    public Route around(Route route) {
        boolean readsOwnCopy =
                (route.placement() == Route.Placement.LOCAL || route.placement() == Route.Placement.LEADER_IF_ANY)
                        && route.contract()
                                .filter(declared -> declared.errors().contains(ErrorCode.UNKNOWN_STREAM))
                                .isPresent();
        if (!readsOwnCopy) {
            return route;
        }
        return route.handledBy(exchange -> catchUp.isLeader()
                ? route.handler().handle(exchange)
                : Router.call(exchange, route)
                        .exceptionallyCompose(failure -> isAbsent(Router.cause(failure))
                                ? orRefused(exchange, () -> route.handler().handle(exchange))
                                : CompletableFuture.failedFuture(failure)));
    }

    /** Catches up and reads. If the node cannot catch up, it answers 503, so that the client asks another one. */
    public CompletableFuture<Response> orRefused(Exchange exchange, Supplier<CompletableFuture<Response>> read) {
        return caughtUp(
                exchange,
                read,
                () -> CompletableFuture.failedFuture(
                        new HttpFailure(
                                ErrorCode.NO_LEADER,
                                "this node may be behind, and could not catch up with a leader; repeat the request, here or at another node")));
    }

    /** Catches up and reads. If the node cannot catch up, it reads what it has and sets the header {@link #BEHIND}. */
    public CompletableFuture<Response> orMarked(Exchange exchange, Supplier<CompletableFuture<Response>> read) {
        return caughtUp(exchange, read, () -> read.get().thenApply(response -> response.with(BEHIND, "true")));
    }

    private CompletableFuture<Response> caughtUp(
            Exchange exchange,
            Supplier<CompletableFuture<Response>> read,
            Supplier<CompletableFuture<Response>> otherwise) {
        return catchUp.isLeader()
                ? read.get()
                : catchUp.reachesLeader()
                        .thenComposeAsync(reached -> reached ? read.get() : otherwise.get(), exchange.executor());
    }

    private static boolean isAbsent(Throwable failure) {
        return (failure instanceof Refused refused && ABSENT.contains(refused.code()))
                || (failure instanceof HttpFailure failed && ABSENT.contains(failed.code()));
    }
}
