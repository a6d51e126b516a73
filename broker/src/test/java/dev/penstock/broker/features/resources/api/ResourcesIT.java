package dev.penstock.broker.features.resources.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.standardwebhooks.Webhook;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A document with a new source, on three real nodes that all apply it at once, as they do at a start. */
@Tag("slow")
@OnSharedCluster
class ResourcesIT {

    private static final String SECRET = "whsec_" + "A".repeat(32);

    @Test
    void shouldApplyEachChangeOnceAndSignWithTheSuppliedSecret(TestCluster cluster) throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            cluster.postgres()
                    .execute("insert into notes values (1, 'private')", "grant select on notes to " + TestCluster.ROLE);
            ObjectNode document = (ObjectNode) new YAMLMapper()
                    .readTree("""
                    sources: [{name: crm, url: '%s', password: %s}]
                    streams: [{name: crm, retention: {}}]
                    webhooks:
                      - {name: hook, stream: crm, url: '%s', secret: %s, backfill: true, filter: {tables: ['*.*']},
                         transform: {mask: {public.notes: [note]}}}
                    """.formatted(cluster.sourceUrl(), TestCluster.PASSWORD, endpoint.url("/"), SECRET));

            List<CompletableFuture<ObjectNode>> applied = IntStream.range(0, 3)
                    .mapToObj(node -> CompletableFuture.supplyAsync(
                            () -> cluster.client(node).resources().apply(document, false, false),
                            task -> new Thread(task).start()))
                    .toList();

            assertThat(applied).map(plan -> plan.join().path("changes").size()).containsExactlyInAnyOrder(3, 0, 0);
            TestEndpoint.Request delivery = await().atMost(TestCluster.TIMEOUT)
                    .until(endpoint::requests, all -> !all.isEmpty())
                    .get(0);
            assertThat(delivery.body()).contains("\"note\":\"***\"");
            new Webhook(SECRET).verify(delivery.body(), HttpHeaders.of(delivery.headers(), (name, value) -> true));
            ObjectNode exported = cluster.client(0).resources().export();
            assertThat(exported.toString()).doesNotContain(SECRET, TestCluster.PASSWORD);
            assertThat(cluster.client(1)
                            .resources()
                            .apply(exported, true, false)
                            .path("changes"))
                    .isEmpty();
        }
    }
}
