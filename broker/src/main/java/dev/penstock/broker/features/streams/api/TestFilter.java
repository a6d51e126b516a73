package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.features.streams.FilterTrial;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** {@code POST /v1/filters/test}: what a filter would let through of the newest events, and its warnings. */
public final class TestFilter implements RouteHandler {

    private static final int DEFAULT_EVENTS = 1_000;
    private static final byte[] CLOSE = "]}".getBytes(StandardCharsets.US_ASCII);

    private final FilterRuns runs;
    private final FilterCheck check;
    private final ReaderPool readers;
    private final DefaultStream defaultStream;

    public TestFilter(FilterRuns runs, FilterCheck check, ReaderPool readers, DefaultStream defaultStream) {
        this.runs = runs;
        this.check = check;
        this.readers = readers;
        this.defaultStream = defaultStream;
    }

    /** The stream that is read, for the rule of the route; none if the body is not well-formed. */
    public List<String> stream(Exchange exchange) {
        try {
            return List.of(stream(JsonMembers.ofBody(exchange.request())));
        } catch (HttpFailure | Refused notWellFormed) {
            return List.of();
        }
    }

    private String stream(JsonMembers members) {
        return GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String stream = stream(members);
        EventFilter filter = FilterMembers.of(members);
        int last = (int) members.integer("last", 1, FilterTrial.MAX_EVENTS).orElse(DEFAULT_EVENTS);
        EventPreview preview =
                new EventPreview((int) members.integer("preview", EventPreview.MIN_BYTES, EventPreview.MAX_BYTES)
                        .orElse(EventPreview.NONE.maxBytes()));
        boolean rows = members.word("mode", "changes", "rows").equals(Optional.of("rows"));
        GroupConfig config = new GroupConfig.Builder()
                .filter(filter)
                .mode(rows ? GroupConfig.Mode.ROWS : GroupConfig.Mode.CHANGES)
                .keyColumns(CreateGroup.keyColumns(members, Set.of()))
                .build();
        Transform transform = TransformMembers.of(members);
        members.end();
        GroupFilter compiled = FilterMembers.compiled(config);
        return readers.readEvents(() -> render(
                stream,
                runs.run(stream, compiled, last),
                check.warnings(config, transform, Map.of(), stream),
                preview));
    }

    private static Response render(
            String stream, FilterTrial.Result result, List<Warning> warnings, EventPreview preview) {
        List<byte[]> body = new ArrayList<>(2 + 2 * result.shown().size());
        StringBuilder text = new StringBuilder("{\"stream\":").append(Json.text(stream));
        text.append(",\"from\":\"").append(Offsets.format(result.from()));
        text.append("\",\"to\":\"").append(Offsets.format(result.to()));
        text.append("\",\"complete\":").append(result.complete());
        text.append(",\"matched\":").append(result.matched());
        text.append(",\"not_matched\":").append(result.notMatched());
        text.append(",\"failed\":").append(result.failed());
        text.append(member("warnings", Warning.texts(warnings)));
        text.append(member("needs_full_identity", Warning.tables(warnings)));
        text.append(",\"matches\":[");
        String between = "";
        for (FilterTrial.Shown shown : result.shown()) {
            text.append(between);
            text.append("{\"offset\":\"")
                    .append(Offsets.format(shown.event().offset()))
                    .append('"');
            shown.filterError()
                    .ifPresent(error -> text.append(",\"filter_error\":").append(Json.text(error)));
            text.append(",\"event\":");
            body.add(text.toString().getBytes(StandardCharsets.UTF_8));
            body.add(preview.of(shown.event().json()));
            text.setLength(0);
            text.append('}');
            between = ",";
        }
        body.add(text.toString().getBytes(StandardCharsets.UTF_8));
        body.add(CLOSE);
        return Response.of(200, Response.JSON, body);
    }

    private static String member(String name, List<String> texts) {
        return texts.isEmpty()
                ? ""
                : texts.stream().map(Json::text).collect(Collectors.joining(",", ",\"" + name + "\":[", "]"));
    }
}
