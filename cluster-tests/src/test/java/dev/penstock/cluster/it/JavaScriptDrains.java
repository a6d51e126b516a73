package dev.penstock.cluster.it;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.TestCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A Node.js process that drains queues, {@code src/test/javascript/drain.mjs}; a thread reads its output. */
final class JavaScriptDrains implements AutoCloseable {
    /** Name of a client in {@code drain.mjs}. */
    static final String SDK = "sdk";

    static final String CONSUMER = "sqs-consumer";

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(20);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final Map<String, DrainedQueue> queues = new TreeMap<>();
    private final Thread reader;

    /** @param clients which client drains which queue */
    JavaScriptDrains(URI endpoint, TestCluster cluster, Map<DrainedQueue, String> clients) throws IOException {
        List<Map<String, String>> names = new ArrayList<>();
        clients.forEach((queue, client) -> {
            queues.put(queue.name(), queue);
            names.add(Map.of("queue", queue.name(), "client", client));
        });
        ProcessBuilder node = new ProcessBuilder("node", "drain.mjs")
                .directory(NpmProject.SQS_CLIENTS.directory().toFile())
                .redirectError(
                        NpmProject.SQS_CLIENTS.directory().resolve("drain.log").toFile());
        node.environment().put("ENDPOINT", endpoint.toString());
        node.environment().put("ACCESS_KEY_ID", cluster.keyId());
        node.environment().put("SECRET_ACCESS_KEY", cluster.secret());
        node.environment().put("QUEUES", JSON.writeValueAsString(names));
        process = node.start();
        reader = new Thread(this::read, "javascript-drains");
        reader.start();
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                take(JSON.readTree(line));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void take(JsonNode reported) {
        DrainedQueue queue = queues.get(reported.path("queue").asText());
        if (queue == null) {
            throw new IllegalStateException("expected one of " + queues.keySet() + ", but got " + reported);
        }
        List<String> bodies = new ArrayList<>();
        reported.path("bodies").forEach(body -> bodies.add(body.asText()));
        switch (reported.path("event").asText()) {
            case "received" -> queue.received(bodies);
            case "deleting" -> queue.deleting(bodies);
            case "deleted" -> queue.deleted(bodies);
            default -> queue.failed(reported.path("error").asText());
        }
    }

    /** Lets it end by itself; returns its exit code. */
    int stop() throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(STOP_PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("the JavaScript clients did not stop within " + STOP_PATIENCE.toSeconds() + " s");
        }
        reader.join();
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
