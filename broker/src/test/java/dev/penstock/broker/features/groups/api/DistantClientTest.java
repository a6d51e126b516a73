package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.testkit.DelayRelay;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the Java client gets of a backlog in one round trip. */
@Timeout(120)
class DistantClientTest {

    private static final int BATCH = 1_000;
    private static final int BACKLOG = 5 * BATCH;

    private final InMemoryGroups groups = new InMemoryGroups(120_000).with("orders", GroupConfig.Ordering.NONE);
    private TestNode node;
    private DelayRelay relay;
    private PenstockClient client;

    @BeforeEach
    void start() throws Exception {
        node = TestNode.start("n1", groups);
        node.leader.leads("n1");
        node.log.append(BACKLOG);
        for (int i = 0; i < BACKLOG; i += BATCH) {
            groups.insert(BATCH);
        }
        relay = new DelayRelay(node.uri().getPort(), Duration.ofMillis(20));
        client = new PenstockClient(URI.create("http://127.0.0.1:" + relay.port()), "ADMIN." + TestNode.SECRET);
    }

    @AfterEach
    void stop() throws Exception {
        relay.close();
        node.close();
    }

    @Test
    void shouldReadAllAsOnePage() {
        assertThat(client.events("main", null, 10_000, Duration.ZERO).events()).hasSize(BACKLOG);
        assertThat(relay.roundTrips()).isEqualTo(1);
    }

    @Test
    void shouldFollowAllWithOneRequest() {
        try (EventStream events = client.follow("main", FollowOptions.at("earliest"))) {
            assertThat(StreamSupport.stream(events.spliterator(), false).limit(BACKLOG))
                    .hasSize(BACKLOG);
            // On a busy machine, the client probes the node on another connection.
            assertThat(relay.roundTripsOfFirstConnection()).isEqualTo(1);
        }
    }

    @Test
    void shouldLeaseFourBatchesForQuickHandlersAndReleaseThemAtTheEnd() throws Exception {
        // given: no lease ends during the test
        groups.service
                .update(
                        "orders",
                        new GroupChange.Builder().visibilityMillis(7_200_000).build())
                .join();
        AtomicLong handled = new AtomicLong();
        CountDownLatch hasFour = new CountDownLatch(1);
        MessageHandler keepingUpTheBacklog = message -> {
            long count = handled.incrementAndGet();
            if (count % BATCH == 0) {
                groups.insert(BATCH);
            }
            if (count % 250 == 0) {
                // During this round trip the last receive reaches the node.
                client.group("orders");
                if (groups.state("orders").readPosition() > count + 3L * BATCH) {
                    hasFour.countDown();
                }
            }
        };

        // when
        try (GroupConsumer consumer = client.consumer("orders", keepingUpTheBacklog, ConsumeOptions.defaults())) {
            new Thread(consumer).start();
            hasFour.await();
        }

        // then
        assertThat(groups.leased("orders")).isZero();
    }
}
