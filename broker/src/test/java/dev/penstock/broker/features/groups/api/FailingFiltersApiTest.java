package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The filter cannot decide on the users 1 and 2, and selects the user 3. */
class FailingFiltersApiTest extends OnTestNode {

    private static final String FAILING = "'filter':{'where':'record.status > 5'}";

    @BeforeEach
    void haveUsers() {
        node.readsStored = true;
        RowChanges changes = new RowChanges(node.stored);
        changes.table("users", Relation.Identity.FULL)
                .insert(1, "guest", "")
                .insert(2, "many", "")
                .insert(3, "7", "");
        changes.commit();
    }

    /** Promise 6: Unsettled comes back. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void shouldMakeDeadLettersAndDecideAgainAtTheirRedrive(String ordering) throws IOException {
        // given
        create("g", "'ordering':'" + ordering + "'," + FAILING);
        assertThat(receive("g")).containsExactly(3);
        LeaderSteps.makeDeadLetters(node.stored);
        assertThat(deadLetters("g").findValuesAsText("last_error"))
                .hasSize(2)
                .allMatch(error -> error.contains("(record.status): expected a number"));

        // when
        call("POST", "/v1/groups/g/redrive", "{}");
        assertThat(receive("g")).isEmpty();
        assertThat(deadLetters("g").findValuesAsText("reason")).containsExactly("filter_failed", "filter_failed");
        call("PATCH", "/v1/groups/g", "{'filter':{'where':'record.id >= 2'}}");
        call("POST", "/v1/groups/g/redrive", "{}");

        // then
        assertThat(receive("g")).containsExactly(2);
        assertThat(deadLetters("g")).isEmpty();
        assertThat(node.groups.service.describe("g").group().redriven()).isOne();
    }

    @Test
    void shouldKeepThemFromTheDeadLetterGroup() throws IOException {
        create("other", "'filter':{'where':'false'}");
        create("g", "'dead_letter_group':'other','max_deliveries':1," + FAILING);

        receive("g");
        LeaderSteps.makeDeadLetters(node.stored);

        assertThat(receive("other")).isEmpty();
        assertThat(deadLetters("g")).hasSize(2);
    }

    @Test
    void shouldWithholdThemOverSqs() throws IOException {
        create("g", "'ordering':'none'," + FAILING);

        String response = client.sqs(
                        "ReceiveMessage", TestNode.ADMIN, "{\"QueueUrl\":\"g\",\"MaxNumberOfMessages\":10}")
                .text();

        assertThat(response).containsOnlyOnce("ReceiptHandle").doesNotContain("guest", "many");
    }

    @Test
    void shouldTellAReaderOfTheStreamWithoutShowingThem() throws IOException {
        String items = client.call("GET", "/v1/streams/main?at=earliest&where=record.status%3E5", TestNode.READER, "")
                .text();

        JsonNode all = Json.trustedObject(("{\"items\":" + items + "}").getBytes(StandardCharsets.UTF_8));
        assertThat(all.findValuesAsText("action")).containsExactly("error", "error", "insert");
        assertThat(all.findValuesAsText("code")).containsExactly("FILTER_FAILED", "FILTER_FAILED");
        assertThat(all.at("/items/0/metadata/key").isNull()).isTrue();
        assertThat(items).doesNotContain("guest", "many");
    }

    private void create(String name, String settings) throws IOException {
        call("POST", "/v1/groups", "{'name':'" + name + "','start':'earliest'," + settings + "}");
    }

    private List<Integer> receive(String group) throws IOException {
        return call("POST", "/v1/groups/" + group + "/receive", "{'max':10}").findValues("record").stream()
                .map(row -> row.get("id").asInt())
                .toList();
    }

    private JsonNode deadLetters(String group) throws IOException {
        return call("GET", "/v1/groups/" + group + "/dead-letters", "").get("dead_letters");
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, path, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }
}
