package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.features.streams.api.EventPages;
import dev.penstock.broker.features.streams.api.StreamGrowth;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.WebSocketHandshake;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.StreamState;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code GET /stream} and {@code GET /subscribe}: WebSockets of the npm package {@code @prisma/extension-pulse}. */
public final class PulseRoutes {

    private static final String READABLE = "of the streams that the key may read one is chosen";

    private final PulseStream.Ports ports;
    private final DefaultStream defaultStream;

    private PulseRoutes(PulseStream.Ports ports, DefaultStream defaultStream) {
        this.ports = ports;
        this.defaultStream = defaultStream;
    }

    /** @param defaultStream for keys that may read several */
    public static List<Route> of(
            EventPages pages,
            AppliedState state,
            LeaderContact contact,
            ReaderPool readers,
            Cursors cursors,
            HttpCounters counters,
            DefaultStream defaultStream) {
        PulseRoutes routes = new PulseRoutes(
                new PulseStream.Ports(
                        pages,
                        state,
                        new StreamGrowth(state),
                        contact,
                        readers,
                        cursors,
                        counters,
                        PulseStream.MAX_MESSAGE_BYTES),
                defaultStream);
        PulseForm form = new PulseForm();
        Access access = Access.any(READABLE, Scope.READ);
        return List.of(
                Route.of("GET", "/stream", access, form, exchange -> routes.respond(exchange, true)),
                Route.of("GET", "/subscribe", access, form, exchange -> routes.respond(exchange, false)));
    }

    /** Waits while too many reads do: a refusal would end the loop of a client that connects again. */
    private CompletableFuture<Response> respond(Exchange exchange, boolean mayBeNamed) {
        if (WebSocketHandshake.hasOtherVersion(exchange.request().head())) {
            Response refusal = new PulseForm()
                    .render(HttpFailure.invalid("expected version 13 of the WebSocket protocol"), exchange.requestId());
            return CompletableFuture.completedFuture(refusal.with("Sec-WebSocket-Version", "13"));
        }
        if (ports.contact().isLostForLong()) {
            return CompletableFuture.failedFuture(ports.contact().refusal());
        }
        return ports.readers()
                .read(() -> subscribe(exchange, mayBeNamed))
                .thenCompose(stream -> stream.open()
                        .thenApply(done ->
                                WebSocketHandshake.accept(exchange.request().head(), stream, stream)))
                .exceptionallyCompose(failure -> isOverload(failure)
                        ? new CompletableFuture<Boolean>()
                                .completeOnTimeout(true, PulseStream.PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                                .thenCompose(waited -> respond(exchange, mayBeNamed))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isOverload(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof HttpFailure refused && refused.code() == ErrorCode.OVERLOADED;
    }

    /** For reader threads. */
    private PulseStream subscribe(Exchange exchange, boolean mayBeNamed) {
        String stream = stream(exchange.identity());
        if (!WebSocketHandshake.isAsked(exchange.request().head())) {
            throw new HttpFailure(
                    ErrorCode.INVALID_REQUEST,
                    "expected a WebSocket, as Prisma Pulse's client opens it",
                    Map.of("stream", stream));
        }
        ObjectNode subscription = header(exchange, "subscription");
        String name = mayBeNamed ? header(exchange, "stream").path("name").asText("") : "";
        if (!name.isEmpty()) {
            checkName(exchange.identity(), name);
        }
        PrismaModel model = PrismaModel.of(subscription);
        Cursors.Caller caller = new Cursors.Caller(
                exchange.identity().keyId(),
                exchange.client().map(InetAddress::getHostAddress).orElse(""),
                exchange.requestId());
        PulseStream begun = new PulseStream(
                ports,
                new PulseStream.Subscription(name, stream, model, subscription.path("where"), caller),
                exchange.executor());
        begun.begin();
        return begun;
    }

    private String stream(Identity identity) {
        try (MachineView view = ports.state().openView()) {
            List<String> readable = Streams.withSource(view).stream()
                    .map(StreamState::name)
                    .filter(name -> identity.may(Scope.READ, name))
                    .toList();
            if (readable.isEmpty() && !ports.state().isCaughtUp()) {
                throw new HttpFailure(
                        ErrorCode.NOT_READY, "this node has just started and does not know all streams yet");
            }
            if (readable.size() == 1) {
                return readable.get(0);
            }
            String usual = defaultStream.name();
            if (!identity.may(Scope.READ, usual)) {
                throw new HttpFailure(
                        ErrorCode.UNKNOWN_STREAM,
                        readable.isEmpty()
                                ? "there is no stream that the key may read"
                                : "expected a key that may read one stream, but it may read "
                                        + String.join(", ", readable));
            }
            return Streams.named(usual, ports.state(), view).name();
        }
    }

    private static void checkName(Identity identity, String name) {
        if (!GroupName.isValid(name, false)) {
            throw HttpFailure.invalid(
                    "expected " + GroupName.RULE + " as the stream's name, but got '" + HttpFailure.shown(name) + "'");
        }
        if (!identity.may(Scope.CONSUME, name)) {
            throw new HttpFailure(
                    ErrorCode.FORBIDDEN, "the key '" + identity.keyId() + "' lacks the scope consume:" + name);
        }
    }

    private static ObjectNode header(Exchange exchange, String name) {
        String text = exchange.request().headers().first(name).orElse("");
        try {
            return Json.object(text.getBytes(StandardCharsets.UTF_8));
        } catch (HttpFailure wrong) {
            throw HttpFailure.invalid("in the header '" + name + "': " + wrong.detail());
        }
    }
}
