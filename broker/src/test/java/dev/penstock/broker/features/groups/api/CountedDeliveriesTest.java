package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.features.groups.inspect.GroupInspection;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.ItemResult;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a message that has failed uses up its deliveries: the Java client against a node. */
@Timeout(60)
class CountedDeliveriesTest {

    private static final String GROUP = "orders";
    private static final ReceiveOptions TEN = ReceiveOptions.upTo(10).visibleAfter(Duration.ofMinutes(5));

    private final InMemoryGroups groups = new InMemoryGroups();
    private TestNode node;
    private PenstockClient client;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start("n1", groups);
        node.leader.leads("n1");
        client = new PenstockClient(node.uri(), "CONSUMER." + TestNode.SECRET);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void group(Ordering ordering, int maxDeliveries, int messages) {
        GroupChange limit =
                new GroupChange.Builder().maxDeliveries(maxDeliveries).build();
        groups.with(GROUP, ordering).service.update(GROUP, limit).join();
        groups.insert(messages);
    }

    @ParameterizedTest
    @CsvSource({"NONE", "KEY"})
    void shouldNotCountAReleaseAndIgnoreItsRepetition(Ordering ordering) {
        group(ordering, 1, 2);
        List<String> receipts = client.receive(GROUP, TEN).receipts();

        assertThat(client.release(GROUP, receipts).results()).allMatch(ItemResult::ok);

        assertThat(client.receive(GROUP, TEN).messages())
                .extracting(Message::deliveryCount)
                .containsExactly(1, 1);
        assertThat(client.release(GROUP, receipts).results())
                .extracting(ItemResult::error)
                .containsOnly("LEASE_LOST");
        assertThat(groups.leased(GROUP)).isEqualTo(2);
    }

    @Test
    void shouldEndAResponseBeforeTheFirstMessageWithAHigherCount() {
        group(Ordering.NONE, 2, 3);
        List<String> receipts = client.receive(GROUP, ReceiveOptions.upTo(2)).receipts();
        client.release(GROUP, receipts.subList(0, 1));
        client.nack(GROUP, receipts.subList(1, 2), Duration.ZERO);

        Received received = client.receive(GROUP, TEN.withholdingAbove(1));

        assertThat(received.messages()).hasSize(1);
        assertThat(received.withheld()).isEqualTo(2);
        assertThat(client.receive(GROUP, TEN).messages())
                .extracting(Message::deliveryCount)
                .containsExactly(2, 1);
    }

    @Test
    void shouldWithholdOnlyAMessageOfWhichAnyLeaseHasRunOut() {
        group(Ordering.NONE, 3, 2);
        List<String> first = client.receive(GROUP, ReceiveOptions.upTo(1)).receipts();
        client.nack(GROUP, first, Duration.ofSeconds(20));
        crash(1);
        groups.fail(GROUP, 2);

        Received received = client.receive(GROUP, TEN.withholdingAbove(2).withholdingOnlyExpired());

        assertThat(received.messages()).extracting(Message::deliveryCount).containsExactly(3);
        assertThat(received.withheld()).isEqualTo(1);
    }

    @Test
    void shouldRefuseToWithholdWithoutALease() {
        group(Ordering.NONE, 2, 1);

        assertThatThrownBy(() ->
                        client.receive(GROUP, TEN.visibleAfter(Duration.ZERO).withholdingAbove(1)))
                .hasMessageContaining("'visibility_timeout' above 0");
    }

    /** Each handler looks at what would become a dead letter if it crashed the process. */
    @ParameterizedTest
    @CsvSource({"NONE, 1, 1", "NONE, 1, 4", "NONE, 2, 1", "NONE, 3, 4", "KEY, 1, 4", "KEY, 2, 4"})
    void shouldHoldNoOtherLastDeliveryWhileAHandlerRuns(Ordering ordering, int maxDeliveries, int concurrency) {
        // given
        group(ordering, maxDeliveries, 30);
        for (int crash = 1; crash < maxDeliveries; crash++) {
            crash(12);
        }
        AtomicInteger running = new AtomicInteger();
        Queue<String> atLastDeliveries = new ConcurrentLinkedQueue<>();
        MessageHandler handler = message -> {
            running.incrementAndGet();
            if (message.deliveryCount() == maxDeliveries) {
                atLastDeliveries.add(unsettledWithCount(maxDeliveries) + " at risk, " + running + " running");
            }
            running.decrementAndGet();
        };

        // when
        try (GroupConsumer consumer =
                client.consumer(GROUP, handler, ConsumeOptions.defaults().concurrency(concurrency))) {
            new Thread(consumer).start();
            await().forever().until(() -> groups.unsettled(GROUP) == 0);
        }

        // then
        assertThat(atLastDeliveries).hasSize(maxDeliveries == 1 ? 30 : 12).containsOnly("1 at risk, 1 running");
    }

    private void crash(int messages) {
        groups.receive(GROUP, messages);
        groups.log.advance(groups.state(GROUP).config().visibilityMillis());
    }

    private long unsettledWithCount(int deliveries) {
        return groups
                .service
                .messages(new GroupInspection.Query(GROUP, Optional.empty(), 0, 100, false))
                .messages()
                .stream()
                .filter(listed -> listed.message().deliveries() == deliveries)
                .count();
    }
}
