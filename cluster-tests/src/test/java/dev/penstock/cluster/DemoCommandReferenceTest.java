package dev.penstock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The site's page of commands ends with the help of this module's commands. CommandReferenceTest writes the rest. */
class DemoCommandReferenceTest {
    /** deploy/site/build puts this file on the site. */
    private static final Path PART = Path.of("target", "commands.md");

    @Test
    void shouldWriteTheEndOfThePageOfTheSite() throws IOException {
        // given
        StringBuilder generated = new StringBuilder();

        // when
        DemoMain.commandLine()
                .getSubcommands()
                .forEach((name, command) -> generated.append(
                        "\n## " + name + "\n\n```\n" + command.getUsageMessage(CommandLine.Help.Ansi.OFF) + "```\n"));
        generated.append(
                "\n`penstock bench COMMAND --help` lists the options of a [benchmark](docs/reference/performance.md).\n");
        Files.writeString(PART, generated);

        // then
        assertThat(Files.readString(PART)).contains("\n## demo\n", "\n## bench\n");
    }
}
