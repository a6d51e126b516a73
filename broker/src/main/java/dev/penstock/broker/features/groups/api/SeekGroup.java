package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.base.ports.GroupCommandExecutor;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.groups.GroupSeeks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.inspect.SeekPreview;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.StartPosition;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** {@code POST /v1/groups/{group}/seek}. */
public final class SeekGroup implements RouteHandler {

    private final GroupService groups;
    private final EventSearch search;
    private final ReaderPool readers;

    public SeekGroup(GroupService groups, EventSearch search, ReaderPool readers) {
        this.groups = groups;
        this.search = search;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String group = GroupNames.ofGroup(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        StartPosition to = members.any("to")
                .map(node -> StartPositions.parse(node, "to"))
                .orElseThrow(() -> HttpFailure.invalid("the member 'to' is missing"));
        boolean dryRun = members.flag("dry_run", false);
        members.end();
        CompletableFuture<GroupSeeks.SeekResult> sought = groups.seek(group, to, dryRun);
        return dryRun
                ? sought.thenCompose(result -> readers.search(
                        timeOver -> response(result, Optional.of(preview(group, result.to(), timeOver)))))
                : sought.thenApply(result -> response(result, Optional.empty()));
    }

    private SeekPreview preview(String group, long to, BooleanSupplier timeOver) {
        try (StreamScan scan = search.scanForGroup(group, timeOver)) {
            return SeekPreview.of(
                    scan,
                    GroupCommandExecutor.named(scan.view(), group),
                    scan.stream().stored(to));
        }
    }

    private static Response response(GroupSeeks.SeekResult result, Optional<SeekPreview> preview) {
        return GroupResponses.json(200, result.logIndex(), out -> {
            out.writeStartObject();
            out.writeStringField("from", Offsets.format(result.from()));
            out.writeStringField("to", Offsets.format(result.to()));
            if (result.moved() != result.to() - result.from()) {
                out.writeNumberField("moved", result.moved());
            }
            out.writeNumberField("events", result.events());
            if (preview.isPresent()) {
                out.writeObjectFieldStart("matching");
                out.writeNumberField("events", preview.get().events());
                out.writeNumberField("again", preview.get().again());
                out.writeNumberField("skipped", preview.get().skipped());
                out.writeBooleanField("exact", preview.get().exact());
                out.writeEndObject();
            }
            out.writeEndObject();
        });
    }
}
