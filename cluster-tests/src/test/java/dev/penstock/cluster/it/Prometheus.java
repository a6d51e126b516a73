package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.local.process.Watchdog;
import dev.penstock.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A real Prometheus with the shipped configuration and rules. Only the targets and the intervals differ. */
final class Prometheus implements AutoCloseable {

    static final Path SHIPPED = Path.of("../deploy/monitoring").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final String address = "127.0.0.1:" + FreePorts.one();
    private final Watchdog watchdog;
    private final ManagedProcess process;

    Prometheus(Path directory, List<NodeSpec> nodes, String token) throws IOException {
        String targets = JSON.writeValueAsString(
                nodes.stream().map(NodeSpec::httpAddress).toList());
        Files.writeString(
                directory.resolve("prometheus.yml"),
                Files.readString(SHIPPED.resolve("prometheus.yml"))
                        .replaceAll("(?m)^ +(scheme|tls_config):.*\\n", "")
                        .replaceAll("targets: .*", "targets: " + targets)
                        .replace("interval: 15s", "interval: 5s"));
        Files.copy(SHIPPED.resolve("penstock-rules.yml"), directory.resolve("penstock-rules.yml"));
        Files.writeString(directory.resolve("penstock.token"), token + "\n");
        List<String> command = List.of(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address);
        watchdog = Watchdog.start();
        process = ManagedProcess.start("prometheus", command, directory, directory.resolve("prometheus.log"));
        watchdog.watchNode(process.pid());
    }

    static void assumeInstalled() {
        for (String program : List.of("prometheus", "promtool")) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                            .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                    program + " is not installed");
        }
    }

    void awaitReady() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(process.logTail()).contains("Server is ready"));
    }

    /** Returns the labels of each series that the query has at this moment. */
    List<JsonNode> series(String query) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", query, response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).findValues("metric");
    }

    @Override
    public void close() {
        process.destroy();
        await().atMost(TIMEOUT).until(() -> !process.isAlive());
        watchdog.forgetNode(process.pid());
        watchdog.close();
    }
}
