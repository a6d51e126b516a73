package dev.penstock.broker.protocols.sequin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequin's pull API, over the wire. */
@ParameterizedClass
@EnumSource(GroupConfig.Ordering.class)
class SequinApiTest extends OnTestNode {

    private static final String DOCUMENTED = "/api/http_pull_consumers/";
    private static final String CONSOLE = "/api/sequin_streams/";

    /** The order of a group must make no difference here. */
    @Parameter
    GroupConfig.Ordering ordering;

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", ordering);
    }

    private RawClient.RawResponse post(String path, String body) throws IOException {
        return client.call("POST", path, TestNode.CONSUMER, body);
    }

    private RawClient.RawResponse receive(String body) throws IOException {
        return post(DOCUMENTED + "orders/receive", body);
    }

    private JsonNode data(RawClient.RawResponse response) throws IOException {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return new ObjectMapper().readTree(response.body()).get("data");
    }

    /** Byte by byte what the Go client sends; it wants exactly 200 and reads ack_id and record. */
    @Test
    void shouldServeTheGoClient() throws IOException {
        String row = "{\"id\":1,\"note\":\"ä \\\"quoted\\\" \\n\"}";
        node.groups.events.insert(Events.ORDERS, row, row, row);
        String token = TestNode.CONSUMER;

        RawClient.RawResponse received = client.send(
                        goRequest("receive", token, "{\"max_batch_size\":2,\"wait_for\":120000}"))
                .response();
        assertThat(received.header("content-type")).isEqualTo("application/json");
        assertThat(received.header("penstock-log-index")).matches("\\d+");
        JsonNode data = data(received);
        assertThat(data).hasSize(2);
        assertThat(data.get(0).at("/data/record/note").asText()).isEqualTo("ä \"quoted\" \n");
        String first = data.get(0).get("ack_id").asText();
        String second = data.get(1).get("ack_id").asText();

        RawClient.RawResponse acked = client.send(goRequest("ack", token, "{\"ack_ids\":[\"" + first + "\"]}"))
                .response();
        assertThat(acked.status()).isEqualTo(200);
        assertThat(acked.text()).isEqualTo("{\"success\":true}");
        RawClient.RawResponse nacked = client.send(goRequest("nack", token, "{\"ack_ids\":[\"" + second + "\"]}"))
                .response();
        assertThat(nacked.status()).isEqualTo(200);
        assertThat(nacked.text()).isEqualTo("{\"success\":true}");
        // without parameters it sends an empty body
        JsonNode again = data(client.send(goRequest("receive", token, "")).response());
        assertThat(again).hasSize(1);
        assertThat(again.get(0).at("/data/metadata/penstock/delivery_count").asInt())
                .isEqualTo(2);
        assertThat(node.groups.unsettled("orders")).isEqualTo(2);
    }

    private static String goRequest(String operation, String authorization, String body) {
        return "POST /api/http_pull_consumers/orders/" + operation + " HTTP/1.1\r\nHost: 127.0.0.1:7800\r\n"
                + "User-Agent: Go-http-client/1.1\r\nContent-Length: " + body.length() + "\r\n"
                + "Authorization: " + authorization + "\r\nContent-Type: application/json\r\n"
                + "Accept-Encoding: gzip\r\n\r\n" + body;
    }

    @Test
    void shouldTakeParametersFromTheQueryToo() throws IOException {
        node.groups.insert(5);

        assertThat(data(client.call(
                        "GET", CONSOLE + "orders/receive?max_batch_size=2&wait_for=1s", TestNode.CONSUMER, "")))
                .hasSize(2);
        assertThat(data(client.call("GET", DOCUMENTED + "orders/receive?batch_size=1", TestNode.CONSUMER, "")))
                .hasSize(1);
        assertThat(data(post(CONSOLE + "orders/receive?batch_size=1&unknown=x", "{\"max_batch_size\":2,\"other\":[]}")))
                .hasSize(2);
        assertThat(data(client.call("GET", CONSOLE + "orders/receive", TestNode.CONSUMER, "")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"wait_for\":0}",
                "{\"wait_for\":\"20\"}",
                "{\"wait_for\":20.0}",
                "{\"wait_for\":\"20ms\"}",
                "{\"max_batch_size\":\"10\"}",
                "{\"max_batch_size\":null,\"wait_for\":null}",
                "{\"batch_size\":1000}",
                "{\"batch_size\":1,\"max_batch_size\":\"ignored\"}"
            })
    void shouldTakeWhatSequinTakes(String body) throws IOException {
        RawClient.RawResponse response = receive(body);

        assertThat(response.status()).as(response.text()).isEqualTo(200);
        assertThat(response.text()).isEqualTo("{\"data\":[]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"max_batch_size\":0} | Invalid `max_batch_size`",
                "{\"max_batch_size\":1001} | an integer between 1 and 1000",
                "{\"max_batch_size\":1.5} | Invalid `max_batch_size`",
                "{\"batch_size\":\"ten\",\"max_batch_size\":1} | Invalid `max_batch_size`",
                "{\"wait_for\":300001} | between 0 and 300,000 milliseconds",
                "{\"wait_for\":\"6m\"} | Invalid `wait_for`",
                "{\"wait_for\":\"soon\"} | Invalid `wait_for`",
                "{\"wait_for\":-1} | Invalid `wait_for`",
                "{\"wait_for\":true} | Invalid `wait_for`",
                "{\"wait_for\" | not well-formed JSON",
                "[1] | expected a JSON object"
            })
    void shouldRefuseAReceiveAsSequinDoes(String body, String summary) throws IOException {
        node.groups.insert(1);
        RawClient.RawResponse response = receive(body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.header("content-type")).isEqualTo("application/json");
        assertThat(response.text()).startsWith("{\"summary\":\"").contains(summary);
        assertThat(node.groups.leased("orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "",
                "{\"ack_ids\":[]}",
                "{\"ack_ids\":\"x\"}",
                "{\"ack_ids\":[1]}",
                "{\"ack_ids\":[\"\"]}",
                "{\"ack_ids\":null}",
                "{\"ids\":[\"x\"]}"
            })
    void shouldRefuseToSettleNothing(String body) throws IOException {
        for (String operation : new String[] {"ack", "nack"}) {
            RawClient.RawResponse response = post(CONSOLE + "orders/" + operation, body);

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.text()).startsWith("{\"summary\":\"Invalid ack_ids.");
        }
    }

    @Test
    void shouldCallItASuccessToAckWhatIsSettledOrUnknown() throws IOException {
        node.groups.insert(1);
        String id = data(receive("{}")).get(0).get("ack_id").asText();

        for (String ids : new String[] {id, id, "0e6ae50d-4226-4498-8429-fc012737125b", "anything"}) {
            RawClient.RawResponse response = post(CONSOLE + "orders/ack", "{\"ack_ids\":[\"" + ids + "\"]}");
            assertThat(response.status()).isEqualTo(200);
            assertThat(response.text()).isEqualTo("{\"success\":true}");
        }
        assertThat(node.groups.unsettled("orders")).isZero();
    }

    @Test
    void shouldNotGiveBackWhatAnotherHolds() throws IOException {
        // given a message whose first lease is over and that a second worker has leased
        node.groups.insert(1);
        String first = data(receive("{}")).get(0).get("ack_id").asText();
        post(DOCUMENTED + "orders/nack", "{\"ack_ids\":[\"" + first + "\"]}");
        String second = data(receive("{}")).get(0).get("ack_id").asText();

        RawClient.RawResponse response = post(DOCUMENTED + "orders/nack", "{\"ack_ids\":[\"" + first + "\"]}");

        assertThat(second).isNotEqualTo(first);
        assertThat(response.status()).isEqualTo(200);
        assertThat(node.groups.leased("orders")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "%20", "a.b", "orders%2fx"})
    void shouldTellUnknownStreamsAsSequinDoes(String name) throws IOException {
        for (String operation : new String[] {"receive", "ack", "nack"}) {
            RawClient.RawResponse response = post(DOCUMENTED + name + "/" + operation, "{\"ack_ids\":[\"x\"]}");

            assertThat(response.status()).as(operation).isEqualTo(404);
            assertThat(response.text())
                    .isEqualTo(
                            "{\"summary\":\"Not found: No `sink consumer` found matching the provided ID or name\"}");
        }
    }

    @Test
    void shouldWaitForTheFirstMessage() throws IOException {
        client.send(goRequest("receive", TestNode.CONSUMER, "{\"wait_for\":\"5m\"}"));
        await().until(() -> node.pending.get() == 1);

        node.groups.insert(1);

        assertThat(data(client.response())).hasSize(1);
    }

    @Test
    void shouldWaitAlsoWhileSomethingIsInFlight() throws IOException {
        // given a message that is held: with Sequin every poll would return at once, empty
        node.groups.insert(1);
        receive("{}");
        long startNanos = System.nanoTime();

        RawClient.RawResponse response = receive("{\"wait_for\":500}");

        assertThat(response.text()).isEqualTo("{\"data\":[]}");
        assertThat(System.nanoTime() - startNanos).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(450));
    }

    @Test
    void shouldGrantNothingToAClientThatHungUp() throws IOException {
        client.send(goRequest("receive", TestNode.CONSUMER, "{\"wait_for\":120000}"));
        await().until(() -> node.pending.get() == 1);

        client.close();
        // The bound is shorter than the poll, which would otherwise end by itself.
        await().atMost(Duration.ofSeconds(40)).until(() -> node.pending.get() == 0);
        node.groups.insert(1);

        assertThat(node.groups.leased("orders")).isZero();
    }

    @Test
    void shouldGrantNothingToAHead() throws IOException {
        node.groups.insert(1);

        client.send("HEAD " + CONSOLE + "orders/receive HTTP/1.1\r\nHost: n\r\nAuthorization: " + TestNode.CONSUMER
                + "\r\nConnection: close\r\n\r\n");

        assertThat(client.rest()).startsWith("HTTP/1.1 405 ").contains("llow: GET, POST");
        assertThat(node.groups.leased("orders")).isZero();
    }

    @Test
    void shouldRefuseBeyondTheInFlightLimitAndHoldThoseWhoComeAgainWithoutAPause() throws IOException {
        node.groups.insert(1_001);
        node.groups.receive("orders", 1_000);

        RawClient.RawResponse atOnce = receive("{}");
        long afterFirstNanos = System.nanoTime();
        RawClient.RawResponse held = receive("{\"wait_for\":120000}");

        for (RawClient.RawResponse response : new RawClient.RawResponse[] {atOnce, held}) {
            assertThat(response.status()).isEqualTo(429);
            assertThat(response.header("retry-after")).isEqualTo("1");
            assertThat(response.header("penstock-problem")).isEqualTo("IN_FLIGHT_LIMIT");
            assertThat(response.text()).startsWith("{\"summary\":\"");
        }
        assertThat(System.nanoTime() - afterFirstNanos).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(450));
    }

    @Test
    @Tag("faults")
    void shouldRefuseTheFirstReceiveBeyondTheInFlightLimitAtOnce() {
        node.groups.insert(1_001);
        node.groups.receive("orders", 1_000);

        assertThat(assertTimeout(Duration.ofMillis(450), () -> receive("{}")).status())
                .isEqualTo(429);
    }

    @Test
    void shouldTellTheOtherErrorsInSequinsForm() throws IOException {
        node.leader.leaderless();
        assertThat(client.call("POST", DOCUMENTED + "orders/receive", "", "{}").text())
                .startsWith("{\"summary\":\"");
        assertThat(client.call("DELETE", DOCUMENTED + "orders/receive", TestNode.CONSUMER, "")
                        .status())
                .isEqualTo(405);

        RawClient.RawResponse noLeader = receive("{\"wait_for\":1}");

        assertThat(noLeader.status()).isEqualTo(503);
        assertThat(noLeader.text()).startsWith("{\"summary\":\"");
        assertThat(noLeader.header("retry-after")).isEqualTo("1");
    }
}
