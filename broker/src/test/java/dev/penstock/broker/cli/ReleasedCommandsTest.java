package dev.penstock.broker.cli;

import dev.penstock.base.Released;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Scripts written against a release go on: commands, options, arguments and exit codes. The manual shows no hidden option. */
class ReleasedCommandsTest {

    static List<String> lines() throws IllegalAccessException {
        List<String> lines = new ArrayList<>();
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        gather(
                "penstock",
                PenstockCommand.commandLine(new CliEnvironment(Map.of(), Path.of("none")), nowhere, nowhere),
                lines);
        for (Field code : ExitCode.class.getDeclaredFields()) {
            if (code.getType() == int.class) {
                code.setAccessible(true);
                lines.add("exit code " + code.getName() + " " + code.getInt(null));
            }
        }
        return lines;
    }

    private static void gather(String name, CommandLine command, List<String> lines) {
        lines.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (option.hidden()) {
                continue;
            }
            for (String spelling : option.names()) {
                lines.add(name + " " + spelling + (option.arity().max() == 0 ? "" : " VALUE"));
            }
            if (option.required()) {
                lines.add("needs " + name + ": " + option.longestName());
            }
        }
        for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
            lines.add(name + " argument " + argument.index());
            if (argument.arity().min() > 0) {
                lines.add("needs " + name + ": argument " + argument.index());
            }
        }
        // By each of its names: an alias is a key of its own.
        command.getSubcommands().forEach((word, inner) -> gather(name + " " + word, inner, lines));
    }

    @Test
    void shouldKeepWhatScriptsUse() throws IOException, IllegalAccessException {
        Released.assertKept("commands.txt", lines());
    }
}
