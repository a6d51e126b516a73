package dev.penstock.broker.features.sources.api;

import static dev.penstock.broker.features.sources.api.SourceRequests.command;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.OldValuesCost;
import dev.penstock.broker.features.sources.OldValuesService;
import dev.penstock.broker.features.sources.api.SourceRequests.SourcePath;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.replicator.postgres.publication.WalEstimate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The route that gives tables their old values. The leader responds, because it is the node that connects to sources. Thread-safe. */
final class OldValuesApi {

    private static final String COST_OF_REMOVAL =
            "Later updates and deletes have only the old values of the primary key. The change locks each table for a moment.";

    record SetFullIdentityRequest(
            @JsonUnwrapped DoctorApi.AddTablesRequest of,

            @Doc("Return the statements, and run none.") @Default("false")
            boolean dryRun,

            @Doc(
                    "Takes the tables out of the source's `old_values`, and gives them the default replica identity where that is safe.")
            @Default("false")
            boolean remove) {}

    @Doc("The WAL that REPLICA IDENTITY FULL adds for a table, by the statistics of Postgres.")
    record AddedWal(
            String table,

            @Doc("The average size of a row with its large values. It is missing if the table has no statistics.")
            Optional<Long> bytesPerChange,

            @Doc("It is missing too if Postgres has counted no updates or deletes.")
            Optional<Long> bytesPerDay) {

        static AddedWal of(WalEstimate table) {
            return new AddedWal(
                    table.table(),
                    table.bytesPerChange().stream().boxed().findFirst(),
                    table.bytesPerDay().stream().boxed().findFirst());
        }
    }

    record FullIdentity(
            @Doc("There are none if all tables had that identity.")
            List<String> statements,

            @Doc("False after a dry run.") boolean applied,

            @Doc("Sentences for people, with the estimates.")
            String cost,

            List<AddedWal> estimates,

            @Doc("True if the source's role may not run the statements, so that they need the owner of the tables.")
            boolean needsOwner) {}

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
                        all old values, for which Postgres writes the whole old row to the WAL. The source adds them to its \
                        `old_values`, and so does the same for their later partitions.""")
                .body(SetFullIdentityRequest.class)
                .returns(200, FullIdentity.class, "The statements and their cost.")
                .fails(ErrorCode.RISK_NOT_ACCEPTED)
                .handle(this::setFullIdentity)
                .onLeader(Repeat.SAFE)
                .waiting(exchange -> DoctorApi.EXAMINATION_MILLIS));
    }

    private CompletableFuture<Reply<FullIdentity>> setFullIdentity(Call<SourcePath, SetFullIdentityRequest> call) {
        String source = call.parameters().source();
        SetFullIdentityRequest body = call.body();
        OldValuesService.Request request = new OldValuesService.Request(
                source, body.of().tables(), body.of().as().map(DoctorApi.OtherRole::account), body.dryRun());
        CompletableFuture<IdentityChange> done = body.remove()
                ? oldValues.remove(
                        request,
                        filters.publication(source).identities().renamed(),
                        tables -> checkReaders(source, tables))
                : oldValues.add(request);
        return done
                // The warnings that asked for it end with the response, or later if Postgres is slow. The change is
                // made either way.
                .thenCompose(change -> filters.refresh(
                                source, new Object(), call.exchange().waitForLook())
                        .handle((refreshed, late) -> change))
                .thenApplyAsync(
                        change -> Reply.ok(response(change, body)),
                        call.exchange().executor());
    }

    private void checkReaders(String source, List<String> tables) {
        List<Hazard> readers = filters.ofLostOldValues(source, tables);
        if (!readers.isEmpty()) {
            throw Refused.of(readers, "Nothing was changed.");
        }
    }

    private FullIdentity response(IdentityChange change, SetFullIdentityRequest request) {
        String kept = change.kept().stream().map(why -> " " + why + ".").collect(Collectors.joining());
        return new FullIdentity(
                change.all().statements(),
                !request.dryRun(),
                request.remove()
                        ? ((change.all().statements().isEmpty() ? "" : COST_OF_REMOVAL) + kept).strip()
                        : OldValuesCost.of(change.estimates())
                                + (oldValues.canStore() ? "" : " " + OldValuesCost.NOT_REMEMBERED),
                change.estimates().stream().map(AddedWal::of).toList(),
                change.all().needsOwner());
    }
}
