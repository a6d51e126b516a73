package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A shell that stays open, and in which no command may fail. One thread. */
final class Terminal implements AutoCloseable {
    private static final Pattern PROMPT = Pattern.compile("-- prompt");
    private static final String FAILED = "-- failed";

    private final Shell shell;
    private final Shell.Job job;

    /** The length of the output, and the processes in the background, when the last commands were typed. */
    private int typedAt;

    private List<ProcessHandle> background = List.of();

    Terminal(Shell shell) throws IOException {
        this.shell = shell;
        job = shell.startWithInput("exec bash");
        send("trap 'echo \"" + FAILED + ": $BASH_COMMAND\"' ERR\n");
    }

    /** Waits for the earlier commands, but not for these. */
    void type(String commands) throws IOException {
        awaitPrompt();
        send(commands);
    }

    void awaitPrompt() throws IOException {
        await(PROMPT);
    }

    /** Returns the first match in the output since the last commands were typed. */
    String await(Pattern expected) throws IOException {
        job.awaitThat(
                () -> latest().contains(FAILED) || expected.matcher(latest()).find());
        assertThat(latest()).doesNotContain(FAILED);
        Matcher found = expected.matcher(latest());
        assertThat(found.find()).isTrue();
        return found.group();
    }

    /** Presses Ctrl-C, and waits for the command to end, with whatever exit code. */
    void interrupt() throws IOException, InterruptedException {
        for (ProcessHandle child : job.process().children().toList()) {
            if (!background.contains(child)) {
                shell.run("kill -INT " + child.pid());
            }
        }
        job.awaitThat(() -> PROMPT.matcher(latest()).find());
        send("");
    }

    List<ProcessHandle> processes() {
        return job.process().descendants().toList();
    }

    String output() throws IOException {
        return job.output();
    }

    private String latest() throws IOException {
        return output().substring(typedAt);
    }

    private void send(String commands) throws IOException {
        typedAt = output().length();
        background = job.process().children().toList();
        OutputStream keys = job.process().getOutputStream();
        keys.write((commands + "echo '" + PROMPT + "'\n").getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    /** A failed step leaves no node behind. */
    @Override
    public void close() {
        List<ProcessHandle> left = processes();
        job.process().destroyForcibly();
        left.forEach(ProcessHandle::destroy);
        left.forEach(process -> process.onExit()
                .completeOnTimeout(process, 15, TimeUnit.SECONDS)
                .join()
                .destroyForcibly());
    }
}
