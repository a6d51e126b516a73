package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.auth.TokenStart;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who sees the messages to queues when reading their stream. */
class QueueMessagesInStreamsTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";

    @BeforeEach
    void fillStream() {
        node.readsStored = true;
        node.groups.message("penstock:q:payroll", "salary");
        node.groups.message("penstock:q:mail.fifo", "letter");
        node.groups.message("app", "greeting");
        // The offsets of requests are checked against the fake log.
        node.log.append(4);
        node.groups.events.insert(Events.ORDERS, "{\"id\":\"last\"}");
    }

    private String token(String body) throws IOException {
        String response =
                client.call("POST", STREAM + "/tokens", TestNode.READER, body).text();
        return "&token=" + new ObjectMapper().readTree(response).get("token").asText();
    }

    /** Returns a token without a filter, as an earlier release has issued it. */
    private String tokenOfAll() {
        ApiKey reader = TestNode.KEYS.stream()
                .filter(key -> key.id().equals("READER"))
                .findFirst()
                .orElseThrow();
        StreamTokens tokens = new StreamTokens(TestNode.CLUSTER_SECRET.getBytes(StandardCharsets.UTF_8), node.clock);
        Instant expires = tokens.now().plusSeconds(600);
        return "&token="
                + tokens.issue(
                        reader,
                        new StreamToken(
                                "main",
                                EventFilter.ALL,
                                Transform.NONE,
                                expires,
                                TableVersion.NONE,
                                true,
                                false,
                                false,
                                TokenStart.EARLIEST));
    }

    private RawClient.RawResponse asBrowser(String query) throws IOException {
        return client.send("GET " + STREAM + "?offset=-1" + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                .response();
    }

    private String read(String authorization, String target) throws IOException {
        return client.call("GET", STREAM + target, authorization, "").text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&live=long-poll"})
    void shouldLeaveThemOutForATokenWithoutAFilter(String live) throws IOException {
        assertThat(asBrowser(live + tokenOfAll()).text())
                .contains("greeting", "last")
                .doesNotContain("salary", "letter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sse", "ndjson"})
    void shouldLeaveThemOutOfALiveStream(String live) throws IOException {
        asBrowser("&live=" + live + tokenOfAll());
        String before = client.until("last");

        node.groups.message("penstock:q:payroll", "bonus");
        node.groups.message("app", "farewell");
        node.log.append(1);

        assertThat(before + client.until("farewell")).contains("greeting").doesNotContain("salary", "letter", "bonus");
    }

    @Test
    void shouldNotLetABrowserNameThemItself() throws IOException {
        assertThat(asBrowser("&actions=message" + tokenOfAll()).text())
                .contains("greeting")
                .doesNotContain("salary", "letter");
    }

    @Test
    void shouldShowThemWhereTheFilterOfAKeyOrTokenNamesThem() throws IOException {
        assertThat(read(TestNode.READER, "?offset=-1")).contains("greeting").doesNotContain("salary", "letter");
        assertThat(read(TestNode.READER, "?actions=message")).contains("salary", "letter");
        assertThat(asBrowser(token("{\"start\":\"earliest\",\"filter\":{\"actions\":[\"message\"]}}"))
                        .text())
                .contains("salary", "letter");
    }

    @Test
    void shouldListThemForKeysThatMayReceiveThem() throws IOException {
        String mail = "Bearer MAIL."
                + node.keys
                        .create(Optional.of("MAIL"), List.of("read", "consume:mail"))
                        .join()
                        .secret();

        assertThat(read(TestNode.READER, "/events"))
                .contains("greeting", "last")
                .doesNotContain("salary", "letter");
        assertThat(read(mail, "/events")).contains("letter").doesNotContain("salary");
        assertThat(read(TestNode.ADMIN, "/events")).contains("salary", "letter");
    }

    @Test
    void shouldLeaveThemOutOfFilterTestsAndTraces() throws IOException {
        assertThat(client.call("POST", "/v1/filters/test", TestNode.READER, "{}")
                        .text())
                .contains("greeting")
                .doesNotContain("salary", "letter");
        assertThat(read(TestNode.READER, "/events/0/trace"))
                .contains("\"action\":\"message\"")
                .doesNotContain("salary", "payroll");
    }

    /** One read looks at about a thousand batches. */
    @ParameterizedTest
    @ValueSource(strings = {"/events?offset=4", "?offset=3&live=long-poll&wait=60s"})
    void shouldReadOnPastManyEventsThatAreLeftOut(String target) throws IOException {
        for (int i = 0; i < 1_100; i++) {
            node.groups.message("penstock:q:payroll", "salary");
        }
        node.groups.events.insert(Events.ORDERS, "{\"id\":7}");

        assertThat(read(TestNode.READER, target)).contains("{\"id\":7}");
    }
}
