package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page with an {@code EventSource} for each node, in Chromium. Its weight keeps it apart from the browsers of the console. */
@Tag("browser")
@Weight(Weight.Kind.PROCESSES)
class BrowserClusterIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int ROWS_AT_ONCE = 100;
    private static final List<Integer> NODES = List.of(0, 1, 2);

    /** Reports the node and the number in the row of each event. */
    private static final String SCRIPT = """
            for (const [node, url] of Object.entries(%s)) {
              const events = new EventSource(url);
              events.addEventListener('open', () => report(`${node} open`));
              events.addEventListener('data', ({data}) => {
                for (const {record} of JSON.parse(data)) report(`${node} ${record.note}`);
              });
            }""";

    @TempDir
    private Path directory;

    private int written;

    @Test
    void shouldBringEachEventOnceOverAChangeOfTheLeaderAndARollingRestart() throws Exception {
        try (BrowserPage page = new BrowserPage();
                InProcessCluster cluster = InProcessCluster.own(
                        3,
                        TestPostgres.started(),
                        new SampleTables(),
                        "http.cors_origins: ['" + page.origin() + "']")) {
            TestPostgres postgres = cluster.postgres();
            cluster.awaitReady();
            page.open(SCRIPT.formatted(new ObjectMapper().writeValueAsString(streams(cluster))), directory);
            for (int node : NODES) {
                await(node + " open", page);
            }

            write(postgres);
            cluster.crash(cluster.leader());
            write(postgres);
            for (int node : NODES) {
                cluster.startStopped();
                cluster.awaitReady();
                write(postgres);
                cluster.stop(node);
                write(postgres);
            }
            cluster.startStopped();
            write(postgres);

            for (int node : NODES) {
                await(node + " " + written, page);
                assertThat(page.lines().stream().filter(line -> line.startsWith(node + " ") && !line.endsWith("open")))
                        .containsExactlyElementsOf(IntStream.rangeClosed(1, written)
                                .mapToObj(number -> node + " " + number)
                                .toList());
            }
        }
    }

    private static void await(String line, BrowserPage page) {
        Awaitility.await(line).atMost(PATIENCE).until(() -> page.lines().contains(line));
    }

    /** Inserts rows, each in a transaction of its own. */
    private void write(TestPostgres postgres) throws Exception {
        postgres.execute(IntStream.range(0, ROWS_AT_ONCE)
                .mapToObj(i -> "insert into orders (note) values ('" + ++written + "')")
                .toArray(String[]::new));
    }

    /** URL of the stream on each node. */
    private static List<String> streams(TestCluster cluster) throws IOException, InterruptedException {
        String path = "/v1/streams/" + TestCluster.STREAM;
        HttpResponse<String> response =
                cluster.send(0, "POST", path + "/tokens", "{\"filter\":{\"tables\":[\"public.orders\"]}}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        String token =
                new ObjectMapper().readTree(response.body()).path("token").asText();
        return cluster.urls().stream()
                .map(url -> url + path + "?live=sse&offset=now&token=" + token)
                .toList();
    }
}
