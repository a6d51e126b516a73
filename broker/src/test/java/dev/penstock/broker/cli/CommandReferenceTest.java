package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class CommandReferenceTest {

    /** deploy/site/build puts this file on the site. */
    private static final Path PAGE = Path.of("target", "commands.md");

    private static final Pattern SECTION = Pattern.compile("(?ms)^#+ ([^\n]+)\n(.*?)(?=^#+ |\\z)");
    private static final Pattern LINK_TO_SET = Pattern.compile("]\\(#(options-[^)]+)\\)");

    private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    private final CommandLine program =
            PenstockCommand.commandLine(new CliEnvironment(Map.of(), Path.of("")), nowhere, nowhere);

    @Test
    void shouldWriteThePageOfTheSiteWithEachSharedOptionOnce() throws IOException {
        // when
        Files.writeString(PAGE, CommandReference.markdown(program));

        // then
        assertThat(Files.readString(PAGE))
                .contains("\n### groups create\n")
                .containsOnlyOnce("- `--token-file FILE`: ")
                .containsOnlyOnce("- `--max-deliveries N`: ");
    }

    @Test
    void shouldShowEachArgumentOfACommandInItsSectionOrInASetThatItOrItsParentLinksTo() {
        // given
        Map<String, String> sections = sectionsByAnchor(CommandReference.markdown(program));

        // when
        List<CommandSpec> commands = commandsBelow(program.getCommandSpec()).toList();

        // then
        assertThat(commands).hasSizeGreaterThan(100).allSatisfy(command -> {
            String anchor = anchorOf(command);
            assertThat(sections.keySet()).contains(anchor);
            List<String> rows = new ArrayList<>(rowsOf(sections.get(anchor)));
            rows.addAll(linkedRows(sections, anchor, "It takes "));
            if (command.subcommands().isEmpty()) {
                for (CommandSpec above = command.parent(); above.parent() != null; above = above.parent()) {
                    rows.addAll(linkedRows(sections, anchorOf(above), "Each of them takes "));
                }
            }
            List<ArgSpec> arguments = command.args().stream()
                    .filter(CommandReferenceTest::isShown)
                    .toList();
            assertThat(rows)
                    .as(anchor)
                    .hasSameSizeAs(arguments.stream()
                            .filter(argument ->
                                    CommandReference.fileOptionOf(argument).isEmpty())
                            .toList());
            for (ArgSpec argument : arguments) {
                assertThat(rows).as("%s: %s", anchor, argument).anyMatch(row -> describes(row, argument));
            }
        });
    }

    private static List<String> linkedRows(Map<String, String> sections, String anchor, String beginning) {
        return sections.get(anchor)
                .lines()
                .filter(line -> line.startsWith(beginning))
                .flatMap(line -> LINK_TO_SET.matcher(line).results())
                .flatMap(link -> rowsOf(sections.get(link.group(1))).stream())
                .toList();
    }

    private static String anchorOf(CommandSpec command) {
        return command.qualifiedName("-").substring("penstock-".length());
    }

    /** Fails if two headings have the same anchor, because a link would then lead to the wrong one. */
    private static Map<String, String> sectionsByAnchor(String page) {
        return SECTION.matcher(page)
                .results()
                .collect(Collectors.toMap(
                        section -> section.group(1)
                                .toLowerCase(Locale.ROOT)
                                .replaceAll("[^\\w -]", "")
                                .replace(' ', '-'),
                        section -> section.group(2)));
    }

    private static Stream<CommandSpec> commandsBelow(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden() && !command.helpCommand())
                .flatMap(command -> Stream.concat(Stream.of(command), commandsBelow(command)));
    }

    /** Returns the items of the list of arguments, without the escapes of Markdown. */
    private static List<String> rowsOf(String section) {
        return section.lines()
                .filter(line -> line.startsWith("- `"))
                .map(row -> row.replaceAll("\\\\(.)", "$1"))
                .toList();
    }

    private static boolean isShown(ArgSpec argument) {
        return !argument.hidden()
                && !(argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp()));
    }

    private static boolean describes(String row, ArgSpec argument) {
        String names =
                argument instanceof OptionSpec option ? String.join(", ", option.names()) : argument.paramLabel();
        String fileOption = CommandReference.fileOptionOf(argument);
        if (!fileOption.isEmpty()) {
            return row.startsWith("- `" + fileOption + " FILE, " + names + " VARIABLE`: ");
        }
        String meaning =
                String.join(" ", argument.description()).replace("%n", " ").replace("%%", "%");
        return row.replace("[no-]", "").matches(Pattern.quote("- `" + names) + "[ \\[`].*")
                && row.endsWith("`: " + meaning);
    }
}
