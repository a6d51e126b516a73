package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Searches of {@code GET /v1/streams/{stream}/events}, one event, and the transaction of an event, as this node has them. */
public final class SearchEvents {

    /** A request with one of these is a search. */
    private static final List<String> PARAMETERS =
            List.of("order", "time", "lsn", "tables", "actions", "where", "preview");

    private static final int DEFAULT_EVENTS = 100;

    private final EventSearch search;
    private final StreamGrowth growth;
    private final ReaderPool readers;

    public SearchEvents(EventSearch search, StreamGrowth growth, ReaderPool readers) {
        this.search = search;
        this.growth = growth;
        this.readers = readers;
    }

    /** @param plain handles the requests that are not searches */
    public RouteHandler orElse(RouteHandler plain) {
        return exchange -> {
            Request request = exchange.request();
            request.onlyQuery(Stream.concat(Stream.of("offset", "limit", "wait", "transform"), PARAMETERS.stream())
                    .toArray(String[]::new));
            return PARAMETERS.stream().anyMatch(name -> request.query(name).isPresent())
                    ? list(exchange)
                    : plain.handle(exchange);
        };
    }

    /** Reads the query parameter {@code order}. */
    public static boolean isNewestFirst(Request request) {
        String order = request.query("order").orElse("asc");
        if (!order.equals("asc") && !order.equals("desc")) {
            throw HttpFailure.invalid("expected asc or desc for 'order', but got '" + HttpFailure.shown(order) + "'");
        }
        return order.equals("desc");
    }

    private CompletableFuture<Response> list(Exchange exchange) {
        Request request = exchange.request();
        String stream = GroupNames.ofStream(exchange);
        Optional<StartPosition> start = StartPositions.of(request);
        EventFilter filter = FilterMembers.of(request);
        EventSearch.Wanted wanted = wanted(
                exchange,
                filter.equals(EventFilter.ALL) ? Optional.empty() : Optional.of(FilterMembers.compiled(filter)));
        if (!isNewestFirst(request)) {
            return poll(
                            exchange,
                            start.orElseGet(StartPosition.Earliest::new),
                            wanted,
                            ReadEvents.untilNanos(exchange, 0))
                    .thenApply(page ->
                            response(page, OptionalLong.of(page.scanned().to()), out -> {}));
        }
        if (request.query("wait").isPresent()) {
            throw HttpFailure.invalid("expected no 'wait' with order=desc, because new events come only at the end");
        }
        return readers.search(timeOver ->
                        search.newestFirst(stream, start.orElseGet(StartPosition.Latest::new), wanted, timeOver))
                .thenApply(page -> response(page, next(page, page.scanned().from() - 1), out -> {}));
    }

    /** Waits only until there is something to scan, so that a reader with a narrow filter does not search after each append. */
    private CompletableFuture<EventSearch.Page> poll(
            Exchange exchange, StartPosition start, EventSearch.Wanted wanted, long untilNanos) {
        String stream = GroupNames.ofStream(exchange);
        // Registered before the read, so that no growth falls between the two.
        StreamGrowth.StreamWaiter grown = growth.watch();
        return readers.search(timeOver -> search.oldestFirst(stream, start, wanted, timeOver))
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
                                                    wanted,
                                                    untilNanos)
                                            : CompletableFuture.completedFuture(page),
                                    exchange.executor());
                })
                .whenComplete((page, failure) -> grown.leave());
    }

    public CompletableFuture<Response> one(Exchange exchange) {
        exchange.request().onlyQuery("preview", "transform");
        String stream = GroupNames.ofStream(exchange);
        String event = exchange.parameter("event");
        EventPreview preview = EventPreview.of(exchange.request());
        EventSelector visible = selector(exchange, Optional.empty());
        return readers.search(
                timeOver -> Response.of(200, Response.JSON, preview.ofMessage(search.event(stream, event, visible))));
    }

    public CompletableFuture<Response> transaction(Exchange exchange) {
        exchange.request().onlyQuery("offset", "limit", "preview", "transform");
        String stream = GroupNames.ofStream(exchange);
        String event = exchange.parameter("event");
        long offset = exchange.request().query("offset").map(OffsetInput::parse).orElse(0L);
        EventSearch.Wanted wanted = wanted(exchange, Optional.empty());
        return readers.search(timeOver -> search.transaction(stream, event, offset, wanted, timeOver))
                .thenApply(found -> response(
                        found.page(), next(found.page(), found.page().scanned().to()), out -> {
                            out.writeObjectFieldStart("transaction");
                            out.writeStringField("commit_lsn", found.commitLsn().toString());
                            out.writeStringField("from", Offsets.format(found.from()));
                            out.writeStringField("to", Offsets.format(found.to()));
                            out.writeNumberField("events", found.events());
                            out.writeBooleanField("whole", found.whole());
                            out.writeEndObject();
                        }));
    }

    private static EventSearch.Wanted wanted(Exchange exchange, Optional<GroupFilter> filter) {
        EventPreview preview = EventPreview.of(exchange.request());
        int limit = exchange.request().query("limit").map(ReadEvents::limit).orElse(DEFAULT_EVENTS);
        return new EventSearch.Wanted(selector(exchange, filter), limit, (event, stored) -> preview.ofMessage(event));
    }

    /** As in a plain read, the key's scopes decide whether it sees the messages to a queue. */
    static EventSelector selector(Exchange exchange, Optional<GroupFilter> filter) {
        return new EventSelector(
                filter,
                Optional.empty(),
                queue -> exchange.identity().may(Scope.CONSUME, queue),
                true,
                TransformMembers.ofReader(exchange));
    }

    private static OptionalLong next(EventSearch.Page page, long offset) {
        return page.scanned().complete() ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** @param more writes further members */
    private static Response response(EventSearch.Page page, OptionalLong next, Json.Writer more) {
        List<byte[]> body = new ArrayList<>();
        body.add("{\"events\":[".getBytes(StandardCharsets.US_ASCII));
        for (EventSearch.Found found : page.events()) {
            if (body.size() > 1) {
                body.add(new byte[] {','});
            }
            body.add(found.filterError()
                    .map(error -> withFilterError(found.json(), error))
                    .orElse(found.json()));
        }
        byte[] rest = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("next", next.isPresent() ? Offsets.format(next.getAsLong()) : null);
            writeScan(out, page.scanned());
            more.write(out);
            out.writeEndObject();
        });
        // These members continue the object that the events have opened.
        rest[0] = ',';
        body.add(new byte[] {']'});
        body.add(rest);
        return Response.of(200, Response.JSON, body);
    }

    private static byte[] withFilterError(byte[] event, String error) {
        Map<String, JsonSlice> members = JsonSlice.of(event).members();
        members.put("filter_error", JsonOutput.quoted(error));
        return JsonOutput.object(members).bytes();
    }

    public static void writeScan(JsonGenerator out, StreamScan.Range scanned) throws IOException {
        out.writeObjectFieldStart("scan");
        out.writeStringField("from", Offsets.format(scanned.from()));
        out.writeStringField("to", Offsets.format(scanned.to()));
        out.writeBooleanField("complete", scanned.complete());
        out.writeStringField("earliest", Offsets.format(scanned.earliest()));
        out.writeStringField("end", Offsets.format(scanned.end()));
        out.writeEndObject();
    }
}
