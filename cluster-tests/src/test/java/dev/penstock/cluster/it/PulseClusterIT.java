package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Prisma Pulse's unmodified client reads {@code orders}, with a generated Prisma client. */
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PulseClusterIT {

    private final TestPostgres postgres;
    private final TestCluster cluster;

    PulseClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.PULSE_CLIENT.install();
    }

    @Test
    void shouldBringTheChangesThatFiltersSelect() throws Exception {
        String filters = """
                {"create":{"state":"pulse"},"update":{"after":{"state":{"startsWith":"pul"}}},"delete":{"id":"-7n"}}""";
        try (PulseReader stream = new PulseReader(cluster, 0, cluster.token(), "stream", filters);
                PulseReader subscription = new PulseReader(cluster, 1, cluster.token(), "subscribe", filters)) {
            stream.awaitLines(1);
            subscription.awaitLines(1);
            postgres.execute(
                    "insert into orders (id, status) values (-7, 'pulse'), (-8, 'other')",
                    "update orders set status = 'pulled', note = 'ä' where id = -7",
                    "update orders set status = 'other' where id = -7",
                    "delete from orders where id in (-7, -8)");

            for (PulseReader reader : List.of(stream, subscription)) {
                List<String> events = reader.awaitLines(4);
                assertThat(events.get(0)).isEqualTo("open");
                assertThat(events.get(1))
                        .contains(
                                "\"action\":\"create\"",
                                "\"created\":{\"id\":\"-7n\",\"state\":\"pulse\",\"remark\":null}");
                assertThat(events.get(2))
                        .contains(
                                "\"before\":null", "\"after\":{\"id\":\"-7n\",\"state\":\"pulled\",\"remark\":\"ä\"}");
                assertThat(events.get(3)).contains("\"action\":\"delete\"", "\"deleted\":{\"id\":\"-7n\"}");
            }
        }
    }

    @Test
    void shouldBringWhatFindManyReturns() throws Exception {
        try (PulseReader oracle =
                new PulseReader(cluster.urls().get(1), cluster.token(), postgres.url(), "oracle.mjs")) {
            assertThat(oracle.awaitLines(1)).containsExactly("compared");
        }
    }

    @Test
    void shouldRefuseWhatWillNotPass() throws Exception {
        try (PulseReader stranger = new PulseReader(cluster, 0, "nobody.nothing", "stream", "{}");
                PulseReader vague = new PulseReader(
                        cluster,
                        0,
                        cluster.token(),
                        "stream",
                        "{\"create\":{\"state\":{\"contains\":\"a\",\"mode\":\"insensitive\"}}}")) {
            assertThat(stranger.awaitLines(1).get(0)).contains("Unauthorized");
            assertThat(vague.awaitLines(1).get(0)).contains("mode: insensitive");
        }
    }
}
