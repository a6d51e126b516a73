package dev.penstock.broker.cli.node;

import dev.penstock.broker.cli.common.CliEnvironment;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs commands against the cluster of a rehearsal, so that the record of classes serves the command line too. All commands share
 * the classes of picocli, Jackson, HTTP and TLS, so a few that use these in different ways are enough. Stateless.
 */
public final class RehearsedCommands {

    /** The command line, without its output. */
    public interface Program {
        /** Returns the exit code. */
        int run(CliEnvironment cli, String... arguments);
    }

    private static final List<String> COMMANDS = List.of(
            "--version",
            "--help",
            "sinks add --help",
            "streams list",
            "groups list",
            "keys create REHEARSAL --scope view",
            "keys list",
            "sources list",
            "cluster",
            "export",
            "status");

    private RehearsedCommands() {}

    /** A command that fails only leaves some classes out of the record. */
    static void run(Program program, List<URI> urls, String token, Path authority) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL", urls.stream().map(URI::toString).collect(Collectors.joining(",")),
                "PENSTOCK_TOKEN", token,
                "PENSTOCK_CA_FILE", authority.toString());
        CliEnvironment cli = new CliEnvironment(variables, authority.resolveSibling("home"));
        COMMANDS.forEach(command -> program.run(cli, command.split(" ", -1)));
    }
}
