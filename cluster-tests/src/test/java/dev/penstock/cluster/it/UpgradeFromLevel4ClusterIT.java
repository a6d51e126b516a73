package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.ClusterInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.Weight;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the release 38d1fe27 becomes one of this version node by node, while consumers and webhooks work. */
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class UpgradeFromLevel4ClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> WEBHOOKS = List.of("first", "second");

    @Test
    void shouldUpgradeNodeByNodeUnderLoadAndGoBackUntilItIsFinished() throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint();
                ReleasedCluster cluster = ReleasedCluster.start("38d1fe27", TestCluster.LOCAL_WEBHOOKS)) {
            // given: webhooks that the release has stored
            ClusterRig rig = cluster.rig();
            PenstockClient client = cluster.client();
            WEBHOOKS.forEach(name -> createWebhook(client, name, endpoint));

            // when
            int level = cluster.upgradeUnderLoad(4);
            Rows.insert(cluster.nodes(), 100);

            // then
            assertThat(level).isGreaterThan(4);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(client.cluster().nodes())
                            .extracting(ClusterInfo.Node::version)
                            .doesNotContainNull());
            long events = rig.logEnd();
            for (String name : WEBHOOKS) {
                await().atMost(TIMEOUT).until(() -> OrderClusterIT.isDone(client.group(name)));
                assertThat(endpoint.requests().stream()
                                .filter(request -> request.path().equals("/" + name))
                                .map(request -> request.header("webhook-id"))
                                .distinct())
                        .hasSize((int) events);
            }
            cluster.assertSameState();
        }
    }

    private static void createWebhook(PenstockClient client, String name, TestEndpoint endpoint) {
        String url = endpoint.url("/" + name);
        client.webhooks()
                .create(
                        GroupSpec.named(name).on(ClusterRig.STREAM).from(StartAt.earliest()),
                        new Webhooks.Settings(url, null, null, null, null, null, Map.of()));
    }
}
