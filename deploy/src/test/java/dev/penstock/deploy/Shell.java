package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Runs commands in one directory, as a user would type them, and ends what still runs when it is closed. One thread. */
final class Shell implements AutoCloseable {
    static final String VERSION = Objects.requireNonNull(System.getProperty("penstock.version"));
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** The files of the archive. */
    static final Path STAGED = Path.of("target/archive").toAbsolutePath();

    private final Path directory;
    private final Map<String, String> environment = new HashMap<>();
    private final Deque<Process> started = new ArrayDeque<>();

    record Job(Process process, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }

        int exitCode() throws IOException, InterruptedException {
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as(output())
                    .isTrue();
            return process.exitValue();
        }

        /** Fails with the output if the process ends first. */
        void awaitThat(Callable<Boolean> condition) throws IOException {
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> !process.isAlive() || condition.call());
            assertThat(process.isAlive()).as(output()).isTrue();
        }

        void stop() throws IOException, InterruptedException {
            process.destroy();
            exitCode();
        }
    }

    /** Commands find this module in {@code $DEPLOY}, the archive in {@code $ARCHIVE}, and its version in {@code $VERSION}. */
    Shell(Path directory) {
        this.directory = directory;
        export("DEPLOY", Path.of("").toAbsolutePath());
        export("ARCHIVE", System.getProperty("penstock.archive"));
        export("VERSION", VERSION);
        export("JAVA_HOME", System.getProperty("java.home"));
    }

    static String quoted(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }

    void export(String name, Object value) {
        environment.put(name, value.toString());
    }

    void assumeInstalled(String... programs) throws IOException, InterruptedException {
        for (String program : programs) {
            assumeTrue(succeeds("command -v " + program), program + " is not installed");
        }
    }

    /** A script that is to be stopped must end with {@code exec}. */
    Job start(String script) throws IOException {
        Job job = startWithInput(script);
        job.process().getOutputStream().close();
        return job;
    }

    /** Leaves the standard input of the script open. */
    Job startWithInput(String script) throws IOException {
        Path log = Files.createTempFile(directory, "output-", ".log");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // These would lead to the developer's own clusters.
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("PENSTOCK_") || name.startsWith("HELM_") || name.startsWith("KUBE"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        started.push(process);
        return new Job(process, log);
    }

    boolean succeeds(String script) throws IOException, InterruptedException {
        return start(script).exitCode() == 0;
    }

    /** Returns the output of a script that must succeed. */
    String run(String script) throws IOException, InterruptedException {
        return run(0, script);
    }

    String run(int exitCode, String script) throws IOException, InterruptedException {
        Job job = start(script);
        assertThat(job.exitCode()).as("%s%n%s", script, job.output()).isEqualTo(exitCode);
        return job.output();
    }

    @Override
    public void close() {
        for (Process process : started) {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, 15, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        }
    }
}
