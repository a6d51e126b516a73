package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FailOverTest {

    private static final String GROUP = "{\"name\":\"g\"}";
    private static final String NO_LEADER = "{\"code\":\"NO_LEADER\",\"detail\":\"no leader\"}";

    private final FakeNode first = new FakeNode();
    private final FakeNode second = new FakeNode();

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private static PenstockClient client(Duration retryFor, URI... urls) {
        return new PenstockClient(
                List.of(urls), "id.secret", ClientOptions.defaults().withRetryFor(retryFor));
    }

    @Test
    void shouldGoToTheNextNodeWhenOneCannotBeReached() {
        // given
        PenstockClient client = client(Duration.ZERO, FakeNode.nowhere(), second.url());
        second.responses(200, GROUP).responses(200, GROUP);

        // when
        client.group("g");
        client.group("g");

        // then
        assertThat(second.asked()).hasSize(2);
    }

    @Test
    void shouldGoToTheNextNodeOn503AndStayThere() {
        // given
        PenstockClient client = client(Duration.ZERO, first.url(), second.url());
        first.responses(503, NO_LEADER);
        second.responses(200, GROUP).responses(200, GROUP);

        // when
        client.group("g");
        client.group("g");

        // then
        assertThat(first.asked()).hasSize(1);
        assertThat(second.asked()).hasSize(2);
    }

    @Test
    void shouldRepeatUntilThereIsALeader() {
        // given
        PenstockClient client = client(Duration.ofSeconds(30), first.url());
        first.responses(503, NO_LEADER, "Retry-After: 0")
                .responses(503, NO_LEADER)
                .responses(200, GROUP);

        // when
        client.group("g");

        // then
        assertThat(first.asked()).hasSize(3);
    }

    @Test
    void shouldGiveTheLast503WhenTheTimeIsOver() {
        // given
        PenstockClient client = client(Duration.ZERO, first.url(), second.url());
        first.responses(503, NO_LEADER);
        second.responses(503, NO_LEADER);

        // then
        assertThatThrownBy(() -> client.group("g")).isInstanceOfSatisfying(PenstockException.class, e -> {
            assertThat(e.code()).isEqualTo("NO_LEADER");
            assertThat(e.isUnavailable()).isTrue();
        });
        assertThat(first.asked().size() + second.asked().size()).isEqualTo(2);
    }

    @Test
    void shouldRepeatAReceiveThatGotNoAnswer() {
        // given
        PenstockClient client = client(Duration.ZERO, first.url(), second.url());
        first.responses(0, "");
        second.responses(200, "{\"messages\":[]}");

        // when
        Received received = client.receive("g", ReceiveOptions.upTo(1));

        // then
        assertThat(received.messages()).isEmpty();
        assertThat(second.asked()).hasSize(1);
    }

    @Test
    void shouldNotRepeatASeekThatMayHaveBeenApplied() {
        // given
        PenstockClient client = client(Duration.ofSeconds(5), first.url(), second.url());
        first.responses(0, "");

        // then
        assertThatThrownBy(() -> client.seek("g", StartAt.latest(), false))
                .isInstanceOfSatisfying(
                        PenstockException.class, e -> assertThat(e.code()).isEqualTo(PenstockException.NO_ANSWER));
        assertThat(first.asked()).hasSize(1);
        assertThat(second.asked()).isEmpty();
    }

    @Test
    void shouldRepeatASeekThatWasNeverSent() {
        // given
        PenstockClient client = client(Duration.ZERO, FakeNode.nowhere(), second.url());
        second.responses(200, "{\"from\":\"1\",\"to\":\"2\",\"events\":1}");

        // then
        assertThat(client.seek("g", StartAt.latest(), false).events()).isEqualTo(1);
    }

    /** The second node leads. */
    private PenstockClient clientThatKnowsTheLeader() {
        String leader = "penstock-leader: n2";
        first.otherwise(request -> new FakeNode.Response(200, GROUP, List.of("penstock-node: n1", leader)));
        second.otherwise(request -> new FakeNode.Response(200, GROUP, List.of("penstock-node: n2", leader)));
        first.probedAs(List.of("penstock-node: n1", leader));
        second.probedAs(List.of("penstock-node: n2", leader));
        PenstockClient client = client(Duration.ZERO, first.url(), second.url());
        while (!second.asked().contains("GET /v1/groups/g")) {
            client.group("g");
        }
        first.asked().clear();
        second.asked().clear();
        return client;
    }

    @Test
    void shouldSendWhatTheLeaderHandlesToItsUrl() {
        // given
        PenstockClient client = clientThatKnowsTheLeader();

        // when
        client.group("g");
        client.json("/v1/streams/main");

        // then
        assertThat(second.asked()).containsExactly("GET /v1/groups/g");
        assertThat(first.asked()).containsExactly("GET /v1/streams/main");
    }

    @Test
    void shouldGoToAnotherNodeWhenTheLeaderIsLost() {
        // given
        PenstockClient client = clientThatKnowsTheLeader();
        second.close();

        // when
        client.group("g");
        client.group("g");

        // then
        assertThat(first.asked()).containsExactly("GET /v1/groups/g", "GET /v1/groups/g");
    }

    @Test
    void shouldSayThatNoNodeCanBeReached() {
        PenstockClient client = client(Duration.ZERO, FakeNode.nowhere(), FakeNode.nowhere());
        assertThatThrownBy(client::cluster).isInstanceOfSatisfying(PenstockException.class, e -> {
            assertThat(e.code()).isEqualTo(PenstockException.UNREACHABLE);
            assertThat(e.isUnavailable()).isTrue();
            assertThat(e.detail())
                    .contains("2 tries")
                    .contains("connection refused")
                    .doesNotContain("secret");
        });
    }

    @Test
    void shouldRepeatAReceiveWhoseProxyHasLostItsNode() {
        PenstockClient client = client(Duration.ZERO, first.url(), second.url());
        first.responses(502, "<html>");
        second.responses(200, "{\"messages\":[]}");

        assertThat(client.receive("g", ReceiveOptions.upTo(1)).messages()).isEmpty();
    }

    @Test
    void shouldGoOnAfterABalancerHasClosedTheConnectionDuringTheHandshake() throws Exception {
        try (ServerSocket balancer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            // given
            Thread.startVirtualThread(() -> closeEachConnection(balancer));
            PenstockClient client = client(Duration.ZERO, URI.create("https://127.0.0.1:" + balancer.getLocalPort()));

            // when
            try (GroupConsumer consumer = client.consumer("g", message -> {}, ConsumeOptions.defaults())) {
                Thread.startVirtualThread(consumer);

                // then
                assertThat(consumer.awaitStart().phase()).isEqualTo(ConsumerState.Phase.FAILING);
            }
        }
    }

    private static void closeEachConnection(ServerSocket balancer) {
        while (!balancer.isClosed()) {
            try (Socket connection = balancer.accept()) {
                int _ = connection.getInputStream().read(new byte[65_536]);
            } catch (IOException e) {
                // The test has closed the balancer, or the client its connection.
            }
        }
    }

    @Test
    void shouldPauseBrieflyDuringAnElectionAndLongerInAnOutage() {
        Retries retries = new Retries(fault -> {});
        long nowNanos = System.nanoTime();

        List<Long> pauses = LongStream.range(0, 200)
                .mapToObj(tenths -> retries.nextPauseMillis(nowNanos + TimeUnit.MILLISECONDS.toNanos(100 * tenths)))
                .toList();

        assertThat(pauses.getFirst()).isZero();
        assertThat(pauses.subList(0, 50)).allMatch(millis -> millis <= 200);
        assertThat(pauses).anyMatch(millis -> millis > 1_000);
    }

    @Test
    void shouldHangUpWhenAReceiveIsCancelled() throws Exception {
        // given
        PenstockClient client = client(Duration.ofSeconds(30), first.url());
        first.responses(-1, "");
        CompletableFuture<Received> receive =
                client.receiveAsync("g", ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(20)));
        assertThatThrownBy(() -> receive.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

        // when
        receive.cancel(true);

        // then: it is not sent a second time
        assertThat(receive).isCancelled();
        assertThat(first.asked()).hasSize(1);
    }
}
