package dev.penstock.broker.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.features.sources.AddedTableRecipients;
import dev.penstock.broker.http.Json;
import dev.penstock.client.DatabaseReport;
import dev.penstock.client.DatabaseTables;
import dev.penstock.client.Databases;
import dev.penstock.client.Sources;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableArgument;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands {@code sources check|tables|add-table|exclude-column|include-column}, for which the leader connects to the database. Stateless. */
final class SourceTableCommands {

    private SourceTableCommands() {}

    static void print(Session session, List<String> statements, String cost, boolean dryRun, String ifNone) {
        if (statements.isEmpty()) {
            session.out().println(ifNone);
        } else {
            statements.forEach(sql -> session.out().println(DoctorOutput.shown(sql)));
            session.err().println(cost + (dryRun ? " Nothing was changed." : ""));
        }
    }

    /** Option {@code --as} of the commands that run SQL. */
    static final class OtherRole {

        @Option(
                names = "--as",
                paramLabel = "ROLE",
                description = "Role that runs the SQL, such as the owner of the tables. Its password is taken"
                        + " from PGPASSWORD, and is not stored. Default: the role of the source.")
        private @Nullable String role;

        Databases.@Nullable Account account(Session session) {
            return role == null
                    ? null
                    : new Databases.Account(role, session.cli().variable("PGPASSWORD"));
        }
    }

    @Command(
            name = "check",
            description = "Runs the doctor's checks on the database of a source.",
            footer = {
                "",
                "Example: penstock sources check main --table public.invoices",
                "The exit codes are those of the doctor."
            })
    static final class Check extends ClientCommand.OfDefaultSource implements Callable<Integer> {

        @Option(
                names = "--table",
                paramLabel = "SCHEMA.TABLE",
                split = ",",
                description = "Table that is to be published as well. May be repeated.")
        private List<String> tables = List.of();

        @Option(names = "--fix", description = "Run the fixes that only add something, then check again.")
        private boolean fix;

        @Option(
                names = "--run",
                paramLabel = "SQL",
                description =
                        "Run this statement of a fix, which may be one that --fix leaves to you, then check again. May be repeated.")
        private List<String> run = List.of();

        @Mixin
        private final OtherRole as = new OtherRole();

        @Override
        public Integer call() {
            Databases databases = session.client().sources().databases();
            Databases.Account account = as.account(session);
            List<String> statements = run.isEmpty()
                    ? null
                    : run.stream().map(sql -> sql.replaceFirst(";$", "")).toList();
            fix |= statements != null;
            if (account != null && !fix) {
                throw new CommandFailed(ExitCode.USAGE, "expected --fix with --as", "");
            }
            DatabaseReport report =
                    fix ? databases.fix(source(), tables, statements, account) : databases.check(source(), tables);
            JsonNode result = Json.trustedObject(report.toJson().getBytes(StandardCharsets.UTF_8));
            report.applied().forEach(sql -> session.err().println("penstock: applied: " + DoctorOutput.shown(sql)));
            DoctorOutput.refusals(session.err(), result, account == null ? "--as" : "");
            if (session.isJson()) {
                session.out().println(result);
            } else {
                DoctorOutput.table(session.report(), result);
            }
            return DoctorOutput.exitCode(result);
        }
    }

    @Command(
            name = "tables",
            description =
                    "Lists the tables of a database, and says which are published. With --json it has their columns too.",
            footer = {
                "",
                "Examples: penstock sources tables main",
                "          penstock sources tables postgresql://penstock@db.example/crm"
            })
    static final class Tables extends ClientCommand implements Runnable {

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "SOURCE|URL",
                description =
                        "Name of a source, or the URL of a database that is not added yet. Default: the only source.")
        private String database = "";

        @Override
        public void run() {
            DatabaseTables found = find(session.client().sources().databases());
            if (session.isJson()) {
                session.out().println(found.toJson());
                return;
            }
            TextTable table = new TextTable("table", "published", "key", "identity", "rows");
            found.tables()
                    .forEach(one -> table.row(
                            DoctorOutput.shown(one.name()),
                            one.published() ? "yes" : "no",
                            one.key().isEmpty() ? "-" : DoctorOutput.shown(String.join(",", one.key())),
                            one.replicaIdentity(),
                            one.estimatedRows() == null ? "?" : one.estimatedRows()));
            table.print(session.out());
            found.tables().stream()
                    .filter(one -> one.problem() != null)
                    .forEach(one -> session.err().println(DoctorOutput.shown(one.name()) + ": " + one.problem()));
            if (found.truncated()) {
                session.err()
                        .println("The database has more tables than these "
                                + found.tables().size() + ".");
            }
        }

        private DatabaseTables find(Databases databases) {
            if (database.matches("[A-Za-z0-9_-]*")) {
                return databases.tables(orOnlySource(database, "SOURCE"));
            }
            DatabaseArgument target = DatabaseArgument.parse(database, "", session.cli());
            return databases.tables(new Sources.NewSource(
                    "main", target.url().text(), target.password(), null, null, null, List.of(), null));
        }
    }

    @Command(
            name = "add-table",
            description =
                    "Adds tables to a source and to its publication. All readers of the publication get their changes from then on.",
            footer = {"", "Example: penstock sources add-table main public.invoices --as shop_owner"})
    static final class AddTable extends ClientCommand.OfSource implements Runnable {

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "SCHEMA.TABLE",
                description = "Tables to publish, or patterns such as 'public.*'.")
        private List<String> tables = List.of();

        @Mixin
        private final OtherRole as = new OtherRole();

        @Override
        public void run() {
            List<String> applied =
                    session.client().sources().databases().addTables(source, tables, as.account(session));
            if (session.isJson()) {
                session.out().println(JsonNodeFactory.instance.objectNode().putPOJO("applied", applied));
            } else if (applied.isEmpty()) {
                session.out().println("the source stores these tables, which were published already");
            } else {
                applied.forEach(sql -> session.out().println(DoctorOutput.shown(sql)));
                tables.forEach(table -> session.err()
                        .println("`penstock backfill start " + TableArgument.of(table) + " --source " + source
                                + " --group NAME` sends a consumer the rows that exist already."));
            }
            session.client().groups().stream()
                    .filter(group -> group.stream().equals(source)
                            && List.of("webhook", "sink").contains(group.delivery()))
                    .flatMap(group -> AddedTableRecipients.notice(
                            group.delivery() + " " + group.name(),
                            new EventFilter(group.tables(), group.actions(), group.where()),
                            tables)
                            .stream())
                    .forEach(notice -> session.err().println(DoctorOutput.shown(notice)));
        }
    }

    @Command(
            name = "exclude-column",
            description = "Excludes columns from a source, so that it stores none of their values.",
            footer = {"", "Example: penstock sources exclude-column --table public.users --column password_hash"})
    static final class ExcludeColumn extends ClientCommand.OfDefaultSource implements Runnable {
        @Option(
                names = "--table",
                required = true,
                paramLabel = "SCHEMA.TABLE",
                description = "Table that has the columns.")
        private String table = "";

        @Option(
                names = "--column",
                required = true,
                paramLabel = "NAME",
                description = "Column to leave out. May be repeated.")
        private List<String> columns = List.of();

        @Option(names = "--dry-run", description = "Print the statements and their cost, and change nothing.")
        private boolean dryRun;

        @Mixin
        private final OtherRole as = new OtherRole();

        @Override
        public void run() {
            Databases.ExcludedColumns result = session.client()
                    .sources()
                    .databases()
                    .excludeColumns(source(), table, columns, as.account(session), dryRun);
            if (session.isJson()) {
                session.out().println(JsonNodeFactory.instance.pojoNode(result));
            } else {
                session.out()
                        .println((dryRun ? "would exclude " : "excluded ")
                                + DoctorOutput.shown(String.join(", ", columns) + " of " + table));
                session.err().println(result.cost());
            }
        }
    }

    @Command(
            name = "include-column",
            description = "Stores columns again that a source or its publication leaves out.",
            footer = {"", "Example: penstock sources include-column --table public.users --column email"})
    static final class IncludeColumn extends ClientCommand.OfDefaultSource implements Runnable {
        @Option(
                names = "--table",
                required = true,
                paramLabel = "SCHEMA.TABLE",
                description = "Table that has the columns.")
        private String table = "";

        @Option(
                names = "--column",
                required = true,
                paramLabel = "NAME",
                description = "Column to publish. May be repeated.")
        private List<String> columns = List.of();

        @Option(names = "--dry-run", description = "Print the statements and their cost, and change nothing.")
        private boolean dryRun;

        @Mixin
        private final OtherRole as = new OtherRole();

        @Override
        public void run() {
            Databases.IncludedColumns result = session.client()
                    .sources()
                    .databases()
                    .includeColumns(source(), table, columns, as.account(session), dryRun);
            if (session.isJson()) {
                session.out().println(JsonNodeFactory.instance.pojoNode(result));
            } else {
                result.statements().forEach(sql -> session.out().println(DoctorOutput.shown(sql)));
                session.out()
                        .println((dryRun ? "would include " : "included ")
                                + DoctorOutput.shown(String.join(", ", columns) + " of " + table));
                session.err().println(result.cost());
            }
        }
    }
}
