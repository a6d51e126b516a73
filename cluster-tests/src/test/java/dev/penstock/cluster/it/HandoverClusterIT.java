package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.process.ManagedProcess;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that stops in order leaves no lease of its own to the next one. */
@OnSharedCluster
@Tag("slow")
class HandoverClusterIT {

    private static final int ROWS = 1_000;
    private static final int CONSUMERS = 8;
    private static final int ROUNDS = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final Queue<String> sent = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    HandoverClusterIT(TestPostgres postgres, ClusterRig rig) {
        this.postgres = postgres;
        this.rig = rig;
        this.client = new PenstockClient(
                rig.nodes().stream().map(node -> URI.create(node.url())).toList(),
                rig.plan().key().token(),
                ClientOptions.defaults().withRetryFor(Duration.ofSeconds(20)));
    }

    @Test
    void shouldSendNoEventTwiceAndKeepNoPrefetchedMessage() throws Exception {
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", this::accept);
        endpoint.start();
        try {
            // given: a webhook with requests on their way, and consumers that have just acknowledged
            String url = "http://127.0.0.1:" + endpoint.getAddress().getPort();
            client.webhooks()
                    .create(group("handover-hook"), new Webhooks.Settings(url, null, null, null, null, null, Map.of()));
            client.createGroup(group("handover").visibleAfter(Duration.ofMinutes(10)));
            Rows.insert(rig, postgres, ROWS);
            ManagedProcess leader = rig.process(rig.leader());
            await().atMost(PATIENCE).until(() -> sent.size() > ROWS / 10);
            for (int round = 0; round < ROUNDS; round++) {
                receiveAndAcknowledgeTogether();
            }
            // when
            leader.terminate();
            stopping.complete(null);
            assertThat(leader.awaitExit(PATIENCE)).isTrue();
            // then
            assertThat(client.group("handover").inFlight()).isZero();
            await().atMost(PATIENCE).until(() -> OrderClusterIT.isDone(client.group("handover-hook")));
            assertThat(sent).doesNotHaveDuplicates().hasSize(ROWS);
            client.webhooks().delete("handover-hook");
        } finally {
            stopping.complete(null);
            endpoint.stop(0);
        }
    }

    private static GroupSpec group(String name) {
        return GroupSpec.named(name).on(ClusterRig.STREAM).from(StartAt.latest());
    }

    /** After a tenth of the events the responses wait until the leader is told to stop. */
    private void accept(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        sent.add(exchange.getRequestHeaders().getFirst("webhook-id"));
        if (sent.size() > ROWS / 10) {
            stopping.join();
        }
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    private void receiveAndAcknowledgeTogether() {
        List<CompletableFuture<Received>> receives = Stream.generate(
                        () -> client.receiveAsync("handover", ReceiveOptions.upTo(10)))
                .limit(CONSUMERS)
                .toList();
        CompletableFuture.allOf(receives.stream()
                        .map(receive ->
                                receive.thenCompose(received -> client.ackAsync("handover", received.receipts())))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
