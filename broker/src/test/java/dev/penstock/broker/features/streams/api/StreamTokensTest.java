package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Access of a browser with a token, and filters of followed streams. */
class StreamTokensTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";
    private static final String ALL_TABLES = "{\"start\":\"earliest\",\"filter\":{\"tables\":[\"*.*\"]}}";

    private String token(String authorization, String body) throws IOException {
        RawClient.RawResponse response = client.call("POST", STREAM + "/tokens", authorization, body);
        assertThat(response.status()).as(response.text()).isEqualTo(201);
        assertThat(response.header("cache-control")).isEqualTo("no-store");
        return new ObjectMapper().readTree(response.text()).get("token").asText();
    }

    /** Sends a request without a header, as a browser does. */
    private RawClient.RawResponse get(String target) throws IOException {
        return client.send("GET " + target + " HTTP/1.1\r\nHost: n\r\n\r\n").response();
    }

    private void haveOrders() {
        node.groups.events.insert(
                Events.ORDERS,
                "{\"id\":1,\"amount\":\"19.90\"}",
                "{\"id\":2,\"amount\":\"190.00\"}",
                "{\"id\":3,\"amount\":\"a lot\"}",
                "{\"id\":4}");
    }

    @Test
    void shouldReadOneStreamAndNothingElse() throws IOException {
        haveOrders();
        String query = "token=" + token(TestNode.READER, ALL_TABLES);

        assertThat(get(STREAM + "?" + query).text()).contains("\"id\":1,");
        assertThat(get("/v1/streams/x?" + query).status()).isEqualTo(403);
        for (String other : List.of(
                "/v1/streams",
                STREAM + "/events",
                STREAM + "/events/0/trace",
                "/v1/groups",
                "/openapi.yaml",
                "/metrics")) {
            assertThat(get(other + "?" + query).status()).as(other).isEqualTo(401);
        }
        assertThat(client.call("POST", STREAM + "/tokens?" + query, "", "").status())
                .isEqualTo(401);
    }

    @Test
    void shouldEndWithItsTime() throws IOException {
        String query = "token=" + token(TestNode.READER, "{\"expires_in\":\"1m\",\"filter\":{\"tables\":[\"*.*\"]}}");
        get(STREAM + "?live=ndjson&" + query);

        node.clock.by = Duration.ofMinutes(1);
        node.log.append(1);

        assertThat(client.rest()).isBlank();
        try (RawClient again = node.connect()) {
            RawClient.RawResponse refused = again.send("GET " + STREAM + "?" + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                    .response();
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.text()).contains("the token expired at");
            assertThat(again.call("GET", "/v1/audit?outcome=denied", TestNode.ADMIN, "")
                            .text())
                    .contains("\"reason\":\"expired\",\"status\":401,\"key\":\"READER\"")
                    .doesNotContain(query.substring(10, 40));
        }
    }

    @Test
    void shouldEndWithTheSecretThatMadeIt() throws IOException {
        KeyService.Issued key =
                node.keys.create(Optional.of("PAGE"), List.of("read:main")).join();
        String query = "token=" + token("Bearer PAGE." + key.secret(), ALL_TABLES);
        get(STREAM + "?live=ndjson&" + query);

        node.keys.rotate("PAGE", 0).join();
        node.log.append(1);

        assertThat(client.rest()).isBlank();
        try (RawClient again = node.connect()) {
            assertThat(again.send("GET " + STREAM + "?" + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                            .response()
                            .status())
                    .isEqualTo(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "READER.x.y", "READER..", "..", "%zz", "NOBODY.e30.x"})
    void shouldRefuseWhatIsNoToken(String token) throws IOException {
        assertThat(get(STREAM + "?live=sse&token=" + token).status()).isEqualTo(401);
    }

    @Test
    void shouldRefuseATokenThatWasChanged() throws IOException {
        String token = token(TestNode.READER, ALL_TABLES);
        int at = token.indexOf('.') + 5;
        char other = token.charAt(at) == 'A' ? 'B' : 'A';

        assertThat(get(STREAM + "?token=" + token.substring(0, at) + other + token.substring(at + 1))
                        .status())
                .isEqualTo(401);
        assertThat(get(STREAM + "?token=" + token.replace("READER", "ADMIN")).status())
                .isEqualTo(401);
    }

    /** An event on which the filter fails is hidden from a token that is limited to the filter. */
    @Test
    void shouldShowWhatTheTokensFilterLetsThrough() throws IOException {
        haveOrders();
        String query = "token="
                + token(
                        TestNode.READER,
                        "{\"start\":\"earliest\",\"filter\":{\"tables\":[\"*.*\"],\"where\":\"record.amount > 10\"}}");

        assertThat(get(STREAM + "?offset=-1&" + query).text())
                .contains("\"id\":1,", "\"id\":2,")
                .doesNotContain("a lot", "\"id\":4");
        assertThat(get(STREAM + "?offset=-1&" + query + "&where=" + encoded("record.id > 1"))
                        .text())
                .contains("\"id\":2,")
                .doesNotContain("\"id\":1,", "a lot", "\"id\":4");
    }

    @Test
    void shouldFollowWhatAFilterLetsThrough() throws IOException {
        haveOrders();
        client.send(RawClient.request(
                        "GET",
                        STREAM + "?live=sse&offset=-1&tables=public.orders,%22a,b%22.c&actions=insert,read&where="
                                + encoded("record.amount > 100"),
                        TestNode.ADMIN,
                        ""))
                .response();

        assertThat(client.until("true}\n\n"))
                .contains("id: 0000000000000003\nevent: data\ndata: [{", "\"id\":2,", "FILTER_FAILED")
                .doesNotContain("\"id\":1,", "a lot", "\"id\":4}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "where=record.a%20%26%201 | line 1, column 10: expected &&",
                "actions=insert,upsert | but got 'upsert'",
                "tables=orders | but got 'orders'",
                "table=public.orders | unknown query parameter 'table'"
            })
    void shouldSayWhatIsWrongWithAFilter(String query, String detail) throws IOException {
        RawClient.RawResponse response = client.call("GET", STREAM + "?offset=-1&" + query, TestNode.ADMIN, "");

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains(detail);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"expires_in\":\"2d\"} | a duration of at most 86400s",
                "{\"filter\":{\"where\":\"record.a & 1\"}} | line 1, column 10: expected &&",
                "{} | expected the tables that the token may read",
                "{\"filter\":{\"tables\":[],\"where\":\"record.id == 1\"}} | the pattern *.* grants every table",
                "{\"filter\":{\"actions\":[\"message\",\"insert\"]}} | expected the tables",
                "{\"expires\":1} | unknown member 'expires'"
            })
    void shouldSayWhatIsWrongWithATokenThatIsWanted(String body, String detail) throws IOException {
        RawClient.RawResponse response = client.call("POST", STREAM + "/tokens", TestNode.READER, body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains(detail);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
