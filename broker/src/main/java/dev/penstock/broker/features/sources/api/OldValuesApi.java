package dev.penstock.broker.features.sources.api;

import java.util.concurrent.CompletableFuture;
import java.util.List;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.features.sources.api.SourceRequests.SourcePath;
import dev.penstock.broker.features.sources.OldValuesService;
import dev.penstock.broker.features.sources.FilterCheck;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import static dev.penstock.broker.features.sources.api.SourceRequests.command;
/** The route that gives tables their old values. The leader responds, because it is the node that connects to sources. Thread-safe. */
final class OldValuesApi {

    private static final String COST_OF_FULL_IDENTITY =
            "Postgres then writes the whole old row to the WAL for each update and delete, which costs most with wide rows. The statement locks the table for a moment. Earlier events stay without their old values.";

    record SetFullIdentityRequest(
            @JsonUnwrapped DoctorApi.AddTablesRequest of,

            @Doc("Return the statements, and run none.") @Default("false")
            boolean dryRun) {}

    record FullIdentity(
            @Doc("There are none if all tables had that identity.")
            List<String> statements,

            @Doc("False after a dry run.") boolean applied,
            @Doc("Sentences for people.") String cost) {}

    private final OldValuesService oldValues;
    private final FilterCheck filters;

    OldValuesApi(OldValuesService oldValues, FilterCheck filters) {
        this.oldValues = oldValues;
        this.filters = filters;
    }

    List<Route> routes() {
        return List.of(command("replica-identity")
                .named("setFullIdentity", """
                        Give tables and their partitions REPLICA IDENTITY FULL, all or none. Their updates and deletes then have \
                        all old values, for which Postgres writes the whole old row to the WAL.""")
                .body(SetFullIdentityRequest.class)
                .returns(200, FullIdentity.class, "The statements and their cost.")
                .handle(this::setFullIdentity)
                .onLeader(Repeat.SAFE)
                .waiting(exchange -> DoctorApi.EXAMINATION_MILLIS));
    }

    private CompletableFuture<Reply<FullIdentity>> setFullIdentity(Call<SourcePath, SetFullIdentityRequest> call) {
        String source = call.parameters().source();
        DoctorApi.AddTablesRequest request = call.body().of();
        boolean dryRun = call.body().dryRun();
        return oldValues.add(source, request.tables(), request.as().map(DoctorApi.OtherRole::account), dryRun)
                // The warnings that asked for it end with the response, or later if Postgres is slow. The change is
                // made either way.
                .thenCompose(statements -> filters.refresh(source, new Object(), call.exchange().waitForLook())
                        .handle((refreshed, late) -> statements))
                .thenApplyAsync(
                        statements -> Reply.ok(new FullIdentity(statements, !dryRun, COST_OF_FULL_IDENTITY)),
                        call.exchange().executor());
    }
}
