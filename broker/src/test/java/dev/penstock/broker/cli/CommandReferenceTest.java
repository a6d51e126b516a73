package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandReferenceTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "commands.md");

    @Test
    void shouldBeThePageInDocs() throws IOException {
        // given
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        CommandLine program = PenstockCommand.commandLine(new CliEnvironment(Map.of(), Path.of("")), nowhere, nowhere);

        // when
        String page = Files.readString(PAGE);
        // DemoCommandReferenceTest writes the end of the page, because those commands are another program.
        String generated = CommandReference.markdown(program) + page.substring(page.indexOf("\n## demo\n"));
        if (Boolean.getBoolean("penstock.docs.write")) {
            Files.writeString(PAGE, generated);
        }

        // then
        assertThat(generated)
                .contains("\n### groups create\n", "| `--max-deliveries N` |")
                .containsOnlyOnce("| `--token-file FILE` |");
        assertThat(PAGE)
                .as("docs/reference/commands.md is generated: see the comment at its top")
                .usingCharset("UTF-8")
                .hasContent(generated);
    }
}
