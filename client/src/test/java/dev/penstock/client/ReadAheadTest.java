package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadAheadTest {

    private static final Duration LEASE = Duration.ofSeconds(30);

    private final FakeNode node = new FakeNode();
    private final Leases leases = new Leases(
            new PenstockClient(node.url(), "id.secret"), "work", LEASE, new Retries(fault -> {}), lost -> {}, () -> 0);
    private final List<ReceiveSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() {
        leases.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"10, 10, true, 1", "10, 10, false, 0", "10, 9, true, 0", "1, 1, true, 0"})
    void shouldConnectAfterTheFirstBatchOnlyIfItIsFullAndWasHandledQuickly(
            int batch, int received, boolean isQuick, int connections) {
        ReadAhead ahead = new ReadAhead(this::connect, leases, new LastDeliveries(0));

        ahead.received(received, batch, 0);
        ahead.ask(batch, 2, isQuick, 0);

        assertThat(sockets).hasSize(connections);
    }

    @ParameterizedTest
    @CsvSource({"0, 999, true", "0, 1000, false", "1, 1, false"})
    void shouldKeepOneReceiveWaitingUntilMessagesStopOrOneIsWithheld(int withheld, long millis, boolean goesOn) {
        // given
        ReadAhead ahead = new ReadAhead(this::connect, leases, new LastDeliveries(5));
        InMemorySocket connection = new InMemorySocket();
        ahead.received(3, 10, 0);
        ahead.received(3, 10, 0);
        ahead.ask(10, 2, true, 0);
        sockets.get(0).onOpen(connection);
        ahead.ask(10, 2, true, 0);
        assertThat(connection.sent).singleElement().asString().contains("\"wait\":\"PT0.25S\"");

        // when
        String response = "{\"messages\":[],\"withheld\":" + withheld + "}";
        var unused = sockets.get(0).onBinary(connection, StandardCharsets.UTF_8.encode(response), true);
        long nowNanos = Duration.ofMillis(millis).toNanos();
        ahead.received(ahead.next().messages().size(), 10, nowNanos);
        ahead.ask(10, 2, true, nowNanos);

        // then
        assertThat(ahead.hasNext()).isEqualTo(goesOn);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void shouldUseItsCreditInOneRoundTripAndWaitOnlyForTheRowsThatItFrees(boolean hadLanes) {
        node.responses(200, "{\"results\":[]}");
        ReadAhead ahead = new ReadAhead(this::connect, leases, new LastDeliveries(0));
        InMemorySocket connection = new InMemorySocket();
        ahead.received(1_000, 1_000, 0);
        ahead.ask(1_000, 4, true, 0);
        sockets.get(0).onOpen(connection);
        if (hadLanes) {
            leases.ackInOrder("r1");
        }

        ahead.ask(1_000, 4, true, 0);

        assertThat(connection.sent)
                .map(request -> request.contains("PT0.25S"))
                .containsExactly(hadLanes, false, false, false);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldCarryAllInOneLargeReceiveThatWaitsOnlyIfNoHandlerRuns(boolean isIdle) {
        // given
        ReadAhead ahead = new ReadAhead(this::connect, leases, new LastDeliveries(0));
        InMemorySocket connection = new InMemorySocket();
        ahead.received(1_000, 1_000, 0);
        ahead.ask(1_000, 4, true, 0);
        sockets.get(0).onOpen(connection);
        assertThat(ahead.largestSingle(1_000, 0))
                .as("before a node has allowed it")
                .isZero();
        ahead.askOnce(1_000, true);
        var unused = sockets.get(0)
                .onBinary(connection, StandardCharsets.UTF_8.encode("{\"messages\":[],\"largest_max\":4000}"), true);
        ahead.next();
        ahead.received(1_000, 1_000, 0);

        // when: the thread for requests of their own is busy
        CompletableFuture<Void> sent = new CompletableFuture<>();
        node.otherwise(request -> {
            sent.join();
            return new FakeNode.Response(200, "{\"results\":[]}", List.of());
        });
        leases.fail("other", new FailedDelivery(FailedDelivery.Request.NACK, Duration.ZERO, "failed"));
        leases.ackInOrder("run.0");
        leases.ackInOrder("run.2");
        leases.ack("run.1");
        ahead.askOnce(ahead.largestSingle(1_000, 0), isIdle);
        sent.complete(null);

        // then
        assertThat(connection.sent.get(1)).contains("\"max\":4000", "[\"run.0-2\"]");
        assertThat(connection.sent.get(1).contains("wait")).isEqualTo(isIdle);
        assertThat(ahead.largestSingle(500, 0))
                .as("with a batch that the user has chosen")
                .isZero();
    }

    @Test
    void shouldSendGatheredAcknowledgementsWhenItEnds() {
        node.responses(200, "{\"results\":[]}");
        leases.expectReceive(false);
        leases.ackInOrder("r1");

        leases.close();

        assertThat(node.asked()).containsExactly("POST /v1/groups/work/ack {\"receipts\":[\"r1\"]}");
    }

    @Test
    void shouldLeaveReceivesToHttpAndSeldomTryAgainWhileHandshakesFail() {
        ReadAhead ahead = new ReadAhead(this::connect, leases, new LastDeliveries(0));

        for (int second = 0; second < 30; second++) {
            long now = Duration.ofSeconds(second).toNanos();
            ahead.received(10, 10, now);
            ahead.ask(10, 2, true, now);
            assertThat(ahead.hasNext()).isFalse();
            sockets.forEach(ReceiveSocket::close);
        }

        assertThat(sockets).hasSize(3);
    }

    @Test
    @Timeout(60)
    void shouldExtendCarriedAcknowledgementsAndSendThemAgainIfTheSocketIsSilent() throws InterruptedException {
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        node.otherwise(request -> {
            requests.add(request);
            return new FakeNode.Response(200, "{\"results\":[]}", List.of());
        });
        Leases brief = new Leases(
                new PenstockClient(node.url(), "id.secret"),
                "work",
                Duration.ofMillis(90),
                new Retries(fault -> {}),
                lost -> {},
                () -> 0);
        ReceiveSocket silent = connect();
        CompletableFuture<Received> received;
        // The lock keeps the acknowledgement from leaving in a request of its own.
        synchronized (brief) {
            brief.ack("r1");
            received = brief.carry(silent, ReceiveOptions.upTo(10));
        }

        assertThat(requests.take()).contains("/extend", "r1");
        silent.close();
        assertThat(received.join().messages()).isEmpty();
        brief.close();

        assertThat(requests).contains("POST /v1/groups/work/ack {\"receipts\":[\"r1\"]}");
    }

    @Test
    void shouldLeaveANodeWhoseSocketIsSilent() {
        AtomicBoolean left = new AtomicBoolean();
        ReceiveSocket silent = InMemorySocket.listener(Duration.ofMillis(1), () -> left.set(true));

        assertThat(leases.carry(silent, ReceiveOptions.upTo(10)).join().messages())
                .isEmpty();

        assertThat(left).isTrue();
        assertThat(silent.isOver()).isTrue();
    }

    @Test
    void shouldSendAcknowledgementsWithALongPollAndAgainIfThatIsGivenUp() {
        node.responses(200, "{\"results\":[]}");
        List<String> carried = new ArrayList<>();

        synchronized (leases) {
            leases.expectReceive(false);
            leases.ack("r1");
            leases.poll(acks -> {
                carried.addAll(acks);
                return Optional.empty();
            });
        }
        leases.close();

        assertThat(carried).containsExactly("r1");
        assertThat(node.asked()).containsExactly("POST /v1/groups/work/ack {\"receipts\":[\"r1\"]}");
    }

    @Test
    void shouldNotLeaveAcknowledgementsInALongPollThatHangs() {
        CompletableFuture<String> request = new CompletableFuture<String>().orTimeout(60, TimeUnit.SECONDS);
        node.otherwise(asked -> {
            request.complete(asked);
            return new FakeNode.Response(200, "{\"results\":[]}", List.of());
        });
        leases.expectReceive(false);
        leases.ack("r1");

        leases.poll(acks -> {
            assertThat(request.join()).contains("/ack", "r1");
            return Optional.empty();
        });
    }

    private ReceiveSocket connect() {
        ReceiveSocket socket = InMemorySocket.listener(LEASE, () -> {});
        sockets.add(socket);
        return socket;
    }
}
