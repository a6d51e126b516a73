package dev.penstock.broker.features.sources.api;

import static dev.penstock.broker.features.sources.api.SourceRequests.API;
import static dev.penstock.broker.features.sources.api.SourceRequests.FOR_DATABASE;
import static dev.penstock.broker.features.sources.api.SourceRequests.command;
import static dev.penstock.broker.features.sources.api.SourceRequests.ofSource;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, pauses and removes sources. A response has the source as it is afterwards, without its password. Thread-safe. */
final class SourceChanges {

    record AddSourceRequest(
            @As(SourceRequests.Name.class) String name,
            @JsonUnwrapped SourceRequests.Connection connection) {}

    record UpdateSourceRequest(
            @Doc(SourceRequests.URL) @Default("") String url,
            @JsonUnwrapped SourceRequests.Details details,
            @JsonUnwrapped @As(ChangedSettings.class) SettingValues settings) {}

    record Removal(
            @As(SourceRequests.Name.class) String source,

            @Doc("Also drop slot and publication, unless somebody else may use them.") @Default("false")
            boolean drop) {}

    record RemovedSource(
            String stream,
            String slot,
            boolean slotDropped,
            String publication,
            boolean publicationDropped,

            @Doc("What stays in the database and why, one line each.") @Nullable
            String detail) {}

    record ForgetTableRequest(
            @Doc("`schema.table`, or a table in `public`.") String table) {}

    record ForgottenTable(
            String table,

            @Doc("False if the publication never covered it.")
            boolean wasKnown) {}

    record ResumedCluster(boolean wasPaused) {}

    static final class ChangedSettings extends SettingMembers.Given {
        ChangedSettings() {
            super(CaptureSettings.ALL, true);
        }
    }

    private final SourceService service;
    private final SourceApi sources;
    private final FilterCheck filters;

    SourceChanges(SourceService service, SourceApi sources, FilterCheck filters) {
        this.filters = filters;
        this.service = service;
        this.sources = sources;
    }

    List<Route> routes() {
        return List.of(
                API.post("/v1/sources", Access.admin())
                        .named("addSource", """
                                Add a source, whose changes go into a stream with the same name. A database that cannot be read is not \
                                added. If the source exists already, what the request names is changed, and the rest stays. Database, slot \
                                and publication have to stay the same once it was reached.""")
                        .body(AddSourceRequest.class)
                        .returns(200, Source.class, "The source exists already. Its new settings are used.")
                        .returns(201, Source.class, "The source was added, and is read from now on.")
                        .fails(ErrorCode.SOURCE_CONFLICT, ErrorCode.MASTER_KEY)
                        .handle(call -> add(call.body()))
                        .onLeader(Repeat.SAFE)
                        .waiting(FOR_DATABASE),
                ofSource("PATCH", "", Access.admin())
                        .named("updateSource", """
                                Change an added source. What is not named stays. The database is checked first. The source connects again, \
                                and continues at its position.""")
                        .body(UpdateSourceRequest.class)
                        .returns(200, Source.class, "The source after the change.")
                        .fails(ErrorCode.SOURCE_CONFLICT, ErrorCode.MASTER_KEY)
                        .handle(call -> update(call.parameters().source(), call.body()))
                        .onLeader(Repeat.SAFE)
                        .waiting(FOR_DATABASE),
                // A repetition after it was applied would respond that the source does not exist.
                ofSource("DELETE", "", Access.admin())
                        .named("removeSource", """
                                Remove an added source. Its stream stays, and so does its slot unless `drop` is set. If it is added again, \
                                it continues where it stopped. If its slot is gone by then, a gap is recorded.""")
                        .parameters(Removal.class)
                        .returns(200, RemovedSource.class, "The source was removed.")
                        .fails(ErrorCode.SOURCE_CONFLICT)
                        .handle(call -> remove(call.parameters()))
                        .onLeader(Repeat.NEVER)
                        .waiting(FOR_DATABASE));
    }

    List<Route> commands() {
        Route forget = command("forget")
                .named("forgetTable", """
                        Stop storing a table, or stop reporting one that has left the publication on purpose. It is refused \
                        while a consumer names a table that is stored.""")
                .body(ForgetTableRequest.class)
                .returns(200, ForgottenTable.class, "The table is neither stored nor reported until it is added again.")
                .fails(ErrorCode.SOURCE_CONFLICT, ErrorCode.SOURCE_UNAVAILABLE)
                .handle(call -> forget(call.parameters().source(), call.body()))
                .onLeader(Repeat.SAFE)
                .waiting(FOR_DATABASE);
        Stream<Route> routes = Stream.of(
                command("pause")
                        .named("pauseSource", "Pause a source. Its slot keeps the WAL, up to `max_slot_wal_keep_size`.")
                        .ignoringBody()
                        .returns(200, Source.class, "The source is paused.")
                        .handle(call -> pause(call.parameters().source(), true)),
                command("resume")
                        .named("resumeSource", "Resume a paused source where it stopped.")
                        .ignoringBody()
                        .returns(200, Source.class, "The source is read again.")
                        .handle(call -> pause(call.parameters().source(), false)),
                command("take-slot")
                        .named("takeSlot", "Let a new or restored source read a slot that another cluster has used.")
                        .ignoringBody()
                        .returns(200, Source.class, "The source takes the slot, unless another cluster is reading it.")
                        .handle(call -> takeSlot(call.parameters().source())),
                Api.NODE
                        .post("/v1/cluster/resume", Access.admin())
                        .named("resumeCluster", "Resume a cluster that was restored from a backup.")
                        .ignoringBody()
                        .returns(200, ResumedCluster.class, "Sources, destinations and scheduled backups run.")
                        .handle(call -> service.resumeCluster().thenApply(was -> Reply.ok(new ResumedCluster(was)))));
        return Stream.concat(routes.map(route -> route.onLeader(Repeat.SAFE)), Stream.of(forget))
                .toList();
    }

    private CompletableFuture<Reply<Source>> add(AddSourceRequest request) {
        return service.add(request.connection().toSource(request.name()))
                .thenCompose(added -> show(request.name(), added));
    }

    private CompletableFuture<Reply<Source>> update(String name, UpdateSourceRequest request) {
        return service.update(request.details().toSource(name, request.url(), request.settings()))
                .thenCompose(added -> show(name, added));
    }

    private CompletableFuture<Reply<Source>> show(String name, SourceService.Added added) {
        return sources.describe(name, added.warnings())
                .thenApply(
                        source -> Reply.of(added.existed() ? 200 : 201, source).withLogIndex(added.logIndex()));
    }

    private CompletableFuture<Reply<Source>> pause(String name, boolean paused) {
        return service.pause(name, paused)
                .thenCompose(index -> sources.show(name).thenApply(reply -> reply.withLogIndex(index)));
    }

    private CompletableFuture<Reply<Source>> takeSlot(String name) {
        return service.takeSlot(name).thenCompose(granted -> sources.show(name));
    }

    private CompletableFuture<Reply<ForgottenTable>> forget(String name, ForgetTableRequest request) {
        TableName table = BackfillApi.checkedTable(request.table());
        return service.tables()
                .forget(name, table, tables -> filters.consumersNaming(name, tables))
                .thenApply(done ->
                        Reply.ok(new ForgottenTable(table.text(), done.known())).withLogIndex(done.logIndex()));
    }

    private CompletableFuture<Reply<RemovedSource>> remove(Removal wanted) {
        return service.remove(wanted.source(), wanted.drop())
                .thenApply(done -> Reply.ok(new RemovedSource(
                                wanted.source(),
                                done.slot(),
                                done.slotDropped(),
                                done.publication(),
                                done.publicationDropped(),
                                done.detail().isEmpty() ? null : done.detail()))
                        .withLogIndex(done.logIndex()));
    }
}
