package dev.penstock.broker.http.route;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.auth.Authenticator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a request's route, authenticates it, checks access and has it handled on the right node. Denies by default: an
 * unknown path is reported only to clients with a key. Thread-safe, never blocks.
 */
public final class Router implements RequestHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    /** Time for a request beyond its own wait: the commit and the way there and back. */
    static final long SLACK_MILLIS = 2_000;

    /** A local read that takes longer than this, beyond its own wait, is given up: a disk that hangs. */
    private static final long LOCAL_MILLIS = 30_000;

    private static final String OPERATION_CONTENT = "application/x-amz-json";

    private final RouteTable table;
    private final ErrorForm nativeForm;
    private final ErrorForm operationForm;
    private final Translation translation;
    private final Authenticator authenticator;
    private final LeaderForward forward;
    private final HttpLimits limits;
    private final HttpCounters counters;
    private final RequestObserver observer;
    private final RouteAudit audit;
    private final CorsRules cors;
    private final EventSources eventSources;
    private final Revocations revocations;

    /**
     * @param nativeForm errors of requests without a route
     * @param operationForm the same where the request names an {@code X-Amz-Target}, or has its content type
     * @param translation of requests that name an operation in another way
     */
    public Router(
            List<Route> routes,
            ErrorForm nativeForm,
            ErrorForm operationForm,
            Translation translation,
            Authenticator authenticator,
            LeaderForward forward,
            HttpLimits limits,
            HttpCounters counters,
            AuditTrail trail,
            CorsRules cors,
            RequestObserver observer) {
        this.table = new RouteTable(routes);
        this.nativeForm = nativeForm;
        this.operationForm = operationForm;
        this.translation = translation;
        this.authenticator = authenticator;
        this.forward = forward;
        this.limits = limits;
        this.counters = counters;
        this.audit = new RouteAudit(authenticator, trail, counters);
        this.cors = cors;
        this.eventSources = new EventSources(limits.leaderWait(), forward.contact());
        this.revocations = new Revocations(authenticator);
        this.observer = observer;
        forward.serve(this);
    }

    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public int maxBodyBytes(RequestHead head) {
        // A translated request names its operation in its body, and in more bytes.
        boolean batch = isTranslated(head)
                || table.match(head)
                        .filter(match -> match.route().body() == Route.Body.BATCH)
                        .isPresent();
        return batch ? limits.maxBatchBodyBytes() : limits.maxBodyBytes();
    }

    /** Open routes take no body. */
    @Override
    public boolean needsBody(RequestHead head) {
        return Authenticator.hasCredentials(head);
    }

    @Override
    public Response failed(Optional<RequestHead> head, HttpFailure failure) {
        observer.answered("unknown", failure.code().status(), 0);
        Response refusal = head.map(this::formFor).orElse(nativeForm).render(failure, Exchange.newRequestId());
        return head.map(asked -> cors.readable(asked, refusal)).orElse(refusal);
    }

    private Optional<Route.Match> match(RequestHead head) {
        return isTranslated(head) ? Optional.empty() : table.match(head);
    }

    private ErrorForm formFor(RequestHead head) {
        return formFor(head, match(head));
    }

    /** That of its route; where there is none, of the protocol that it speaks. */
    private ErrorForm formFor(RequestHead head, Optional<Route.Match> match) {
        if (match.isPresent()) {
            return match.get().route().form();
        }
        if (RouteTable.target(head).isPresent()) {
            return operationForm;
        }
        if (isTranslated(head)) {
            return translation.form(head);
        }
        boolean json = head.headers()
                .first("Content-Type")
                .filter(type -> type.startsWith(OPERATION_CONTENT))
                .isPresent();
        return json && !table.isNative(head) ? operationForm : nativeForm;
    }

    private boolean isTranslated(RequestHead head) {
        return RouteTable.target(head).isEmpty() && !table.isNative(head) && translation.speaks(head);
    }

    @Override
    public void handle(Exchange exchange) {
        RequestHead head = exchange.request().head();
        Optional<Response> preflight = cors.preflight(head);
        if (preflight.isPresent()) {
            reply(exchange, "OPTIONS", preflight.get());
            return;
        }
        Optional<Route.Match> match = match(head);
        ErrorForm form = formFor(head, match);
        try {
            boolean open = match.map(found -> found.route().access().isOpen())
                    .orElseGet(() -> !isTranslated(head) && table.isOpen(head));
            if (open) {
                if (match.filter(found -> found.route().access().equals(Access.openInPart()))
                        .isPresent()) {
                    authenticator.recognise(exchange.request()).ifPresent(exchange::authenticated);
                }
                respond(exchange, match, form);
                return;
            }
            Ignored.outcome(authenticator
                    .authenticate(exchange.request(), takesTokens(match), exchange.executor())
                    .whenComplete((outcome, failure) -> {
                        if (outcome instanceof Authenticator.Granted granted) {
                            exchange.authenticated(granted);
                            respond(exchange, match, form);
                        } else if (outcome instanceof Authenticator.Denied denied) {
                            reply(exchange, name(match), refusal(exchange, name(match), form, denied));
                        } else {
                            failed(exchange, name(match), form, cause(failure));
                        }
                    }));
        } catch (RuntimeException failure) {
            failed(exchange, "unknown", form, failure);
        }
    }

    /** Returns whether a request for the leader has to go to another node, and is no long poll. */
    boolean forwardsWithoutWait(Exchange exchange) {
        return !forward.leadership().leads()
                && match(exchange.request().head())
                        .filter(found -> found.route().named().millis(exchange) <= 0)
                        .isPresent();
    }

    boolean isReceiveWithoutAttempt(Exchange exchange) {
        return match(exchange.request().head())
                .map(found -> found.route().repeat())
                .filter(repeat -> repeat == Route.Repeat.WITH_ATTEMPT && !repeat.allows(exchange))
                .isPresent();
    }

    void handleAuthenticated(Exchange exchange) {
        respond(exchange, match(exchange.request().head()), nativeForm);
    }

    private static boolean takesTokens(Optional<Route.Match> match) {
        return match.filter(found -> found.route().access().letsTokensIn()).isPresent();
    }

    private Response refusal(Exchange exchange, String route, ErrorForm form, Authenticator.Denied denied) {
        Response refusal = form.denied(denied, exchange.requestId());
        audit.denied(exchange, route, denied, refusal.status());
        return refusal;
    }

    /** Handles the request of an authenticated client, or of an open route. */
    private void respond(Exchange exchange, Optional<Route.Match> match, ErrorForm form) {
        try {
            if (isTranslated(exchange.request().head())) {
                translate(exchange);
                return;
            }
            Route route = allowed(exchange, match);
            finish(exchange, route, run(exchange, route));
        } catch (RuntimeException failure) {
            refuse(exchange, match, form, failure);
        }
    }

    /** Handles the operation in an exchange of its own, whose response is translated. */
    private void translate(Exchange exchange) {
        Request operation = translation
                .operation(exchange.request())
                .viaTrustedProxy(exchange.request().isViaTrustedProxy());
        Optional<Route.Match> match = table.match(operation.head());
        String target = match.map(found -> found.route().path()).orElse("");
        Exchange inner = new Exchange(
                operation,
                exchange.client(),
                exchange.requestId(),
                exchange.executor(),
                response -> replyTranslated(exchange, target, response));
        exchange.key().ifPresent(inner::authenticated);
        exchange.onAbandoned(inner::abandon);
        try {
            Route route = allowed(inner, match);
            finish(inner, route, run(inner, route));
        } catch (RuntimeException failure) {
            refuse(inner, match, operationForm, failure);
        }
    }

    private void replyTranslated(Exchange exchange, String target, Response response) {
        Ignored.outcome(new TranslatedResponses(translation, counters.responseMemory())
                .of(exchange, target, response)
                .thenAccept(translated ->
                        exchange.reply(cors.readable(exchange.request().head(), translated))));
    }

    /** The route, if there is one and its rule lets the key in. */
    private Route allowed(Exchange exchange, Optional<Route.Match> match) {
        if (match.isEmpty()) {
            throw notFound(exchange.request().head());
        }
        exchange.parameters(match.get().parameters());
        Route route = match.get().route();
        try {
            route.access().check(exchange);
        } catch (HttpFailure lacksScope) {
            // The node that forwarded a request records its denial, because it knows the client's address.
            if (exchange.key().isPresent()) {
                audit.lacksScope(exchange, route, lacksScope.code().status());
            }
            throw lacksScope;
        }
        Preconditions.checkChange(exchange, route);
        if (route.handsOutEvents()) {
            // Looked at again by who reads them; here it saves a lease, and the way to the leader.
            counters.responseMemory().check();
        }
        return route;
    }

    private HttpFailure notFound(RequestHead head) {
        Set<String> methods = RouteTable.target(head).isPresent() ? Set.of() : table.methods(head);
        return methods.isEmpty()
                ? new HttpFailure(ErrorCode.NOT_FOUND, "nothing is at this path; GET /openapi.yaml says what there is")
                : new HttpFailure(
                        ErrorCode.METHOD_NOT_ALLOWED,
                        "expected one of " + String.join(", ", methods),
                        Map.of("allow", String.join(", ", methods)));
    }

    private CompletableFuture<Response> run(Exchange exchange, Route route) {
        try {
            return run(exchange, route, route.named().millis(exchange));
        } finally {
            exchange.request().forgetJson();
        }
    }

    /** @param named the wait that the request names, in milliseconds; negative if it names none */
    private CompletableFuture<Response> run(Exchange exchange, Route route, long named) {
        if (route.placement() != Route.Placement.LOCAL) {
            // Held for a leader no longer than it would have waited for a message, but for most of an election.
            long held = named < 0 ? limits.leaderWait().toMillis() : Math.max(named, SLACK_MILLIS);
            deadline(exchange, named < 0 ? held : named + SLACK_MILLIS);
            return forward.run(exchange, route, held);
        }
        deadline(exchange, Math.max(named, 0) + LOCAL_MILLIS);
        CompletableFuture<Response> result = call(exchange, route);
        return result.isDone() ? result : withDeadline(exchange, result);
    }

    private static void deadline(Exchange exchange, long millis) {
        exchange.deadlineNanos(exchange.startNanos() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private static CompletableFuture<Response> withDeadline(Exchange exchange, CompletableFuture<Response> result) {
        var timer = exchange.executor()
                .schedule(
                        () -> {
                            result.completeExceptionally(
                                    new HttpFailure(ErrorCode.OVERLOADED, "the node took too long; come again"));
                            exchange.abandon();
                        },
                        exchange.deadlineNanos() - System.nanoTime(),
                        TimeUnit.NANOSECONDS);
        Ignored.outcome(result.whenComplete((response, failure) -> timer.cancel(false)));
        return result;
    }

    /** Calls the handler; what it throws fails the future. */
    static CompletableFuture<Response> call(Exchange exchange, Route route) {
        try {
            return route.handler().handle(exchange);
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /**
     * Handles a request that another node has authenticated and forwarded, with the identity that it established. The
     * key is not looked up again, because this node may know it later or not any more. The future fails with the
     * handler's failure only where the sender has to decide; all else is rendered here.
     */
    CompletableFuture<Response> handleForwarded(Exchange exchange) {
        Optional<Route.Match> match = match(exchange.request().head());
        ErrorForm form = formFor(exchange.request().head(), match);
        try {
            Route route = allowed(exchange, match);
            if (route.placement() == Route.Placement.LOCAL) {
                throw new HttpFailure(ErrorCode.NOT_FOUND, "this request is answered on any node; it is not forwarded");
            }
            CompletableFuture<Response> rendered = new CompletableFuture<>();
            Ignored.outcome(call(exchange, route).whenComplete((response, thrown) -> {
                if (response != null) {
                    rendered.complete(response);
                } else if (LeaderForward.needsLeader(cause(thrown)) || LeaderForward.isUnknown(cause(thrown))) {
                    rendered.completeExceptionally(cause(thrown));
                } else {
                    rendered.complete(render(exchange, route.name(), form, cause(thrown)));
                }
            }));
            return rendered;
        } catch (RuntimeException failure) {
            return CompletableFuture.completedFuture(render(exchange, "unknown", form, failure));
        } finally {
            exchange.request().forgetJson();
        }
    }

    private void finish(Exchange exchange, Route route, CompletableFuture<Response> result) {
        BiConsumer<Response, Throwable> respond = (response, thrown) -> finish(exchange, route, response, thrown);
        // A change takes effect whatever becomes of the key, so its outcome is always reported and audited.
        if (route.handsOutEvents() && !route.isAdministrative()) {
            revocations.guard(
                    exchange,
                    result,
                    respond,
                    denied -> reply(exchange, route.name(), refusal(exchange, route.name(), route.form(), denied)));
        } else {
            Ignored.outcome(result.whenComplete(respond));
        }
    }

    private void finish(Exchange exchange, Route route, @Nullable Response response, @Nullable Throwable thrown) {
        if (response == null) {
            reply(exchange, route, render(exchange, route.name(), route.form(), cause(thrown)));
        } else if (route.placement() == Route.Placement.LEADER_THEN_HERE) {
            Ignored.outcome(authenticator.knows(response.logIndex()).thenRun(() -> reply(exchange, route, response)));
        } else if (RequestPipeline.isOpenedBy(response)) {
            RequestPipeline pipeline = new RequestPipeline(exchange, this, limits, counters);
            reply(exchange, route, response.followedBy(pipeline).heardBy(pipeline));
        } else {
            Response watched = response.feed()
                    .map(feed -> response.followedBy(revocations.until(exchange, feed)))
                    .orElse(response);
            reply(exchange, route, Preconditions.applyTo(exchange, route, watched));
        }
    }

    private void refuse(Exchange exchange, Optional<Route.Match> match, ErrorForm form, Throwable failure) {
        Ignored.outcome(match.map(found -> found.route().explanation())
                .orElse(Route.Explanation.NONE)
                .of(exchange, failure)
                .thenAccept(explained -> failed(exchange, "unknown", form, explained)));
    }

    private void failed(Exchange exchange, String route, ErrorForm form, Throwable failure) {
        reply(exchange, route, render(exchange, route, form, failure));
    }

    private static Response render(Exchange exchange, String route, ErrorForm form, Throwable failure) {
        if (!form.knows(failure) && !exchange.abandoned()) {
            LOG.error("request {} ({}) failed", exchange.requestId(), route, failure);
        }
        return form.renderAny(failure, exchange.requestId());
    }

    private void reply(Exchange exchange, Route route, Response response) {
        if (route.form().isDenial(response)) {
            audit.lacksScope(exchange, route, response.status());
        } else if (route.isAdministrative()) {
            audit.changed(exchange, route, response);
        }
        reply(exchange, route.name(), response);
    }

    private void reply(Exchange exchange, String route, Response response) {
        RequestHead head = exchange.request().head();
        boolean lost = EventSources.isLostBy(head, response);
        if (lost && eventSources.holds(exchange, () -> handle(exchange))) {
            return;
        }
        Response sent = lost ? EventSources.comeAgain(head) : response;
        observer.answered(route, sent.status(), System.nanoTime() - exchange.startNanos());
        // Only those with a key learn the ids of nodes.
        Response named = exchange.key().isPresent() ? forward.nodeHeaders().addTo(sent) : sent;
        exchange.reply(cors.readable(head, named));
    }

    private static String name(Optional<Route.Match> match) {
        return match.map(found -> found.route().name()).orElse("unknown");
    }

    static Throwable cause(@Nullable Throwable thrown) {
        if (thrown == null) {
            return new IllegalStateException("a handler returned neither a response nor a failure");
        }
        Throwable cause = thrown.getCause();
        return thrown instanceof CompletionException && cause != null ? cause : thrown;
    }
}
