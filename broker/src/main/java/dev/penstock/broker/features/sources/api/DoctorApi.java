package dev.penstock.broker.features.sources.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.SourceDoctor;
import dev.penstock.broker.features.sources.SourceDoctor.Account;
import dev.penstock.broker.features.sources.SourceDoctor.Existing;
import dev.penstock.broker.features.sources.SourceDoctor.Target;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * The doctor and the tables of a database: of the source in the path, or else of the one that the body describes. The
 * leader responds, because it is the node that connects to sources. Thread-safe.
 */
final class DoctorApi {

    /** Two examinations and the statements between them, with a database that responds slowly. */
    private static final long EXAMINATION_MILLIS = 60_000;

    /** A fix may have a statement for each table, and one for each schema. */
    private static final int MAX_STATEMENTS = 3 * SourceChanges.MAX_TABLES;

    private static final String COST_OF_FULL_IDENTITY =
            "Postgres then writes the whole old row to the WAL for each update and delete, which costs most with wide rows. The statement locks the table for a moment. Earlier events stay without their old values.";

    private final SourceDoctor doctor;
    private final FilterCheck filters;

    DoctorApi(SourceDoctor doctor, FilterCheck filters) {
        this.filters = filters;
        this.doctor = doctor;
    }

    List<Route> routes() {
        return List.of(
                route(
                        "POST",
                        "/v1/databases/check",
                        Access.admin(),
                        Repeat.SAFE,
                        exchange -> check(exchange, DoctorApi::planned)),
                // A repetition after it was applied would respond that there is no such fix.
                route(
                        "POST",
                        "/v1/databases/fix",
                        Access.admin(),
                        Repeat.NEVER,
                        exchange -> fix(exchange, DoctorApi::planned)),
                route("POST", "/v1/databases/tables", Access.admin(), Repeat.SAFE, this::tablesOfDatabase),
                route(
                        "POST",
                        "/v1/sources/{source}/check",
                        Access.admin(),
                        Repeat.SAFE,
                        exchange -> check(exchange, DoctorApi::existing)),
                route(
                        "POST",
                        "/v1/sources/{source}/fix",
                        Access.admin(),
                        Repeat.NEVER,
                        exchange -> fix(exchange, DoctorApi::existing)),
                route("GET", "/v1/sources/{source}/tables", Access.admin().orView(), Repeat.SAFE, this::tablesOfSource),
                route("POST", "/v1/sources/{source}/tables", Access.admin(), Repeat.SAFE, this::publish),
                route(
                        "POST",
                        "/v1/sources/{source}/replica-identity",
                        Access.admin(),
                        Repeat.SAFE,
                        this::setFullIdentity));
    }

    private static Route route(String method, String path, Access access, Repeat repeat, RouteHandler handler) {
        return Route.of(method, path, access, new ProblemForm(), handler)
                .onLeader(repeat)
                .waiting(exchange -> EXAMINATION_MILLIS);
    }

    private CompletableFuture<Response> check(Exchange exchange, BiFunction<Exchange, JsonMembers, Target> named) {
        JsonMembers members = members(exchange);
        Target target = named.apply(exchange, members);
        members.end();
        return doctor.check(target).thenApply(DoctorApi::report);
    }

    private CompletableFuture<Response> fix(Exchange exchange, BiFunction<Exchange, JsonMembers, Target> named) {
        JsonMembers members = members(exchange);
        Target target = named.apply(exchange, members);
        Optional<List<String>> statements =
                members.any("statements").map(given -> members.texts("statements", MAX_STATEMENTS));
        Optional<Account> as = account(members);
        members.end();
        return doctor.fix(target, statements, as).thenApply(DoctorApi::report);
    }

    private CompletableFuture<Response> tablesOfDatabase(Exchange exchange) {
        JsonMembers members = members(exchange);
        Target target = planned(exchange, members);
        members.end();
        return tables(target);
    }

    private CompletableFuture<Response> tablesOfSource(Exchange exchange) {
        exchange.request().onlyQuery();
        return tables(new Existing(BackfillApi.source(exchange), List.of()));
    }

    private CompletableFuture<Response> tables(Target target) {
        return doctor.tables(target).thenApply(list -> json(out -> DoctorJson.write(out, list)));
    }

    private CompletableFuture<Response> publish(Exchange exchange) {
        JsonMembers members = members(exchange);
        Existing target = existing(exchange, members);
        Optional<Account> as = account(members);
        members.end();
        return doctor.publish(withTables(target), as)
                .thenApply(applied -> json(out -> out.writeObject(Map.of("applied", applied))));
    }

    private CompletableFuture<Response> setFullIdentity(Exchange exchange) {
        JsonMembers members = members(exchange);
        Existing target = existing(exchange, members);
        Optional<Account> as = account(members);
        boolean dryRun = members.flag("dry_run", false);
        members.end();
        return doctor.setFullIdentity(withTables(target), as, dryRun)
                // The warnings that asked for it end with the response.
                .thenCompose(statements -> filters.refresh(target.source()).thenApply(refreshed -> statements))
                .thenApplyAsync(
                        statements -> json(out -> out.writeObject(
                                Map.of("statements", statements, "applied", !dryRun, "cost", COST_OF_FULL_IDENTITY))),
                        exchange.executor());
    }

    private static Existing withTables(Existing target) {
        if (target.tables().isEmpty()) {
            throw HttpFailure.invalid("expected at least one schema.table in 'tables'");
        }
        return target;
    }

    private static JsonMembers members(Exchange exchange) {
        exchange.request().onlyQuery();
        return JsonMembers.ofBody(exchange.request());
    }

    private static Target planned(Exchange exchange, JsonMembers members) {
        Optional<String> name = members.text("name");
        return new SourceDoctor.Planned(
                SourceChanges.described(name.orElse(DefaultStream.MAIN), members), name.isPresent());
    }

    private static Existing existing(Exchange exchange, JsonMembers members) {
        return new Existing(BackfillApi.source(exchange), members.texts("tables", SourceChanges.MAX_TABLES));
    }

    private static Optional<Account> account(JsonMembers members) {
        return members.object("as").map(as -> {
            Account account =
                    new Account(as.requiredText("user"), as.text("password").orElse(""));
            as.end();
            return account;
        });
    }

    private static Response report(SourceDoctor.Examined examined) {
        return json(out -> out.writeTree(DoctorJson.report(examined.source(), examined.report(), examined.fixes())));
    }

    private static Response json(Json.Writer body) {
        return Response.of(200, Response.JSON, Json.bytes(body));
    }
}
