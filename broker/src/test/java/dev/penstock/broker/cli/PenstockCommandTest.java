package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.storage.model.Feature;
import java.io.File;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PenstockCommandTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"console", "xyzzy"})
    void shouldNotKnowWhatIsNotBuilt(String command) {
        CliRun run = CliRun.of(home, command, "--some", "argument");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("penstock: unknown command '" + command + "'");
        assertThat(CliRun.of(home, command, "--help")).isEqualTo(run);
        assertThat(CliRun.of(home, "groups", command, "--help").err()).contains("unknown command 'groups " + command);
    }

    @Test
    void shouldExplainEachCommandInALine() {
        List<String> help = CliRun.of(home, "--help").out().lines().toList();
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        CommandLine program = PenstockCommand.commandLine(new CliEnvironment(Map.of(), home), nowhere, nowhere);

        assertThat(help).allMatch(line -> line.length() <= 80);
        program.getSubcommands().forEach((name, command) -> {
            if (!command.getCommandSpec().usageMessage().hidden() && !name.equals("help")) {
                assertThat(help)
                        .filteredOn(line -> line.startsWith("  " + name + " "))
                        .hasSize(1);
            }
        });
        program.getSubcommands()
                .forEach((name, command) -> assertThat(
                                CliRun.of(home, name, "--help").out())
                        .as("alone as among all")
                        .isEqualTo(command.getUsageMessage()));
        assertThat(CliRun.of(home, "keys", "create", "--help").out())
                .startsWith("Usage: penstock keys create --scope SCOPE [OPTIONS] [ID]\n");
        assertThat(CliRun.of(home, "tail", "--help").out()).startsWith("Usage: penstock tail [OPTIONS] [STREAM]\n");
    }

    @Test
    void shouldShowExamplesThatCanBeCopied() {
        assertThat(CliRun.of(home, "groups", "create", "--help").out().lines())
                .contains(
                        "Example: penstock groups create big --table public.orders --action insert --where 'record.amount > 100'");
    }

    @Test
    void shouldFailIfTheOutputCannotBeWritten() throws Exception {
        File full = new File("/dev/full");
        assumeTrue(full.exists());
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        ProcessBuilder command = new ProcessBuilder(
                java.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                PenstockCommand.class.getName(),
                "--help");

        Process failed = command.redirectOutput(full).start();

        assertThat(new String(failed.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("the output could not be written");
        assertThat(failed.waitFor()).isEqualTo(1);
    }

    @Test
    void shouldSuggestTheNearestCommand() {
        assertThat(CliRun.of(home, "grops").err()).contains("did you mean groups?");
        assertThat(CliRun.of(home, "version").err()).contains("did you mean --version?");
        assertThat(CliRun.of(home, "groups", "describe", "g").err()).contains("did you mean show?");
        assertThat(CliRun.of(home, "xyz").err()).doesNotContain("did you mean");
        assertThat(CliRun.of(home, "groups", "lss").err()).contains("unknown command 'groups lss'");
    }

    @Test
    void shouldSayWhichArgumentIsWrong() {
        assertThat(CliRun.of(home, "status", "--ulr", "x")).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("--ulr").contains("see: penstock status --help");
        });
        assertThat(CliRun.of(home, "receive", "g", "--wait", "soon").err())
                .contains("expected a duration such as 30s")
                .contains("'soon'");
        assertThat(CliRun.of(home, "receive", "g", "--max", "many").err())
                .contains("expected a whole number, but got 'many'");
        assertThat(CliRun.of(home, "groups", "show").err()).contains("GROUP");
    }

    @Test
    void shouldShowUsageOnStandardErrorWithoutACommandAndOnStandardOutputWhenAsked() {
        assertThat(CliRun.of(home)).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).contains("Usage: penstock").contains("start").contains("Exit codes");
        });
        assertThat(CliRun.of(home, "--help")).satisfies(run -> {
            assertThat(run.exitCode()).isZero();
            assertThat(run.out()).contains("Usage: penstock").contains("receive");
            assertThat(run.err()).isEmpty();
        });
        assertThat(CliRun.of(home, "groups").exitCode()).isEqualTo(2);
        assertThat(CliRun.of(home, "streams").exitCode()).isEqualTo(2);
        assertThat(CliRun.of(home, "groups", "create", "--help").out()).contains("--visibility-timeout");
        assertThat(CliRun.of(home, "--version").out())
                .matches("penstock \\S+ on Java \\S+ \\(commit ([0-9a-f]{8}|unknown), feature level "
                        + Feature.LATEST_LEVEL + "\\)\\R");
    }
}
