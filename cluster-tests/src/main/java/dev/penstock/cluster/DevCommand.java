package dev.penstock.cluster;

import dev.penstock.cluster.demo.DevOptions;
import dev.penstock.cluster.demo.DevRun;
import dev.penstock.cluster.postgres.GivenServer;
import dev.penstock.cluster.process.ClusterPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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
    private static final int LAST_PORT = 65_535;
    private static final int LAST_HTTP_PORT = LAST_PORT - ClusterPlan.RAFT_PORT_DISTANCE;

    @Spec
    private @Nullable CommandSpec spec;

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
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Keep all data here and go on from it next time. Default: everything is removed at the end.")
    private @Nullable Path dataDir;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "7800",
            description = "HTTP port; the Raft port is 100 above. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--pg-port",
            paramLabel = "PORT",
            defaultValue = "7832",
            description = "Port of the embedded Postgres. Default: ${DEFAULT-VALUE}.")
    private int postgresPort;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "When ready, write URLs and key to this new file, as environment variables.")
    private @Nullable Path envFile;

    @Override
    public Integer call() {
        if (httpPort < 1 || httpPort > LAST_HTTP_PORT) {
            throw refusal("--http-port: 1 to " + LAST_HTTP_PORT);
        }
        if (postgresPort < 1 || postgresPort > LAST_PORT) {
            throw refusal("--pg-port: 1 to " + LAST_PORT);
        }
        if (databaseUrl == null && !tables.isEmpty()) {
            throw refusal("--table needs --database-url, because all tables of the embedded Postgres are captured");
        }
        DevOptions options = new DevOptions(
                Optional.ofNullable(databaseUrl).map(this::givenServer),
                tables,
                Optional.ofNullable(dataDir),
                httpPort,
                postgresPort,
                Optional.ofNullable(envFile));
        return new DevRun(options, System.out, System.err).run();
    }

    private GivenServer givenServer(String url) {
        try {
            return new GivenServer(url);
        } catch (IllegalArgumentException e) {
            throw refusal("--database-url: " + e.getMessage());
        }
    }

    private ParameterException refusal(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
