package dev.penstock.broker.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.PenstockCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandNameTest {
    @TempDir
    private Path home;

    private String run(String called, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        PenstockCommand.execute(new CliEnvironment(Map.of("PENSTOCK_COMMAND", called), home), both, both, arguments);
        return text.toString();
    }

    @Test
    void shouldSuggestCommandsAsTheUserHasCalledTheProgram() {
        assertThat(run("bin/pk", "groups", "seek", "--help"))
                .contains("Usage: bin/pk groups seek", "Example: bin/pk groups seek");
        assertThat(run("bin/pk", "status")).contains("run bin/pk demo");
        assertThat(run("./penstock", "groups", "nothing")).contains("see: ./penstock groups --help");
        assertThat(run("penstock", "init", "--dir", home.toString()))
                .contains("  penstock start")
                .doesNotContain("./penstock ");
    }

    @Test
    void shouldLeaveOtherUsesOfTheWord() {
        String message =
                "penstock: the slot penstock is lost; alter publication penstock add table t; /opt/penstock status";

        assertThat(new CommandName("./penstock").in(message)).isEqualTo(message);
    }
}
