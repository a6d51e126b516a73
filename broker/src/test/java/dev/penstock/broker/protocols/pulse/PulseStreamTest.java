package dev.penstock.broker.protocols.pulse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Restores;
import dev.penstock.broker.features.streams.api.StreamGrowth;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.WebSocketHandshake;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The WebSockets of Prisma Pulse's client, spoken by that of the JDK. */
class PulseStreamTest extends OnTestNode {

    private static final EventSubject ITEMS = EventSubject.table("public", "items", List.of("id"));
    private static final String ACK = "{\"type\":\"ack\",\"id\":\"%s\"}";

    private final HttpClient http = HttpClient.newHttpClient();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stopExecutor() {
        executor.shutdownNow();
    }

    /** What a client got: messages, and the code of the end. */
    private static final class Received implements WebSocket.Listener {
        private static final CompletionStage<?> DONE = CompletableFuture.completedFuture(null);
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final CompletableFuture<Void> pong = new CompletableFuture<>();
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            message.append(data);
            if (last) {
                messages.add(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return DONE;
        }

        @Override
        public CompletionStage<?> onPong(WebSocket socket, ByteBuffer payload) {
            pong.complete(null);
            socket.request(1);
            return DONE;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code);
            return DONE;
        }

        JsonNode next() throws Exception {
            String next = messages.poll(40, TimeUnit.SECONDS);
            assertThat(next).isNotNull();
            return new ObjectMapper().readTree(next);
        }
    }

    private WebSocket connect(Received client, String name, String where) {
        return connect(node, TestNode.ADMIN, client, name, where);
    }

    private WebSocket connect(TestNode to, String key, Received client, String name, String where) {
        return http.newWebSocketBuilder()
                .header("Authorization", key)
                .header("stream", name.isEmpty() ? "{}" : "{\"name\":\"" + name + "\"}")
                .header("subscription", Subscriptions.text(where))
                .buildAsync(URI.create("ws://127.0.0.1:" + to.port() + "/stream"), client)
                .join();
    }

    private void insert(int from, int to) {
        for (int id = from; id <= to; id++) {
            node.groups.events.insert(ITEMS, "{\"id\":" + id + "}");
        }
    }

    @Test
    void shouldBringWhatComesAfterTheHandshake() throws Exception {
        insert(1, 2);
        Received client = new Received();
        WebSocket socket = connect(client, "", "{\"create\":{\"id\":{\"gt\":3}}}");

        insert(3, 4);
        node.groups.events.insert(ITEMS, "{\"id\":5,\"full_name\":\"" + "ä".repeat(100_000) + "\"}");

        assertThat(client.next().at("/created/id").asInt()).isEqualTo(4);
        assertThat(client.next().at("/created/fullName").asText()).hasSize(100_000);
        socket.sendPing(ByteBuffer.allocate(0)).join();
        client.pong.get(40, TimeUnit.SECONDS);
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        assertThat(client.closed.get(40, TimeUnit.SECONDS)).isEqualTo(1000);
    }

    @Test
    void shouldGoOnFromTheFirstUnacknowledgedEvent() throws Exception {
        Received first = new Received();
        WebSocket socket = connect(first, "reader", "");
        insert(1, 3);
        String old = first.next().path("id").asText();
        String second = first.next().path("id").asText();
        socket.sendText(ACK.formatted(second), true).join();
        socket.sendText(ACK.formatted(old), true).join();
        socket.sendText("{\"type\":\"ack\",\"id\":\"nonsense\"}", true).join();
        long position = node.groups.state("reader").startOffset() + 2;
        await().until(() -> node.groups.state("reader").readPosition() == position);
        socket.abort();

        Received again = new Received();
        connect(again, "reader", "{\"create\":{}}");

        assertThat(again.next().at("/created/id").asInt()).isEqualTo(3);
    }

    @Test
    void shouldKeepTheCursorAfterTheOffsetsHaveJumped() throws Exception {
        Restores.found(node.stored);
        Restores.diverge(node.stored);
        insert(0, 0);

        shouldGoOnFromTheFirstUnacknowledgedEvent();
    }

    /** The client would keep them all in memory. */
    @Test
    void shouldSendAtMostAThousandEventsAheadOfTheAcknowledgements() throws Exception {
        Received client = new Received();
        WebSocket socket = connect(client, "slow", "");
        node.groups.events.insert(
                ITEMS,
                IntStream.rangeClosed(1, 1_100)
                        .mapToObj(id -> "{\"id\":" + id + "}")
                        .toArray(String[]::new));
        int sent = 0;
        String last = "";
        for (; sent < 900; sent++) {
            last = client.next().path("id").asText();
        }
        // The node has a moment to send more than it may.
        for (String next = client.messages.poll(500, TimeUnit.MILLISECONDS); next != null; sent++) {
            last = new ObjectMapper().readTree(next).path("id").asText();
            next = client.messages.poll(500, TimeUnit.MILLISECONDS);
        }
        assertThat(sent).isLessThanOrEqualTo(1_000);

        socket.sendText(ACK.formatted(last), true).join();

        assertThat(client.next().at("/created/id").asInt()).isEqualTo(sent + 1);
    }

    private PulseStream opened(long maxMessageBytes) {
        PulseStream.Ports ports = new PulseStream.Ports(
                node.storedEvents::read,
                node.groups.log,
                new StreamGrowth(node.groups.log),
                node.contact,
                node.readers,
                node.cursors,
                node.counters,
                maxMessageBytes);
        PulseStream stream = new PulseStream(
                ports,
                new PulseStream.Subscription(
                        "behind",
                        "main",
                        Subscriptions.model(),
                        Subscriptions.json("").path("where"),
                        new Cursors.Caller("ADMIN", "", "")),
                executor);
        stream.begin();
        stream.open().join();
        return stream;
    }

    @Test
    void shouldReportAMessageThatIsTooLarge() {
        PulseStream stream = opened(10);
        insert(1, 1);

        assertThat(stream.next())
                .failsWithin(1, TimeUnit.MINUTES)
                .withThrowableThat()
                .withMessageContaining("with the stream behind");
        assertThat(node.counters.hits(HttpCounters.Limit.PULSE_MESSAGE)).isOne();
    }

    @Test
    void shouldGoOnAfterASnapshotThoughTheClientHasAcknowledgedNothing() {
        PulseStream stream = opened(PulseStream.MAX_MESSAGE_BYTES);
        insert(1, 1_000);
        for (int sent = 0; sent <= 900; ) {
            sent += stream.next().join().size();
        }

        node.groups.log.replacing = true;

        assertThat(stream.next().join()).containsExactly(new byte[0]);
    }

    @Test
    void shouldBringWhatAnotherConsumerDidNotAcknowledge() throws Exception {
        Received first = new Received();
        connect(first, "welcome-mail", "")
                .sendClose(WebSocket.NORMAL_CLOSURE, "")
                .join();
        first.closed.get(40, TimeUnit.SECONDS);
        insert(1, 2);
        assertThat(node.groups.receive("welcome-mail", 2).deliveries()).hasSize(2);

        Received again = new Received();
        connect(again, "welcome-mail", "");

        assertThat(again.next().at("/created/id").asInt()).isEqualTo(1);
    }

    @Test
    void shouldReplayAfterASeek() throws Exception {
        insert(1, 1);
        Received first = new Received();
        connect(first, "replayed", "");
        node.groups
                .service
                .seek("replayed", new StartPosition.Earliest(), false)
                .join();
        insert(2, 2);
        assertThat(first.closed.get(40, TimeUnit.SECONDS)).isEqualTo(PulseStream.REPLACED);

        Received again = new Received();
        connect(again, "replayed", "");

        assertThat(again.next().at("/created/id").asInt()).isEqualTo(1);
    }

    @Test
    void shouldBringWhatComesAfterTheHandshakeThoughThereWasNoLeader() throws Exception {
        node.groups.log.lead(false);
        Received client = new Received();
        connect(client, "held", "");
        node.groups.log.lead(true);
        insert(1, 1);

        assertThat(client.next().at("/created/id").asInt()).isEqualTo(1);
    }

    /** The client would end its loop at any other status. */
    @Test
    void shouldHaveTheClientComeAgainWhileItsKeyCannotBeChecked() throws Exception {
        try (TestNode impatient = TestNode.start(HttpLimits.defaults().withLeaderWait(Duration.ofMillis(200)))) {
            impatient.leader.leaderless();
            Received client = new Received();
            connect(impatient, "Bearer NEW.secret", client, "", "");

            assertThat(client.closed.get(40, TimeUnit.SECONDS)).isEqualTo(WebSocketHandshake.COME_AGAIN);
        }
    }

    @Test
    void shouldHaveTheClientComeAgainWhenItsNodeStops() throws Exception {
        Received client = new Received();
        connect(client, "", "");

        node.contact.stop();

        assertThat(client.closed.get(40, TimeUnit.SECONDS)).isEqualTo(WebSocketHandshake.COME_AGAIN);
        Received next = new Received();
        connect(next, "", "");
        assertThat(next.closed.get(40, TimeUnit.SECONDS)).isEqualTo(WebSocketHandshake.COME_AGAIN);
    }

    @Test
    void shouldHaveTheClientComeAgainWhenItsNodeStaysWithoutALeader() throws Exception {
        try (TestNode impatient = TestNode.start(HttpLimits.defaults().withLeaderWait(Duration.ofMillis(200)))) {
            Received client = new Received();
            connect(impatient, TestNode.ADMIN, client, "", "");

            impatient.leader.leaderless();

            assertThat(client.closed.get(40, TimeUnit.SECONDS)).isEqualTo(WebSocketHandshake.COME_AGAIN);
        }
    }

    @Test
    void shouldLetASecondConnectionWaitUntilTheFirstHasGone() throws Exception {
        Received first = new Received();
        WebSocket socket = connect(first, "shared", "");
        Received second = new Received();
        connect(second, "shared", "");
        insert(1, 2);

        socket.sendText(ACK.formatted(first.next().path("id").asText()), true).join();
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();

        assertThat(second.next().at("/created/id").asInt()).isEqualTo(2);
    }

    @Test
    void shouldUseOnlyItsOwnGroupsAndEachForOneModel() throws Exception {
        node.groups
                .service
                .create(
                        "alike",
                        "main",
                        new StartPosition.Latest(),
                        new GroupConfig.Builder()
                                .filter(new EventFilter(
                                        List.of("public.items"), List.of("insert", "update", "delete"), ""))
                                .hold(true)
                                .build())
                .join();
        connect(new Received(), "mailer", "");
        String usual = Subscriptions.text("");
        String other = usual.replace("\"items\",\"schema\":null", "\"log\",\"schema\":\"audit\"");

        assertThat(refused(TestNode.ADMIN, "alike", usual).path("message").asText())
                .contains("used otherwise");
        assertThat(refused(TestNode.ADMIN, "mailer", other).path("message").asText())
                .contains("belongs to the model of public.items");
        try (RawClient raw = node.connect()) {
            String queue = "{\"QueueUrl\":\"http://n/000000000000/";
            assertThat(raw.sqs("TagQueue", TestNode.ADMIN, queue + "alike\",\"Tags\":{\"pulse\":\"main\"}}")
                            .text())
                    .contains("cannot be set or removed");
            assertThat(raw.sqs("UntagQueue", TestNode.ADMIN, queue + "mailer\",\"TagKeys\":[\"pulse\"]}")
                            .text())
                    .contains("cannot be set or removed");
            assertThat(raw.call("GET", "/v1/audit", TestNode.ADMIN, "").text()).contains("\"object\":\"mailer\"");
        }
    }

    @Test
    void shouldSendNothingWhilePausedAndEndWhenDeleted() throws Exception {
        Received client = new Received();
        connect(client, "paused", "");
        node.groups
                .service
                .update("paused", new GroupChange.Builder().paused(true).build())
                .join();
        insert(1, 1);
        assertThat(client.messages.poll(500, TimeUnit.MILLISECONDS)).isNull();

        node.groups
                .service
                .update("paused", new GroupChange.Builder().paused(false).build())
                .join();
        assertThat(client.next().at("/created/id").asInt()).isEqualTo(1);

        node.groups.service.delete("paused").join();
        assertThat(client.closed.get(40, TimeUnit.SECONDS)).isEqualTo(PulseStream.REPLACED);
    }

    @Test
    void shouldSendOnlyWhatBothTheClientAndTheFilterOfItsGroupSelect() throws Exception {
        Received client = new Received();
        connect(client, "narrowed", "{\"create\":{\"id\":{\"gt\":1}}}");
        EventFilter narrow = new EventFilter(List.of("public.items"), List.of("insert"), "record.id != 2");
        node.groups
                .service
                .update("narrowed", new GroupChange.Builder().filter(narrow).build())
                .join();

        insert(1, 3);

        assertThat(client.next().at("/created/id").asInt()).isEqualTo(3);
    }

    @Test
    void shouldMarkOnlyTheFirstEventAfterAGap() throws Exception {
        Received client = new Received();
        connect(client, "gaps", "");

        node.groups.events.gap();
        insert(1, 2);

        assertThat(client.next().path("afterGap").asBoolean()).isTrue();
        assertThat(client.next().has("afterGap")).isFalse();
    }

    private static final String OF_ANN = "{\"create\":{\"fullName\":\"Ann\"}}";

    private void insertOfAnn(int id) {
        node.groups.events.insert(ITEMS, "{\"id\":" + id + ",\"full_name\":\"Ann\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "named"})
    void shouldWithholdWhatTheFilterCannotDecideAndMarkTheNextEvent(String name) throws Exception {
        Received client = new Received();
        connect(client, name, OF_ANN);

        node.groups.events.insert(
                ITEMS,
                IntStream.range(10, 1_110).mapToObj(id -> "{\"id\":" + id + "}").toArray(String[]::new));
        insertOfAnn(1);
        node.groups.events.insert(ITEMS, "{\"id\":2,\"full_name\":null}");
        insertOfAnn(3);

        JsonNode marked = client.next();
        assertThat(marked.at("/created/id").asInt()).isOne();
        assertThat(marked.path("afterGap").asBoolean()).isTrue();
        JsonNode later = client.next();
        assertThat(later.at("/created/id").asInt()).isEqualTo(3);
        assertThat(later.has("afterGap")).isFalse();
    }

    @Test
    void shouldKeepTheCursorAtAnUndecidedEventUntilTheMarkIsAcknowledged() throws Exception {
        Received first = new Received();
        WebSocket socket = connect(first, "told", OF_ANN);
        insertOfAnn(1);
        insert(2, 2);
        insertOfAnn(3);
        String before = first.next().path("id").asText();
        assertThat(first.next().at("/created/id").asInt()).isEqualTo(3);
        socket.sendText(ACK.formatted(before), true).join();
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();

        Received again = new Received();
        WebSocket second = connect(again, "told", OF_ANN);

        JsonNode marked = again.next();
        assertThat(marked.at("/created/id").asInt()).isEqualTo(3);
        assertThat(marked.path("afterGap").asBoolean()).isTrue();
        long end = node.groups.state("told").startOffset() + 2;
        second.sendText(ACK.formatted(marked.path("id").asText()), true).join();
        await().until(() -> node.groups.state("told").readPosition() == end);
    }

    @Test
    void shouldDropTheFilterThatANodeOfLevel4HasKeptInTheGroup() throws Exception {
        EventFilter ofClient = new EventFilter(List.of("public.items"), List.of("insert"), "record.id == 2");
        node.groups
                .service
                .create(
                        "old",
                        "main",
                        new StartPosition.Latest(),
                        new GroupConfig.Builder().filter(ofClient).hold(true).build())
                .join();
        node.groups
                .service
                .update(
                        "old",
                        new GroupChange.Builder().tags(Map.of("pulse", "main")).build())
                .join();
        insert(1, 2);
        Received client = new Received();

        connect(client, "old", "");

        assertThat(client.next().at("/created/id").asInt()).isEqualTo(1);
    }

    private JsonNode refused(String authorization, String name, String subscription) throws IOException {
        try (RawClient raw = node.connect()) {
            RawClient.RawResponse response = raw.send("GET /stream HTTP/1.1\r\nHost: n\r\nConnection: Upgrade\r\n"
                            + "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                            + "Authorization: " + authorization + "\r\nstream: {\"name\":\"" + name
                            + "\"}\r\nsubscription: " + subscription + "\r\n\r\n")
                    .response();
            return new ObjectMapper().readTree(response.text());
        }
    }

    @Test
    void shouldRefuseWhatWillNotPass() throws IOException {
        node.groups.with("work", GroupConfig.Ordering.NONE);
        node.groups.insert(1);
        node.groups.receive("work", 1);
        String usual = Subscriptions.text("");

        assertThat(refused("Bearer ADMIN.wrong", "", usual).path("code").asText())
                .isEqualTo("P6102");
        assertThat(refused(TestNode.READER, "x", usual).path("message").asText())
                .contains("consume:x");
        assertThat(refused(TestNode.ADMIN, "a b", usual).path("message").asText())
                .contains("'a b'");
        assertThat(refused(TestNode.ADMIN, "work", usual).path("message").asText())
                .contains("'work' is used otherwise");
        assertThat(refused(TestNode.ADMIN, "", usual.replace("items", "itmes"))
                        .path("message")
                        .asText())
                .contains("does not publish public.itmes");
        assertThat(refused(TestNode.ADMIN, "", "{").path("message").asText()).contains("'subscription'");
        assertThat(refused(TestNode.ADMIN, "", "x".repeat(65_000))
                        .path("message")
                        .asText())
                .contains("'subscription'");
        assertThat(refused(TestNode.ADMIN, "", "x".repeat(66_000))
                        .path("message")
                        .asText())
                .contains("65536 bytes");
    }
}
