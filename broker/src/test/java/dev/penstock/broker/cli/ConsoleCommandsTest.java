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
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** The program takes the commands that the console shows. A test of the console keeps their list true. */
@Tag("slow")
class ConsoleCommandsTest {

    private static final Path COMMANDS = Path.of("src/test/console/logic/commands.txt");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    @Test
    void shouldShowCommandsThatTheProgramKnows() throws IOException {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());

        List<String> refused = new ArrayList<>();
        List<String> lines = Files.readAllLines(COMMANDS);
        for (String line : lines) {
            String[] words = WORD.matcher(line)
                    .results()
                    .skip(1)
                    .map(word -> word.group().replace("'", ""))
                    .toArray(String[]::new);
            try {
                PenstockCommand.commandLine(new CliEnvironment(Map.of(), Path.of("")), nowhere, nowhere)
                        .parseArgs(words);
            } catch (ParameterException e) {
                refused.add(line + ": " + e.getMessage());
            }
        }

        assertThat(lines).isNotEmpty();
        assertThat(refused).isEmpty();
    }
}
