package dev.penstock.cluster;

import dev.penstock.cluster.demo.DemoOptions;
import dev.penstock.cluster.demo.DemoRun;
import dev.penstock.local.WorkspaceOptions;
import dev.penstock.local.postgres.GivenServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock demo}: declares and checks the options. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Starts a Postgres, three nodes, traffic and a consumer, and shows that nothing is lost.",
        footer = {
            "",
            "Example: penstock demo --scenario failover --duration 30s --json",
            "Exit codes: 0 ok, 1 could not run, 2 usage, 8 the scenario found something lost, double or out of order."
        })
final class DemoCommand implements Callable<Integer> {
    @Option(
            names = "--postgres-url",
            paramLabel = "URL",
            description = "Use this Postgres instead of an embedded one: postgresql://user:password@host:port/database,"
                    + " the user a superuser, wal_level logical.")
    private @Nullable String postgresUrl;

    @Mixin
    private final WorkspaceOptions workspace = new WorkspaceOptions();

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "7801",
            description = "First of three HTTP ports; the Raft ports are 100 above. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--rate",
            paramLabel = "ROWS",
            defaultValue = "0",
            description = "Row changes per second. Default: 50, in a scenario 1000.")
    private double rate;

    @Option(names = "--no-load", description = "Make no traffic, no consumer and no group.")
    private boolean noLoad;

    @Option(names = "--no-restart", description = "Leave a node that died dead.")
    private boolean noRestart;

    @Option(
            names = "--info-file",
            paramLabel = "FILE",
            description = "Write here, as JSON, where everything is, once all nodes are ready.")
    private @Nullable Path infoFile;

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            description = "Run a proof and exit. failover: kill the leader twice under load.")
    private @Nullable String scenario;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "30s",
            description = "How long the scenario makes load. Default: ${DEFAULT-VALUE}.")
    private Duration duration = Duration.ofSeconds(30);

    @Option(
            names = "--json",
            description = "With --scenario: one JSON object on standard output, all else on standard error.")
    private boolean json;

    @Override
    public Integer call() {
        check();
        DemoOptions options = new DemoOptions(
                workspace.parsed("--postgres-url", postgresUrl, GivenServer::new),
                workspace.nodeEnvironment(),
                workspace.dataDir(),
                httpPort,
                workspace.postgresPort(),
                rate,
                !noLoad,
                !noRestart,
                Optional.ofNullable(infoFile),
                scenario == null ? Optional.empty() : Optional.of(duration),
                json);
        return new DemoRun(options, System.out, System.err).run();
    }

    private void check() {
        workspace.refuseIf(scenario != null && !scenario.equals("failover"), "--scenario: the only one is failover");
        workspace.refuseIf(scenario == null && json, "--json needs --scenario");
        workspace.refuseIf(scenario != null && noLoad, "--scenario makes load: leave out --no-load");
        workspace.refuseIf(scenario != null && noRestart, "--scenario kills two leaders: leave out --no-restart");
        workspace.refuseIf(
                scenario != null && duration.compareTo(Duration.ofSeconds(3)) < 0, "--duration: at least 3s");
        workspace.refuseIf(rate < 0 || rate > 1_000_000, "--rate: 1 to 1000000 rows per second");
        workspace.checkPorts(httpPort, 3);
    }
}
