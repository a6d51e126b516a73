package dev.penstock.broker.cli;

import dev.penstock.broker.cli.archives.ArchiveCommand;
import dev.penstock.broker.cli.backups.BackupCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandName;
import dev.penstock.broker.cli.common.DurationOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.cli.common.HelpPages;
import dev.penstock.broker.cli.common.OutputPipe;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.deadletters.DeadLettersCommand;
import dev.penstock.broker.cli.destinations.SinksCommand;
import dev.penstock.broker.cli.destinations.WebhooksCommand;
import dev.penstock.broker.cli.dev.DevCommand;
import dev.penstock.broker.cli.documents.DocumentsCommand;
import dev.penstock.broker.cli.documents.TimersCommand;
import dev.penstock.broker.cli.groups.GroupsCommand;
import dev.penstock.broker.cli.groups.ReceiveCommand;
import dev.penstock.broker.cli.groups.ReplayCommand;
import dev.penstock.broker.cli.groups.StatsCommand;
import dev.penstock.broker.cli.groups.TraceCommand;
import dev.penstock.broker.cli.groups.WaitCommand;
import dev.penstock.broker.cli.health.StatusCommand;
import dev.penstock.broker.cli.history.HistoryCommand;
import dev.penstock.broker.cli.keys.AuditCommand;
import dev.penstock.broker.cli.keys.KeysCommand;
import dev.penstock.broker.cli.members.ClusterCommand;
import dev.penstock.broker.cli.node.RehearseCommand;
import dev.penstock.broker.cli.node.SoakCommand;
import dev.penstock.broker.cli.node.StartCommand;
import dev.penstock.broker.cli.resources.ImportCommand;
import dev.penstock.broker.cli.resources.ResourceCommands;
import dev.penstock.broker.cli.setup.CertificatesCommand;
import dev.penstock.broker.cli.setup.InitCommand;
import dev.penstock.broker.cli.sources.BackfillCommand;
import dev.penstock.broker.cli.sources.DoctorCommand;
import dev.penstock.broker.cli.sources.SourcesCommand;
import dev.penstock.broker.cli.streams.EventsCommand;
import dev.penstock.broker.cli.streams.FiltersCommand;
import dev.penstock.broker.cli.streams.StreamsCommand;
import dev.penstock.broker.cli.streams.TailCommand;
import dev.penstock.broker.cli.streams.TransformsCommand;
import dev.penstock.broker.cli.tables.TablesCommand;
import dev.penstock.broker.cli.tables.TypesCommand;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.TypeConversionException;

/** The program: {@code penstock <command>}. */
@Command(
        name = "penstock",
        versionProvider = Version.class,
        description = "Delivers the row changes of a Postgres database from a replicated log.",
        footer = {
            "",
            "For the options of a command: penstock COMMAND --help. The manual is in docs/, beside this program.",
            "Exit codes: 0 ok, 1 failure, 2 usage or configuration, 3 not found, 4 conflict, 5 key, 6 unavailable, 7"
                    + " plan has changes, 8 backfill failed."
        })
public final class PenstockCommand extends ParentCommand implements CliEnvironment.Root {

    private final CliEnvironment cli;

    private PenstockCommand(CliEnvironment cli) {
        this.cli = cli;
    }

    @Override
    public CliEnvironment environment() {
        return cli;
    }

    public static void main(String[] arguments) {
        ShortRun.begin(arguments);
        // Picocli would load the classes of JDBC and Groovy, which no option needs.
        System.setProperty("picocli.converters.excludes", "java.sql.*");
        System.setProperty("picocli.disable.closures", "true");
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int exitCode = execute(CliEnvironment.ofThisProcess(), out, err, arguments);
        if (out.checkError() && exitCode == ExitCode.OK && !OutputPipe.isPossible()) {
            err.println("penstock: the output could not be written; is the disk full?");
            exitCode = ExitCode.FAILURE;
        }
        ShortRun.end(exitCode);
    }

    public static int execute(CliEnvironment cli, PrintWriter out, PrintWriter err, String... arguments) {
        return commandLine(cli, out, err, arguments).execute(arguments);
    }

    private static int silently(CliEnvironment cli, String... arguments) {
        PrintWriter nowhere = new PrintWriter(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return execute(cli, nowhere, nowhere, arguments);
    }

    /** Returns the program with the commands that these arguments need, or without arguments with all. */
    static CommandLine commandLine(CliEnvironment cli, PrintWriter out, PrintWriter err, String... arguments) {
        CommandLine line = new CommandLine(new PenstockCommand(cli));
        NeededCommands.add(line, commands(cli), List.of(arguments));
        line.setOut(out);
        line.setErr(CommandName.of(cli).in(err));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(Duration.class, DurationOption::parse);
        line.registerConverter(int.class, text -> number(text, Integer::valueOf));
        line.registerConverter(Integer.class, text -> number(text, Integer::valueOf));
        line.registerConverter(long.class, text -> number(text, Long::valueOf));
        Failures.handledBy(line);
        HelpPages.arrange(line, CommandName.of(cli)::in);
        return line;
    }

    private static Map<String, Supplier<Object>> commands(CliEnvironment cli) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("help", HelpCommand::new);
        commands.put("dev", DevCommand::new);
        commands.put("init", InitCommand::new);
        commands.put("certificates", CertificatesCommand::new);
        commands.put("start", () -> new StartCommand(cli));
        commands.put("rehearse", () -> new RehearseCommand(PenstockCommand::silently));
        commands.put("soak", SoakCommand::new);
        commands.put("doctor", () -> new DoctorCommand(cli));
        commands.put("completion", CompletionCommand::new);
        commands.put("types", TypesCommand::new);
        commands.put("tables", TablesCommand::new);
        commands.put("documents", DocumentsCommand::new);
        commands.put("timers", TimersCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("stats", StatsCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("streams", StreamsCommand::new);
        commands.put("tail", TailCommand::new);
        commands.put("events", EventsCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("groups", GroupsCommand::new);
        commands.put("webhooks", WebhooksCommand::new);
        commands.put("sinks", SinksCommand::new);
        commands.put("dead-letters", DeadLettersCommand::new);
        commands.put("filters", FiltersCommand::new);
        commands.put("transforms", TransformsCommand::new);
        commands.put("replay", ReplayCommand::new);
        commands.put("trace", TraceCommand::new);
        commands.put("receive", ReceiveCommand::new);
        commands.put("wait", WaitCommand::new);
        commands.put("export", ResourceCommands.Export::new);
        commands.put("plan", ResourceCommands.ShowPlan::new);
        commands.put("apply", ResourceCommands.Apply::new);
        commands.put("import", ImportCommand::new);
        commands.put("schema", ResourceCommands.Schema::new);
        commands.put("dev-resources", ResourceCommands.ForDev::new);
        commands.put("sources", SourcesCommand::new);
        commands.put("backfill", BackfillCommand::new);
        commands.put("archive", ArchiveCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("keys", KeysCommand::new);
        commands.put("audit", AuditCommand::new);
        return commands;
    }

    /** Number with an error message of our own: picocli's names the Java type. */
    private static <N> N number(String text, Function<String, N> parsed) {
        try {
            return parsed.apply(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("expected a whole number, but got '" + text + "'");
        }
    }
}
