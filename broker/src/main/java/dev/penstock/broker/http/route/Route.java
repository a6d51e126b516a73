package dev.penstock.broker.http.route;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A line of the table of routes: requests, their access rule, the node that handles them, and the handler. Immutable.
 *
 * @param name for metrics: method and path pattern, or the operation
 * @param method empty for operations, which are found by their target
 * @param path path pattern, or the value of {@code X-Amz-Target}
 */
public record Route(
        String name,
        Optional<String> method,
        String path,
        Access access,
        Placement placement,
        Repeat repeat,
        Body body,
        Wait named,
        ErrorForm form,
        RouteHandler handler,
        Optional<Contract> contract,
        Explanation explanation) {

    /** The node that handles a request. */
    public enum Placement {
        /** The node that received it. */
        LOCAL,
        /** The leader; other nodes forward. */
        LEADER,
        /** The leader. A node that forwards responds once it has applied the change, too. */
        LEADER_THEN_HERE,
        /**
         * The leader, which has applied every change that a client knows of; without a leader, the node that received
         * it.
         */
        LEADER_IF_ANY
    }

    /** Whether the server may repeat a request without knowing if it was applied. */
    public enum Repeat {
        /** Applied twice it does the same as once. */
        SAFE,
        /** Only the client may repeat it. */
        NEVER,
        /** A receive. If its header names an attempt, a repetition gets the messages of the original. */
        WITH_ATTEMPT;

        boolean allows(Exchange exchange) {
            return switch (this) {
                case SAFE -> true;
                case NEVER -> false;
                case WITH_ATTEMPT ->
                    AttemptFields.hasOurs(exchange)
                            || AttemptFields.ofAwsSdk(exchange.request().headers())
                                    .isPresent();
            };
        }
    }

    /** The limit that applies to the body. */
    public enum Body {
        ORDINARY,
        /** Lists of receipts, and resource files. */
        BATCH
    }

    /** The wait that a request names. */
    public interface Wait {
        Wait NOT_NAMED = exchange -> -1;

        /** Milliseconds; negative if it names none. The handler reports one that is not well-formed. */
        long millis(Exchange exchange);
    }

    /** Says more about a failure than the code that has raised it can know. */
    public interface Explanation {
        Explanation NONE = (exchange, failure) -> CompletableFuture.completedFuture(failure);

        /** Completes with a failure of the same code, and never exceptionally. */
        CompletableFuture<Throwable> of(Exchange exchange, Throwable failure);
    }

    /** Starts a route that OpenAPI cannot describe, such as a WebSocket. All others start at {@link Api}. */
    public static Route of(String method, String path, Access access, ErrorForm form, RouteHandler handler) {
        return new Route(
                method + " " + path,
                Optional.of(method),
                path,
                access,
                Placement.LOCAL,
                Repeat.NEVER,
                Body.ORDINARY,
                Wait.NOT_NAMED,
                form,
                handler,
                Optional.empty(),
                Explanation.NONE);
    }

    /** Starts a route that is known by its {@code X-Amz-Target}, whatever the path. */
    public static Route operation(String target, Access access, ErrorForm form, RouteHandler handler) {
        return new Route(
                target,
                Optional.empty(),
                target,
                access,
                Placement.LOCAL,
                Repeat.NEVER,
                Body.ORDINARY,
                Wait.NOT_NAMED,
                form,
                handler,
                Optional.empty(),
                Explanation.NONE);
    }

    public Route onLeader(Repeat mayRepeat) {
        return new Route(
                name,
                method,
                path,
                access,
                Placement.LEADER,
                mayRepeat,
                body,
                named,
                form,
                handler,
                contract,
                explanation);
    }

    /** For changes by which every node decides on later requests. */
    public Route onLeaderThenHere(Repeat mayRepeat) {
        return new Route(
                name,
                method,
                path,
                access,
                Placement.LEADER_THEN_HERE,
                mayRepeat,
                body,
                named,
                form,
                handler,
                contract,
                explanation);
    }

    /** For reads: a node that lags would not know the client's last change. */
    public Route onLeaderIfAny() {
        return new Route(
                name,
                method,
                path,
                access,
                Placement.LEADER_IF_ANY,
                Repeat.SAFE,
                body,
                named,
                form,
                handler,
                contract,
                explanation);
    }

    public Route withBatchBody() {
        return new Route(
                name, method, path, access, placement, repeat, Body.BATCH, named, form, handler, contract, explanation);
    }

    public Route waiting(Wait wait) {
        return new Route(
                name, method, path, access, placement, repeat, body, wait, form, handler, contract, explanation);
    }

    public Route handledBy(RouteHandler other) {
        return new Route(
                name, method, path, access, placement, repeat, body, named, form, other, contract, explanation);
    }

    /** Puts a step before the handler, and before the request is bound. */
    public Route around(UnaryOperator<RouteHandler> step) {
        return handledBy(step.apply(handler));
    }

    /** The explanation gets the denials of the route's rule and the failures of its handler. */
    public Route explainedBy(Explanation more) {
        RouteHandler explained = exchange -> Router.call(exchange, this)
                .exceptionallyCompose(failure ->
                        more.of(exchange, Router.cause(failure)).thenCompose(CompletableFuture::failedFuture));
        return new Route(name, method, path, access, placement, repeat, body, named, form, explained, contract, more);
    }

    Route describedBy(Contract declared) {
        return new Route(
                name,
                method,
                path,
                access,
                placement,
                repeat,
                body,
                named,
                form,
                handler,
                Optional.of(declared),
                explanation);
    }

    /** Only what hands out events lets a request wait for them. */
    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    boolean handsOutEvents() {
        return named != Wait.NOT_NAMED;
    }

    boolean makesTokens() {
        return path.endsWith("/tokens");
    }

    /** Whether it is a change that only administrators may make, or gives access to others. */
    boolean isAdministrative() {
        return makesTokens()
                || (access.equals(Access.admin())
                        && method.filter("GET"::equals).isEmpty()
                        && !path.startsWith("AmazonSQS.List"));
    }

    /** A route, with the values of its path's names. */
    record Match(Route route, Map<String, String> parameters) {}
}
