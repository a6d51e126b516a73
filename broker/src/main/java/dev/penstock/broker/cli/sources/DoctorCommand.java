package dev.penstock.broker.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.CommandName;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.features.sources.api.DoctorReport;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Fix;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.FixResult;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks whether Penstock can read a Postgres database. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = {
            "Checks a Postgres database, and prints the SQL to fix it.",
            "Each check shows its result, and for a problem the reason and the fix. Changes nothing without --fix or --run."
        },
        footer = {
            "",
            "Examples: penstock doctor postgresql://penstock@db.example:5432/shop --table public.orders",
            "          penstock doctor --config penstock.yaml",
            "The password is taken from --password-file, the URL or PGPASSWORD.",
            "Exit codes: 0 no check failed, 1 a check failed, 2 usage, 6 the server cannot be reached.",
            "See docs/get-started/postgres.md for what Penstock needs, and for hosted Postgres."
        })
public final class DoctorCommand implements Callable<Integer> {

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--slot",
            paramLabel = "NAME",
            description = "Replication slot. Default: from --config, else penstock.")
    private @Nullable String slot;

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description = "Table that has to be published; may be repeated. Default: from --config.")
    private List<String> tables = List.of();

    @Option(
            names = "--fix",
            description =
                    "Run the fixes that only add something, such as a publication or a privilege, then check again."
                            + " Nothing is restarted or dropped.")
    private boolean fix;

    @Option(
            names = "--run",
            paramLabel = "SQL",
            description =
                    "Run this statement of a fix, which may be one that --fix leaves to you, then check again. May be repeated.")
    private List<String> run = List.of();

    @Option(
            names = "--fix-as",
            paramLabel = "ROLE|URL",
            description =
                    "A role that may run the fixes, such as the owner of the tables, or a URL of the same database with it.")
    private @Nullable String fixAs;

    @Option(
            names = "--drained",
            description =
                    "Also check that all committed changes were read. For an upgrade or replacement of Postgres, after"
                            + " writes have ended and the source is paused.")
    private boolean drained;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORM",
            defaultValue = "table",
            description = "Output format, table or json. Default: ${DEFAULT-VALUE}.")
    private Session.Form form = Session.Form.table;

    @Option(names = "--json", description = "Same as -o json.")
    private boolean json;

    @Mixin
    private final SettingOptions settings = SettingOptions.withoutDefaults(CaptureSettings.OF_CHECKS);

    @Spec
    private @Nullable CommandSpec spec;

    private final CliEnvironment cli;

    public DoctorCommand(CliEnvironment cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        SourceConfig source = source();
        Report report = examined(source);
        FixResult fixes = fix || fixAs != null || !run.isEmpty() ? fixed(source, report, err) : FixResult.NONE;
        JsonNode result = RecordWriter.tree(
                DoctorReport.of(source, fixes.applied().isEmpty() ? report : examined(source), fixes));
        DoctorOutput.refusals(err, result, fixAs == null ? "--fix-as" : "");
        if (json || form == Session.Form.json) {
            out.println(result.toPrettyString());
        } else {
            DoctorOutput.table(CommandName.of(cli).in(out), result);
        }
        return DoctorOutput.exitCode(result);
    }

    /** Runs the named statements, or else the safe fixes. */
    private FixResult fixed(SourceConfig source, Report report, PrintWriter err) {
        List<String> statements = run.isEmpty()
                ? report.statements(Fix::safe)
                : run.stream().map(sql -> sql.replaceFirst(";$", "")).toList();
        if (!report.statements(Fix::runnable).containsAll(statements)) {
            throw new CommandFailed(
                    ExitCode.CONFLICT,
                    "expected statements of fixes that Penstock can run; nothing was run",
                    "check again without --run");
        }
        if (statements.isEmpty()) {
            err.println("penstock: there is no fix that --fix may run");
            return FixResult.NONE;
        }
        SourceConfig as = fixAs == null ? source : as(source, fixAs);
        statements.forEach(sql -> err.println("penstock: as " + as.user() + ": " + DoctorOutput.shown(sql)));
        return Doctor.apply(as, statements);
    }

    private Report examined(SourceConfig source) {
        return drained ? Doctor.examineDrained(source) : Doctor.examine(source);
    }

    /** Options override the configuration, which overrides the defaults of a new source. */
    private SourceConfig source() {
        PlannedSource.checkTables(tables);
        SettingValues given = SettingValues.of(CaptureSettings.ALL, settings.given());
        SourceConfig named = database.source(cli, "doctor", SettingValues.NONE);
        SourceConfig source = named.withOptions(
                CaptureSettings.OF_NEW_SOURCE.changedBy(named.options()).changedBy(given));
        return source.withNames(
                        slot == null ? source.slot() : slot,
                        source.publication(),
                        tables.isEmpty() ? source.tables() : tables)
                // The source of a configuration may own its slot already.
                .withAdoption(slot != null && source.clusterId().isEmpty());
    }

    private SourceConfig as(SourceConfig source, String text) {
        if (!text.contains("://") && !text.contains("=")) {
            return source.withAccount(source.jdbcUrl(), text, () -> cli.variable("PGPASSWORD"));
        }
        DatabaseArgument target = DatabaseArgument.parse(text, "", cli);
        return source.withAccount(target.url().jdbcUrl(), target.url().user(), target::password);
    }
}
