package dev.penstock.broker.features.streams.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_EVENT;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Streams;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The routes that read and search the events of a stream in this node's copy. Thread-safe. */
record EventApi(
        EventPages pages,
        EventSearch search,
        AppliedState state,
        StreamGrowth growth,
        StreamEnd end,
        ReaderPool readers,
        CurrentReads current) {

    private static final long MAX_BYTES = 4L << 20;
    private static final byte[] OPEN = "{\"events\":[".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] COMMA = {','};
    /** Below the time for which the clients wait for a response. */
    private static final Duration TRANSACTION_WAIT = Duration.ofSeconds(5);

    static final String EVENT = "The id of the event, as ULID or UUID, or its offset.";

    record EventsQuery(
            @As(GroupNames.OfStream.class) String stream,

            @JsonUnwrapped StartMembers from,

            @Doc("Another name for `at`. By default the first event is the oldest, or the newest with `order=desc`.")
            @As(Codecs.Offset.class)
            Optional<Long> offset,

            @Default("100") @As(Codecs.ReplayLimit.class) int limit,

            @Doc("The longest wait for the first event, at most 60s. A search waits only until the stream grows.")
            @JsonProperty("wait")
            @Range(max = EventPoll.MAX_WAIT_MILLIS)
            Optional<Duration> maxWait,

            @Default("asc") @Words({"asc", "desc"}) String order,

            @Doc("Starts at the first commit from this time on, or with `order=desc` at the last one up to it.")
            Optional<Instant> time,

            @Doc("Like `time`, for a commit LSN.") Optional<Lsn> lsn,

            @Doc("Lists only the stored events before this offset, LSN, or time with its zone. It excludes `wait`.")
            Optional<String> until,

            @JsonUnwrapped FilterMembers.InQuery selection,
            @JsonUnwrapped EventPreview preview,
            @JsonUnwrapped ReaderTransform transform) {

        StartPosition end() {
            if (until.isPresent() && maxWait.isPresent()) {
                throw HttpFailure.invalid("expected no 'wait' with 'until', because only stored events are listed");
            }
            return StartPositions.parse(until.orElse("latest"), "until");
        }

        Optional<StartPosition> start() {
            if (order.equals("desc") && from.after().isPresent()) {
                throw HttpFailure.invalid("expected 'at' with order=desc, because 'after' leads to newer events");
            }
            return from.or(new StartPositions.Position(Optional.empty(), Optional.empty(), offset, time, lsn).given());
        }

        long untilNanos() {
            return System.nanoTime() + maxWait.orElse(Duration.ZERO).toNanos();
        }
    }

    record EventQuery(
            @As(GroupNames.OfStream.class) String stream,
            @Doc(EVENT) String event,
            @JsonUnwrapped EventPreview preview,
            @JsonUnwrapped ReaderTransform transform) {}

    record TransactionQuery(
            @As(GroupNames.OfStream.class) String stream,
            @Doc(EVENT) String event,

            @JsonUnwrapped StartMembers from,

            @Doc("Another name for `at`.") @As(Codecs.Offset.class)
            Optional<Long> offset,

            @Default("100") @As(Codecs.Limit.class) int limit,

            @Doc(
                    "The longest wait for events of the transaction that are not stored yet, at most 20s. The default is 5s.")
            @JsonProperty("wait")
            @Range(max = 20_000)
            Optional<Duration> maxWait,

            @JsonUnwrapped EventPreview preview,
            @JsonUnwrapped ReaderTransform transform) {}

    record EventPage(
            @As(Event.OrMessage.class) List<JsonSlice> events,

            @Doc("The `at` of the next request. It is null only with `order=desc`, at the oldest event.")
            @As(Codecs.Offset.class)
            @Nullable
            Long next,

            Optional<Scan> scan,

            @Doc("Sentences about the gaps that lie ahead, if the request begins at a time or an LSN.")
            @JsonInclude(NON_EMPTY)
            List<String> warnings) {}

    record TransactionPage(
            @As(Event.OrMessage.class) List<JsonSlice> events,

            @Doc("Where the next request starts, or null at the end.") @As(Codecs.Offset.class) @Nullable
            Long next,

            Scan scan,
            Transaction transaction) {}

    record Transaction(
            Lsn commitLsn,
            @As(Codecs.Offset.class) long from,

            @Doc("The offset after its last event.") @As(Codecs.Offset.class)
            long to,

            long events,

            @Doc(
                    "False if retention has deleted its first events, or its last ones are not stored yet or were lost in a gap.")
            boolean whole) {}

    List<Route> routes() {
        return List.of(
                API.get("/v1/streams/{stream}/events", Access.stream())
                        .named("readEvents", """
                                Read or search events, in either direction. A request with a time, an LSN, or a parameter other than `at`,
                                `after`, `offset`, `limit`, `wait` and `transform` is a search: it stops after about half a second, and
                                `scan` says what it has covered. Messages to a queue are left out unless the API key may receive from it.""")
                        .parameters(EventsQuery.class)
                        .returns(200, EventPage.class, "Up to 4 MiB of events.")
                        .responseHeader(CurrentReads.BEHIND, CurrentReads.BEHIND_MEANS)
                        .fails(UNKNOWN_STREAM, OFFSET_OUT_OF_RANGE, OFFSET_TRIMMED, OFFSET_ABANDONED)
                        .handleRaw(call -> list(call.exchange(), call.parameters()))
                        .waiting(EventPoll::waitMillis),
                API.get("/v1/streams/{stream}/events/{event}", Access.stream())
                        .named("showEvent", "Get one event.")
                        .parameters(EventQuery.class)
                        .returns(200, Event.OrMessage.class, "The event.")
                        .fails(UNKNOWN_STREAM, UNKNOWN_EVENT, OFFSET_TRIMMED, OFFSET_ABANDONED)
                        .handleRaw(call -> one(call.exchange(), call.parameters())),
                API.get("/v1/streams/{stream}/events/{event}/transaction", Access.stream())
                        .named("readTransaction", "List the events that were committed with an event, oldest first.")
                        .parameters(TransactionQuery.class)
                        .returns(200, TransactionPage.class, "Up to 4 MiB of the events.")
                        .fails(UNKNOWN_STREAM, UNKNOWN_EVENT, OFFSET_TRIMMED, OFFSET_ABANDONED, SOURCE_UNAVAILABLE)
                        .handle(call -> transaction(call.exchange(), call.parameters())));
    }

    private CompletableFuture<Response> list(Exchange exchange, EventsQuery query) {
        if (query.order().equals("desc")) {
            return current.orMarked(exchange, () -> newestFirst(exchange, query));
        }
        StartPosition start = query.start().orElseGet(StartPosition.Earliest::new);
        boolean isSearch = start.needsSearch()
                || exchange.request().hasQueryBeside("at", "after", "offset", "limit", "wait", "transform");
        return end.refuseOtherBranches(
                        query.stream(),
                        start instanceof StartPosition.AtOffset at ? at.offset() : 0,
                        exchange.executor())
                .thenCompose(reached -> isSearch
                        ? current.orMarked(exchange, () -> oldestFirst(exchange, query, start))
                        : read(exchange, query, start));
    }

    private CompletableFuture<Response> read(Exchange exchange, EventsQuery query, StartPosition start) {
        // This request has no filter that could name the messages to queues, so the key's scopes decide.
        EventSelector selector = EventSelector.withQueues(
                        queue -> exchange.identity().may(Scope.CONSUME, queue))
                .with(query.transform().withToken(exchange));
        LongFunction<Page> from = next -> pages.read(query.stream(), next, selector, query.limit(), MAX_BYTES);
        Supplier<Page> first = () -> from.apply(offsetOf(start, query.stream()));
        EventPoll poll = new EventPoll(growth, readers);
        long untilNanos = query.untilNanos();
        // An empty page says that the stream ends here.
        return poll.read(exchange, first, from, untilNanos)
                .thenCompose(page -> page.events().isEmpty() && page.atEnd()
                        ? current.orMarked(
                                exchange,
                                () -> poll.read(exchange, () -> from.apply(page.next()), from, untilNanos)
                                        .thenApply(EventApi::render))
                        : CompletableFuture.completedFuture(render(page)));
    }

    private long offsetOf(StartPosition start, String stream) {
        if (start instanceof StartPosition.AtOffset at) {
            return at.offset();
        }
        try (MachineView view = state.openView()) {
            StreamState found = Streams.named(stream, state, view);
            return found.shown(Positions.uncached().first(view, found, start));
        }
    }

    /** Writes an {@link EventPage} by hand, because replays read whole streams with it. */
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

    private CompletableFuture<Response> oldestFirst(Exchange exchange, EventsQuery query, StartPosition start) {
        return poll(exchange, start, query.end(), wanted(exchange, query), query.untilNanos())
                .thenApply(page -> found(page, page.scanned().to()));
    }

    private CompletableFuture<Response> newestFirst(Exchange exchange, EventsQuery query) {
        StartPosition start = query.start().orElseGet(StartPosition.Latest::new);
        EventSearch.Wanted wanted = wanted(exchange, query);
        if (query.maxWait().isPresent()) {
            throw HttpFailure.invalid("expected no 'wait' with order=desc, because new events come only at the end");
        }
        StartPosition until = query.end();
        return readers.search(timeOver -> search.newestFirst(query.stream(), start, until, wanted, timeOver))
                .thenApply(page -> found(
                        page, page.scanned().complete() ? null : page.scanned().from() - 1));
    }

    /** Waits only until there is something to scan, so that a reader with a narrow filter does not search after each append. */
    private CompletableFuture<EventSearch.Page> poll(
            Exchange exchange, StartPosition start, StartPosition until, EventSearch.Wanted wanted, long untilNanos) {
        String stream = GroupNames.ofStream(exchange);
        // Registered before the read, so that no growth falls between the two.
        StreamGrowth.StreamWaiter grown = growth.watch();
        return readers.search(timeOver -> search.oldestFirst(stream, start, until, wanted, timeOver))
                .thenCompose(page -> {
                    long leftNanos = untilNanos - System.nanoTime();
                    if (page.scanned().from() < page.scanned().to() || leftNanos <= 0) {
                        return CompletableFuture.completedFuture(page);
                    }
                    exchange.onAbandoned(grown::leave);
                    return grown.within(leftNanos)
                            .thenComposeAsync(
                                    more -> more && !exchange.abandoned()
                                            ? poll(
                                                    exchange,
                                                    new StartPosition.AtOffset(
                                                            page.scanned().to()),
                                                    until,
                                                    wanted,
                                                    untilNanos)
                                            : CompletableFuture.completedFuture(page),
                                    exchange.executor());
                })
                .whenComplete((page, failure) -> grown.leave());
    }

    private CompletableFuture<Response> one(Exchange exchange, EventQuery query) {
        EventSelector visible = selector(exchange, Optional.empty(), query.transform());
        return readers.search(timeOver -> Response.of(
                200, Response.JSON, query.preview().ofMessage(search.event(query.stream(), query.event(), visible))));
    }

    private CompletableFuture<Reply<TransactionPage>> transaction(Exchange exchange, TransactionQuery query) {
        EventSearch.Wanted wanted =
                wanted(selector(exchange, Optional.empty(), query.transform()), query.limit(), query.preview());
        Optional<StartPosition> start = query.from()
                .or(query.offset().<StartPosition>map(StartPosition.AtOffset::new).stream()
                        .toList());
        long untilNanos =
                exchange.startNanos() + query.maxWait().orElse(TRANSACTION_WAIT).toNanos();
        StreamGrowth.StreamWaiter grown = growth.watch();
        return readers.search(timeOver -> {
                    long offset =
                            start.map(given -> offsetOf(given, query.stream())).orElse(0L);
                    return search.transaction(query.stream(), query.event(), offset, wanted, timeOver);
                })
                .thenCompose(found -> {
                    Scan scan = Scan.of(found.page().scanned());
                    if (scan.from() < scan.to() || !found.continues()) {
                        return Reply.ok(new TransactionPage(
                                        events(found.page()),
                                        found.continues() ? scan.to() : null,
                                        scan,
                                        new Transaction(
                                                found.commitLsn(),
                                                found.from(),
                                                found.to(),
                                                found.events(),
                                                found.whole())))
                                .now();
                    }
                    // With an empty page, a client would ask for ever while the source is stopped.
                    long leftNanos = untilNanos - System.nanoTime();
                    if (leftNanos <= 0 || exchange.abandoned()) {
                        throw new HttpFailure(
                                SOURCE_UNAVAILABLE,
                                "this node does not have the rest of the transaction yet; repeat the request, and see /health/sources if this lasts");
                    }
                    return grown.within(leftNanos)
                            .thenComposeAsync(more -> transaction(exchange, query), exchange.executor());
                })
                .whenComplete((page, failure) -> grown.leave());
    }

    private static EventSearch.Wanted wanted(Exchange exchange, EventsQuery query) {
        Optional<GroupFilter> filter = Optional.of(query.selection().filter())
                .filter(given -> !given.equals(EventFilter.ALL))
                .map(FilterMembers::compiled);
        return wanted(selector(exchange, filter, query.transform()), query.limit(), query.preview());
    }

    private static EventSearch.Wanted wanted(EventSelector selector, int limit, EventPreview preview) {
        return new EventSearch.Wanted(selector, limit, (event, stored) -> preview.ofMessage(event));
    }

    /** As in a plain read, the key's scopes decide whether it sees the messages to a queue. */
    static EventSelector selector(Exchange exchange, Optional<GroupFilter> filter, ReaderTransform transform) {
        return new EventSelector(
                        filter, Optional.empty(), queue -> exchange.identity().may(Scope.CONSUME, queue), true)
                .with(transform.withToken(exchange));
    }

    private static Response found(EventSearch.Page page, @Nullable Long next) {
        return Reply.ok(new EventPage(events(page), next, Optional.of(Scan.of(page.scanned())), page.warnings()))
                .toResponse();
    }

    private static List<JsonSlice> events(EventSearch.Page page) {
        return page.events().stream()
                .map(found -> found.filterError()
                        .map(error -> withFilterError(found.json(), error))
                        .orElse(found.json()))
                .map(JsonSlice::of)
                .toList();
    }

    private static byte[] withFilterError(byte[] event, String error) {
        Map<String, JsonSlice> members = JsonSlice.of(event).members();
        members.put("filter_error", JsonOutput.quoted(error));
        return JsonOutput.object(members).bytes();
    }
}
