package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Formats, bodies and the routes of webhooks in the HTTP API. JSON is written with ' for ". */
class FormatsApiTest extends OnTestNode {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The start of the first message, by transform. */
    private static final Map<String, String> STARTS = Map.of(
            "{'format':'row'}", "{'id':1,",
            "{'format':'cloudevents'}", "{'specversion':'1.0',",
            "{'format':'debezium'}", "{'before':null,'after':{'id':1,",
            "{'body':'[action, {note: record.note}]'}", "['insert',{'note':'a'}]",
            "{'body':'action + offset'}", "'insert0000000000000000'");

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private RawClient.RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, json(body));
    }

    private static JsonNode ok(RawClient.RawResponse response) throws IOException {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return JSON.readTree(response.body());
    }

    private String group(String name, String transform) throws IOException {
        ok(call(
                "POST",
                "/v1/groups",
                "{'name':'" + name
                        + "','start':'earliest','ordering':'none','filter':{'actions':['insert','update','delete','truncate']},'transform':"
                        + transform + "}"));
        return name;
    }

    @Test
    void shouldGiveTheSameMessagesByEveryProtocol() throws IOException {
        node.readsStored = true;
        RowChanges changes = new RowChanges(node.stored);
        RowChanges.Table users = changes.table("users", Relation.Identity.DEFAULT);
        users.insert(1, "new", "a").update(1, "paid", RowChanges.UNCHANGED).delete(row(1, null, null));
        changes.table("orders", Relation.Identity.FULL).truncate();
        changes.commit();

        int number = 0;
        for (String transform : STARTS.keySet()) {
            String query = URLEncoder.encode(json(transform), StandardCharsets.UTF_8);
            JsonNode streamed = ok(call(
                    "GET", "/v1/streams/main?offset=-1&actions=insert,update,delete,truncate&transform=" + query, ""));
            JsonNode received =
                    ok(call("POST", "/v1/groups/" + group("g" + number++, transform) + "/receive", "{'max':10}"));
            String request = "{'QueueUrl':'" + group("g" + number++, transform) + "','MaxNumberOfMessages':10}";
            List<JsonNode> bySqs = new ArrayList<>();
            for (JsonNode message : ok(client.sqs("ReceiveMessage", TestNode.ADMIN, json(request)))
                    .get("Messages")) {
                bySqs.add(JSON.readTree(message.get("Body").asText()));
            }

            assertThat(streamed).as(transform).hasSize(4).containsExactlyElementsOf(bySqs);
            assertThat(received.findValues("event")).as(transform).isEqualTo(bySqs);
            assertThat(streamed.get(0).toString()).startsWith(json(STARTS.get(transform)));
            assertThat(streamed.get(1).toString()).doesNotContain(json("'note':null"));
        }
    }

    @Test
    void shouldKeepAHeaderThatAChangeWritesInAnotherCase() throws IOException {
        ok(call(
                "POST",
                "/v1/webhooks",
                "{'name':'hook','url':'https://example.com/','filter':{'tables':['*.*']},'event_headers':{'a':'id'}}"));

        JsonNode changed = ok(call("PATCH", "/v1/webhooks/hook", "{'event_headers':{'A':'offset','a':null}}"));

        assertThat(changed.path("event_headers")).hasToString(json("{'a':'offset'}"));
    }

    @Test
    void shouldStoreChangeAndRemoveTheRoutesOfAWebhook() throws IOException {
        String hook = "{'name':'hook','url':'https://example.com/','filter':{'tables':['*.*']},";

        RawClient.RawResponse wrongPath = call("POST", "/v1/webhooks", hook + "'path':'recrod.id'}");
        RawClient.RawResponse wrongFormat = call("POST", "/v1/webhooks", hook + "'format':'row'}");
        RawClient.RawResponse ofGroup = call("POST", "/v1/groups", "{'name':'g','path':'id'}");
        JsonNode created = ok(call("POST", "/v1/webhooks", hook + "'path':'record.id','event_headers':{'A':'id'}}"));
        JsonNode changed = ok(call("PATCH", "/v1/webhooks/hook", "{'path':null,'event_headers':{'b':'offset'}}"));

        assertThat(List.of(wrongPath, wrongFormat, ofGroup)).allMatch(response -> response.status() == 400);
        assertThat(wrongPath.text()).contains("did you mean 'record'?", "^^^^^^");
        assertThat(wrongFormat.text()).contains("a format of the group's transform");
        assertThat(created.get("path").asText()).isEqualTo("record.id");
        assertThat(created.get("event_headers")).hasToString(json("{'a':'id'}"));
        assertThat(changed.has("path")).isFalse();
        assertThat(changed.get("event_headers")).hasToString(json("{'a':'id','b':'offset'}"));
        assertThat(ok(call(
                                "POST",
                                "/v1/webhooks",
                                hook.replace("hook", "typo").replace("*.*", "audit.log") + "'path':'record.lien'}"))
                        .at("/warnings/0")
                        .asText())
                .startsWith("in path, line 1, column 1: unknown column 'lien', did you mean 'line'?");
    }
}
