package dev.penstock.broker.cli;

import dev.penstock.broker.cli.common.HelpPages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the site's page of commands from the definitions that also make {@code --help}. */
final class CommandReference {

    private static final String HEAD = """
            # Commands

            This page lists the commands with their options, as `--help` shows them. [Command line](docs/reference/cli.md) has what they
            have in common, such as the exit codes. [`demo`](#demo) and [`bench`](#bench) are at the end.

            Options that many commands have stand once, as [shared options](#shared-options). A command names the sets that it takes, unless
            the section above it names them for all of its commands. An option that ends in `-env` reads a secret from an environment variable
            instead of a file.

            """;

    /** A set of options stands only once if that saves this many rows. For fewer, a link is not worth the reader's detour. */
    private static final int MIN_SAVED_ROWS = 10;

    /** The heading of a set names at most this many of its options. */
    private static final int NAMES_IN_HEADING = 3;

    private static final Pattern INSTEAD_OF_A_FILE =
            Pattern.compile("Environment variable with the value, instead of (--[a-z-]+)\\.");

    /** Two commands have the same option only if its name, its value and its description are all equal. */
    private record Option(String name, String row) {}

    /** Options that exactly the same commands have. */
    private record SharedSet(List<String> commands, List<Option> options) {
        int savedRows() {
            return (commands.size() - 1) * options.size();
        }

        /** It has no leading hyphens, because the generators of sites make different anchors of them. */
        String heading() {
            String names = options.stream()
                    .limit(NAMES_IN_HEADING)
                    .map(option -> option.name().replaceFirst("^-+", ""))
                    .collect(Collectors.joining(", "));
            return "Options: " + names + (options.size() > NAMES_IN_HEADING ? " and more" : "");
        }

        String link() {
            String names = options.stream().map(Option::name).collect(Collectors.joining(" "));
            return "[`" + names + "`](#" + anchor(heading()) + ")";
        }
    }

    private final StringBuilder page = new StringBuilder(HEAD);
    private final List<CommandLine> commands;
    private final List<SharedSet> sharedSets;

    private CommandReference(List<CommandLine> commands) {
        this.commands = commands;
        this.sharedSets = sharedSets(commands);
    }

    static String markdown(CommandLine program) {
        List<CommandLine> commands = Stream.concat(
                        Stream.of("dev"), HelpPages.SECTIONS.stream().flatMap(section -> section.commands().stream()))
                .map(program.getSubcommands()::get)
                .toList();
        return new CommandReference(commands).write();
    }

    /** Returns the sets that stand only once, and first those that the most commands have. */
    private static List<SharedSet> sharedSets(List<CommandLine> commands) {
        Map<Option, List<String>> commandsByOption = new LinkedHashMap<>();
        commands.stream()
                .flatMap(CommandReference::withSubcommands)
                .map(CommandLine::getCommandSpec)
                .forEach(spec -> {
                    for (Option option : options(spec)) {
                        commandsByOption
                                .computeIfAbsent(option, first -> new ArrayList<>())
                                .add(name(spec));
                    }
                });
        Map<List<String>, List<Option>> optionsByCommands = commandsByOption.keySet().stream()
                .collect(Collectors.groupingBy(commandsByOption::get, LinkedHashMap::new, Collectors.toList()));
        return optionsByCommands.entrySet().stream()
                .map(entry -> new SharedSet(entry.getKey(), entry.getValue()))
                .filter(set -> set.savedRows() >= MIN_SAVED_ROWS)
                .sorted(Comparator.comparingInt(set -> -set.commands().size()))
                .toList();
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), subcommands(command).stream().flatMap(CommandReference::withSubcommands));
    }

    private static List<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .toList();
    }

    private String write() {
        list(commands.stream()
                .map(CommandLine::getCommandSpec)
                .map(spec ->
                        "- " + link(spec) + ": " + escaped(spec.usageMessage().description()[0]))
                .toList());
        paragraph("## Shared options");
        for (SharedSet set : sharedSets) {
            paragraph("### " + set.heading());
            list(set.options().stream().map(Option::row).toList());
        }
        commands.forEach(command -> section(command, "##", List.of()));
        return page.toString().stripTrailing() + "\n";
    }

    /** @param named the sets that a section above this one has named for all of its commands */
    private void section(CommandLine command, String level, List<SharedSet> named) {
        CommandSpec spec = command.getCommandSpec();
        List<CommandLine> below = subcommands(command);
        paragraph(level + " " + name(spec));
        paragraph(escaped(String.join(" ", spec.usageMessage().description())));
        if (spec.aliases().length > 0) {
            paragraph("It is also called `" + String.join("` or `", spec.aliases()) + "`.");
        }
        String usage = ((below.isEmpty() ? help(command, "synopsis") : "") + help(command, "footer")).strip();
        if (!usage.isEmpty()) {
            paragraph("```\n" + usage.lines().map(String::stripTrailing).collect(Collectors.joining("\n")) + "\n```");
        }
        arguments(spec, below.isEmpty() ? named : List.of());
        if (!below.isEmpty()) {
            paragraph(below.stream()
                    .map(subcommand -> link(subcommand.getCommandSpec()))
                    .collect(Collectors.joining(", ", "Its commands are ", ".")));
            List<SharedSet> common = setsOf(
                    withSubcommands(command).filter(one -> subcommands(one).isEmpty()));
            links("Each of them takes ", common, named);
            below.forEach(subcommand -> section(subcommand, level + "#", common));
        }
    }

    /** Returns the sets that all these commands take. */
    private List<SharedSet> setsOf(Stream<CommandLine> takers) {
        List<String> names = takers.map(one -> name(one.getCommandSpec())).toList();
        return sharedSets.stream()
                .filter(set -> set.commands().containsAll(names))
                .toList();
    }

    private void arguments(CommandSpec spec, List<SharedSet> named) {
        List<SharedSet> shared = setsOf(Stream.of(spec.commandLine()));
        Stream<String> parameters = spec.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(parameter -> row(label(parameter), parameter));
        Stream<String> ownOptions = options(spec).stream()
                .filter(option -> shared.stream().noneMatch(set -> set.options().contains(option)))
                .map(Option::row);
        list(Stream.concat(parameters, ownOptions).toList());
        links("It takes ", shared, named);
    }

    private void links(String beginning, List<SharedSet> sets, List<SharedSet> named) {
        List<String> links = sets.stream()
                .filter(set -> !named.contains(set))
                .map(SharedSet::link)
                .toList();
        if (!links.isEmpty()) {
            paragraph(beginning + String.join(", ", links) + ".");
        }
    }

    private static String link(CommandSpec spec) {
        return "[" + spec.name() + "](#" + anchor(name(spec)) + ")";
    }

    private static String help(CommandLine command, String section) {
        command.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        return command.getHelpSectionMap().get(section).render(command.getHelp());
    }

    /** An option that reads a secret from a variable stands in the row of the one that reads it from a file. */
    private static List<Option> options(CommandSpec spec) {
        Map<String, OptionSpec> variables = spec.options().stream()
                .filter(option -> !fileOptionOf(option).isEmpty())
                .collect(Collectors.toMap(CommandReference::fileOptionOf, option -> option));
        return spec.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp() && !option.hidden())
                .filter(option -> fileOptionOf(option).isEmpty())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(option -> {
                    OptionSpec variable = variables.get(option.longestName());
                    String label = label(option) + (variable == null ? "" : ", " + label(variable));
                    return new Option(option.longestName(), row(label, option));
                })
                .toList();
    }

    /** Returns the option whose secret this one reads from a variable, or an empty text. */
    static String fileOptionOf(ArgSpec argument) {
        Matcher description = INSTEAD_OF_A_FILE.matcher(String.join(" ", argument.description()));
        return description.matches() ? description.group(1) : "";
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return option.negatable() ? names.replace("--", "--[no-]") : names;
        }
        return names + (option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : " " + option.paramLabel());
    }

    private static String name(CommandSpec spec) {
        return spec.qualifiedName(" ").substring("penstock ".length());
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[:,]", "").replace(' ', '-');
    }

    /** Descriptions are format strings of plain text, in which Markdown must not find markup. */
    private static String escaped(String description) {
        return description.replace("%n", " ").replace("%%", "%").replaceAll("[\\\\*<\\[$]", "\\\\$0");
    }

    private static String row(String label, ArgSpec argument) {
        return "- `" + label + "`: " + escaped(String.join(" ", argument.description()));
    }

    private void list(List<String> rows) {
        if (!rows.isEmpty()) {
            paragraph(String.join("\n", rows));
        }
    }

    private void paragraph(String text) {
        page.append(text).append("\n\n");
    }
}
