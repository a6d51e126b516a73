package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.broker.expressions.transforms.TransformFailed;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/transforms/test}: stored events beside what a transform makes of them, and its warnings. */
public record TestTransform(EventSearch search, FilterCheck check, ReaderPool readers, DefaultStream defaultStream)
        implements RouteHandler {

    private static final int DEFAULT_EVENTS = 10;
    private static final int MAX_EVENTS = 100;

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String stream = GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
        Transform transform = TransformMembers.of(members);
        EventFilter filter = FilterMembers.of(members);
        OptionalLong offset = members.offset("offset");
        int limit = (int) members.integer("limit", 1, MAX_EVENTS).orElse(DEFAULT_EVENTS);
        EventPreview preview =
                new EventPreview((int) members.integer("preview", EventPreview.MIN_BYTES, EventPreview.MAX_BYTES)
                        .orElse(EventPreview.NONE.maxBytes()));
        members.end();
        GroupFilter compiled = FilterMembers.compiled(filter);
        EventRenderer renderer = new EventRenderer(stream, List.of(transform));
        EventSearch.Wanted wanted = new EventSearch.Wanted(
                SearchEvents.selector(exchange, Optional.of(compiled)),
                limit,
                (input, stored) -> result(input, stored, renderer, preview));
        return readers.search(timeOver -> {
            EventSearch.Page page = offset.isPresent()
                    ? search.oldestFirst(stream, new StartPosition.AtOffset(offset.getAsLong()), wanted, timeOver)
                    : reversed(search.newestFirst(stream, new StartPosition.Latest(), wanted, timeOver));
            return response(stream, page, check.warnings(filter, transform, stream));
        });
    }

    private static EventSearch.Page reversed(EventSearch.Page page) {
        List<EventSearch.Found> events = new ArrayList<>(page.events());
        Collections.reverse(events);
        return new EventSearch.Page(events, page.scanned());
    }

    private static byte[] result(RenderedEvent input, GroupEvent stored, EventRenderer renderer, EventPreview preview) {
        JsonOutput result = JsonOutput.object()
                .put("offset", Offsets.format(input.offset()))
                .put("input", JsonSlice.of(preview.ofMessage(input)));
        try {
            result.put("output", JsonSlice.of(preview.ofMessage(renderer.render(stored))));
        } catch (TransformFailed failed) {
            result.put("error", failed.reason());
        }
        return result.finish().bytes();
    }

    private static Response response(String stream, EventSearch.Page page, List<Warning> warnings) {
        List<byte[]> body = new ArrayList<>();
        body.add("{\"results\":[".getBytes(StandardCharsets.US_ASCII));
        for (EventSearch.Found found : page.events()) {
            if (body.size() > 1) {
                body.add(new byte[] {','});
            }
            body.add(found.json());
        }
        byte[] rest = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("stream", stream);
            SearchEvents.writeScan(out, page.scanned());
            GroupResponses.writeWarnings(out, warnings);
            out.writeEndObject();
        });
        // These members continue the object that the results have opened.
        rest[0] = ',';
        body.add(new byte[] {']'});
        body.add(rest);
        return Response.of(200, Response.JSON, body);
    }
}
