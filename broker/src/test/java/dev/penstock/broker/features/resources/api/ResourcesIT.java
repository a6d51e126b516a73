package dev.penstock.broker.features.resources.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.broker.protocols.sqs.QueueCluster;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Resources;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A document with a new source, on three real nodes that all apply it at once, as they do at a start. */
@Tag("slow")
class ResourcesIT {

    private static final String SECRET = "whsec_" + "A".repeat(32);

    private record Delivery(String body, Map<String, List<String>> headers) {}

    @Test
    void shouldApplyEachChangeOnceAndSignWithTheSuppliedSecret() throws Exception {
        CompletableFuture<Delivery> delivered = new CompletableFuture<>();
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", request -> {
            delivered.complete(new Delivery(
                    new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                    request.getRequestHeaders()));
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        endpoint.start();
        try (QueueCluster cluster = new QueueCluster()) {
            cluster.leader();
            cluster.sql("insert into notes values (1, 'private')", "grant select on notes to " + QueueCluster.ROLE);
            ObjectNode document = (ObjectNode) new YAMLMapper().readTree("""
                    sources: [{name: crm, url: '%s', password: %s}]
                    streams: [{name: crm, retention: {}}]
                    webhooks:
                      - {name: hook, stream: crm, url: 'http://127.0.0.1:%d/', secret: %s, backfill: true,
                         transform: {mask: {public.notes: [note]}}}
                    """.formatted(
                    cluster.url(), QueueCluster.PASSWORD, endpoint.getAddress().getPort(), SECRET));

            List<CompletableFuture<ObjectNode>> applied = IntStream.range(0, 3)
                    .mapToObj(node -> CompletableFuture.supplyAsync(
                            () -> resources(cluster, node).apply(document, false, false),
                            task -> new Thread(task).start()))
                    .toList();

            assertThat(applied).map(plan -> plan.join().path("changes").size()).containsExactlyInAnyOrder(3, 0, 0);
            Delivery delivery = delivered.get(2, TimeUnit.MINUTES);
            assertThat(delivery.body()).contains("\"note\":\"***\"");
            new Webhook(SECRET).verify(delivery.body(), HttpHeaders.of(delivery.headers(), (name, value) -> true));
            ObjectNode exported = resources(cluster, 0).export();
            assertThat(exported.toString()).doesNotContain(SECRET, QueueCluster.PASSWORD);
            assertThat(resources(cluster, 1).apply(exported, true, false).path("changes"))
                    .isEmpty();
        } finally {
            endpoint.stop(0);
        }
    }

    private static Resources resources(QueueCluster cluster, int node) {
        return new PenstockClient(
                        List.of(cluster.uri(node, "")), "ADMIN." + QueueCluster.SECRET, ClientOptions.defaults())
                .resources();
    }
}
