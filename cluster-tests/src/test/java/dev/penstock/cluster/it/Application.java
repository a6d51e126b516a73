package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupInfo;
import dev.penstock.client.IssuedKey;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** A user's program that runs against a cluster. Closing it kills it. */
record Application(Process process, Path log) implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** Returns the variables of a new key with this scope, and the URL of the database. The caller may add more. */
    static Map<String, String> variables(TestCluster cluster, String scope) {
        IssuedKey key = cluster.client().createKey(null, List.of(scope));
        return new HashMap<>(Map.of(
                "PENSTOCK_URL", cluster.urls().stream().map(URI::toString).collect(Collectors.joining(",")),
                "PENSTOCK_TOKEN", key.token(),
                "AWS_ENDPOINT_URL_SQS", cluster.uri(0, "").toString(),
                "AWS_ACCESS_KEY_ID", key.id(),
                "AWS_SECRET_ACCESS_KEY", key.secret(),
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null",
                "DATABASE_URL", cluster.postgres().url()));
    }

    static Application start(Path directory, Map<String, String> variables, String... command) throws IOException {
        Path log = Files.createTempFile(Path.of("target"), "application-", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
        builder.environment().putAll(variables);
        return new Application(builder.start(), log);
    }

    static boolean isFinished(GroupInfo group) {
        return group.backlog() + group.inFlight() + group.ready() + group.delayed() == 0;
    }

    String printed() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** Fails if the program ends first. */
    void runUntil(Callable<Boolean> done) throws IOException {
        Awaitility.await(log.toString())
                .pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> !process.isAlive() || done.call());
        assertThat(process.isAlive()).as(printed()).isTrue();
    }

    void awaitExit(int code) throws IOException, InterruptedException {
        awaitExit(code, TIMEOUT);
    }

    void awaitExit(int code, Duration timeout) throws IOException, InterruptedException {
        assertThat(process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS))
                .as(printed())
                .isTrue();
        assertThat(process.exitValue()).as(printed()).isEqualTo(code);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
