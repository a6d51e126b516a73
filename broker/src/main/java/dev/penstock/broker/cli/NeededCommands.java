package dev.penstock.broker.cli;

import dev.penstock.broker.cli.common.ParentCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives picocli only the commands that the arguments can reach, because examining all of them takes longer than most
 * commands run. Stateless.
 */
final class NeededCommands {

    private static final Set<List<String>> VERSION = Set.of(List.of("--version"), List.of("-V"));
    private static final Set<List<String>> HELP = Set.of(List.of("--help"), List.of("-h"));

    private NeededCommands() {}

    /** Without arguments it adds all commands. */
    static void add(CommandLine program, Map<String, Supplier<Object>> commands, List<String> arguments) {
        Supplier<Object> named =
                arguments.isEmpty() || arguments.get(0).equals("help") ? null : commands.get(arguments.get(0));
        if (named != null) {
            program.addSubcommand(narrowed(named.get(), arguments.size() > 1 ? arguments.get(1) : ""));
        } else if (HELP.contains(arguments)) {
            commands.values().forEach(command -> program.addSubcommand(outline(command.get())));
        } else if (!VERSION.contains(arguments)) {
            commands.values().forEach(command -> program.addSubcommand(command.get()));
        }
    }

    private static Object narrowed(Object command, String word) {
        if (command instanceof ParentCommand) {
            for (Class<?> child :
                    command.getClass().getAnnotation(Command.class).subcommands()) {
                Command declared = child.getAnnotation(Command.class);
                if (declared.name().equals(word) || List.of(declared.aliases()).contains(word)) {
                    return new CommandLine(outline(command)).addSubcommand(child);
                }
            }
        }
        return command;
    }

    /** Returns the name and the description of a command, without its options and subcommands. */
    private static CommandSpec outline(Object command) {
        Command declared = command.getClass().getAnnotation(Command.class);
        CommandSpec outline = CommandSpec.create().name(declared.name());
        outline.usageMessage().description(declared.description());
        return outline;
    }
}
