package dev.penstock.base.httpclient;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that their sender holds back or aborts. Every server is on loopback and started by the test. */
class RequestGateTest {

    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    private final Senders senders = new Senders();
    private final CompletableFuture<Void> abort = new CompletableFuture<>();
    private HttpEndpointClient client;

    @BeforeEach
    void open() throws IOException {
        client = senders.open(Optional.empty());
    }

    @AfterEach
    void close() {
        senders.close();
    }

    @Test
    void shouldAskAgainAfterEachWait() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        RequestGate gate = new RequestGate(
                () -> asked.incrementAndGet() < 3
                        ? Optional.of(CompletableFuture.completedFuture(null))
                        : Optional.empty(),
                abort);
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            assertThat(send(server, gate).status()).isEqualTo(200);
            assertThat(asked).hasValue(3);
        }
    }

    @Test
    void shouldAskBeforeItRepeatsARequestOnANewConnection() throws Exception {
        // given: the endpoint closes the kept connection when it has read the second request
        List<String> read = new CopyOnWriteArrayList<>();
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            read.add(peer.read());
            peer.write(OK);
            read.add(peer.read());
        })) {
            send(server, RequestGate.open());
            AtomicInteger asked = new AtomicInteger();

            // when: the sender has lost its right by then
            EndpointResponse got = send(
                    server,
                    new RequestGate(
                            () -> asked.incrementAndGet() > 1 && abort.complete(null)
                                    ? Optional.of(new CompletableFuture<>())
                                    : Optional.empty(),
                            abort));

            // then
            assertThat(got.failure().whole()).isEqualTo("the request was aborted");
            assertThat(read).filteredOn(request -> !request.isEmpty()).hasSize(2);
        }
    }

    @Test
    void shouldResetTheConnectionOfAnAbortedRequest() throws Exception {
        CompletableFuture<Boolean> wasReset = new CompletableFuture<>();
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            peer.read();
            abort.complete(null);
            try {
                peer.read();
                wasReset.complete(false);
            } catch (SocketException reset) {
                wasReset.complete(true);
            }
        })) {
            EndpointResponse got = send(server, new RequestGate(Optional::empty, abort));

            assertThat(got.failure().whole()).isEqualTo("the request was aborted");
            assertThat(wasReset.get(90, SECONDS)).isTrue();
        }
    }

    private EndpointResponse send(LoopbackServer server, RequestGate gate) throws Exception {
        EndpointRequest request = new EndpointRequest(
                server.url("/"), "POST", Map.of(), new byte[] {'{', '}'}, 60_000, false, EndpointTransport.DEFAULT);
        return client.send(request.through(gate)).get(90, SECONDS);
    }
}
