package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Errors of deliveries, discards, and dead letters with the newest first, over the wire. */
class FailedMessagesApiTest extends OnTestNode {

    private static final String ORDERS = "/v1/groups/orders";

    private JsonNode call(String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, path, TestNode.ADMIN, body);
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private void create(String name, String settings) throws IOException {
        call("POST", "/v1/groups", "{\"name\":\"" + name + "\"" + settings + "}");
    }

    /** Receives one message and releases it. */
    private void fail(String group, String members) throws IOException {
        String receipt = node.groups.receive(group, 1).deliveries().get(0).receipt();
        assertThat(call("POST", "/v1/groups/" + group + "/nack", "{\"receipts\":[\"" + receipt + "\"]" + members + "}")
                        .at("/results/0/ok")
                        .asBoolean())
                .isTrue();
    }

    private String lastError(String path) throws IOException {
        return call("GET", path, "").findPath("last_error").asText("none");
    }

    @Test
    void shouldKeepTheLastErrorThroughDeathAndRedrive() throws IOException {
        create("orders", ",\"max_deliveries\":3");
        create("other", "");
        node.groups.insert(1);

        fail("orders", ",\"error\":\"first\"");
        fail("orders", ",\"error\":\"<b>second</b>\\n\"");
        assertThat(lastError(ORDERS + "/messages")).isEqualTo("<b>second</b>\n");
        fail("other", "");
        assertThat(lastError("/v1/groups/other/messages")).isEqualTo("none");

        fail("orders", "");
        LeaderSteps.makeDeadLetters(node.stored);
        assertThat(lastError(ORDERS + "/dead-letters")).isEqualTo("<b>second</b>\n");
        assertThat(lastError("/v1/streams/main/events/0/trace?state=dead")).isEqualTo("<b>second</b>\n");

        call("POST", ORDERS + "/redrive", "{}");
        assertThat(lastError(ORDERS + "/messages")).isEqualTo("<b>second</b>\n");
        fail("orders", ",\"error\":\"third\"");
        assertThat(lastError("/v1/streams/main/events/0/trace")).isEqualTo("third");
    }

    @Test
    void shouldCutALongErrorBetweenCharacters() throws IOException {
        create("orders", "");
        node.groups.insert(1);

        fail("orders", ",\"error\":\"a" + "😀".repeat(1_000) + "\"");

        assertThat(lastError(ORDERS + "/messages")).isEqualTo("a" + "😀".repeat(255));
    }

    @Test
    void shouldFreeABlockedKeyWhenItsMessageIsDiscarded() throws IOException {
        create("orders", ",\"ordering\":\"key\"");
        create("other", "");
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.DEFAULT).insert(1, "new", "").update(1, "paid", "");
        changes.commit();
        fail("orders", ",\"delay\":\"1h\",\"error\":\"poison\"");
        assertThat(call("GET", ORDERS + "/messages?state=parked", "")
                        .at("/parked/0/blocked_by/last_error")
                        .asText())
                .isEqualTo("poison");

        assertThat(call("POST", ORDERS + "/discard", "{\"offset\":\"0000000000000000\"}"))
                .hasToString("{\"discarded\":1}");

        assertThat(node.groups.receive("orders", 9).deliveries())
                .extracting(one -> one.event().offset())
                .containsExactly(1L);
        assertThat(node.groups.receive("other", 9).deliveries()).hasSize(2);
    }

    @Test
    void shouldDiscardARedrivenMessageByTheOffsetOfItsEvent() throws IOException {
        node.groups.insert(5);
        create("orders", ",\"max_deliveries\":1");
        node.groups.insert(2);
        node.groups.fail("orders", 2);
        LeaderSteps.makeDeadLetters(node.stored);
        call("POST", ORDERS + "/redrive", "{}");

        call("POST", ORDERS + "/discard", "{\"offset\":6}");

        assertThat(node.groups.receive("orders", 9).deliveries())
                .extracting(one -> one.event().offset())
                .containsExactly(5L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "discard | {} | 400 | 'offset' is missing",
                "discard | {\"offset\":0} | 404 | its trace shows which",
                "discard | {\"offset\":1} | 404 | has not read that far yet",
                "nack | {\"receipts\":[\"r\"],\"error\":7} | 400 | expected a string for 'error'",
                "ack | {\"receipts\":[\"r\"],\"error\":\"x\"} | 400 | unknown member 'error'"
            })
    void shouldSayWhatIsWrong(String action, String body, int status, String detail) throws IOException {
        node.groups.insert(1);
        create("orders", "");
        node.groups.insert(1);

        RawClient.RawResponse response = client.call("POST", ORDERS + "/" + action, TestNode.ADMIN, body);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(detail);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1_000})
    void shouldListDeadLettersNewestFirstAmongThoseOfAnotherGroup(int limit) throws IOException {
        create("orders", ",\"max_deliveries\":1");
        create("other", ",\"max_deliveries\":1");
        node.groups.insert(600);
        for (int count : new int[] {1, 40, 2}) {
            node.groups.fail("orders", count);
            LeaderSteps.makeDeadLetters(node.stored);
            node.groups.fail("other", 200);
            LeaderSteps.makeDeadLetters(node.stored);
        }
        List<Integer> offsets = new ArrayList<>();

        for (String from = ""; from != null; ) {
            JsonNode page = call("GET", ORDERS + "/dead-letters?order=desc&limit=" + limit + from, "");
            page.get("dead_letters")
                    .forEach(letter -> offsets.add(letter.get("offset").asInt()));
            from = page.get("next").isNull()
                    ? null
                    : "&offset=" + page.get("next").asText();
        }

        assertThat(offsets)
                .isEqualTo(IntStream.rangeClosed(0, 42).map(i -> 42 - i).boxed().toList());
    }

    @Test
    void shouldCutLargeEventsInEveryList() throws IOException {
        create("orders", ",\"max_deliveries\":1");
        node.groups.events.insert(Events.ORDERS, "{\"id\":1,\"body\":{\"a\":\"" + "x".repeat(100_000) + "\"}}");
        node.groups.fail("orders", 1);
        assertThat(call("GET", ORDERS + "/messages?events=true&preview=256", "")
                        .at("/messages/0/event/record/body")
                        .asText())
                .startsWith("{\"a\":\"xx")
                .hasSizeLessThan(300);
        LeaderSteps.makeDeadLetters(node.stored);

        for (String target :
                List.of("/dead-letters?events=true&", "/messages?state=dead&events=true&", "/dead-letters/0?")) {
            assertThat(call("GET", ORDERS + target + "preview=256", "")
                            .findPath("cut")
                            .get("columns"))
                    .hasToString("[\"body\"]");
        }
    }
}
