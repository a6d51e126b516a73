package dev.penstock.local;

import dev.penstock.local.process.ClusterPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options and the checks that {@code demo} and {@code dev} share. */
public final class WorkspaceOptions {
    private static final int LAST_PORT = 65_535;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Keep all data here and go on from it next time. Created if absent."
                    + " Default: a scratch directory, removed at the end.")
    private @Nullable Path dataDir;

    @Option(
            names = "--pg-port",
            paramLabel = "PORT",
            defaultValue = "7832",
            description = "Port of the embedded Postgres. Default: ${DEFAULT-VALUE}.")
    private int postgresPort;

    @Option(
            names = "--node-env",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Give the nodes this variable of the environment, such as PENSTOCK_BACKUP__TARGET. May be repeated."
                            + " Default: only those that name no database and no destination.")
    private List<String> nodeVariables = List.of();

    public NodeEnvironment nodeEnvironment() {
        return new NodeEnvironment(System.getenv().keySet(), nodeVariables);
    }

    public Optional<Path> dataDir() {
        return Optional.ofNullable(dataDir);
    }

    public int postgresPort() {
        return postgresPort;
    }

    public boolean namesPostgresPort() {
        return Objects.requireNonNull(command).commandLine().getParseResult().hasMatchedOption("--pg-port");
    }

    public void checkPorts(int firstHttpPort, int nodes) {
        int last = LAST_PORT - ClusterPlan.RAFT_PORT_DISTANCE - (nodes - 1);
        refuseIf(firstHttpPort < 1 || firstHttpPort > last, "--http-port: 1 to " + last);
        checkPostgresPort();
    }

    public void checkPostgresPort() {
        refuseIf(postgresPort < 1 || postgresPort > LAST_PORT, "--pg-port: 1 to " + LAST_PORT);
    }

    /** @param parser throws {@link IllegalArgumentException} with the cause */
    public <T> Optional<T> parsed(String option, @Nullable String value, Function<String, T> parser) {
        try {
            return Optional.ofNullable(value).map(parser);
        } catch (IllegalArgumentException e) {
            throw refusal(option + ": " + e.getMessage());
        }
    }

    public void refuseIf(boolean wrong, String message) {
        if (wrong) {
            throw refusal(message);
        }
    }

    private ParameterException refusal(String message) {
        return new ParameterException(Objects.requireNonNull(command).commandLine(), message);
    }
}
