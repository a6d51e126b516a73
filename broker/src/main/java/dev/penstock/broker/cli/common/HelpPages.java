package dev.penstock.broker.cli.common;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Layout of {@code --help}: one line for each command, in the order in which users need them, and a synopsis of one
 * line. Stateless.
 */
public final class HelpPages {

    public record Section(String heading, List<String> commands) {}

    public static final List<Section> SECTIONS = List.of(
            new Section("Set up", List.of("init", "certificates", "start", "doctor", "completion")),
            new Section(
                    "See",
                    List.of("status", "stats", "cluster", "streams", "tables", "tail", "events", "history", "trace")),
            new Section(
                    "Consume",
                    List.of(
                            "groups",
                            "filters",
                            "transforms",
                            "receive",
                            "wait",
                            "replay",
                            "archive",
                            "webhooks",
                            "sinks",
                            "documents",
                            "timers",
                            "dead-letters",
                            "types")),
            new Section("Keep in a file", List.of("export", "plan", "apply", "import", "schema")),
            new Section("Administer", List.of("sources", "backfill", "backup", "keys", "audit")));

    private static final String LINE = "  %-12s  %s%n";

    private HelpPages() {}

    public static void arrange(CommandLine program, UnaryOperator<String> naming) {
        program.getCommandSpec().usageMessage().commandListHeading("");
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpPages::commands);
        program.getSubcommands().values().forEach(HelpPages::shorten);
        name(program, naming);
    }

    private static void name(CommandLine command, UnaryOperator<String> naming) {
        command.getHelpSectionMap().replaceAll((key, section) -> help -> naming.apply(section.render(help)));
        Set.copyOf(command.getSubcommands().values()).forEach(inner -> name(inner, naming));
    }

    private static void shorten(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        OptionSpec version = spec.findOption("--version");
        if (version != null) {
            spec.remove(version);
        }
        if (command.getSubcommands().isEmpty()) {
            command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, HelpPages::synopsis);
        }
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpPages::footer);
        command.getSubcommands().values().forEach(HelpPages::shorten);
    }

    /** Names required options, and shows all others as {@code [OPTIONS]}. */
    private static String synopsis(Help help) {
        CommandSpec spec = help.commandSpec();
        StringBuilder line = new StringBuilder(spec.qualifiedName(" "));
        for (OptionSpec option : spec.options()) {
            if (option.required()) {
                line.append(' ').append(option.longestName()).append(' ').append(option.paramLabel());
            }
        }
        line.append(" [OPTIONS]");
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            String label = parameter.paramLabel() + (parameter.arity().max() > 1 ? "..." : "");
            line.append(' ').append(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        }
        return line.append(System.lineSeparator()).toString();
    }

    /** Keeps examples on one line: picocli would break them within an argument, so that a copy fails. */
    private static String footer(Help help) {
        UsageMessageSpec usage = help.commandSpec().usageMessage();
        StringBuilder text = new StringBuilder();
        for (String line : usage.footer()) {
            if (line.contains("penstock ")) {
                text.append(line).append(System.lineSeparator());
            } else {
                Help.join(
                        help.ansi(),
                        usage.width(),
                        usage.adjustLineBreaksForWideCJKCharacters(),
                        new String[] {line},
                        text);
            }
        }
        return text.toString();
    }

    private static String commands(Help help) {
        StringBuilder text = new StringBuilder();
        // The launcher runs demo and bench from the jar of the demo.
        text.append(String.format("%nTry it%n"))
                .append(String.format(LINE, "demo", "Runs Postgres, three nodes and traffic on this machine."))
                .append(String.format(LINE, "dev", "Runs one node for development, on your Postgres or its own."))
                .append(String.format(LINE, "bench", "Measures performance on this machine."));
        for (Section section : SECTIONS) {
            text.append(String.format("%n%s%n", section.heading()));
            section.commands().forEach(name -> text.append(String.format(LINE, name, inShort(help, name))));
        }
        return text.toString();
    }

    private static String inShort(Help help, String command) {
        return Objects.requireNonNull(help.commandSpec().subcommands().get(command))
                .getCommandSpec()
                .usageMessage()
                .description()[0];
    }
}
