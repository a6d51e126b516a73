package dev.penstock.cluster.it;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the requests that all nodes forward, so no other test may use them meanwhile. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class LeaderDiscoveryClusterIT {
    private static final String FORWARDED = "penstock_http_forwarded_total ";

    private final InProcessCluster cluster;

    LeaderDiscoveryClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** Whichever URL a client begins with, no node has to forward its requests for long. */
    @Test
    void shouldSendRequestsAboutGroupsToTheLeaderAlsoWhenItChanges() throws Exception {
        cluster.addSource();
        List<URI> urls = new ArrayList<>(cluster.urls());
        List<PenstockClient> clients = new ArrayList<>();
        for (int i = 0; i < urls.size(); i++) {
            clients.add(new PenstockClient(urls, cluster.token(), ClientOptions.defaults()));
            Collections.rotate(urls, 1);
        }
        cluster.client().createGroup(GroupSpec.named("direct").on(TestCluster.STREAM));

        awaitNothingForwarded(clients);
        cluster.crash(cluster.leader());
        awaitNothingForwarded(clients);
    }

    private void awaitNothingForwarded(List<PenstockClient> clients) {
        Awaitility.await("receives that no node forwards").until(() -> {
            double before = forwarded();
            for (PenstockClient client : clients) {
                client.receive("direct", ReceiveOptions.upTo(1));
            }
            return forwarded() == before;
        });
    }

    /** Requests that all running nodes have forwarded. */
    private double forwarded() {
        double sum = 0;
        for (int node = 0; node < cluster.urls().size(); node++) {
            if (cluster.isRunning(node)) {
                sum += cluster.client(node)
                        .json("/metrics")
                        .lines()
                        .filter(line -> line.startsWith(FORWARDED))
                        .mapToDouble(line -> Double.parseDouble(line.substring(FORWARDED.length())))
                        .sum();
            }
        }
        return sum;
    }
}
