package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that stops in order leaves no lease of its own to the next one. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class HandoverClusterIT {

    private static final int ROWS = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final InProcessCluster cluster;
    private final PenstockClient client;

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    HandoverClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.client();
    }

    @Test
    void shouldSendNoEventTwice() throws Exception {
        cluster.addSource();
        TestEndpoint endpoint = new TestEndpoint(this::accept);
        try {
            // given: a webhook with requests on their way
            String url = endpoint.url("/");
            client.webhooks()
                    .create(
                            group("handover-hook").ofTables(List.of("*.*")),
                            new Webhooks.Settings(url, null, null, null, null, null, Map.of(), null, null));
            Rows.insert(cluster, ROWS);
            int leader = cluster.leader();
            await().atMost(PATIENCE).until(() -> endpoint.requests().size() > ROWS / 10);
            // when
            FutureTask<Void> stop = new FutureTask<>(() -> {
                cluster.stop(leader);
                return null;
            });
            new Thread(stop, "stop-of-the-leader").start();
            stopping.complete(null);
            stop.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            // then
            await().atMost(PATIENCE).until(() -> OrderClusterIT.isDone(client.group("handover-hook")));
            assertThat(endpoint.requests())
                    .map(request -> request.header("webhook-id"))
                    .doesNotHaveDuplicates()
                    .hasSize(ROWS);
            client.webhooks().delete("handover-hook");
        } finally {
            stopping.complete(null);
            endpoint.close();
        }
    }

    private static GroupSpec group(String name) {
        return GroupSpec.named(name).on(TestCluster.STREAM).from(StartAt.latest());
    }

    /** After a tenth of the events the responses wait until the leader is told to stop. */
    private int accept(int number) {
        if (number > ROWS / 10) {
            stopping.join();
        }
        return 204;
    }
}
