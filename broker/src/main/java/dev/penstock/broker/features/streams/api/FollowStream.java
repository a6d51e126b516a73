package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.features.sources.ImpliedActions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * {@code GET /v1/streams/{stream}?after=&live=}: the log after an offset, as this node has it. With {@code live} it
 * does not end: new events are sent as they are appended. A client has one piece of events in memory; the next is read
 * when it has taken that. A node that has lost its leader gets no new events, so it sends those that it has and ends the response.
 */
public final class FollowStream {

    /** Servers and proxies between give up a silent connection after half a minute or more. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private static final int MAX_EVENTS = 1_000;
    private static final long MAX_PIECE_BYTES = 256 * 1024;
    private static final long PAUSE_MILLIS = 1_000;
    private static final int TAG_BYTES = 16;

    record Query(
            @As(GroupNames.OfStream.class) String stream,

            @Doc(
                    "The name that Durable Streams has for `after`. The default `-1` is the start of the stream, and `now` is its end.")
            Optional<String> offset,

            @Doc("With `sse` and `ndjson` the response does not end. With `long-poll` it waits for the first event.")
            @Words({"sse", "ndjson", "long-poll"})
            Optional<String> live,

            @Doc("The longest wait with `live=long-poll`, at most 60s. The default is 15s.")
            @JsonProperty("wait")
            @Range(max = EventPoll.MAX_WAIT_MILLIS)
            Optional<Duration> maxWait,

            @JsonUnwrapped FilterMembers.InQuery selection,
            @JsonUnwrapped ReaderTransform transform,

            @Doc("The last `Stream-Cursor`, which clients of Durable Streams send for caches.")
            Optional<String> cursor,

            @Doc("A token of `createStreamToken`, in place of an API key.")
            Optional<String> token,

            @Doc(
                    "The limitations to accept, with commas between them. The request is otherwise refused for them, unless it continues after an offset.")
            Optional<String> accept,

            @JsonUnwrapped StartMembers start) {

        EventFilter filter() {
            EventFilter given = selection.filter();
            GroupFilter unused = FilterMembers.compiled(given);
            return ImpliedActions.of(given, transform.asked());
        }

        List<Risk> accepted() {
            try {
                return List.copyOf(AcceptedRisks.named(accept.filter(text -> !text.isEmpty())
                        .map(text -> List.of(text.split(",", -1)))
                        .orElse(List.of())));
            } catch (IllegalArgumentException unknown) {
                throw HttpFailure.invalid(String.valueOf(unknown.getMessage()));
            }
        }

        /** A browser that comes again has its old URL, and this field; other clients send it without a value at first. */
        StartPosition position(Request request) {
            return request.headers()
                    .first("Last-Event-ID")
                    .filter(id -> !id.isEmpty())
                    .map(StreamPositions::parse)
                    .or(() ->
                            start.or(offset.map(StreamPositions::parse).stream().toList()))
                    .orElseGet(StartPosition.Earliest::new);
        }

        /** Returns the text of the {@link #position} if it may have come from a response, and else an empty one. */
        String toldPosition(Request request) {
            return request.headers()
                    .first("Last-Event-ID")
                    .filter(id -> !id.isEmpty())
                    .or(start::after)
                    .or(this::offset)
                    .orElse("");
        }
    }

    private final EventPages pages;
    private final AppliedState state;
    private final StreamGrowth growth;
    private final StreamEnd end;
    private final ReaderPool readers;
    private final LeaderContact contact;
    private final Duration heartbeat;
    private final GatherInterval gather = new GatherInterval();
    private final SharedReads shared = new SharedReads(System::nanoTime);

    public FollowStream(
            EventPages pages,
            AppliedState state,
            StreamGrowth growth,
            StreamEnd end,
            ReaderPool readers,
            LeaderContact contact,
            Duration heartbeat) {
        this.pages = pages;
        this.state = state;
        this.growth = growth;
        this.end = end;
        this.readers = readers;
        this.contact = contact;
        this.heartbeat = heartbeat;
        contact.onLoss(growth::wakeAll);
    }

    /**
     * What a request asks for.
     *
     * @param filters the client's and, if it has a token, the token's
     * @param followsTables that of the token
     */
    record Reader(
            String stream,
            EventFraming framing,
            List<ReaderFilter> filters,
            boolean followsTables,
            ReaderTransforms transforms,
            StreamCursor cursor,
            ReadRange range) {}

    /** Whether events are wanted, not the description of the stream. */
    static boolean isAsked(Request request) {
        return request.hasQueryBeside()
                || request.headers().first("Last-Event-ID").isPresent()
                || EventFraming.accepted(request).isPresent();
    }

    /** How long the request may wait for events before its response begins. */
    public static long waitMillis(Exchange exchange) {
        if (exchange.request().query("live").filter("long-poll"::equals).isEmpty()) {
            return -1;
        }
        return exchange.request().query("wait").isPresent() ? EventPoll.waitMillis(exchange) : HEARTBEAT.toMillis();
    }

    CompletableFuture<Response> handle(Exchange exchange, Query query, StreamTokens tokens) {
        Request request = exchange.request();

        String stream = query.stream();
        EventFraming framing = EventFraming.of(request, query.live());
        if (framing != EventFraming.LONG_POLL && query.maxWait().isPresent()) {
            throw HttpFailure.invalid("expected live=long-poll with wait");
        }
        Reader reader = new Reader(
                stream,
                framing,
                filters(exchange, ReaderFilter.of(query.filter(), query.accepted())),
                exchange.token().filter(StreamToken::followsTables).isPresent(),
                query.transform().withToken(exchange),
                StreamCursor.after(query.cursor(), Instant.now()),
                exchange.token()
                        .map(token -> ReadRange.of(token, tokens, query.toldPosition(request)))
                        .orElse(ReadRange.ALL));
        EventSelector selector = selector(reader);
        StartPosition start = query.position(request);
        CompletableFuture<Void> isThere = start instanceof StartPosition.AtOffset at
                ? end.reaches(stream, at.offset(), exchange.executor())
                : CompletableFuture.completedFuture(null);
        return isThere.thenCompose(yes -> firstPage(
                        exchange, reader, selector, start, query.maxWait().orElse(HEARTBEAT)))
                .thenApply(page -> framing.isEndless()
                        ? endless(exchange, reader, page)
                        : array(reader, page, !(start instanceof StartPosition.Latest)));
    }

    private CompletableFuture<Page> firstPage(
            Exchange exchange, Reader reader, EventSelector selector, StartPosition start, Duration maxWait) {
        if (reader.framing() == EventFraming.ONCE) {
            return readers.readEvents(() -> readFrom(reader, start, selector));
        }
        Supplier<Page> first = () -> live(readFrom(reader, start, selector));
        if (reader.framing() != EventFraming.LONG_POLL) {
            return readers.readEvents(first);
        }
        long untilNanos = System.nanoTime() + maxWait.toNanos();
        return new EventPoll(growth, readers)
                .read(
                        exchange,
                        first,
                        next -> live(reader.range().of(read(reader.stream(), next, selector))),
                        untilNanos);
    }

    /** Refuses a live reader who would wait in vain at this node. */
    private Page live(Page page) {
        if (mustMove(page.events().isEmpty() && page.atEnd())) {
            throw contact.refusal();
        }
        return page;
    }

    private boolean mustMove(boolean hasAllStoredEvents) {
        return hasAllStoredEvents ? contact.isLost() : contact.isStopping();
    }

    /** Proxies that compress hold events back until a block is full, unless they may not transform the response. */
    private Response endless(Exchange exchange, Reader reader, Page page) {
        EventFraming framing = reader.framing();
        String position = reader.range().position(page.next());
        List<byte[]> body = new ArrayList<>(framing.opening());
        body.addAll(framing.events(page, position));
        body.addAll(framing.control(position, reader.cursor().at(Instant.now()), page.atEnd()));
        return positioned(Response.of(200, framing.contentType(), body), "no-store, no-transform", position)
                .with("X-Accel-Buffering", "no")
                .followedBy(new Following(reader, page.next(), page.atEnd(), exchange.executor()));
    }

    /** @param isRepeatable whether the request names a position that stays the same, so that a client may ask by an entity tag */
    private Response array(Reader reader, Page page, boolean isRepeatable) {
        boolean polls = reader.framing() == EventFraming.LONG_POLL;
        String position = reader.range().position(page.next());
        Response response = Response.empty(204);
        // A 204 says that the client is up to date.
        if (!polls || !page.events().isEmpty() || !page.atEnd()) {
            response = Response.of(200, Response.JSON, reader.framing().events(page, position));
            response = isRepeatable ? response.with("ETag", entityTag(response.body(), page)) : response;
        }
        response = positioned(response, "no-store", position);
        response = polls ? response.with("Stream-Cursor", reader.cursor().at(Instant.now())) : response;
        return page.atEnd() ? response.with("Stream-Up-To-Date", "true") : response;
    }

    /** Adds what a client of Durable Streams asks of a stream's description with {@code HEAD}. */
    Response withEnd(Response description, StreamState stream) {
        return positioned(description, "no-store", StreamPositions.before(stream.shown(stream.end())));
    }

    private static Response positioned(Response response, String cacheControl, String position) {
        return response.with("Cache-Control", cacheControl)
                .with("X-Content-Type-Options", "nosniff")
                .with("Stream-Next-Offset", position);
    }

    /** Made of the content, so that it is the same on all nodes, and differs for another stream of the same name. */
    private static String entityTag(List<byte[]> body, Page page) {
        MessageDigest digest = Digests.sha256();
        body.forEach(digest::update);
        return "\"" + HexFormat.of().formatHex(digest.digest(), 0, TAG_BYTES) + ":" + page.next()
                + (page.atEnd() ? ":end" : "") + "\"";
    }

    /** What the client asks for and, if it has a token, what that lets it see. */
    private static List<ReaderFilter> filters(Exchange exchange, ReaderFilter asked) {
        return exchange.token()
                .map(token -> List.of(asked, new ReaderFilter(token.filter(), token.acceptsMissingOldValues())))
                .orElse(List.of(asked));
    }

    private static EventSelector selector(Reader reader) {
        List<ReaderFilter> filters = reader.filters();
        try {
            EventSelector selector = filters.size() == 1
                    ? EventSelector.of(filters.get(0))
                    : EventSelector.of(filters.get(0), filters.get(1), reader.followsTables());
            return selector.with(reader.transforms());
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private Page readFrom(Reader reader, StartPosition start, EventSelector selector) {
        ReadRange range = reader.range();
        if (range.isAll() && start instanceof StartPosition.AtOffset at) {
            return read(reader.stream(), at.offset(), selector);
        }
        long first;
        try (MachineView view = state.openView()) {
            first = range.first(view, Streams.named(reader.stream(), state, view), start);
        }
        // Nothing is read at the end: it must have no events, even if the stream grows at this moment.
        return start instanceof StartPosition.Latest
                ? new Page(List.of(), first, true)
                : range.of(read(reader.stream(), first, selector));
    }

    private Page read(String stream, long offset, EventSelector selector) {
        return pages.read(stream, offset, selector, MAX_EVENTS, MAX_PIECE_BYTES);
    }

    /** One client's way along the stream; asked for one piece at a time. */
    final class Following implements Response.Feed {
        private final Reader reader;
        private final EventSelector selector;
        private final Executor executor;
        private volatile long next;
        private volatile boolean atEnd;

        /** Position that the client has received, and whether it was told that this is the end. */
        private volatile long reported;

        private volatile boolean reportedEnd;

        Following(Reader reader, long next, boolean reportedEnd, Executor executor) {
            this.reader = reader;
            this.selector = selector(reader);
            this.next = next;
            this.reported = next;
            this.reportedEnd = reportedEnd;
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
                            new SharedReads.Position(
                                    reader.stream(), offset, reader.filters(), reader.transforms(), reader.framing()),
                            growth.count(),
                            () -> readers.readEvents(() -> readPiece(offset, ReadRange.ALL)))
                    .thenCompose(piece -> reader.range().covers(piece.oldestMicros())
                            ? CompletableFuture.completedFuture(piece)
                            : readers.readEvents(() -> readPiece(offset, reader.range())))
                    .whenComplete((piece, failure) -> {
                        if (failure != null || piece.hasEvents() || !piece.atEnd()) {
                            grown.leave();
                        }
                    })
                    .thenCompose(piece -> {
                        next = piece.next();
                        atEnd = piece.atEnd();
                        if (mustMove(atEnd && !piece.hasEvents())) {
                            grown.leave();
                            return CompletableFuture.completedFuture(List.<byte[]>of());
                        }
                        if (piece.hasEvents() || (atEnd && !reportedEnd && reader.framing() == EventFraming.SSE)) {
                            grown.leave();
                            return CompletableFuture.completedFuture(report(piece));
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

        private SharedReads.Piece readPiece(long offset, ReadRange range) {
            return reader.framing().shared(range.of(read(reader.stream(), offset, selector)));
        }

        private List<byte[]> report(SharedReads.Piece piece) {
            reported = piece.next();
            reportedEnd = piece.atEnd();
            String position = reader.range().position(piece.next());
            List<byte[]> events = List.of(piece.bytes());
            List<byte[]> bytes =
                    new ArrayList<>(piece.hasEvents() ? reader.framing().at(position, events) : events);
            bytes.addAll(reader.framing().control(position, reader.cursor().at(Instant.now()), piece.atEnd()));
            return bytes;
        }

        /** Reports the position after events that the filter rejected, so that they are not evaluated again after a reconnect. */
        private List<byte[]> beat(SharedReads.Piece piece) {
            return reported != piece.next() && reader.framing() == EventFraming.SSE
                    ? report(piece)
                    : reader.framing().beat();
        }

        /** Overload does not end the response: browsers would not reconnect. */
        private CompletableFuture<List<byte[]>> afterFailure(Throwable failure) {
            boolean over = failure.getCause() instanceof Refused refused
                    && (refused.code() == ErrorCode.OFFSET_TRIMMED
                            || refused.code() == ErrorCode.OFFSET_ABANDONED
                            || refused.code() == ErrorCode.UNKNOWN_STREAM);
            return over || state.isFallingBehind()
                    ? CompletableFuture.failedFuture(failure)
                    : new CompletableFuture<List<byte[]>>()
                            .completeOnTimeout(reader.framing().beat(), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
