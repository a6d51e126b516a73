package dev.penstock.broker.cli.dev;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.local.WorkspaceOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock dev}: declares and checks the options. */
@Command(
        name = "dev",
        sortOptions = false,
        description = {
            "Runs one node with the console, on your Postgres or an embedded one.",
            "It says 'ready' when changes are captured. It connects only to what you name.",
            "It follows new tables and resets of the database, and prints alerts."
        },
        footer = {
            "",
            "Example: penstock dev --database-url postgresql://me:secret@localhost/shop",
            "Exit codes: 1 could not run, 2 usage."
        })
public final class DevCommand implements Callable<Integer> {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    boolean showsHelp;

    @Option(
            names = "--database-url",
            paramLabel = "URL",
            description = "Your database, with user and password. Default: an empty, embedded Postgres.")
    private @Nullable String databaseUrl;

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description =
                    "Table of your database to capture. May be repeated. Default: those of the source in --apply, else all that have a primary key.")
    private List<String> tables = List.of();

    @Mixin
    private final SettingOptions settings = SettingOptions.withoutDefaults(CaptureSettings.OF_CHECKS);

    @Mixin
    private final WorkspaceOptions workspace = new WorkspaceOptions();

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "7800",
            description = "HTTP port; the Raft port is 100 above. 0 picks free ports. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "When ready, write URLs and API key to this new file, as environment variables.")
    private @Nullable Path envFile;

    @Option(
            names = "--apply",
            paramLabel = "FILE",
            description =
                    "Apply this resource file now and whenever it changes, with this database in place of its source.")
    private @Nullable Path resourceFile;

    @Option(
            names = "--destination",
            paramLabel = "NAME=ADDRESS",
            description =
                    "Run this webhook or sink of --apply, with this address in place of the file's. May be repeated. Default: none runs.")
    private List<String> destinations = List.of();

    @Option(
            names = "--throwaway",
            description =
                    "For tests: keep nothing, end when standard input closes, and fail if the file of --apply is refused.")
    private boolean isThrowaway;

    @Option(
            names = "--clean-up",
            description = "Start no node, and only drop what killed runs have left in the database of --database-url.")
    private boolean cleansUp;

    @Override
    public Integer call() throws InterruptedException {
        Optional<DatabaseLogin> database = workspace.parsed("--database-url", databaseUrl, DatabaseLogin::parse);
        if (cleansUp) {
            workspace.refuseIf(database.isEmpty(), "--clean-up needs --database-url");
            return CleanUp.run(database.orElseThrow(), System.out, System.err);
        }
        if (httpPort == 0) {
            workspace.checkPostgresPort();
        } else {
            workspace.checkPorts(httpPort, 1);
        }
        workspace.refuseIf(
                isThrowaway && workspace.dataDir().isPresent(), "--throwaway keeps nothing, so it takes no --data-dir");
        workspace.refuseIf(
                httpPort == 0 && workspace.dataDir().isPresent(),
                "--data-dir needs the same port at each start, so --http-port cannot be 0");
        workspace.refuseIf(
                databaseUrl == null && !tables.isEmpty(),
                "--table needs --database-url, because all tables of the embedded Postgres are captured");
        DevOptions options = new DevOptions(
                database,
                workspace.nodeEnvironment(),
                tables,
                settings.given(),
                workspace.dataDir(),
                httpPort,
                httpPort == 0 && !workspace.namesPostgresPort() ? 0 : workspace.postgresPort(),
                Optional.ofNullable(envFile),
                Optional.ofNullable(resourceFile),
                addresses(),
                isThrowaway);
        return new DevRun(options, System.out, System.err).run();
    }

    /** Picocli could split these too, but its message would quote a password. */
    private Map<String, String> addresses() {
        Map<String, String> addresses = new HashMap<>();
        for (String destination : destinations) {
            workspace.refuseIf(resourceFile == null, "--destination needs --apply");
            workspace.refuseIf(
                    !destination.matches("[^=/]+=.+"),
                    "--destination: expected NAME=ADDRESS, such as orders=http://localhost:8000/hook");
            String[] parts = destination.split("=", 2);
            addresses.put(parts[0], parts[1]);
        }
        return addresses;
    }
}
