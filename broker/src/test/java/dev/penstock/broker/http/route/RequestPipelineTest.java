package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.net.Ignored;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.WebSocketHandshake;
import dev.penstock.storage.model.GroupConfig;
import io.netty.channel.DefaultEventLoop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Receives over a WebSocket, spoken by the client of the JDK. */
@Timeout(60)
class RequestPipelineTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String RECEIVE = "/v1/groups/orders/receive";
    private static final String WAITING = "{\"wait\":\"50s\"}";

    private final InMemoryGroups groups = new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE);
    private TestNode leader;

    private static final class Client implements WebSocket.Listener {
        final BlockingQueue<byte[]> responses = new LinkedBlockingQueue<>();
        final CompletableFuture<Integer> closed = new CompletableFuture<>();
        final CompletableFuture<Void> ponged = new CompletableFuture<>();
        final ByteArrayOutputStream parts = new ByteArrayOutputStream();
        final WebSocket socket;

        Client(TestNode node, String key) {
            socket = HTTP.newWebSocketBuilder()
                    .header("Authorization", key)
                    .buildAsync(URI.create("ws://127.0.0.1:" + node.port() + RECEIVE), this)
                    .join();
        }

        Client send(String... requests) {
            for (String request : requests) {
                socket.sendText(request, true).join();
            }
            return this;
        }

        JsonNode next() throws Exception {
            return new ObjectMapper().readTree(responses.take());
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
            while (part.hasRemaining()) {
                parts.write(part.get());
            }
            if (last) {
                responses.add(parts.toByteArray());
                parts.reset();
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onPong(WebSocket from, ByteBuffer payload) {
            ponged.complete(null);
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            closed.complete(code);
            return null;
        }
    }

    @BeforeEach
    void start() throws IOException {
        leader = TestNode.start("n1", groups);
        leader.leader.leads("n1");
    }

    @AfterEach
    void stop() {
        await().until(() -> leader.counters.unsentResponseBytes() == 0 && leader.counters.addBufferedBodyBytes(0) == 0);
        leader.close();
    }

    @Test
    void shouldReceiveAndAcknowledgeThroughAFollowerUntilAnotherNodeLeads() throws Exception {
        groups.insert(502);
        try (TestNode follower = TestNode.start("n2", new InMemoryGroups())) {
            follower.leader.follows("n1");
            follower.peers.put("n1", leader.uri());
            follower.peers.put("n3", leader.uri());
            Client client = new Client(follower, TestNode.CONSUMER).send("{\"max\":500}", "{\"max\":2}");
            List<JsonNode> receipts = client.next().findValues("receipt");
            assertThat(receipts).hasSize(500);
            assertThat(client.next().path("messages")).hasSize(2);

            follower.leader.follows("n3");

            assertThat(client.send("{\"acks\":" + receipts + "}").next().path("ack_results"))
                    .hasSize(500);
            assertThat(client.closed.get()).isEqualTo(WebSocketHandshake.COME_AGAIN);
        }
        assertThat(groups.leased("orders")).isEqualTo(2);
    }

    private static TestNode leaderWith(HttpLimits limits) throws IOException {
        TestNode node = TestNode.start(limits);
        node.groups.with("orders", GroupConfig.Ordering.NONE);
        node.leader.leads("n1");
        return node;
    }

    @Test
    void shouldCloseAnIdleSocketButNotOneWhoseReceiveWaits() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        try (TestNode node =
                leaderWith(HttpLimits.defaults().withTimes(minute, minute, Duration.ofSeconds(2), minute))) {
            Client waiting = new Client(node, TestNode.CONSUMER).send(WAITING);
            Client idle = new Client(node, TestNode.CONSUMER).send("{}");

            assertThat(idle.closed.get(40, TimeUnit.SECONDS)).isEqualTo(WebSocketHandshake.COME_AGAIN);

            assertThat(node.counters.hits(HttpCounters.Limit.IDLE)).isOne();
            node.groups.insert(1);
            assertThat(waiting.next().path("messages")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 2", "2, 10"})
    void shouldCountSocketsApartFromOtherConnections(int total, int perAddress) throws Exception {
        try (TestNode node = leaderWith(HttpLimits.defaults().withConnections(total, perAddress, 10))) {
            Client first = new Client(node, TestNode.CONSUMER);
            Client second = new Client(node, TestNode.CONSUMER);

            try (RawClient client = node.connect()) {
                assertThat(client.call("POST", RECEIVE, TestNode.CONSUMER, "{}").status())
                        .isEqualTo(200);
                assertThatThrownBy(() -> new Client(node, TestNode.CONSUMER))
                        .rootCause()
                        .hasMessageContaining("503");
            }

            first.socket.abort();
            second.socket.abort();
            await().until(() -> node.counters.openConnections() == 0);
            assertThat(new Client(node, TestNode.CONSUMER).send("{}").next().has("messages"))
                    .isTrue();
        }
    }

    @Test
    void shouldForwardOneReceiveAtATimeUnlessItIsALongPoll() throws Exception {
        groups.insert(200);
        try (TestNode follower = TestNode.start("n2", new InMemoryGroups())) {
            follower.leader.follows("n1");
            follower.peers.put("n1", leader.uri());
            Client client = new Client(follower, TestNode.CONSUMER);
            List<String> offsets = new ArrayList<>();

            while (offsets.size() < 200) {
                client.send("{}", "{}", "{}", "{}");
                for (int i = 0; i < 4; i++) {
                    offsets.add(client.next().at("/messages/0/event/offset").asText());
                }
            }
            assertThat(offsets).doesNotHaveDuplicates().isSorted();

            client.send(WAITING, "{\"acks\":[\"" + groups.receipt("orders", 0) + "\"]}");
            await().until(() -> groups.leased("orders") == 199);
            groups.insert(2);
            assertThat(client.next().path("messages")).hasSize(1);
            assertThat(client.next().path("ack_results")).hasSize(1);
        }
    }

    @Test
    void shouldRespondInTheOrderOfTheRequestsAndEndAfterAnError() throws Exception {
        Client client = new Client(leader, TestNode.CONSUMER).send(WAITING, "{\"max\":0}");
        await().until(() -> leader.answered.contains(400));

        groups.insert(1);

        assertThat(client.next().path("messages")).hasSize(1);
        assertThat(client.next().path("detail").asText()).contains("'max'");
        assertThat(client.closed.get()).isEqualTo(WebSocketHandshake.COME_AGAIN);
    }

    @Test
    void shouldCheckTheKeyAtEachRequest() throws Exception {
        groups.insert(2);
        String secret = leader.keys
                .create(Optional.of("APP"), List.of("consume:orders"))
                .join()
                .secret();
        Client client = new Client(leader, "Bearer APP." + secret);
        assertThat(client.send("{}").next().path("messages")).hasSize(1);

        leader.keys.revoke("APP", false).join();

        assertThat(client.send("{}").next().path("status").asInt()).isEqualTo(401);
        assertThat(groups.leased("orders")).isEqualTo(1);
    }

    @Test
    void shouldReleaseWhatIsGrantedAfterTheClientHasGone() {
        Client client = whileAGrantIsInTheLog();

        client.socket.abort();
        await().until(() -> leader.pending.get() == 0);
        groups.log.stopHolding();

        await().until(() -> groups.state("orders").ready() == 1);
    }

    @Test
    void shouldReleaseMessagesThatAreTooLate() throws Exception {
        Client client = whileAGrantIsInTheLog();

        groups.clock.by = Duration.ofSeconds(20);
        groups.log.stopHolding();

        assertThat(client.next().path("code").asText()).isEqualTo("ANSWER_TOO_LATE");
        await().until(() -> groups.state("orders").ready() == 1);
    }

    @Test
    void shouldGiveUpBeforeTheLeasesOfAResponseEndThatWaitsForItsTurn() {
        groups.insert(1);
        Headers key = new Headers(List.of(new Headers.Header("Authorization", TestNode.CONSUMER)));
        Request get = new Request(new RequestHead("GET", RECEIVE, true, key), new byte[0], false);
        DefaultEventLoop loop = new DefaultEventLoop();
        Exchange handshake = new Exchange(get, Optional.empty(), "id", loop, response -> {});
        RequestPipeline pipeline =
                new RequestPipeline(handshake, leader.router, HttpLimits.defaults(), leader.counters);
        try {
            loop.execute(() -> pipeline.received("{}"));
            await().until(() -> leader.answered.contains(200));

            groups.clock.by = Duration.ofSeconds(20);

            await().until(() -> loop.submit(pipeline::isOverdue).get());
        } finally {
            loop.execute(pipeline::closed);
            Ignored.outcome(loop.shutdownGracefully());
        }
        await().until(() -> groups.state("orders").ready() == 1);
        assertThat(groups.receive("orders", 1).deliveries().get(0).deliveryCount())
                .isOne();
    }

    private Client whileAGrantIsInTheLog() {
        groups.insert(1);
        groups.log.hold();
        Client client = new Client(leader, TestNode.CONSUMER).send(WAITING);
        await().until(() -> groups.log.queuedEntries() == 1 && leader.pending.get() == 1);
        return client;
    }

    @Test
    void shouldTakeNoMoreThanFourRequestsAtATime() throws Exception {
        Client client = new Client(leader, TestNode.CONSUMER).send(WAITING, WAITING, WAITING, WAITING, WAITING);
        client.socket.sendPing(ByteBuffer.allocate(0)).join();
        client.ponged.get();

        groups.insert(5);

        assertThat(client.closed.get()).isEqualTo(1008);
        assertThat(client.responses).hasSize(RequestPipeline.MAX_PENDING);
    }

    @Test
    void shouldAskTheClientToComeAgainWhenTheNodeStops() throws Exception {
        Client client = new Client(leader, TestNode.CONSUMER);
        assertThat(client.send("{}").next().path("messages")).isEmpty();

        leader.close();

        assertThat(client.closed.get()).isEqualTo(WebSocketHandshake.COME_AGAIN);
    }

    @Test
    void shouldRefuseAGetWithoutAHandshake() throws IOException {
        try (RawClient client = leader.connect()) {
            RawClient.RawResponse response = client.call("GET", RECEIVE, TestNode.CONSUMER, "");

            assertThat(response.status()).isEqualTo(405);
            assertThat(response.header("allow")).isEqualTo("POST");
        }
    }
}
