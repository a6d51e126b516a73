package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.model.GroupState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Handles the requests about sinks. Thread-safe. */
final class SinkApi {

    /** The backfills that a request has asked for, and the other groups that get their rows. */
    private record Backfills(List<Long> ids, BackfillRecipients others) {}

    private final GroupService groups;
    private final BackfillService backfills;
    private final SinkService service;
    private final StoredSinks sinks;
    private final ReaderPool readers;
    private final SinkMembers members;

    SinkApi(
            GroupService groups,
            BackfillService backfills,
            SinkService service,
            StoredSinks sinks,
            ReaderPool readers,
            DefaultStream defaultStream) {
        this.groups = groups;
        this.backfills = backfills;
        this.service = service;
        this.sinks = sinks;
        this.readers = readers;
        this.members = new SinkMembers(service.destinations(), defaultStream);
    }

    /** {@code GET /v1/sink-types}. */
    CompletableFuture<Response> types(Exchange exchange) {
        exchange.request().onlyQuery();
        return CompletableFuture.completedFuture(
                SinkResponses.types(service.destinations().types()));
    }

    /** {@code POST /v1/sinks}: 201 for a new sink, 200 for the same again. */
    CompletableFuture<Response> create(Exchange exchange) {
        exchange.request().onlyQuery();
        SinkMembers.Creation request = members.creation(exchange.request().json(), Optional.empty());
        SinkService.Wanted sink = request.sink();
        CreateGroup.checkDeadLetterGroup(groups, sink.name(), sink.group().deadLetterGroup());
        if (request.backfill() == GroupBackfill.Wanted.NONE) {
            return service.create(sink, request.start()).thenCompose(created -> created(created, Optional.empty()));
        }
        List<String> tables =
                GroupBackfill.tables(backfills, sink.stream(), sink.group().filter(), "sink");
        GroupBackfill backfill = new GroupBackfill(
                backfills, sink.name(), sink.stream(), tables, request.backfill() == GroupBackfill.Wanted.EXCLUSIVE);
        // A repeated request begins the backfills that the first one did not come to.
        return backfill.others(readers)
                .thenCompose(others -> service.create(sink, request.start())
                        .thenCompose(created -> backfill.start(
                                        created.existed() ? created.group().createdWallMillis() : Long.MAX_VALUE)
                                .thenCompose(ids -> created(created, Optional.of(new Backfills(ids, others))))));
    }

    private CompletableFuture<Response> created(GroupWriter.Created created, Optional<Backfills> begun) {
        String name = created.group().name();
        return shown(created.existed() ? 200 : 201, name, created.logIndex(), begun)
                .thenApply(response -> response.with("Location", "/v1/sinks/" + name));
    }

    /** {@code GET /v1/sinks}. */
    CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(() -> {
            List<GroupDescription> all = groups.catalog()
                    .describe(sinks.all().stream().map(GroupState::id).collect(Collectors.toSet()));
            return Response.of(200, Response.JSON, Json.bytes(out -> {
                out.writeStartObject();
                out.writeArrayFieldStart("sinks");
                for (GroupDescription sink : all) {
                    out.writeStartObject();
                    write(out, sink);
                    out.writeEndObject();
                }
                out.writeEndArray();
                out.writeEndObject();
            }));
        });
    }

    /** {@code GET /v1/sinks/{sink}}. */
    CompletableFuture<Response> show(Exchange exchange) {
        return shown(name(exchange), -1);
    }

    /** {@code PATCH /v1/sinks/{sink}}: the settings named. */
    CompletableFuture<Response> update(Exchange exchange) {
        String name = name(exchange);
        SinkService.Change change = members.change(exchange.request().json(), service.named(name));
        change.group().deadLetterGroup().ifPresent(target -> CreateGroup.checkDeadLetterGroup(groups, name, target));
        return service.update(name, change).thenCompose(index -> shown(name, index));
    }

    /** {@code DELETE /v1/sinks/{sink}}: 204, with the group. */
    CompletableFuture<Response> delete(Exchange exchange) {
        return service.delete(name(exchange)).thenApply(Response.empty(204)::withLogIndex);
    }

    /** {@code POST /v1/sinks/{sink}/pause} and {@code …/resume}. */
    CompletableFuture<Response> pause(Exchange exchange, boolean paused) {
        String name = name(exchange);
        JsonMembers.ofBody(exchange.request()).end();
        return service.pause(name, paused).thenCompose(index -> shown(name, index));
    }

    /** {@code POST /v1/sinks/{sink}/accept-gap}: ends the alert {@code sink_gap}. */
    CompletableFuture<Response> acceptGap(Exchange exchange) {
        String name = name(exchange);
        JsonMembers.ofBody(exchange.request()).end();
        return service.acceptGap(name).thenCompose(index -> shown(name, index));
    }

    /** {@code POST /v1/sinks/{sink}/test}, with changes that are not saved. */
    CompletableFuture<Response> test(Exchange exchange) {
        GroupState sink = service.named(name(exchange));
        SinkService.Change change = members.change(exchange.request().json(), sink);
        return readers.read(() -> groups.describe(sink.name()).stream())
                .thenCompose(stream -> backfills
                        .filterCheck()
                        .fresh(stream)
                        .thenComposeAsync(
                                published -> service.test(sink, change, stream, published), exchange.executor()))
                .thenApply(SinkResponses::tested);
    }

    /** {@code POST /v1/sinks/test}: the same for a sink that is not saved. */
    CompletableFuture<Response> testUnsaved(Exchange exchange) {
        exchange.request().onlyQuery();
        SinkService.Wanted sink =
                members.creation(exchange.request().json(), Optional.of("test")).sink();
        return backfills
                .filterCheck()
                .fresh(sink.stream())
                .thenComposeAsync(published -> service.test(sink, published), exchange.executor())
                .thenApply(SinkResponses::tested);
    }

    private static String name(Exchange exchange) {
        exchange.request().onlyQuery();
        return GroupNames.checkedGroup(exchange.parameter("sink"));
    }

    private CompletableFuture<Response> shown(String name, long logIndex) {
        return shown(200, name, logIndex, Optional.empty());
    }

    private CompletableFuture<Response> shown(int status, String name, long logIndex, Optional<Backfills> begun) {
        return readers.read(() -> {
            GroupDescription sink = groups.describe(service.named(name).name());
            return GroupResponses.json(status, Math.max(logIndex, sink.logIndex()), out -> {
                out.writeStartObject();
                write(out, sink);
                if (begun.isPresent()) {
                    out.writeObjectField("backfills", begun.get().ids);
                    out.writeObjectField("backfill_recipients", begun.get().others);
                }
                out.writeEndObject();
            });
        });
    }

    private void write(JsonGenerator out, GroupDescription sink) throws IOException {
        SinkResponses.write(
                out, sink, sinks.status(sink.group()), service.destinations().types(), backfills.filterCheck());
    }
}
