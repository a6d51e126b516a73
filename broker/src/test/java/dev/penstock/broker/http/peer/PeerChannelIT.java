package dev.penstock.broker.http.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.penstock.base.net.ClosedPort;
import dev.penstock.base.net.EventLoops;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The channel between peers over a real server. */
class PeerChannelIT {

    /** For calls that end: how fast a loaded machine is, is not tested here. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private TestNode node;
    private EventLoops loops;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start();
        loops = new EventLoops(1);
    }

    @AfterEach
    void stop() {
        node.close();
        loops.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static PeerFailure failure(CompletableFuture<?> call) {
        return assertThatThrownBy(call::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .asInstanceOf(InstanceOfAssertFactories.type(PeerFailure.class))
                .actual();
    }

    @Test
    void shouldCarryCallsAndAnswers() {
        node.peerHandlers.add("/echo", call -> CompletableFuture.completedFuture(call.body()));

        byte[] response =
                node.peerClient.call(node.uri(), "/echo", bytes("hello"), LONG).join();

        assertThat(response).isEqualTo(bytes("hello"));
    }

    @Test
    void shouldTellWhoCalls() {
        node.peerHandlers.add("/who", call -> CompletableFuture.completedFuture(bytes(call.caller())));

        assertThat(node.peerClient.call(node.uri(), "/who", new byte[0], LONG).join())
                .isEqualTo(bytes("n1"));
    }

    @Test
    void shouldCarryLargeBodiesBothWays() {
        byte[] large = new byte[20 << 20];
        Arrays.fill(large, (byte) 7);
        node.peerHandlers.add("/echo", call -> CompletableFuture.completedFuture(call.body()));

        assertThat(node.peerClient.call(node.uri(), "/echo", large, LONG).join())
                .isEqualTo(large);
    }

    @Test
    void shouldCarryManyCallsAtOnce() {
        node.peerHandlers.add("/echo", call -> CompletableFuture.completedFuture(call.body()));
        List<CompletableFuture<byte[]>> responses = new ArrayList<>();

        for (int i = 0; i < 5_000; i++) {
            responses.add(node.peerClient.call(node.uri(), "/echo", bytes("call " + i), LONG));
        }

        for (int i = 0; i < responses.size(); i++) {
            assertThat(responses.get(i).join()).isEqualTo(bytes("call " + i));
        }
    }

    /** On each of the two channels one large response may be ahead; the other channel's may come in between. */
    @Test
    void shouldLetSmallAnswersPassABurstOfLargeOnes() {
        // given: all become ready at once, the small ones last
        byte[] large = new byte[2 << 20];
        CompletableFuture<Void> ready = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        node.peerHandlers.add("/answer", call -> {
            byte[] response = call.body().length == 0 ? new byte[0] : large;
            CompletableFuture<byte[]> later = ready.thenApply(now -> response);
            begun.incrementAndGet();
            return later;
        });
        AtomicInteger taken = new AtomicInteger();
        List<CompletableFuture<Integer>> smallAfter = new ArrayList<>();
        List<CompletableFuture<Integer>> largeAnswers = new ArrayList<>();
        // Dependents of a future run last in, first out.
        for (int i = 0; i < 2; i++) {
            smallAfter.add(node.peerClient
                    .call(node.uri(), "/answer", new byte[0], LONG)
                    .thenApply(response -> taken.get()));
        }
        await().until(() -> begun.get() == 2);
        for (int i = 0; i < 30; i++) {
            largeAnswers.add(node.peerClient
                    .call(node.uri(), "/answer", bytes("large"), LONG)
                    .thenApply(response -> taken.incrementAndGet()));
        }
        await().until(() -> begun.get() == 32);

        // when
        ready.complete(null);

        // then
        assertThat(smallAfter).anySatisfy(before -> assertThat(before.join()).isLessThanOrEqualTo(10));
        largeAnswers.forEach(CompletableFuture::join);
        assertThat(taken).hasValue(30);
    }

    @Test
    void shouldRefuseACallerWithAnotherSecret() {
        // given a client of another cluster
        PeerKeys others = new PeerKeys(bytes("a secret of another cluster"));
        AtomicInteger calls = new AtomicInteger();
        node.peerHandlers.add("/echo", call -> {
            calls.incrementAndGet();
            return CompletableFuture.completedFuture(call.body());
        });
        try (PeerClient stranger = new PeerClient(loops, others, "n9", Optional.empty())) {
            PeerFailure failure = failure(stranger.call(node.uri(), "/echo", bytes("x"), LONG));

            assertThat(failure.kind()).isEqualTo(PeerFailure.Cause.NOT_SENT);
            assertThat(failure).hasMessageContaining("another cluster");
        }
        assertThat(calls).hasValue(0);
    }

    @Test
    void shouldNotLetStrangersFillTheLog() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger(PeerServing.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        log.addAppender(lines);
        List<String> ports = new ArrayList<>();
        try {
            for (int i = 0; i < 30; i++) {
                try (RawClient stranger = node.connect()) {
                    ports.add(":" + stranger.socket().getLocalPort() + ",");
                    stranger.send("POST /internal/channel HTTP/1.1\r\nHost: n\r\nUpgrade: penstock-peer\r\n"
                            + "penstock-peer-nonce: " + "07".repeat(32) + "\r\nContent-Length: 0\r\n\r\n");
                    assertThat(stranger.response().status()).isEqualTo(101);
                    assertThat(stranger.send(new byte[64]).rest()).isEmpty();
                }
            }
        } finally {
            log.detachAppender(lines);
        }

        // Other tests write there too.
        assertThat(lines.list)
                .filteredOn(line -> ports.stream().anyMatch(line.getFormattedMessage()::contains))
                .hasSize(10);
    }

    @Test
    void shouldSayThatNothingIsAtAPath() {
        PeerFailure failure = failure(node.peerClient.call(node.uri(), "/nothing", new byte[0], LONG));

        assertThat(failure.kind()).isEqualTo(PeerFailure.Cause.REFUSED);
    }

    @Test
    void shouldSayThatAPeerIsNotThere() throws IOException {
        try (ClosedPort nobody = new ClosedPort()) {
            PeerFailure failure = failure(node.peerClient.call(nobody.uri(), "/echo", new byte[0], LONG));

            assertThat(failure.kind()).isEqualTo(PeerFailure.Cause.NOT_SENT);
        }
    }

    @Test
    void shouldReportAFailingHandler() {
        node.peerHandlers.add("/broken", call -> CompletableFuture.failedFuture(new IllegalStateException("broken")));
        node.peerHandlers.add("/throws", call -> {
            throw new IllegalStateException("thrown");
        });

        assertThat(failure(node.peerClient.call(node.uri(), "/broken", new byte[0], LONG)))
                .hasMessageContaining("broken");
        assertThat(failure(node.peerClient.call(node.uri(), "/throws", new byte[0], LONG)))
                .hasMessageContaining("thrown");
    }

    @Test
    void shouldGiveUpAfterTheTimeoutAndTellThePeer() {
        AtomicInteger cancelled = new AtomicInteger();
        node.peerHandlers.add("/silent", call -> {
            call.onCancelled(cancelled::incrementAndGet);
            return new CompletableFuture<>();
        });

        // The short timeout must not be spent on connecting.
        failure(node.peerClient.call(node.uri(), "/unknown", new byte[0], LONG));

        PeerFailure failure = failure(node.peerClient.call(node.uri(), "/silent", new byte[0], Duration.ofMillis(200)));

        assertThat(failure.kind()).isEqualTo(PeerFailure.Cause.UNKNOWN);
        await().untilAtomic(cancelled, org.hamcrest.Matchers.equalTo(1));
    }

    @Test
    void shouldTellThePeerOfACancelledCall() {
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger cancelled = new AtomicInteger();
        node.peerHandlers.add("/silent", call -> {
            begun.incrementAndGet();
            call.onCancelled(cancelled::incrementAndGet);
            return new CompletableFuture<>();
        });
        CompletableFuture<byte[]> call = node.peerClient.call(node.uri(), "/silent", new byte[0], LONG);
        await().until(() -> begun.get() == 1);

        call.cancel(false);

        await().until(() -> cancelled.get() == 1);
    }

    @Test
    void shouldTellThePeerOfAnAnswerThatCouldNotBeUsed() {
        AtomicInteger unused = new AtomicInteger();
        node.peerHandlers.add("/grant", call -> {
            call.onUnused(unused::incrementAndGet);
            return CompletableFuture.completedFuture(bytes("granted"));
        });
        PeerResponse response =
                node.peerClient.ask(node.uri(), "/grant", new byte[0], LONG).join();
        assertThat(unused).hasValue(0);

        response.unused().run();
        response.unused().run();

        await().until(() -> unused.get() == 1);
    }

    @Test
    void shouldFailOpenCallsWhenThePeerGoes() {
        AtomicInteger begun = new AtomicInteger();
        node.peerHandlers.add("/silent", call -> {
            begun.incrementAndGet();
            return new CompletableFuture<>();
        });
        PeerKeys keys = new PeerKeys(bytes(TestNode.CLUSTER_SECRET));
        try (PeerClient client = new PeerClient(loops, keys, "n2", Optional.empty())) {
            CompletableFuture<byte[]> call = client.call(node.uri(), "/silent", new byte[0], LONG);
            await().until(() -> begun.get() == 1);

            node.close();

            assertThat(failure(call).kind()).isEqualTo(PeerFailure.Cause.UNKNOWN);
        }
    }

    @Test
    void shouldRefuseShortSecrets() {
        assertThatThrownBy(() -> new PeerKeys(bytes("short")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 16 bytes");
    }
}
