package dev.penstock.broker.features.deadletters.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dead letters over HTTP. */
class DeadLettersApiTest extends OnTestNode {

    private static final String LETTERS = "/v1/groups/orders/dead-letters";
    private static final String FACTS =
            "{\"dead_letter\":\"0000000000000001\",\"offset\":\"0000000000000001\",\"id\":\""
                    + "01HF7YAT00000G000000000001\",\"table\":\"public.orders\",\"action\":\"insert\",\"state\":\"dead\","
                    + "\"reason\":\"max_deliveries\",\"delivery_count\":2,\"first_delivered_at\":\"1970-01-01T00:00:01Z\","
                    + "\"last_delivered_at\":\"1970-01-01T00:00:02Z\",\"died_at\":\"1970-01-01T00:00:03Z\"";

    /** Three, numbered from 0. */
    @BeforeEach
    void haveDeadLetters() throws IOException {
        call("POST", "/v1/groups", "{\"name\":\"orders\",\"max_deliveries\":2}");
        node.groups.insert(3);
        for (int delivery = 0; delivery < 2; delivery++) {
            node.groups.fail("orders", 3);
            node.groups.log.advanceOnly(1_000);
        }
        LeaderSteps.makeDeadLetters(node.groups.log);
    }

    private RawClient.RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, body);
    }

    private long deadLetters() {
        return node.groups.state("orders").deadLetters();
    }

    @Test
    void shouldList() throws IOException {
        RawClient.RawResponse response =
                client.call("GET", LETTERS + "?offset=1&limit=1&events=true", TestNode.CONSUMER, "");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("penstock-log-index")).matches("\\d+");
        assertThat(response.text())
                .startsWith("{\"dead_letters\":[" + FACTS + ",\"event\":{\"id\":")
                .endsWith("}],\"next\":\"0000000000000002\"}");
        assertThat(call("GET", LETTERS, "").text())
                .contains("{\"dead_letter\":\"0000000000000000\"", "{\"dead_letter\":\"0000000000000002\"")
                .endsWith("}],\"next\":null}")
                .doesNotContain("\"event\"");
    }

    @Test
    void shouldListAmongTheMessagesToo() throws IOException {
        RawClient.RawResponse response =
                client.call("GET", "/v1/groups/orders/messages?state=dead&offset=1", TestNode.CONSUMER, "");

        assertThat(response.text())
                .startsWith("{\"messages\":[" + FACTS + "},{\"dead_letter\":\"0000000000000002\"")
                .endsWith("}],\"next\":null}");
    }

    @Test
    void shouldSearchRowsAndTablesButNotTheMetadata() throws IOException {
        assertThat(call("GET", LETTERS + "?search=%22ID%22:2", "").text())
                .startsWith("{\"dead_letters\":[" + FACTS)
                .containsOnlyOnce("\"died_at\"");
        assertThat(call("GET", LETTERS + "?search=c.Orders&order=desc&limit=2", "")
                        .text())
                .endsWith("\"next\":\"0000000000000000\"}");
        assertThat(call("GET", LETTERS + "?search=01HF7", "").text()).isEqualTo("{\"dead_letters\":[],\"next\":null}");
        assertThat(call("GET", LETTERS + "?search=" + "x".repeat(201), "").status())
                .isEqualTo(400);
    }

    @Test
    void shouldNotFindWhatTheTransformHidesOrFailsOn() throws IOException {
        for (String body : List.of("action", "1 / (record.id - record.id)")) {
            assertThat(call("PATCH", "/v1/groups/orders", "{\"transform\":{\"body\":\"" + body + "\"}}")
                            .status())
                    .isEqualTo(200);

            assertThat(call("GET", LETTERS + "?search=2", "").text()).isEqualTo("{\"dead_letters\":[],\"next\":null}");
        }
    }

    @Test
    void shouldShowOne() throws IOException {
        assertThat(call("GET", LETTERS + "/0000000000000001", "").text()).startsWith(FACTS + ",\"event\":{");
        RawClient.RawResponse other = call("GET", LETTERS + "/6", "");

        assertThat(other.status()).isEqualTo(404);
        assertThat(other.text()).contains("there is no dead letter 0000000000000006", "\"NOT_FOUND\"");
        assertThat(other.header("penstock-log-index")).matches("\\d+");
    }

    @Test
    void shouldPutBack() throws IOException {
        RawClient.RawResponse response = call(
                "POST",
                "/v1/groups/orders/redrive",
                "{\"filter\":{\"tables\":[\"public.orders\"],\"actions\":[\"insert\"],\"where\":\"record.id > 1\"},"
                        + "\"offset\":\"0000000000000000\",\"max\":500,\"rate\":1}");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text())
                .startsWith("{\"redriven\":1,\"looked_at\":2,\"next\":\"0000000000000002\",\"again_in\":\"1s\",")
                .contains("`penstock replay orders --at 1 --until 2 --changed-rows to_present`");
        assertThat(node.groups.receive("orders", 9).deliveries().get(0).event().offset())
                .isEqualTo(1);
    }

    @Test
    void shouldSpareWhatHasDiedSinceTheCount() throws IOException {
        String counted = "1970-01-01T00:00:03Z";
        assertThat(call("GET", LETTERS + "?limit=1&total=true", "").text())
                .endsWith("\"total\":3,\"last_died_at\":\"" + counted + "\"}");
        call("POST", "/v1/groups/orders/redrive", "{\"dead_letters\":[\"0\"]}");
        node.groups.insert(1);
        for (int delivery = 0; delivery < 2; delivery++) {
            node.groups.fail("orders", 2);
            node.groups.log.advanceOnly(1_000);
        }
        LeaderSteps.makeDeadLetters(node.groups.log);

        assertThat(call("DELETE", LETTERS + "?died_until=" + counted, "").text())
                .isEqualTo("{\"dropped\":2,\"next\":null}");
        assertThat(call("POST", "/v1/groups/orders/redrive", "{\"died_until\":\"" + counted + "\"}")
                        .text())
                .startsWith("{\"redriven\":0,");
        assertThat(deadLetters()).isEqualTo(2);
    }

    @Test
    void shouldPutBackByNumberAndAllOfThem() throws IOException {
        String some = "{\"dead_letters\":[\"0000000000000002\",\"9\"]}";

        assertThat(call("POST", "/v1/groups/orders/redrive", some).text())
                .startsWith("{\"redriven\":1,\"looked_at\":1,\"next\":null");
        assertThat(call("POST", "/v1/groups/orders/redrive", "").text())
                .startsWith("{\"redriven\":2,\"looked_at\":2,\"next\":null,\"warnings\":");
        assertThat(call("POST", "/v1/groups/orders/redrive", "").text())
                .isEqualTo("{\"redriven\":0,\"looked_at\":0,\"next\":null}");
    }

    @Test
    void shouldWarnOnceForAllPagesOfARedrive(@TempDir Path home) {
        CliRun run = CliRun.of(
                new CliEnvironment(
                        Map.of("PENSTOCK_URL", node.uri().toString(), "PENSTOCK_TOKEN", "ADMIN." + TestNode.SECRET),
                        home),
                "dead-letters",
                "redrive",
                "orders",
                "--rate",
                "2");

        assertThat(run.out()).isEqualTo("redriven 3\n");
        assertThat(run.err())
                .containsOnlyOnce("warning")
                .contains("`penstock replay orders --at 0 --until 3 --changed-rows to_present`");
    }

    @Test
    void shouldNotWarnOfARedriveOfTheLastEvent() throws IOException {
        assertThat(call("POST", "/v1/groups/orders/redrive", "{\"dead_letters\":[\"2\"]}")
                        .text())
                .isEqualTo("{\"redriven\":1,\"looked_at\":1,\"next\":null}");
    }

    @Test
    void shouldDropAllAPieceAtATimeAndOne() throws IOException {
        assertThat(call("DELETE", LETTERS + "?offset=1&max=1", "").text())
                .isEqualTo("{\"dropped\":1,\"next\":\"0000000000000002\"}");
        assertThat(call("DELETE", LETTERS + "/0", "").text()).isEqualTo("{\"dropped\":1,\"next\":null}");
        assertThat(call("DELETE", LETTERS + "/0", "").text()).isEqualTo("{\"dropped\":0,\"next\":null}");
        assertThat(deadLetters()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "GET | ?offset=x | an offset such as",
                "GET | ?limit=0 | a limit from 1 to 1000",
                "GET | ?events=1 | true or false",
                "GET | ?after=1 | after",
                "GET | /x | an offset such as",
                "GET | /7?events=true | events",
                "DELETE | ?max=0 | from 1 to 10000",
                "DELETE | ?max=99999999999 | from 1 to 10000",
                "DELETE | /-1 | an offset such as"
            })
    void shouldRefuseWhatMakesNoSense(String method, String path, String said) throws IOException {
        RawClient.RawResponse response = call(method, LETTERS + path, "");

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains(said);
        assertThat(deadLetters()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"max\":0} | from 1 to 10000",
                "{\"max\":\"many\"} | from 1 to 10000",
                "{\"rate\":0} | from 1 to 10000",
                "{\"rate\":1.5} | from 1 to 10000",
                "{\"offset\":true} | an offset such as",
                "{\"dead_letters\":7} | an array of at most",
                "{\"dead_letters\":[7]} | an array of strings",
                "{\"dead_letters\":[\"x\"]} | an offset such as",
                "{\"filter\":[]} | an object for 'filter'",
                "{\"filter\":{\"tables\":[\"orders\"]}} | schema.table",
                "{\"all\":true} | unknown member 'all'",
                "[] | a JSON object",
                "{ | not well-formed JSON"
            })
    void shouldRefuseARedriveThatMakesNoSense(String body, String said) throws IOException {
        RawClient.RawResponse response = call("POST", "/v1/groups/orders/redrive", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains(said);
        assertThat(deadLetters()).isEqualTo(3);
    }

    @Test
    void shouldSayThatThereIsNoSuchGroup() throws IOException {
        assertThat(call("GET", "/v1/groups/no/dead-letters", "").status()).isEqualTo(404);
        assertThat(call("POST", "/v1/groups/no/redrive", "").status()).isEqualTo(404);
        assertThat(call("DELETE", "/v1/groups/no/dead-letters", "").status()).isEqualTo(404);
    }

    private void replayFrom(int offset) throws IOException {
        assertThat(call("POST", "/v1/groups/orders/seek", "{\"to\":{\"at\":\"" + offset + "\"}}")
                        .status())
                .isEqualTo(200);
    }

    private void acknowledge(int offset) throws IOException {
        assertThat(call(
                                "POST",
                                "/v1/groups/orders/ack",
                                "{\"receipts\":[\"" + node.groups.receipt("orders", offset) + "\"]}")
                        .status())
                .isEqualTo(200);
    }

    private long deadLettersAfterCleaning() {
        LeaderSteps.dropReplayed(node.groups.log);
        return deadLetters();
    }

    @Test
    void shouldDeleteADeadLetterOnlyWhenItsReplayIsAcknowledged() throws IOException {
        replayFrom(1);
        assertThat(deadLettersAfterCleaning()).isEqualTo(3);
        node.groups.receive("orders", 2);
        assertThat(deadLettersAfterCleaning()).isEqualTo(3);

        acknowledge(2);

        assertThat(deadLettersAfterCleaning()).isEqualTo(2);
        assertThat(call("GET", LETTERS, "").text()).doesNotContain("\"0000000000000002\"");
    }

    @Test
    void shouldNotRedriveWhatWasReplayedAndAcknowledged() throws IOException {
        replayFrom(2);
        node.groups.receive("orders", 1);
        acknowledge(2);

        assertThat(call("GET", "/v1/streams/main/events/2/trace?group=orders", "")
                        .text())
                .contains("\"state\":\"settled\"");
        call("POST", "/v1/groups/orders/redrive", "{}");
        assertThat(node.groups.state("orders").redriven()).isEqualTo(2);
    }

    @Test
    void shouldKeepOneDeadLetterOfAnEventThatFailsAgain() throws IOException {
        replayFrom(0);
        for (int delivery = 0; delivery < 2; delivery++) {
            node.groups.fail("orders", 3);
            node.groups.log.advanceOnly(1_000);
        }
        LeaderSteps.makeDeadLetters(node.groups.log);

        assertThat(deadLetters()).isEqualTo(6);
        assertThat(deadLettersAfterCleaning()).isEqualTo(3);
    }

    @Test
    void shouldKeepTheDeadLettersThatAReplayFiltersOut() throws IOException {
        call("PATCH", "/v1/groups/orders", "{\"filter\":{\"where\":\"record.id == 3\"}}");
        replayFrom(0);
        node.groups.receive("orders", 3);
        acknowledge(2);
        assertThat(deadLettersAfterCleaning()).isEqualTo(2);

        assertThat(call("PATCH", "/v1/groups/orders", "{\"filter\":{\"where\":\"record.id > 0\"}}")
                        .status())
                .isEqualTo(200);

        assertThat(deadLettersAfterCleaning()).isEqualTo(2);
    }
}
