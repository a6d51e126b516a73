package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.Event;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows and transactions far above the usual size. */
@Tag("slow")
@OnSharedProcesses
class LimitsClusterIT {
    /** A node's resident memory, also at its peak: the heap it is started with plus what is outside of it. */
    private static final long PEAK_BYTES = 1L << 30;

    private final TestPostgres postgres;
    private final ProcessCluster cluster;

    LimitsClusterIT(ProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    private ClusterRig rig() {
        return cluster.rig();
    }

    @Test
    void shouldPassATransactionOfAMillionRowsInBoundedMemory() throws Exception {
        int rows = 1_000_000;
        long from = rig().logEnd();
        // The identity column would reach the keys that an earlier test's writers have used.
        postgres.execute("insert into orders (id, status) select -n, 'bulk' from generate_series(1, " + rows + ") n");
        rig().awaitLogEnd(from + rows, Duration.ofMinutes(3));

        assertThat(rig().logEnd()).isEqualTo(from + rows);
        BrokerApi node = rig().nodes().get(0);
        Event first = node.events(ClusterRig.STREAM, from, 1, Duration.ofSeconds(5))
                .events()
                .get(0);
        Event last = node.events(ClusterRig.STREAM, from + rows - 1, 1, Duration.ofSeconds(5))
                .events()
                .get(0);
        assertThat(last.commitLsn()).isEqualTo(first.commitLsn());
        assertThat(first.commitOrdinal()).isZero();
        assertThat(last.commitOrdinal()).isEqualTo(rows - 1);
        assertMemory();
    }

    /** Promise 1: Nothing committed is lost.  */
    @Test
    void shouldPassTenMegabytesInBoundedMemory() throws Exception {
        long from = rig().logEnd();
        postgres.execute("insert into orders (status, note) values ('large', repeat('x', 10 * 1024 * 1024))");
        rig().awaitLogEnd(from + 1, Duration.ofSeconds(60));
        for (BrokerApi node : rig().nodes()) {
            BrokerApi.Page page = node.events(ClusterRig.STREAM, from, 10, Duration.ofSeconds(10));
            assertThat(page.events()).hasSize(1);
            assertThat(page.events().get(0).recordText("note")).hasSize(10 * 1024 * 1024);
        }
        assertMemory();
    }

    private void assertMemory() throws Exception {
        for (NodeSpec spec : rig().cluster().specs()) {
            Path status =
                    Path.of("/proc", Long.toString(rig().process(spec.id()).pid()), "status");
            long peak = Files.readAllLines(status).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst()
                    .orElse(0);
            assertThat(peak).as("peak resident bytes of %s", spec.id()).isLessThan(PEAK_BYTES);
        }
    }
}
