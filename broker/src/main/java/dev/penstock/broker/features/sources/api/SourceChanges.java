package dev.penstock.broker.features.sources.api;

import dev.penstock.broker.engine.settings.AddedSourceSettings;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds, pauses and removes sources. A response has the source as it is afterwards, without its password. Thread-safe. */
public final class SourceChanges {

    public static final int MAX_TABLES = 1_000;

    private final SourceService service;
    private final SourceApi sources;

    SourceChanges(SourceService service, SourceApi sources) {
        this.service = service;
        this.sources = sources;
    }

    /** {@code POST /v1/sources}: 201, or 200 if the source existed and was changed. */
    CompletableFuture<Response> add(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        NewSource source = described(members.requiredText("name"), members);
        members.end();
        return service.add(source).thenCompose(added -> show(source, added));
    }

    /** {@code PATCH /v1/sources/{source}}: what is not named stays. */
    CompletableFuture<Response> update(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        NewSource change =
                described(BackfillApi.source(exchange), members.text("url").orElse(""), members);
        members.end();
        return service.update(change).thenCompose(added -> show(change, added));
    }

    private CompletableFuture<Response> show(NewSource source, SourceService.Added added) {
        return sources.show(source.name(), added.existed() ? 200 : 201, added.warnings())
                .thenApply(response -> response.withLogIndex(added.logIndex()));
    }

    public static NewSource described(String name, JsonMembers members) {
        return described(name, members.requiredText("url"), members);
    }

    private static NewSource described(String name, String url, JsonMembers members) {
        return new NewSource(
                GroupNames.checked(name, "source"),
                url,
                members.text("slot"),
                members.text("publication"),
                members.texts("tables", MAX_TABLES),
                SettingValues.read(AddedSourceSettings.ALL, members),
                members.text("password"),
                members.text("password_file"));
    }

    /** {@code POST /v1/sources/{source}/pause} and {@code resume}. */
    CompletableFuture<Response> pause(Exchange exchange, boolean paused) {
        exchange.request().onlyQuery();
        String name = BackfillApi.source(exchange);
        return service.pause(name, paused)
                .thenCompose(index ->
                        sources.show(name, 200, List.of()).thenApply(response -> response.withLogIndex(index)));
    }

    /** {@code POST /v1/sources/{source}/take-slot}. */
    CompletableFuture<Response> takeSlot(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = BackfillApi.source(exchange);
        return service.takeSlot(name).thenCompose(granted -> sources.show(name, 200, List.of()));
    }

    /** {@code POST /v1/cluster/resume}. */
    CompletableFuture<Response> resumeCluster(Exchange exchange) {
        exchange.request().onlyQuery();
        return service.resumeCluster()
                .thenApply(wasPaused -> Response.of(200, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeBooleanField("was_paused", wasPaused);
                    out.writeEndObject();
                })));
    }

    /** {@code POST /v1/sources/{source}/forget}: a table that is not in the publication any more, on purpose. */
    CompletableFuture<Response> forget(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        TableName table = BackfillApi.checkedTable(members.requiredText("table"));
        members.end();
        return service.forget(BackfillApi.source(exchange), table)
                .thenApply(forgotten -> Response.of(200, Response.JSON, Json.bytes(out -> {
                            out.writeStartObject();
                            out.writeStringField("table", table.text());
                            out.writeBooleanField("was_known", forgotten.known());
                            out.writeEndObject();
                        }))
                        .withLogIndex(forgotten.logIndex()));
    }

    /** {@code DELETE /v1/sources/{source}?drop=true}. */
    CompletableFuture<Response> remove(Exchange exchange) {
        exchange.request().onlyQuery("drop");
        Optional<String> drop = exchange.request().query("drop");
        if (drop.isPresent() && !drop.get().matches("true|false")) {
            throw HttpFailure.invalid("expected true or false for 'drop'");
        }
        String name = BackfillApi.source(exchange);
        return service.remove(name, drop.equals(Optional.of("true")))
                .thenApply(removed -> Response.of(200, Response.JSON, Json.bytes(out -> {
                            out.writeStartObject();
                            out.writeStringField("stream", name);
                            out.writeStringField("slot", removed.slot());
                            out.writeBooleanField("slot_dropped", removed.slotDropped());
                            out.writeStringField("publication", removed.publication());
                            out.writeBooleanField("publication_dropped", removed.publicationDropped());
                            out.writeStringField("detail", removed.detail().isEmpty() ? null : removed.detail());
                            out.writeEndObject();
                        }))
                        .withLogIndex(removed.logIndex()));
    }
}
