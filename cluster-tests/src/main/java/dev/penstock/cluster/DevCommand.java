package dev.penstock.cluster;

import dev.penstock.cluster.demo.DevOptions;
import dev.penstock.cluster.demo.DevRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock dev}: declares and checks the options. */
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs one node with the console, on your Postgres or an embedded one.",
            "It says 'ready' when changes are captured. Webhooks may call this machine."
        },
        footer = {
            "",
            "Example: penstock dev --database-url postgresql://me:secret@localhost/shop",
            "Exit codes: 1 could not run, 2 usage."
        })
final class DevCommand implements Callable<Integer> {
    @Option(
            names = {"--database-url", "--postgres-url"},
            paramLabel = "URL",
            description = "Your database, with user and password. Default: an empty, embedded Postgres.")
    private @Nullable String databaseUrl;

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description = "Table of your database to capture. May be repeated. Default: all that have a key.")
    private List<String> tables = List.of();

    @Option(
            names = "--accept-decoding-bugs",
            description = "Accept an old minor release of Postgres, such as 16.8, which can silently lose changes.")
    private boolean acceptsDecodingBugs;

    @Mixin
    private final WorkspaceOptions workspace = new WorkspaceOptions();

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "7800",
            description = "HTTP port; the Raft port is 100 above. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "When ready, write URLs and key to this new file, as environment variables.")
    private @Nullable Path envFile;

    @Override
    public Integer call() {
        workspace.checkPorts(httpPort, 1);
        workspace.refuseIf(
                databaseUrl == null && !tables.isEmpty(),
                "--table needs --database-url, because all tables of the embedded Postgres are captured");
        DevOptions options = new DevOptions(
                workspace.givenServer("--database-url", databaseUrl),
                tables,
                acceptsDecodingBugs,
                workspace.dataDir(),
                httpPort,
                workspace.postgresPort(),
                Optional.ofNullable(envFile));
        return new DevRun(options, System.out, System.err).run();
    }
}
