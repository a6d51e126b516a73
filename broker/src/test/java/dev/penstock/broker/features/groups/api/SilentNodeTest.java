package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.testkit.DelayRelay;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The Java client has two URLs of one node, and the first of them loses its responses. No lease runs out here and no request reaches
 * its time limit, so only the client's probes and repetitions can end a test.
 */
@Timeout(40)
class SilentNodeTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    private final InMemoryGroups groups = new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE);
    private final Queue<Message> handled = new ConcurrentLinkedQueue<>();
    private TestNode node;
    private DelayRelay first;
    private PenstockClient client;

    @BeforeEach
    void start() throws Exception {
        node = TestNode.start("n1", groups);
        node.leader.leads("n1");
        groups.service
                .update(
                        "orders",
                        new GroupChange.Builder()
                                .visibilityMillis(LONG.toMillis())
                                .build())
                .join();
        first = new DelayRelay(node.port(), Duration.ZERO);
        client = client(urlOf(first), node.uri());
        client.group("orders");
    }

    @AfterEach
    void stop() throws Exception {
        first.close();
        node.close();
    }

    private static URI urlOf(DelayRelay relay) {
        return URI.create("http://127.0.0.1:" + relay.port());
    }

    private static PenstockClient client(URI... urls) {
        return new PenstockClient(List.of(urls), "ADMIN." + TestNode.SECRET, new ClientOptions(LONG, LONG, LONG, null));
    }

    private GroupConsumer started(MessageHandler handler, int batch) {
        GroupConsumer consumer =
                client.consumer("orders", handler, ConsumeOptions.defaults().batch(batch));
        new Thread(consumer).start();
        return consumer;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGetTheMessagesOfALostResponse(boolean breaks) throws Exception {
        groups.insert(3);
        first.loseResponses();

        CompletableFuture<Received> received = client.receiveAsync("orders", ReceiveOptions.upTo(10));
        await().until(() -> groups.leased("orders") == 3);
        if (breaks) {
            first.close();
        }

        assertThat(received.get().messages()).map(Message::deliveryCount).containsExactly(1, 1, 1);
    }

    /** With single messages the consumer makes ordinary requests, and with batches it has a socket. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldHandleEachMessageOnceAsItsFirstDelivery(int batch) {
        int backlog = 60 * batch;
        groups.insert(backlog);
        MessageHandler losing = message -> {
            handled.add(message);
            if (handled.size() == backlog * 3 / 4) {
                first.loseResponses();
            }
        };

        try (GroupConsumer _ = started(losing, batch)) {
            await().forever().until(() -> handled.size() >= backlog && groups.unsettled("orders") == 0);
        }

        assertThat(handled).map(message -> message.event().offset()).doesNotHaveDuplicates();
        assertThat(handled).map(Message::deliveryCount).containsOnly(1);
    }

    @Test
    void shouldContinueAStreamAtAnotherUrlWithoutLossOrRepetition() {
        node.log.append(1);
        try (EventStream stream = client.follow("main", FollowOptions.at("earliest"))) {
            Iterator<Event> events = stream.iterator();
            Event before = events.next();

            first.loseResponses();
            node.log.append(2);

            assertThat(List.of(before, events.next(), events.next()))
                    .map(Event::offset)
                    .isEqualTo(client.events("main", null, 10, Duration.ZERO).events().stream()
                            .map(Event::offset)
                            .toList());
        }
    }

    @Test
    void shouldBeServedByItsOnlyNodeAlthoughThatHasBecomeSlowerThanTheProbesAllow() {
        PenstockClient single = client(urlOf(first));
        single.group("orders");
        groups.insert(3);

        first.setRoundTrip(Duration.ofMillis(1_300));

        assertThat(single.receive("orders", ReceiveOptions.upTo(10)).messages())
                .map(Message::deliveryCount)
                .containsExactly(1, 1, 1);
    }
}
