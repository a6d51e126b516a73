package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Does what pages of the manual say, with a terminal for the demo and one for all else. It changes nothing but the ports. It saves a block
 * after "Save this as", types one of {@code sh}, runs one of {@code sql} as a superuser, and waits for the output in one of {@code text},
 * where "…" stands for anything. It presses Ctrl-C where a paragraph begins with that. One thread.
 */
final class Reader implements AutoCloseable {
    private static final Pattern INSTRUCTION = Pattern.compile("(?ms)^Press Ctrl-C(?<both> in both)?"
            + "|(?:Save this as `(?<file>[^`]+)`:\n\n)?^```(?<language>\\w+)\n(?<code>.*?)^```");
    private static final Pattern NODE_PORT = Pattern.compile(":780(\\d)");

    private final int port = FreePorts.row(8);
    private final TestPostgres postgres;
    private final Terminal first;
    private final Terminal second;
    private final List<String> demoNodes = new ArrayList<>();
    private Terminal current;

    Reader(Shell shell, TestPostgres postgres) throws IOException {
        this.postgres = postgres;
        first = new Terminal(shell);
        second = new Terminal(shell);
        current = second;
    }

    void typeInBoth(String commands) throws IOException {
        first.type(commands);
        second.type(commands);
    }

    void follow(String page) throws IOException, InterruptedException, SQLException {
        Matcher found = INSTRUCTION.matcher(withOwnPorts(page));
        while (found.find()) {
            String code = found.group("code");
            if (code == null) {
                second.interrupt();
                if (found.group("both") != null) {
                    endDemo();
                }
            } else if (found.group("file") != null) {
                second.type("cat > " + found.group("file") + " <<'END'\n" + code + "END\n");
            } else {
                switch (found.group("language")) {
                    case "sh" -> type(code);
                    case "sql" -> postgres.execute(code.lines().toArray(String[]::new));
                    case "text" -> awaitOutput(code);
                    default -> throw new AssertionError("the page does not say what to do with:\n" + code);
                }
            }
        }
        second.awaitPrompt();
    }

    /** Returns the command lines that the demo's nodes had. */
    List<String> demoNodes() {
        return List.copyOf(demoNodes);
    }

    private String withOwnPorts(String page) {
        return NODE_PORT
                .matcher(page)
                .replaceAll(found -> ":" + (port + Integer.parseInt(found.group(1))))
                .replace("@localhost/", "@localhost:" + postgres.port() + "/")
                .replace("\npenstock dev --", "\npenstock dev --http-port " + port + " --")
                .replace(
                        "\npenstock demo\n",
                        "\npenstock demo --http-port " + (port + 3) + " --pg-port " + (port + 7) + "\n");
    }

    /** A line with "…" is copied from the demo's output. */
    private void type(String commands) throws IOException {
        if (commands.startsWith("export PATH=")) {
            typeInBoth(commands);
            return;
        }
        StringBuilder typed = new StringBuilder();
        for (String line : commands.lines().toList()) {
            typed.append(line.contains("…") ? first.await(Pattern.compile(regexOf(line))) : line)
                    .append('\n');
        }
        current = commands.startsWith("penstock demo") ? first : second;
        current.type(typed.toString());
    }

    private void awaitOutput(String shown) throws IOException {
        for (String line : shown.lines().toList()) {
            try {
                current.await(Pattern.compile(regexOf(line)));
            } catch (ConditionTimeoutException e) {
                throw new AssertionError("expected the line\n" + line + "\nin\n" + current.output(), e);
            }
        }
    }

    private static String regexOf(String line) {
        return Arrays.stream(line.strip().split(" *… *", -1))
                .map(part -> Pattern.quote(part).replaceAll(" +", "\\\\E +\\\\Q"))
                .collect(Collectors.joining(".*"));
    }

    private void endDemo() throws IOException, InterruptedException {
        first.processes().stream()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> line.contains("penstock.jar start"))
                .forEach(demoNodes::add);
        first.interrupt();
        assertThat(first.output()).doesNotContain("recording");
    }

    @Override
    public void close() {
        second.close();
        first.close();
    }
}
