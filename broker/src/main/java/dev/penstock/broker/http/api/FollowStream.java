package dev.penstock.broker.http.api;

import dev.penstock.broker.events.EventReader.Page;
import dev.penstock.broker.events.EventSelector;
import dev.penstock.broker.groups.PatternLevel;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.groups.ReaderPool;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.broker.ports.Streams;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StreamState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code GET /v1/streams/{stream}?offset=&live=}: the log after an offset, as this node has it. With {@code live} it
 * does not end: new events are sent as they are appended. A client has one piece of events in memory; the next is read
 * when it has taken that.
 */
final class FollowStream {

    /** Servers and proxies between give up a silent connection after half a minute or more. */
    static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private static final String BEGINNING = "-1";
    private static final String END = "now";
    private static final int MAX_EVENTS = 1_000;
    private static final long MAX_PIECE_BYTES = 256 * 1024;
    private static final long PAUSE_MILLIS = 1_000;

    /** Clients of Durable Streams send a cursor, which is for caches. */
    private static final String[] PARAMETERS = {
        "offset", "live", "wait", "tables", "actions", "where", "cursor", StreamTokens.PARAMETER
    };

    private final EventPages pages;
    private final AppliedState state;
    private final StreamGrowth growth;
    private final StreamEnd end;
    private final ReaderPool readers;
    private final Duration heartbeat;
    private final GatherInterval gather = new GatherInterval();
    private final SharedReads shared = new SharedReads(System::nanoTime);

    FollowStream(
            EventPages pages,
            AppliedState state,
            StreamGrowth growth,
            StreamEnd end,
            ReaderPool readers,
            Duration heartbeat) {
        this.pages = pages;
        this.state = state;
        this.growth = growth;
        this.end = end;
        this.readers = readers;
        this.heartbeat = heartbeat;
    }

    /** Whether events are wanted, not the description of the stream. */
    static boolean isAsked(Request request) {
        return Stream.of(PARAMETERS).anyMatch(name -> request.query(name).isPresent())
                || request.headers().first("Last-Event-ID").isPresent()
                || EventFraming.accepted(request).isPresent();
    }

    /** How long the request may wait for events before its response begins. */
    static long waitMillis(Exchange exchange) {
        if (exchange.request().query("live").filter("long-poll"::equals).isEmpty()) {
            return -1;
        }
        return exchange.request().query("wait").isPresent() ? ReadEvents.waitMillis(exchange) : HEARTBEAT.toMillis();
    }

    CompletableFuture<Response> handle(Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery(PARAMETERS);
        String stream = GroupNames.ofStream(exchange);
        EventFraming framing = EventFraming.of(request);
        if (framing != EventFraming.LONG_POLL && request.query("wait").isPresent()) {
            throw HttpFailure.invalid("expected live=long-poll with wait");
        }
        List<EventFilter> filters = filters(exchange);
        PatternLevel.require(state, filters.get(0));
        EventSelector selector = selector(filters);
        // A browser that comes again has its old URL, and this field; other clients send it without a value at first.
        String after = request.headers()
                .first("Last-Event-ID")
                .filter(id -> !id.isEmpty())
                .or(() -> request.query("offset"))
                .orElse(BEGINNING);
        CompletableFuture<Void> isThere = isOffset(after)
                ? end.reaches(stream, firstAfter(after), exchange.executor())
                : CompletableFuture.completedFuture(null);
        return isThere.thenCompose(yes -> follow(exchange, stream, framing, filters, selector, after));
    }

    private CompletableFuture<Response> follow(
            Exchange exchange,
            String stream,
            EventFraming framing,
            List<EventFilter> filters,
            EventSelector selector,
            String after) {
        if (framing == EventFraming.LONG_POLL) {
            long untilNanos = ReadEvents.untilNanos(exchange, HEARTBEAT.toMillis());
            return new EventPoll(growth, readers)
                    .read(
                            exchange,
                            () -> read(stream, start(stream, after), selector),
                            next -> read(stream, next, selector),
                            untilNanos)
                    .thenApply(page -> respond(framing, page));
        }
        return readers.readEvents(() -> read(stream, start(stream, after), selector))
                .thenApply(page -> {
                    Response response = respond(framing, page);
                    return !framing.isEndless()
                            ? response
                            : response.with("X-Accel-Buffering", "no")
                                    .followedBy(
                                            new Following(stream, framing, filters, page.next(), exchange.executor()));
                });
    }

    /** Proxies that compress hold events back until a block is full, unless they may not transform the response. */
    private static Response respond(EventFraming framing, Page page) {
        String position = EventFraming.position(page.next());
        boolean nothing = framing == EventFraming.LONG_POLL && page.events().isEmpty();
        Response response = (nothing
                        ? Response.empty(204)
                        : Response.of(200, framing.contentType(), framing.first(page)))
                .with("Cache-Control", framing.isEndless() ? "no-store, no-transform" : "no-store")
                .with("Stream-Next-Offset", position);
        if (framing.isEndless()) {
            return response;
        }
        Response whole = framing == EventFraming.LONG_POLL ? response.with("Stream-Cursor", position) : response;
        return page.atEnd() ? whole.with("Stream-Up-To-Date", "true") : whole;
    }

    /** What the client asks for and, if it has a token, what that lets it see. */
    private static List<EventFilter> filters(Exchange exchange) {
        EventFilter asked = FilterMembers.of(exchange.request());
        return exchange.token().map(token -> List.of(asked, token.filter())).orElse(List.of(asked));
    }

    private static EventSelector selector(List<EventFilter> filters) {
        try {
            return filters.size() == 1
                    ? EventSelector.of(filters.get(0))
                    : EventSelector.of(filters.get(0), filters.get(1));
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private static boolean isOffset(String after) {
        return !after.equals(BEGINNING) && !after.equals(END);
    }

    private static long firstAfter(String offset) {
        return Math.min(OffsetInput.parse(offset), Long.MAX_VALUE - 1) + 1;
    }

    /** The first offset that is wanted by one who has read {@code after}. */
    private long start(String stream, String after) {
        if (isOffset(after)) {
            return firstAfter(after);
        }
        try (MachineView view = state.openView()) {
            StreamState found = Streams.named(stream, state, view);
            return after.equals(END) ? found.end() : found.earliest();
        }
    }

    private Page read(String stream, long offset, EventSelector selector) {
        return pages.read(stream, offset, selector, MAX_EVENTS, MAX_PIECE_BYTES);
    }

    /** One client's way along the stream; asked for one piece at a time. */
    final class Following implements Response.Feed {
        private final String stream;
        private final EventFraming framing;
        private final List<EventFilter> filters;
        private final EventSelector selector;
        private final Executor executor;
        private volatile long next;
        private volatile boolean atEnd;

        /** Position that the client has received. */
        private volatile long reported;

        Following(String stream, EventFraming framing, List<EventFilter> filters, long next, Executor executor) {
            this.stream = stream;
            this.framing = framing;
            this.filters = filters;
            this.selector = selector(filters);
            this.next = next;
            this.reported = next;
            this.executor = executor;
        }

        @Override
        public CompletableFuture<List<byte[]>> next() {
            long untilNanos = System.nanoTime() + heartbeat.toNanos();
            return (atEnd ? gather.end() : CompletableFuture.completedFuture(true))
                    .thenComposeAsync(later -> next(untilNanos), executor);
        }

        private CompletableFuture<List<byte[]>> next(long untilNanos) {
            // Registered before the read, so that no growth falls between the two.
            StreamGrowth.StreamWaiter grown = growth.watch();
            long offset = next;
            return shared.read(
                            new SharedReads.Position(stream, offset, filters, framing),
                            growth.count(),
                            () -> readers.readEvents(() -> framing.shared(read(stream, offset, selector))))
                    .whenComplete((piece, failure) -> {
                        if (failure != null || piece.hasEvents() || !piece.atEnd()) {
                            grown.leave();
                        }
                    })
                    .thenCompose(piece -> {
                        next = piece.next();
                        atEnd = piece.atEnd();
                        if (piece.hasEvents()) {
                            reported = next;
                            return CompletableFuture.completedFuture(List.of(piece.bytes()));
                        }
                        long left = untilNanos - System.nanoTime();
                        CompletableFuture<Boolean> more =
                                atEnd ? grown.within(left) : CompletableFuture.completedFuture(left > 0);
                        return more.thenComposeAsync(
                                again -> again ? next(untilNanos) : CompletableFuture.completedFuture(beat(piece)),
                                executor);
                    })
                    .exceptionallyCompose(this::afterFailure);
        }

        private List<byte[]> beat(SharedReads.Piece piece) {
            boolean passed = reported != piece.next();
            reported = piece.next();
            return passed ? List.of(piece.bytes()) : framing.beat();
        }

        /** Overload does not end the response: browsers would not reconnect. */
        private CompletableFuture<List<byte[]>> afterFailure(Throwable failure) {
            boolean over = failure.getCause() instanceof Refused refused
                    && (refused.code() == ErrorCode.OFFSET_TRIMMED || refused.code() == ErrorCode.UNKNOWN_STREAM);
            return over
                    ? CompletableFuture.failedFuture(failure)
                    : new CompletableFuture<List<byte[]>>()
                            .completeOnTimeout(framing.beat(), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
