package dev.penstock.broker.features.streams.api;

import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.streams.FilterTrial;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Scalars;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The routes that try a filter or a transform on stored events. Thread-safe. */
record TrialApi(
        FilterRuns runs, EventSearch search, FilterCheck check, ReaderPool readers, DefaultStream defaultStream) {

    record TestFilterRequest(
            @JsonUnwrapped StreamSelection selection,
            @Default("changes") GroupConfig.Mode mode,
            @JsonUnwrapped KeyColumnsMember keyColumns,

            @Doc("The number of events.") @Default("1000") @Range(min = 1, max = FilterTrial.MAX_EVENTS)
            int last,

            @JsonUnwrapped EventPreview preview) {}

    record TestedFilter(
            String stream,
            @As(Codecs.Offset.class) long from,
            @As(Codecs.Offset.class) long to,

            @Doc("False if the time limit of one second was reached.")
            boolean complete,

            long matched,
            long notMatched,

            @Doc("The events that would be delivered because the expression fails on them.")
            long failed,

            @JsonUnwrapped Warnings warnings,
            @Doc("The first 100 events that match.") List<FilterMatch> matches) {}

    record FilterMatch(
            @As(Codecs.Offset.class) long offset,
            Optional<String> filterError,
            @Like(Event.class) JsonSlice event) {}

    record TestTransformRequest(
            @JsonUnwrapped StreamSelection selection,

            @Doc("The first event. By default, the newest events are used.") @As(Codecs.Offset.class)
            Optional<Long> offset,

            @Default("10") @Range(min = 1, max = 100) int limit,
            @JsonUnwrapped EventPreview preview) {}

    record TestedTransform(
            @Like(TransformResult.class) List<JsonSlice> results,
            String stream,
            Scan scan,
            List<String> warnings,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> needsFullIdentity) {}

    record TransformResult(
            @As(Codecs.Offset.class) long offset,
            @Like(Event.class) JsonSlice input,

            @Doc("The message, which may be any JSON value.")
            Optional<JsonSlice> output,

            @Doc("Why the transform has failed.") Optional<String> error) {}

    List<Route> routes() {
        Access access = Access.of(this::namedStream, Scope.READ);
        UnaryOperator<RouteHandler> checked = handler ->
                StreamSelection.checkedBefore(handler, check, defaultStream, false, (body, transform) -> false);
        return List.of(
                API.post("/v1/filters/test", access)
                        .named("testFilter", """
                                Test a filter on the newest events. `transform` and `key_columns` only add warnings. \
                                The leader runs the test if there is one.""")
                        .body(TestFilterRequest.class)
                        .returns(200, TestedFilter.class, "What the filter selects.")
                        .fails(UNKNOWN_STREAM, ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(call -> testFilter(call.body()))
                        .around(checked)
                        .onLeaderIfAny(),
                API.post("/v1/transforms/test", access)
                        .named("testTransform", "Show stored events beside what a transform makes of them.")
                        .body(TestTransformRequest.class)
                        .returns(
                                200,
                                TestedTransform.class,
                                "The events that were found in about half a second, oldest first.")
                        .fails(UNKNOWN_STREAM, OFFSET_TRIMMED, ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(call -> testTransform(call.exchange(), call.body()))
                        .around(checked)
                        .onLeaderIfAny());
    }

    /** Returns the stream for the access rule, and none if the body is not well-formed. */
    private List<String> namedStream(Exchange exchange) {
        try {
            JsonNode body = exchange.request().json();
            return List.of(
                    body.hasNonNull("stream")
                            ? GroupNames.checkedStream(Scalars.text(body.get("stream"), "stream"))
                            : defaultStream.required());
        } catch (HttpFailure | Refused notWellFormed) {
            return List.of();
        }
    }

    private CompletableFuture<Reply<TestedFilter>> testFilter(TestFilterRequest request) {
        StreamSelection selection = request.selection();
        String stream = selection.stream().orElseGet(defaultStream::required);
        GroupConfig config = new GroupConfig.Builder()
                .filter(selection.events())
                .mode(request.mode())
                .keyColumns(request.keyColumns().stored(Set.of()))
                .build();
        GroupFilter compiled = FilterMembers.compiled(config);
        return readers.readEvents(() -> {
            FilterTrial.Result result = runs.run(stream, compiled, request.last());
            List<FilterMatch> matches = result.shown().stream()
                    .map(shown -> new FilterMatch(
                            shown.event().offset(),
                            shown.filterError(),
                            JsonSlice.of(request.preview().of(shown.event().json()))))
                    .toList();
            return Reply.ok(new TestedFilter(
                    stream,
                    result.from(),
                    result.to(),
                    result.complete(),
                    result.matched(),
                    result.notMatched(),
                    result.failed(),
                    Warnings.of(check.warnings(config, selection.shown(), Map.of(), stream)),
                    matches));
        });
    }

    private CompletableFuture<Reply<TestedTransform>> testTransform(Exchange exchange, TestTransformRequest request) {
        StreamSelection selection = request.selection();
        String stream = selection.stream().orElseGet(defaultStream::required);
        GroupFilter filter = FilterMembers.compiled(selection.events());
        return readers.search(timeOver -> {
            EventRenderer renderer = search.renderer(stream, selection.shown());
            EventSearch.Wanted wanted = new EventSearch.Wanted(
                    EventApi.selector(exchange, Optional.of(filter), ReaderTransform.NONE),
                    request.limit(),
                    (input, stored) ->
                            Pieces.joined(RecordWriter.pieces(result(input, stored, renderer, request.preview()))));
            EventSearch.Page page = request.offset()
                    .map(offset -> search.oldestFirst(
                            stream, new StartPosition.AtOffset(offset), new StartPosition.Latest(), wanted, timeOver))
                    .orElseGet(() -> reversed(search.newestFirst(
                            stream, new StartPosition.Latest(), new StartPosition.Latest(), wanted, timeOver)));
            Warnings warnings = Warnings.of(check.warnings(selection.events(), selection.shown(), stream));
            return Reply.ok(new TestedTransform(
                    page.events().stream()
                            .map(found -> JsonSlice.of(found.json()))
                            .toList(),
                    stream,
                    Scan.of(page.scanned()),
                    warnings.warnings(),
                    warnings.needsFullIdentity()));
        });
    }

    private static EventSearch.Page reversed(EventSearch.Page page) {
        List<EventSearch.Found> events = new ArrayList<>(page.events());
        Collections.reverse(events);
        return new EventSearch.Page(events, page.scanned());
    }

    private static TransformResult result(
            RenderedEvent input, GroupEvent stored, EventRenderer renderer, EventPreview preview) {
        JsonSlice shown = JsonSlice.of(preview.ofMessage(input));
        try {
            return new TransformResult(
                    input.offset(), shown, preview.ifRendered(renderer.render(stored)), Optional.empty());
        } catch (TransformFailed failed) {
            return new TransformResult(input.offset(), shown, Optional.empty(), Optional.of(failed.reason()));
        }
    }
}
