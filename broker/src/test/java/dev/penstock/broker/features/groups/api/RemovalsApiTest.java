package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.expressions.formats.Format;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group with {@code remove_unmatched} gets, over the wire. */
class RemovalsApiTest extends OnTestNode {

    private static final String PAID = "record.status == `paid`";

    private JsonNode call(int status, String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(
                method, path, TestNode.ADMIN, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.trustedObject(response.body());
    }

    private static String group(String name, String where, String more) {
        return "{'name':'" + name + "','remove_unmatched':true,'filter':{'where':'" + where + "'}" + more + "}";
    }

    private void create(String name, String where, String more) throws IOException {
        call(201, "POST", "/v1/groups", group(name, where, more));
    }

    private JsonNode receive(String group) throws IOException {
        return call(200, "POST", "/v1/groups/" + group + "/receive", "{'max':100}");
    }

    private String received(String group) throws IOException {
        return receive(group).findValues("event").stream()
                .map(event ->
                        event.get("action").asText() + event.at("/record/id").asText())
                .collect(Collectors.joining(" "));
    }

    private void leave() {
        RowChanges changes = new RowChanges(node.stored);
        changes.context("{\"user\":\"secret\"}");
        changes.table("orders", Relation.Identity.DEFAULT).update(row(1, null, null), row(777_001, "secret", "secret"));
        changes.commit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record.status == `paid`                                      | insert1 delete1 delete2 delete3 update4 delete5 truncate
            not (record.status != `paid` or record.id > 2)               | insert1 delete1 delete2 truncate
            record.status == `paid` or action == `delete`                | insert1 delete1 delete2 delete3 update4 delete5 truncate
            record.status == `paid` and metadata.context.job != `import` | insert1 delete1 delete2
            record.status == `paid` and action != `delete`               | insert1 update4 truncate
            record.status == `paid` and action == `insert`               | insert1
            record.status == `paid` and has(changes.status)              | ''
            record.status == `paid` and metadata.table == `other`        | ''
            metadata.context.job == `import`                             | update3 update4 delete5 truncate
            action == `insert`                                           | insert1 insert2
            """)
    void shouldRemoveOnlyForAConditionOnTheRow(String where, String expected) throws IOException {
        create("cache", where, ",'ordering':'none'");
        RowChanges changes = new RowChanges(node.stored);
        RowChanges.Table orders = changes.table("orders", Relation.Identity.DEFAULT);
        orders.insert(1, "paid", "").insert(2, "new", "").update(1, null, "").delete(row(2, null, null));
        changes.context("{\"job\":\"import\"}");
        orders.update(3, "new", "").update(4, "paid", "").delete(row(5, null, null));
        orders.truncate();
        changes.commit();

        assertThat(received("cache")).isEqualTo(expected);
    }

    @Test
    void shouldUncoverOnlyTheOldKeyInEveryFormatAndProtocol() throws IOException {
        for (Format format : Format.values()) {
            create(format.word(), PAID, ",'transform':{'format':'" + format.word() + "'}");
        }
        create("queue", PAID, "");
        create("plain", PAID, "");
        leave();

        for (Format format : Format.values()) {
            assertThat(receive(format.word()).toString()).contains("\"id\":1").doesNotContain("secret", "777001");
        }
        assertThat(client.sqs(
                                "ReceiveMessage",
                                TestNode.ADMIN,
                                "{\"QueueUrl\":\"queue\",\"MessageAttributeNames\":[\"All\"]}")
                        .text())
                .contains("delete")
                .doesNotContain("secret", "777001", "update");
        assertThat(receive("plain").findPath("record")).hasToString("{\"id\":1}");
        assertThat(call(200, "GET", "/v1/groups/plain/messages?events=true", "").toString())
                .contains("delete")
                .doesNotContain("secret");
    }

    @Test
    void shouldGiveNoRemovalToOtherReadersOfTheSameExpression() throws IOException {
        create("cache", PAID, "");
        create("misspelt", "record.stauts == `paid`", "");
        call(201, "POST", "/v1/groups", "{'name':'mails','filter':{'where':'" + PAID + "'}}");
        String token = call(
                        201,
                        "POST",
                        "/v1/streams/main/tokens",
                        "{'start':'earliest','filter':{'tables':['*.*'],'where':'" + PAID + "'}}")
                .get("token")
                .asText();
        leave();

        assertThat(received("cache")).isEqualTo("delete1");
        assertThat(received("mails") + received("misspelt")).isEmpty();
        client.send("GET /v1/streams/main?offset=-1&token=" + token + " HTTP/1.1\r\nHost: n\r\n\r\n");
        assertThat(client.response().text()).isEqualTo("[]");
    }

    @Test
    void shouldStayADeleteAsADeadLetterOfAnotherGroup() throws IOException {
        call(201, "POST", "/v1/groups", "{'name':'graves','filter':{'tables':['public.none']}}");
        create("cache", PAID, ",'max_deliveries':1,'dead_letter_group':'graves'");
        leave();
        node.groups.fail("cache", 1);
        LeaderSteps.makeDeadLetters(node.stored);

        assertThat(receive("graves").findPath("record")).hasToString("{\"id\":1}");
    }

    @Test
    void shouldRemoveARowThatOnlyAFormerFilterHasSelected() throws IOException {
        create("cache", "record.id == 1", "");
        create("fresh", "record.id == 2", "");
        call(200, "PATCH", "/v1/groups/cache", "{'filter':{'where':'record.id == 2'}}");
        leave();

        assertThat(received("cache")).isEqualTo("delete1");
        assertThat(received("fresh")).isEmpty();
        call(200, "POST", "/v1/groups", group("cache", "record.id == 2", ""));
    }

    @Test
    void shouldRefuseTheSettingWithoutDeletes() throws IOException {
        call(400, "POST", "/v1/groups", group("cache", PAID, ",'mode':'rows'"));
        create("cache", PAID, "");
        assertThat(call(400, "PATCH", "/v1/groups/cache", "{'filter':{'actions':['insert']}}")
                        .toString())
                .contains("remove_unmatched");
    }
}
