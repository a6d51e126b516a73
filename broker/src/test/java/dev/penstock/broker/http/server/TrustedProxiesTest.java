package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpCounters.Limit;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.RawClient.RawResponse;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node takes from a proxy's headers, and how its limits treat proxies and health checks. */
class TrustedProxiesTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String ELSEWHERE = "10.0.0.0/8";
    private static final String LIVE = "/v1/streams/main?live=sse&offset=now";

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    private TestNode follower(HttpLimits limits, String proxies) throws IOException {
        ProxiedNodes nodes = new ProxiedNodes(limits, proxies);
        open.add(nodes);
        return nodes.follower;
    }

    private RawClient connect(TestNode node) throws IOException {
        RawClient client = node.connect();
        open.add(0, client);
        return client;
    }

    private static RawResponse get(RawClient proxy, String target, String client) throws IOException {
        return proxy.send(with(RawClient.request("GET", target, TestNode.ADMIN, ""), "X-Forwarded-For: " + client))
                .response();
    }

    private static String with(String request, String field) {
        return request.replace("Host: ", field + "\r\nHost: ");
    }

    /** A semicolon separates two header fields. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.9 | 192.0.2.1                       | 192.0.2.9
            10.0.0.1  | ''                              | 10.0.0.1
            10.0.0.1  | 192.0.2.7, 192.0.2.1, 10.0.0.2  | 192.0.2.1
            10.0.0.1  | 192.0.2.7; 192.0.2.1,; 10.0.0.2 | 192.0.2.1
            10.0.0.1  | 10.0.0.3, 10.0.0.2              | 10.0.0.3
            10.0.0.1  | 192.0.2.7, unknown, 10.0.0.2    | 10.0.0.2
            10.0.0.1  | localhost                       | 10.0.0.1
            10.0.0.1  | 192.0.2.1:4711                  | 192.0.2.1
            10.0.0.1  | 192.0.2.1, ::ffff:10.0.0.2      | 192.0.2.1
            fd00::1   | [2001:db8::1]:4711              | 2001:db8::1
            fd00::1   | 2001:db8::1, fd00::2            | 2001:db8::1
            """)
    void shouldFindTheClient(String remote, String fields, String client) throws IOException {
        Headers headers = new Headers(Stream.of(fields.split(";", -1))
                .map(value -> new Headers.Header("x-forwarded-for", value))
                .toList());

        assertThat(TrustedProxies.of(List.of(ELSEWHERE, "fd00::/8")).clientOf(InetAddress.getByName(remote), headers))
                .isEqualTo(InetAddress.getByName(client));
    }

    @ParameterizedTest
    @CsvSource({LOOPBACK + ", 192.0.2.1", ELSEWHERE + ", " + LOOPBACK})
    void shouldAuditTheClientOfAChangeThroughAFollower(String proxies, String address) throws IOException {
        RawClient proxy = connect(follower(HttpLimits.defaults(), proxies));
        String create = RawClient.sqsRequest("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"jobs\"}");

        RawResponse created =
                proxy.send(with(create, "X-Forwarded-For: 192.0.2.1")).response();

        assertThat(created.status()).isEqualTo(200);
        assertThat(get(proxy, "/v1/audit", "192.0.2.2").text()).contains("\"address\":\"" + address + "\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1  | /                      | X-Forwarded-Prefix: /q/        | http://node/q
            127.0.0.1  | /q/                    | X-Forwarded-Prefix: /q         | http://node/q
            127.0.0.1  | /a/b/                  | X-Forwarded-Port: 8080         | http://node:8080/a/b
            127.0.0.1  | /q/000000000000/orders | X-Forwarded-Port: 80           | http://node/q
            127.0.0.1  | /                      | X-Forwarded-Prefix: @elsewhere | http://node
            127.0.0.1  | /                      | X-Forwarded-Proto: https, http | https://node
            10.0.0.0/8 | /q/                    | X-Forwarded-Prefix: /q         | http://node
            10.0.0.0/8 | /                      | X-Forwarded-Port: 8080         | http://node
            10.0.0.0/8 | /                      | X-Forwarded-Host: proxy:8080   | http://proxy:8080
            """)
    void shouldGiveQueueUrlsThatLeadToTheProxy(String proxies, String path, String field, String endpoint)
            throws IOException {
        RawClient proxy = connect(follower(HttpLimits.defaults(), proxies));
        for (String operation : List.of("CreateQueue", "GetQueueUrl")) {
            String request = RawClient.sqsRequest(operation, TestNode.ADMIN, "{\"QueueName\":\"jobs\"}")
                    .replace("POST / ", "POST " + path + " ")
                    .replace("node:7800", "node");

            assertThat(proxy.send(with(request, field)).response().text())
                    .isEqualTo("{\"QueueUrl\":\"" + endpoint + "/000000000000/jobs\"}");
        }
    }

    @Test
    void shouldKeepThePrefixInTheQueryProtocol() throws IOException {
        RawClient proxy = connect(follower(HttpLimits.defaults(), LOOPBACK));

        assertThat(get(proxy, "/q/?Action=CreateQueue&QueueName=jobs", "192.0.2.1")
                        .text())
                .contains("/q/000000000000/jobs</QueueUrl>");
    }

    @Test
    void shouldLimitEachClientOfAProxyAndNotTheProxy() throws IOException {
        TestNode node = follower(HttpLimits.defaults().withConnections(100, 1, 10), LOOPBACK);
        RawClient first = connect(node);
        assertThat(get(first, LIVE, "192.0.2.1").status()).isEqualTo(200);
        assertThat(get(connect(node), LIVE, "192.0.2.2").status()).isEqualTo(200);

        RawResponse refused = get(connect(node), LIVE, "192.0.2.1");

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.text()).contains("limits.connections_per_address");
        assertThat(node.counters.hits(Limit.CONNECTIONS_PER_ADDRESS)).isEqualTo(1);
        assertThat(get(connect(node), "/health/ready", "192.0.2.1").status()).isEqualTo(200);

        first.close();
        await().until(() -> get(connect(node), LIVE, "192.0.2.1").status() == 200);
    }

    @Test
    void shouldCountARequestOnlyUntilItIsAnswered() throws IOException {
        RawClient proxy = connect(follower(HttpLimits.defaults().withConnections(100, 1, 10), LOOPBACK));

        for (int i = 0; i < 3; i++) {
            assertThat(get(proxy, "/v1/groups", "192.0.2.1").status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "10, 1"})
    void shouldAnswerOnlyHealthChecksAboveALimit(int total, int perAddress) throws IOException {
        TestNode node = follower(HttpLimits.defaults().withConnections(total, perAddress, 10), ELSEWHERE);
        assertThat(get(connect(node), LIVE, "192.0.2.1").status()).isEqualTo(200);
        for (int i = 0; i < ConnectionGate.MAX_EXCESS_CONNECTIONS + 10; i++) {
            connect(node);
        }

        for (String path : List.of("/health/live", "/health/ready")) {
            RawClient check = connect(node);
            assertThat(check.call("GET", path, "", "").status()).isEqualTo(200);
            assertThat(check.rest()).isEmpty();
        }
        assertThat(get(connect(node), "/v1/groups", "192.0.2.2").status()).isEqualTo(503);
    }
}
