package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Live readers leave a node that gets no new events. */
class StreamsWithoutLeaderTest extends OnTestNode {

    private RawClient ask(String query) throws IOException {
        return client.send(RawClient.request("GET", "/v1/streams/main?" + query, TestNode.ADMIN, ""));
    }

    private void loseLeader() {
        node.leader.leaderless();
        await().until(node.contact::isLost);
    }

    @Test
    void shouldEndAStreamWhenTheLeaderIsLost() throws IOException {
        ask("live=sse").response();
        client.until("true}\n\n");

        node.leader.leaderless();

        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldEndAStreamWhenTheNodeBeginsToStop() throws IOException {
        ask("live=sse").response();
        client.until("true}\n\n");

        node.contact.stop();

        assertThat(client.rest()).isEmpty();
    }

    @Test
    void shouldKeepAStreamThroughAnElection() throws IOException {
        ask("live=ndjson").response();

        node.leader.leaderless().follows("n2");
        node.log.append(1);

        assertThat(client.until("\n")).contains("\"id\":\"e0\"");
    }

    @Test
    void shouldEndALongPollWhenTheLeaderIsLost() throws IOException {
        ask("live=long-poll&wait=60s");
        await().until(() -> node.pending.get() == 1);

        node.leader.leaderless();

        assertThat(client.response().text()).contains("NO_LEADER");
    }

    @Test
    void shouldSendTheStoredEventsBeforeTheEnd() throws IOException {
        node.log.append(2);
        loseLeader();

        assertThat(ask("live=ndjson").response().status()).isEqualTo(200);
        assertThat(client.rest()).contains("\"id\":\"e0\"", "\"id\":\"e1\"");
    }

    @Test
    void shouldRefuseOnlyLiveReadersAtTheEnd() throws IOException {
        loseLeader();

        assertThat(ask("at=latest").response().status()).isEqualTo(200);
        assertThat(ask("at=latest&live=ndjson").response().text()).contains("NO_LEADER");
    }

    /** An EventSource gives up for good at any other status. */
    @Test
    void shouldHaveABrowserReconnect() throws IOException {
        loseLeader();

        RawClient.RawResponse response = ask("at=latest&live=sse").response();

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text()).isEqualTo("retry: 1000\n\n");
        assertThat(node.answered).containsExactly(200);
    }
}
