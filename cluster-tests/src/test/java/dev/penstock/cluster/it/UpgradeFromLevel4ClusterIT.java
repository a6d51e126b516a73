package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the release 38d1fe27 becomes one of this version node by node, while consumers and webhooks work. */
@Order(1)
@Tag("slow")
class UpgradeFromLevel4ClusterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> WEBHOOKS = List.of("first", "second");

    /** Ids of the events that each path of the endpoint has accepted. */
    private final Map<String, Set<String>> accepted = new ConcurrentHashMap<>();

    @Test
    void shouldUpgradeNodeByNodeUnderLoadAndGoBackUntilItIsFinished() throws Exception {
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", this::accept);
        endpoint.start();
        try (ReleasedCluster cluster = ReleasedCluster.start("38d1fe27", SharedCluster.ALLOW_LOCAL_WEBHOOKS)) {
            // given: webhooks that the release has stored
            ClusterRig rig = cluster.rig();
            PenstockClient client = cluster.client();
            WEBHOOKS.forEach(name -> createWebhook(client, name, endpoint));

            // when
            int level = cluster.upgradeUnderLoad(4);
            Rows.insert(rig, cluster.postgres(), 100);

            // then
            assertThat(level).isGreaterThan(4);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(client.cluster().nodes())
                            .extracting(ClusterInfo.Node::version)
                            .doesNotContainNull());
            long events = rig.logEnd();
            for (String name : WEBHOOKS) {
                await().atMost(TIMEOUT).until(() -> OrderClusterIT.isDone(client.group(name)));
                assertThat(accepted.get("/" + name)).hasSize((int) events);
            }
            cluster.assertSameState();
        } finally {
            endpoint.stop(0);
        }
    }

    private static void createWebhook(PenstockClient client, String name, HttpServer endpoint) {
        String url = "http://127.0.0.1:" + endpoint.getAddress().getPort() + "/" + name;
        client.webhooks()
                .create(
                        GroupSpec.named(name).on(ClusterRig.STREAM).from(StartAt.earliest()),
                        new Webhooks.Settings(url, null, null, null, null, null, Map.of()));
    }

    private void accept(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        accepted.computeIfAbsent(exchange.getRequestURI().getPath(), path -> ConcurrentHashMap.newKeySet())
                .add(exchange.getRequestHeaders().getFirst("webhook-id"));
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }
}
