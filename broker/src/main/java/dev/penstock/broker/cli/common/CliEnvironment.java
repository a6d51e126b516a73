package dev.penstock.broker.cli.common;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Environment of a command. Tests supply their own.
 *
 * @param home the user's home directory
 * @param terminal supplies the terminal, if a person is at one
 * @param endWithOutput has the program end when nobody reads its output any more
 */
public record CliEnvironment(
        Map<String, String> environment, Path home, Supplier<Optional<Terminal>> terminal, Runnable endWithOutput) {

    /** The topmost command, which holds the environment for all commands below it. */
    public interface Root {
        CliEnvironment environment();
    }

    /** Creates the environment of a script that reads all output. */
    public CliEnvironment(Map<String, String> environment, Path home) {
        this(environment, home, Optional::empty, () -> {});
    }

    public static CliEnvironment of(CommandSpec command) {
        return ((Root) command.root().userObject()).environment();
    }

    public static CliEnvironment ofThisProcess() {
        return new CliEnvironment(
                System.getenv(),
                Path.of(System.getProperty("user.home", ".")),
                Terminal::ofThisProcess,
                OutputPipe::exitWhenClosed);
    }

    /** Value of the variable; empty if it is not set. */
    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }
}
