package dev.penstock.base.httpclient;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.net.ClosedPort;
import dev.penstock.base.net.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every server here is on loopback and started by the test. */
@Order(1)
class HttpEndpointClientTest {

    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final AddressRule LOOPBACK = AddressRule.allowing(List.of("127.0.0.1"));

    private static EventLoops loops;
    private static HttpEndpointClient client;

    @BeforeAll
    static void open() throws IOException {
        loops = new EventLoops(2);
        client = HttpEndpointClient.open(loops, LOOPBACK, Optional.empty(), new EndpointProxy.Direct(), 2_000);
    }

    @AfterAll
    static void close() {
        client.close();
        loops.close();
    }

    @Test
    void shouldSendARequestAndKeepTheConnection() throws Exception {
        // given
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            for (String got = peer.read(); !got.isEmpty(); got = peer.read()) {
                requests.add(got);
                peer.write(
                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 429 Slow\r\nRetry-After: 7\r\nContent-Length: 4\r\n\r\nwait");
            }
        })) {
            URI url = server.url("/hook/%C3%A9?a=b");

            // when
            EndpointResponse first = client.send(new EndpointRequest(
                            url,
                            "PUT",
                            Map.of(
                                    "webhook-id",
                                    "1",
                                    "Host",
                                    "elsewhere",
                                    "Transfer-Encoding",
                                    "chunked",
                                    "accept-encoding",
                                    "gzip"),
                            utf8("{\"a\":\"\u00eb\"}"),
                            10_000,
                            false,
                            EndpointTransport.DEFAULT))
                    .get(20, SECONDS);
            EndpointResponse second = post(url, 10_000).get(20, SECONDS);

            // then
            assertThat(requests.take())
                    .startsWith("PUT /hook/%C3%A9?a=b HTTP/1.1\r\nhost: ")
                    .containsOnlyOnce("accept-encoding: identity\r\n")
                    .containsOnlyOnce("host: " + url.getAuthority() + "\r\n")
                    .containsOnlyOnce("content-length: 10\r\n")
                    .contains("webhook-id: 1\r\n")
                    .doesNotContain("elsewhere", "chunked", "gzip")
                    .endsWith("\r\n\r\n{\"a\":\"\u00eb\"}");
            assertThat(first.status()).isEqualTo(429);
            assertThat(first.failure().whole()).isEmpty();
            assertThat(first.retryAfterMillis()).hasValue(7_000);
            assertThat(first.body()).isEqualTo(utf8("wait"));
            assertThat(second.status()).isEqualTo(429);
            assertThat(server.connections()).isEqualTo(1);
        }
    }

    @Test
    void shouldFollowNoRedirect() throws Exception {
        // given
        try (LoopbackServer other = LoopbackServer.start(peer -> peer.answerAll(OK));
                LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(
                        "HTTP/1.1 307 Elsewhere\r\nLocation: " + other.url("/") + "\r\nContent-Length: 0\r\n\r\n"))) {
            // when
            EndpointResponse response = post(server.url("/"), 10_000).get(20, SECONDS);

            // then
            assertThat(response.status()).isEqualTo(307);
            assertThat(other.connections()).isZero();
        }
    }

    /** The server closes the connection at the very moment when the next request arrives. */
    @Test
    void shouldRepeatARequestThatMeetsAClosedConnection() throws Exception {
        // given
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            requests.add(peer.read());
            peer.write(OK);
            requests.add(peer.read());
        })) {
            assertThat(post(server.url("/1"), 10_000).get(20, SECONDS).status()).isEqualTo(200);

            // when
            EndpointResponse second = post(server.url("/2"), 10_000).get(20, SECONDS);

            // then
            assertThat(second.status()).isEqualTo(200);
            assertThat(server.connections()).isEqualTo(2);
            assertThat(requests)
                    .extracting(request -> request.substring(0, 7))
                    .containsExactly("POST /1", "POST /2", "POST /2");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\nHTTP/1.1 500 Unasked\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: other\r\n\r\n"
            })
    void shouldNotKeepAConnectionThatIsOfNoFurtherUse(String response) throws Exception {
        // given
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(peer.number() == 1 ? response : OK))) {
            assertThat(post(server.url("/"), 10_000).get(20, SECONDS).status()).isIn(101, 200);

            // then
            assertThat(post(server.url("/"), 10_000).get(20, SECONDS).status()).isEqualTo(200);
            assertThat(server.connections()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                                     | closed the connection",
                "HTTP/1.1 100 Continue~~                                | closed the connection",
                "HTTP/1.1 200 OK~Content-Length: 1~Content-Length: 2~~a | not valid HTTP",
                "HTTP/1.1 200 OK~Content-Le                             | not valid HTTP",
                "220 mail.example ESMTP~                                | not valid HTTP",
            })
    void shouldReportAnEndpointThatDoesNotAnswerInHttp(String response, String failure) throws Exception {
        // given
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            peer.read();
            peer.write(response.replace("~", "\r\n"));
        })) {
            // when
            EndpointResponse got = post(server.url("/"), 10_000).get(20, SECONDS);

            // then
            assertThat(got.status()).isZero();
            assertThat(got.failure().whole()).contains(failure);
            assertThat(server.connections()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'HTTP/1.1 200 OK~Content-Length: 999999999999~~', 200, 65536",
        "'HTTP/1.1 500 No~~', 500, 65536",
        "'HTTP/1.1 200 OK~X: ', 0, 0",
        "'', 0, 0"
    })
    void shouldCutAnEndlessResponse(String begin, int status, int bytes) throws Exception {
        // given
        CountDownLatch closed = new CountDownLatch(1);
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            peer.read();
            peer.write(begin.replace("~", "\r\n"));
            try {
                while (true) {
                    peer.write("endless ".repeat(1_000));
                }
            } finally {
                closed.countDown();
            }
        })) {
            // when
            EndpointResponse response = post(server.url("/"), 60_000).get(20, SECONDS);

            // then
            assertThat(response.status()).isEqualTo(status);
            assertThat(response.failure().whole()).isNotEmpty();
            assertThat(response.body()).hasSize(bytes);
            assertThat(closed.await(20, SECONDS)).isTrue();
        }
    }

    @Test
    void shouldGiveUpAtTheTimeout() throws Exception {
        // given
        CountDownLatch closed = new CountDownLatch(1);
        try (LoopbackServer server = LoopbackServer.start(peer -> {
            peer.read();
            peer.write("HTTP/1.1 102 Processing\r\n\r\n");
            try {
                peer.read();
            } catch (SocketException reset) {
                closed.countDown();
            }
        })) {
            // when
            EndpointResponse response = post(server.url("/"), 1_000).get(20, SECONDS);

            // then
            assertThat(response.status()).isZero();
            assertThat(response.failure().whole()).isEqualTo("waited for a response until the timeout of 1000 ms");
            assertThat(response.millis()).isGreaterThanOrEqualTo(1_000);
            assertThat(closed.await(20, SECONDS)).isTrue();
        }
    }

    @Test
    void shouldServeOthersWhileAnEndpointHangs() throws Exception {
        // given
        CountDownLatch end = new CountDownLatch(1);
        try (LoopbackServer hanging = LoopbackServer.start(peer -> {
                    peer.read();
                    awaitEnd(end);
                });
                LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            List<CompletableFuture<EndpointResponse>> stuck = posts(hanging, 200);

            // then
            for (CompletableFuture<EndpointResponse> other : posts(server, 200)) {
                assertThat(other.get(20, SECONDS).status()).isEqualTo(200);
            }
            assertThat(stuck).noneMatch(CompletableFuture::isDone);
            end.countDown();
            for (CompletableFuture<EndpointResponse> one : stuck) {
                assertThat(one.get(20, SECONDS).failure().whole()).contains("closed the connection");
            }
        }
    }

    @Test
    void shouldConnectToAllowedAddressesOnly() throws Exception {
        // given
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            InetAddress[] addresses = {address("127.0.0.2"), address("127.0.0.1")};
            try (HttpEndpointClient one = resolving(LOOPBACK, addresses);
                    HttpEndpointClient none = resolving(AddressRule.allowing(List.of()), addresses)) {
                // when
                EndpointResponse refused =
                        post(none, server.url("shop.test", "/"), 10_000).get(20, SECONDS);

                // then
                assertThat(refused.status()).isZero();
                assertThat(refused.failure().whole())
                        .isEqualTo("shop.test has the address 127.0.0.2, which is not public;"
                                + " webhooks.allowed_networks can allow it");
                assertThat(server.connections()).isZero();
                assertThat(post(one, server.url("shop.test", "/"), 10_000)
                                .get(20, SECONDS)
                                .status())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void shouldTryTheNextAddressIfOneDoesNotAccept() throws Exception {
        // given: the server listens on the second only; the port of the first is taken, and nobody accepts there
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK));
                ClosedPort taken = new ClosedPort("127.0.0.2", server.url("/").getPort());
                HttpEndpointClient both = resolving(
                        AddressRule.allowing(List.of("127.0.0.0/8")), address("127.0.0.2"), address("127.0.0.1"))) {
            assertThat(taken.uri()).hasPort(server.url("/").getPort());
            assertThat(post(both, server.url("shop.test", "/"), 10_000)
                            .get(20, SECONDS)
                            .status())
                    .isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop_mailer_1", "shop.my_net"})
    void shouldConnectToAHostWithAnUnderscore(String host) throws Exception {
        List<String> asked = new CopyOnWriteArrayList<>();
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK));
                HttpEndpointClient named = resolving(LOOPBACK, name -> {
                    asked.add(name);
                    return new InetAddress[] {InetAddress.getLoopbackAddress()};
                })) {
            URI url = URI.create("http://" + host + ":" + server.url("/").getPort() + "/hook");

            assertThat(post(named, url, 10_000).get(20, SECONDS).status()).isEqualTo(200);
            assertThat(asked).containsExactly(host);
        }
    }

    @Test
    void shouldNameAHostThatDoesNotExist() throws Exception {
        try (HttpEndpointClient lost = resolving(LOOPBACK, host -> {
            throw new UnknownHostException(host);
        })) {
            assertThat(post(lost, URI.create("http://shop.test/"), 10_000)
                            .get(20, SECONDS)
                            .failure()
                            .whole())
                    .isEqualTo("the host name shop.test has no address");
        }
    }

    @Test
    void shouldFailRequestsOnceItIsClosed() throws Exception {
        // given
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            HttpEndpointClient closed = resolving(LOOPBACK, address("127.0.0.1"));
            closed.close();

            // then
            assertThat(post(closed, server.url("/"), 10_000)
                            .get(20, SECONDS)
                            .failure()
                            .whole())
                    .isEqualTo("cannot connect: the connection was closed");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ftp://127.0.0.1:PORT/, expected a URL with https or http and a host",
        "http://127.0.0.1:70000/, 'expected a port from 1 to 65535, but got 70000'",
        "http:/path, expected a URL with https or http and a host",
        "http://user:secret@127.0.0.1:PORT/, 'expected credentials in a header, but the URL has a user'"
    })
    void shouldRefuseUrlsThatAreNoEndpoint(String url, String failure) throws Exception {
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            String own = url.replace("PORT", String.valueOf(server.url("/").getPort()));
            assertThat(post(URI.create(own), 10_000).join().failure().whole()).isEqualTo(failure);
        }
    }

    @Test
    void shouldNotQuoteASecretHeader() throws Exception {
        // given
        Map<String, String> headers = Map.of("authorization", "secret\r\nx: y");
        try (LoopbackServer server = LoopbackServer.start(peer -> peer.answerAll(OK))) {

            // when
            EndpointResponse response = client.send(new EndpointRequest(
                            server.url("/"), "POST", headers, new byte[0], 1_000, false, EndpointTransport.DEFAULT))
                    .join();

            // then
            assertThat(response.failure().whole()).isEqualTo("expected a valid header field, but got 'authorization'");
        }
    }

    private static void awaitEnd(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<CompletableFuture<EndpointResponse>> posts(LoopbackServer server, int count) {
        return Stream.generate(() -> post(server.url("/"), 60_000)).limit(count).toList();
    }

    @Test
    void shouldKeepNoMoreIdleConnectionsThanItsLimit() throws Exception {
        try (HttpEndpointClient sparing =
                        HttpEndpointClient.open(loops, LOOPBACK, Optional.empty(), new EndpointProxy.Direct(), 1);
                LoopbackServer first = LoopbackServer.start(peer -> peer.answerAll(OK));
                LoopbackServer second = LoopbackServer.start(peer -> peer.answerAll(OK))) {
            for (LoopbackServer server : List.of(first, first, first, second, second)) {
                assertThat(post(sparing, server.url("/"), 10_000)
                                .get(20, SECONDS)
                                .status())
                        .isEqualTo(200);
            }

            assertThat(first.connections()).isEqualTo(1);
            assertThat(second.connections()).isEqualTo(2);
        }
    }

    private static HttpEndpointClient resolving(AddressRule rule, InetAddress... addresses) throws IOException {
        return resolving(rule, host -> addresses);
    }

    private static HttpEndpointClient resolving(AddressRule rule, AddressLookup.Resolver resolver) throws IOException {
        return new HttpEndpointClient(
                loops,
                rule,
                EndpointTls.open(Optional.empty()),
                new EndpointProxy.Direct(),
                resolver,
                System::nanoTime,
                2_000);
    }

    private static InetAddress address(String literal) throws UnknownHostException {
        return InetAddress.getByName(literal);
    }

    private static CompletableFuture<EndpointResponse> post(URI url, long timeoutMillis) {
        return post(client, url, timeoutMillis);
    }

    private static CompletableFuture<EndpointResponse> post(HttpEndpointClient by, URI url, long timeoutMillis) {
        return by.send(new EndpointRequest(
                url, "POST", Map.of(), utf8("{}"), timeoutMillis, false, EndpointTransport.DEFAULT));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
