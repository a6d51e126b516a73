package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests end with their key while no event comes. The client gives up after ten seconds, before any heartbeat or wait ends. */
class RevocationsTest extends OnTestNode {

    private String key;

    @BeforeEach
    void createKey() {
        key = createKey(node);
        node.groups.with("g", GroupConfig.Ordering.NONE);
    }

    private static String createKey(TestNode on) {
        return "Bearer GOES."
                + on.keys
                        .create(Optional.of("GOES"), List.of("read", "consume"))
                        .join()
                        .secret();
    }

    private String token() throws IOException {
        String response = client.call(
                        "POST",
                        "/v1/streams/main/tokens",
                        key,
                        "{\"expires_in\":\"1h\",\"filter\":{\"tables\":[\"*.*\"]}}")
                .text();
        return new ObjectMapper().readTree(response).get("token").asText();
    }

    private void followWithToken(String query) throws IOException {
        String token = token();
        client.send("GET /v1/streams/main?" + query + "&token=" + token + " HTTP/1.1\r\nHost: n\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sse", "ndjson"})
    void shouldEndAnIdleLiveStream(String live) throws IOException {
        assertThat(client.call("GET", "/v1/streams/main?offset=now&live=" + live, key, "")
                        .status())
                .isEqualTo(200);

        node.keys.revoke("GOES", false).join();

        assertThat(client.rest()).doesNotContain(": hb");
    }

    @Test
    void shouldEndAnIdleLiveStreamWithTheKeyBehindItsToken() throws IOException {
        followWithToken("live=ndjson");
        assertThat(client.response().status()).isEqualTo(200);

        node.keys.rotate("GOES", 0).join();

        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldEndAnIdleLiveStreamWithItsToken() throws IOException {
        followWithToken("live=ndjson");
        assertThat(client.response().status()).isEqualTo(200);

        node.clock.by = Duration.ofHours(1);

        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldEndALongPollWithItsToken() throws IOException {
        followWithToken("live=long-poll&wait=60s");
        await().until(() -> node.handled.get() == 2 && node.pending.get() == 1);

        node.clock.by = Duration.ofHours(1);

        assertThat(client.response().text()).contains("\"status\":401", "the token expired");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET | /v1/streams/main?live=long-poll&wait=60s | '' | 401",
                "GET | /v1/streams/main/events?wait=60s | '' | 401",
                "POST | /v1/groups/g/receive | {\"wait\":60} | 401",
                "GET | /api/sequin_streams/g/receive?wait_for=60000 | '' | 401",
                "GET | /?Action=ReceiveMessage&QueueUrl=g&WaitTimeSeconds=20 | '' | 403"
            })
    void shouldEndALongPoll(String method, String target, String body, int status) throws IOException {
        client.send(RawClient.request(method, target, key, body));
        await().until(() -> node.pending.get() == 1);

        node.keys.revoke("GOES", false).join();

        assertThat(client.response().status()).isEqualTo(status);
        await().until(() -> node.pending.get() == 0);
        assertThat(client.call("GET", "/v1/audit?outcome=denied", TestNode.ADMIN, "")
                        .text())
                .containsOnlyOnce("\"reason\"");
    }

    @Test
    void shouldEndAReceiveThatAFollowerHasForwarded() throws IOException {
        try (TestNode follower = TestNode.start("n2", new InMemoryGroups());
                RawClient there = follower.connect()) {
            follower.leader.follows("n1");
            follower.peers.put("n1", node.uri());
            there.send(RawClient.request("POST", "/v1/groups/g/receive", createKey(follower), "{\"wait\":60}"));
            await().until(() -> node.pending.get() == 1);

            follower.keys.revoke("GOES", false).join();

            assertThat(there.response().status()).isEqualTo(401);
            await().until(() -> node.pending.get() == 0);
        }
    }
}
