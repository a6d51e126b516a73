package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.Balancer;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The unmodified client of Prisma Pulse, while nodes die. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class PulseFaultsClusterIT {
    private static final Pattern REMARK = Pattern.compile("\"remark\":\"(row \\d+)\"");

    private final InProcessCluster cluster;
    private final TestPostgres postgres;

    PulseFaultsClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        cluster.addSource();
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.PULSE_CLIENT.install();
    }

    @Test
    void shouldResumeAfterReaderAndNodesWereDown() throws Exception {
        String named = "{\"name\":\"pulse-reader\",\"create\":{}}";
        try (PulseReader first = new PulseReader(cluster, 0, cluster.token(), "stream", named)) {
            first.awaitLines(1);
            Rows.insert(cluster, 3);
            assertThat(remarks(first.awaitLines(4))).containsExactly("row 1", "row 2", "row 3");
            awaitFloor(cluster.logEnd());
        }

        Rows.insert(cluster, 1_000);
        cluster.crashAll();
        cluster.startStopped();
        cluster.awaitReady();

        int follower = cluster.follower();
        try (PulseReader second = new PulseReader(cluster, follower, cluster.token(), "stream", named)) {
            List<String> rows =
                    IntStream.rangeClosed(1, 1_000).mapToObj(n -> "row " + n).toList();
            assertThat(remarks(second.awaitLines(1_001))).isEqualTo(rows);
            // An election meanwhile: the connection stays, or the client comes again.
            cluster.crash(cluster.leader());
            postgres.execute("insert into orders (note) values ('row 1001')");
            assertThat(remarks(second.awaitLines(1_002))).contains("row 1001");
        }
    }

    @Test
    void shouldSurviveTheLossOfItsNodeDuringAHandlerWithTheLoopOfTheManual() throws Exception {

        String manual = Path.of("../docs/consume/switching.md").toAbsolutePath().toString();
        try (Balancer balancer = Balancer.before(cluster.urls());
                PulseReader reader =
                        new PulseReader(balancer.uri(), cluster.token(), cluster.sourceUrl(), "loop.mjs", manual)) {
            reader.awaitLines(1);
            Rows.insert(cluster, 3);
            assertThat(reader.awaitLines(2)).containsExactly("open", "row 1");

            // The balancer has given its first connection to the first node.
            cluster.crash(0);
            reader.program.process().getOutputStream().close();

            Awaitility.await()
                    .atMost(TestCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(reader.lines()).containsSubsequence("row 1", "row 2", "row 3"));
            postgres.execute("insert into orders (note) values ('row 4')");
            Awaitility.await()
                    .atMost(TestCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(reader.lines()).contains("row 4"));
        }
    }

    private void awaitFloor(long offset) {
        PenstockClient client = cluster.client(0);
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .until(() -> Long.parseLong(client.group("pulse-reader").floor()) >= offset);
    }

    private static List<String> remarks(List<String> lines) {
        return lines.stream()
                .flatMap(line -> REMARK.matcher(line).results())
                .map(found -> found.group(1))
                .toList();
    }
}
