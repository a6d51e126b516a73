package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.Streams;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * {@code GET /v1/streams/{stream}/events}: the log, as this node has it. Waits for events beyond its end if asked to; each
 * growth of the stream wakes the waiting, who then read again on a reader thread. {@link SearchEvents} checks the names of
 * the parameters, and handles searches itself.
 */
public final class ReadEvents implements RouteHandler {

    private static final int MAX_EVENTS = 1_000;
    private static final int DEFAULT_EVENTS = 100;
    private static final long MAX_WAIT_MILLIS = 60_000;
    private static final long MAX_BYTES = 4L << 20;

    private static final byte[] OPEN = "{\"events\":[".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] COMMA = {','};

    private final EventPages pages;
    private final AppliedState state;
    private final EventPoll poll;

    public ReadEvents(EventPages pages, AppliedState state, EventPoll poll) {
        this.pages = pages;
        this.state = state;
        this.poll = poll;
    }

    public static long waitMillis(Exchange exchange) {
        try {
            return exchange.request()
                    .query("wait")
                    .map(text -> Math.min(Durations.parseMillis(text, "'wait'"), MAX_WAIT_MILLIS))
                    .orElse(-1L);
        } catch (HttpFailure notWellFormed) {
            return -1;
        }
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        String stream = GroupNames.ofStream(exchange);
        Optional<Long> offset = exchange.request().query("offset").map(OffsetInput::parse);
        int limit = exchange.request().query("limit").map(ReadEvents::limit).orElse(DEFAULT_EVENTS);
        long until = untilNanos(exchange, 0);
        // This route has no filter that could name the messages to queues, so the key's scopes decide.
        EventSelector selector = EventSelector.withQueues(
                        queue -> exchange.identity().may(Scope.CONSUME, queue))
                .with(TransformMembers.ofReader(exchange));
        TransformMembers.requireLevel(state, selector.transforms().asked());
        LongFunction<Page> from = next -> pages.read(stream, next, selector, limit, MAX_BYTES);
        return poll.read(exchange, () -> from.apply(offset.orElseGet(() -> earliest(stream))), from, until)
                .thenApply(ReadEvents::render);
    }

    /** The end of the wait that the request names. */
    static long untilNanos(Exchange exchange, long defaultMillis) {
        long waitMillis = exchange.request()
                .query("wait")
                .map(text -> Durations.parseMillis(text, "'wait'"))
                .orElse(defaultMillis);
        if (waitMillis > MAX_WAIT_MILLIS) {
            throw HttpFailure.invalid("expected a wait of at most " + Durations.format(MAX_WAIT_MILLIS));
        }
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    }

    public static int limit(String text) {
        if (!text.matches("\\d{1,4}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > MAX_EVENTS) {
            throw HttpFailure.invalid("expected a limit from 1 to " + MAX_EVENTS);
        }
        return Integer.parseInt(text);
    }

    private long earliest(String stream) {
        try (MachineView view = state.openView()) {
            StreamState found = Streams.named(stream, state, view);
            return found.shown(found.earliest());
        }
    }

    private static Response render(Page page) {
        List<byte[]> body = new ArrayList<>(2 + 2 * page.events().size());
        body.add(OPEN);
        for (RenderedEvent event : page.events()) {
            if (body.size() > 1) {
                body.add(COMMA);
            }
            body.add(event.body());
        }
        body.add(("],\"next\":\"" + Offsets.format(page.next()) + "\"}").getBytes(StandardCharsets.US_ASCII));
        return Response.of(200, Response.JSON, body);
    }
}
