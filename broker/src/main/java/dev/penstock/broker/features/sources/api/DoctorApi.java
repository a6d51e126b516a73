package dev.penstock.broker.features.sources.api;

import static dev.penstock.broker.features.sources.api.SourceRequests.API;
import static dev.penstock.broker.features.sources.api.SourceRequests.MAX_TABLES;
import static dev.penstock.broker.features.sources.api.SourceRequests.command;
import static dev.penstock.broker.features.sources.api.SourceRequests.ofSource;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.SourceDoctor;
import dev.penstock.broker.features.sources.SourceDoctor.Account;
import dev.penstock.broker.features.sources.SourceDoctor.Existing;
import dev.penstock.broker.features.sources.SourceDoctor.Target;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.api.SourceRequests.SourcePath;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The doctor and the tables of a database: of the source in the path, or else of the one that the body describes. The
 * leader responds, because it is the node that connects to sources. Thread-safe.
 */
final class DoctorApi {

    /** Two examinations and the statements between them, with a database that responds slowly. */
    static final long EXAMINATION_MILLIS = 60_000;

    /** A fix may have a statement for each table, and one for each schema. */
    private static final int MAX_STATEMENTS = 3 * MAX_TABLES;

    private static final String COST_OF_EXCLUSION =
            "The source drops the values before it stores a change, also those that it has not read yet and those under a later name of the column. Postgres still sends them, and earlier events keep theirs.";

    private static final String COST_OF_INCLUSION =
            "Every reader of the table then gets the values, unless its transform hides them. Earlier events stay without them, and a backfill brings those of the existing rows.";

    /** The limit of Postgres. */
    static final int MAX_COLUMNS = 1_600;

    record Database(
            @Doc("The name of the future source. The default is `main`.") @As(SourceRequests.Name.class)
            Optional<String> name,

            @JsonUnwrapped SourceRequests.Connection connection) {
        Target target() {
            return new SourceDoctor.Planned(connection.toSource(name.orElse(DefaultStream.MAIN)), name.isPresent());
        }
    }

    record CheckSourceRequest(
            @Doc("The tables that are to be published, each as `schema.table`.") @Default("") @Range(max = MAX_TABLES)
            List<String> tables) {
        Target target(SourcePath path) {
            return new Existing(path.source(), tables);
        }
    }

    @Doc("A role that runs the SQL in place of the source's, such as the owner of the tables. It is not stored.")
    record OtherRole(String user, @Default("") String password) {
        Account account() {
            return new Account(user, password);
        }
    }

    record Fixes(
            @Doc("Statements of fixes that are `runnable`. The default is those of all fixes that are `safe`.")
            @Range(max = MAX_STATEMENTS)
            Optional<List<String>> statements,

            Optional<OtherRole> as) {}

    record FixDatabaseRequest(
            @JsonUnwrapped Database database, @JsonUnwrapped Fixes fixes) {}

    record FixSourceRequest(
            @JsonUnwrapped CheckSourceRequest check,
            @JsonUnwrapped Fixes fixes) {}

    record AddTablesRequest(
            @Doc("Each is `schema.table`.") @Range(min = 1, max = MAX_TABLES)
            List<String> tables,

            Optional<OtherRole> as) {}

    record AddedTables(
            @Doc("The statements that were run. There are none if all tables were published.")
            List<String> applied) {}

    record ExcludeColumnsRequest(
            @Doc("As `schema.table`.") String table,
            @Range(min = 1, max = MAX_COLUMNS) List<String> columns,
            Optional<OtherRole> as,

            @Doc("Return the statements, and run none.") @Default("false")
            boolean dryRun) {}

    record IncludeColumnsRequest(@JsonUnwrapped ExcludeColumnsRequest of) {}

    record ExcludedColumns(
            @Doc("Always empty, because nothing changes in Postgres.")
            List<String> statements,

            @Doc("False after a dry run.") boolean applied,
            @Doc("Sentences for people.") String cost) {}

    record IncludedColumns(
            @Doc("There are none unless the publication has a list of the table's columns without them.")
            List<String> statements,

            @Doc("False after a dry run.") boolean applied,
            @Doc("Sentences for people.") String cost) {}

    private final SourceService sources;
    private final SourceDoctor doctor;
    private final FilterCheck filters;

    DoctorApi(SourceService sources, FilterCheck filters) {
        this.filters = filters;
        this.sources = sources;
        this.doctor = sources.doctor();
    }

    List<Route> routes() {
        return Stream.of(ofDatabases(), ofSources(), ofColumns())
                .flatMap(routes -> routes)
                .map(route -> route.waiting(exchange -> EXAMINATION_MILLIS))
                .toList();
    }

    private Stream<Route> ofDatabases() {
        return Stream.of(
                API.post("/v1/databases/check", Access.admin())
                        .named("checkDatabase", """
                                Run the doctor's checks on a database that is not added yet. With `name`, the check \
                                fails whenever `addSource` would refuse the same body.""")
                        .body(Database.class)
                        .returns(200, DoctorReport.class, "The findings. An unreachable database is one of them.")
                        .handle(call -> check(call.body().target()))
                        .onLeader(Repeat.SAFE),
                // A repetition after it was applied would respond that there is no such fix.
                API.post("/v1/databases/fix", Access.admin())
                        .named("fixDatabase", "Run the doctor's fixes in a database that is not added yet.")
                        .body(FixDatabaseRequest.class)
                        .returns(200, DoctorReport.class, "The findings after the fixes.")
                        .fails(ErrorCode.SOURCE_CONFLICT)
                        .handle(call ->
                                fix(call.body().database().target(), call.body().fixes()))
                        .onLeader(Repeat.NEVER),
                API.post("/v1/databases/tables", Access.admin())
                        .named("listTablesOfDatabase", "List the tables of a database that is not added yet.")
                        .body(Database.class)
                        .returns(200, DatabaseTables.class, "The tables with their columns.")
                        .handle(call -> tables(call.body().target()))
                        .onLeader(Repeat.SAFE));
    }

    private Stream<Route> ofSources() {
        return Stream.of(
                command("check")
                        .named("checkSource", "Run the doctor's checks on a source's database, without the dry run.")
                        .body(CheckSourceRequest.class)
                        .returns(200, DoctorReport.class, "The findings.")
                        .handle(call -> check(call.body().target(call.parameters())))
                        .onLeader(Repeat.SAFE),
                command("fix")
                        .named("fixSource", "Run the doctor's fixes in the database of a source.")
                        .body(FixSourceRequest.class)
                        .returns(200, DoctorReport.class, "The findings after the fixes.")
                        .handle(this::fixSource)
                        .onLeader(Repeat.NEVER),
                ofSource("GET", "/tables", Access.admin().orView())
                        .named("listTablesOfSource", "List the tables of a source's database, published or not.")
                        .returns(200, DatabaseTables.class, "The tables with their columns.")
                        .handle(call -> tables(new Existing(call.parameters().source(), List.of())))
                        .onLeader(Repeat.SAFE),
                command("tables")
                        .named("addTables", "Add tables to a source and to its publication, all or none.")
                        .body(AddTablesRequest.class)
                        .returns(200, AddedTables.class, "The tables are published. Existing rows need a backfill.")
                        .handle(call -> publish(call.parameters().source(), call.body()))
                        .onLeader(Repeat.SAFE));
    }

    private Stream<Route> ofColumns() {
        return Stream.of(
                command("exclude-columns")
                        .named(
                                "excludeColumns",
                                "Exclude columns from a source, so that it stores none of their values.")
                        .body(ExcludeColumnsRequest.class)
                        .returns(200, ExcludedColumns.class, "The effect.")
                        .fails(ErrorCode.RISK_NOT_ACCEPTED)
                        .handle(this::excludeColumns)
                        .onLeader(Repeat.SAFE),
                command("include-columns")
                        .named("includeColumns", "Store columns that the source or its publication leaves out.")
                        .body(IncludeColumnsRequest.class)
                        .returns(200, IncludedColumns.class, "The statements and their effect.")
                        .handle(call -> includeColumns(
                                call.parameters().source(), call.body().of()))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<DoctorReport>> check(Target target) {
        return doctor.check(target).thenApply(DoctorApi::report);
    }

    private CompletableFuture<Reply<DoctorReport>> fix(Target target, Fixes fixes) {
        return doctor.fix(target, fixes.statements(), fixes.as().map(OtherRole::account))
                .thenApply(DoctorApi::report);
    }

    /** The source names the tables that a fix is to publish. */
    private CompletableFuture<Reply<DoctorReport>> fixSource(Call<SourcePath, FixSourceRequest> call) {
        CheckSourceRequest check = call.body().check();
        return fix(check.target(call.parameters()), call.body().fixes())
                .thenCompose(report -> sources.tables()
                        .addNames(call.parameters().source(), check.tables())
                        .thenApply(named -> report));
    }

    private CompletableFuture<Reply<DatabaseTables>> tables(Target target) {
        return doctor.tables(target).thenApply(list -> Reply.ok(DatabaseTables.of(list)));
    }

    private CompletableFuture<Reply<AddedTables>> publish(String source, AddTablesRequest request) {
        return sources.tables()
                .add(source, request.tables(), request.as().map(OtherRole::account))
                .thenApply(applied -> Reply.ok(new AddedTables(applied)));
    }

    private CompletableFuture<Reply<ExcludedColumns>> excludeColumns(Call<SourcePath, ExcludeColumnsRequest> call) {
        ExcludeColumnsRequest request = call.body();
        TableName table = BackfillApi.checkedTable(request.table());
        List<Hazard> readers = filters.ofExclusion(call.parameters().source(), table, request.columns(), name -> true);
        if (!readers.isEmpty()) {
            throw Refused.of(readers, "No column was excluded.");
        }
        return sources.columns()
                .exclude(call.parameters().source(), table, request.columns(), request.dryRun())
                .thenApply(done -> Reply.ok(new ExcludedColumns(List.of(), !request.dryRun(), COST_OF_EXCLUSION)));
    }

    private CompletableFuture<Reply<IncludedColumns>> includeColumns(String source, ExcludeColumnsRequest request) {
        TableName table = BackfillApi.checkedTable(request.table());
        return sources.columns()
                .include(source, table, request.columns(), request.as().map(OtherRole::account), request.dryRun())
                .thenApply(
                        statements -> Reply.ok(new IncludedColumns(statements, !request.dryRun(), COST_OF_INCLUSION)));
    }

    private static Reply<DoctorReport> report(SourceDoctor.Examined examined) {
        return Reply.ok(DoctorReport.of(examined.source(), examined.report(), examined.fixes()));
    }
}
