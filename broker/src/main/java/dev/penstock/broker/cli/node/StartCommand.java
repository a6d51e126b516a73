package dev.penstock.broker.cli.node;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.ConfigRefused;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.cli.resources.ResourceFile;
import dev.penstock.broker.node.Node;
import dev.penstock.raft.disk.StartRefused;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a node in the foreground. */
@Command(
        name = "start",
        mixinStandardHelpOptions = true,
        description = "Runs a node in the foreground until SIGINT or SIGTERM.",
        footer = {"", "Example: penstock start --config n1.yaml"})
public final class StartCommand implements Callable<Integer> {

    private static final long CONTAINER_PID = 1;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            defaultValue = "penstock.yaml",
            description = "The node's configuration. Default: ${DEFAULT-VALUE}.")
    private Path config = Path.of("penstock.yaml");

    @Option(
            names = "--join",
            description =
                    "Join the existing cluster of the other nodes, with an empty data directory. For a new node, or to"
                            + " replace a lost one.")
    private boolean join;

    @Option(
            names = "--apply",
            paramLabel = "FILE",
            description = "Apply this resource file once the cluster has a leader. Nothing is deleted or replaced.")
    private @Nullable Path resources;

    @Spec
    private @Nullable CommandSpec spec;

    private final CliEnvironment cli;

    public StartCommand(CliEnvironment cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        ConfigLoader.Loaded loaded;
        try {
            loaded = ConfigLoader.load(config, environment());
        } catch (ConfigRefused e) {
            int count = e.problems().size();
            err.println("penstock: " + config + " has " + count + (count == 1 ? " problem" : " problems")
                    + "; nothing was started");
            e.problems().forEach(problem -> err.println("  " + problem));
            err.println("  see: docs/reference/configuration.md");
            return ExitCode.USAGE;
        }
        loaded.warnings().forEach(warning -> err.println("penstock: warning: " + warning));
        Optional<ResourceFile> file =
                Optional.ofNullable(resources).map(path -> ResourceFile.read(path, cli.environment()));
        file.ifPresent(ResourceFile::requireValid);
        try {
            NodeLog.begin(loaded.config().log());
            NodeLog.limitWaits();
            Node.run(loaded.config(), join, own -> {
                announce(ConsoleLink.of(loaded.config()));
                file.ifPresent(valid -> new ApplyAtStart(valid, own::post).inBackground());
            });
            return ExitCode.OK;
        } catch (StartRefused e) {
            Failures.print(err, String.valueOf(e.getMessage()), "");
            return e.reason() == StartRefused.Reason.REMOVED ? ExitCode.USAGE : ExitCode.FAILURE;
        }
    }

    /** The option implies the setting, with which the configuration is checked as that of an existing cluster. */
    private Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(cli.environment());
        if (join) {
            environment.put("PENSTOCK_NODE__JOIN", "true");
        }
        return environment;
    }

    /** Only a person at a terminal sees a key. The terminal of a container's main process is also its log. */
    private void announce(ConsoleLink link) {
        if (cli.terminal().get().isPresent() && ProcessHandle.current().pid() != CONTAINER_PID) {
            PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
            out.printf("%n%s%n%n", link.forTerminal());
            out.flush();
        } else {
            LoggerFactory.getLogger(StartCommand.class).info("{}", link.forLog());
        }
    }
}
