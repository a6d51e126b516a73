package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.PenstockClient;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins while the Java consumer streams, and its handler is stuck at the first message of a batch. */
@Timeout(60)
class StreamingConsumerTest {

    private static final int BATCH = 10;
    private static final int BACKLOG = 10 * BATCH;

    private final InMemoryGroups groups = new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE);
    private final Queue<String> handled = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> stuck = new CompletableFuture<>();
    private final CompletableFuture<Void> freed = new CompletableFuture<>();
    private volatile long inserted = BACKLOG;
    private TestNode node;
    private GroupConsumer consumer;

    @BeforeEach
    @Timeout(60)
    void start() throws Exception {
        node = TestNode.start("n1", groups);
        node.leader.leads("n1");
        // No lease ends during a test.
        groups.service
                .update(
                        "orders",
                        new GroupChange.Builder().visibilityMillis(7_200_000).build())
                .join();
        groups.insert(BACKLOG);
        consumer = new PenstockClient(node.uri(), "CONSUMER." + TestNode.SECRET)
                .consumer(
                        "orders",
                        message -> handle(message.event().offset()),
                        ConsumeOptions.defaults().batch(BATCH));
        new Thread(consumer).start();
        stuck.get();
    }

    /** Keeps up the backlog until more than the handler's own batch is leased. The first receive takes one message. */
    private void handle(String offset) throws Exception {
        if (!stuck.isDone() && handled.size() % BATCH == 1) {
            if (groups.state("orders").readPosition() > handled.size() + BATCH) {
                stuck.complete(null);
                freed.get();
            } else {
                groups.insert(BATCH);
                inserted = (long) BACKLOG + handled.size() - 1 + BATCH;
            }
        }
        handled.add(offset);
    }

    @AfterEach
    void stop() {
        freed.complete(null);
        consumer.close();
        node.close();
    }

    @Test
    void shouldReleaseTheBatchAheadAndHandleEachMessageOnce() {
        await().until(() -> groups.leased("orders") == 1);
        assertThat(groups.state("orders").readPosition()).isLessThanOrEqualTo(handled.size() + 2L * BATCH);

        freed.complete(null);

        awaitAllHandledOnce();
    }

    @Test
    void shouldReleaseTheBatchAheadWhenItIsStopped() {
        int before = handled.size();

        consumer.stop();
        freed.complete(null);
        consumer.close();

        assertThat(handled).hasSize(before + 1);
        assertThat(groups.leased("orders")).isZero();
        assertThat(groups.unsettled("orders")).isEqualTo(inserted - handled.size());
    }

    /** No lease ends here, so a lost acknowledgement would leave its message unsettled. */
    @Test
    void shouldRepeatTheAcknowledgementsOfAReceiveThatFails() {
        groups.log.hold();
        freed.complete(null);

        await().until(() -> {
            groups.log.drop();
            return node.answered.contains(503);
        });
        groups.log.stopHolding();

        awaitAllHandledOnce();
    }

    private void awaitAllHandledOnce() {
        await().until(() -> groups.unsettled("orders") == 0);
        assertThat(handled).doesNotHaveDuplicates().hasSize((int) inserted);
    }
}
