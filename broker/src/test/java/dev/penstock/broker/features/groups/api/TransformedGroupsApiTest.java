package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.kinds.PulseMark;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups with a transform, by every protocol. The column {@code note} of the users has the secrets. */
class TransformedGroupsApiTest extends OnTestNode {

    private static final String HIDING = "'transform':{'exclude':{'public.users':['note']}}";
    private static final String DIVIDING = "'transform':{'body':'[record.id, 10 / int(record.status)]'}";

    private RowChanges changes;
    private RowChanges.Table users;

    @BeforeEach
    void haveUsers() {
        changes = new RowChanges(node.stored);
        users = changes.table("users", Relation.Identity.FULL);
    }

    private RawClient.RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, body.replace('\'', '"'));
    }

    private static JsonNode ok(RawClient.RawResponse response) {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private void create(String name, String settings) throws IOException {
        ok(call("POST", "/v1/groups", "{'name':'" + name + "'," + settings + "}"));
    }

    private JsonNode get(String path) throws IOException {
        return ok(client.call("GET", "/v1/groups/" + path, TestNode.CONSUMER, ""));
    }

    private JsonNode receive(String group, int max) throws IOException {
        return ok(call("POST", "/v1/groups/" + group + "/receive", "{'max':" + max + "}"))
                .get("messages");
    }

    private JsonNode sqs(String operation, String body) throws IOException {
        return ok(client.sqs(operation, TestNode.ADMIN, body.replace('\'', '"')));
    }

    private JsonNode receiveBySqs(String queue) throws IOException {
        return sqs(
                        "ReceiveMessage",
                        "{'QueueUrl':'" + queue + "','MaxNumberOfMessages':10,'AttributeNames':['All'],"
                                + "'MessageAttributeNames':['All']}")
                .get("Messages");
    }

    private void exhaust(String group) {
        node.groups.fail(group, 10);
        LeaderSteps.makeDeadLetters(node.stored);
    }

    private static void assertHidden(JsonNode response) {
        assertThat(response.toString()).contains("visible").doesNotContain("secret", "note");
    }

    @Test
    void shouldShowAnExcludedColumnByNoProtocolAndInNoList() throws IOException {
        for (String name : List.of("native", "sqs", "sequin", "dying")) {
            create(name, HIDING + ",'max_deliveries':1");
        }
        create("plain", "'mode':'changes'");
        create("rows", HIDING + ",'mode':'rows'");
        users.insert(1, "visible", "secret 1").update(row(1, "visible", "secret 1"), row(1, "visible", "secret 2"));
        users.update(2, "visible", RowChanges.UNCHANGED).delete(row(1, "visible", "secret 2"));
        changes.table("orders", Relation.Identity.DEFAULT).insert(1, "new", "of another table");
        changes.commit();
        exhaust("dying");

        assertHidden(receive("native", 4));
        assertThat(receive("native", 1).at("/0/event/record/note").asText()).isEqualTo("of another table");
        assertHidden(get("native/messages?events=true&limit=4"));
        assertHidden(get("dying/dead-letters?events=true&limit=4"));
        assertHidden(get("dying/dead-letters/1?preview=256"));
        assertHidden(get("dying/messages?state=dead&events=true&limit=4"));
        assertHidden(receive("rows", 2));
        assertHidden(ok(call("GET", "/api/http_pull_consumers/sequin/receive?max_batch_size=4", "")));
        assertThat(receiveBySqs("sqs").toString()).contains("visible").doesNotContain("secret");
        assertThat(receive("plain", 1).toString()).contains("secret 1");
        ok(call("POST", "/v1/groups/dying/redrive", "{}"));
        assertHidden(receive("dying", 4));
    }

    @Test
    void shouldKeepAColumnHiddenInEveryGroupThatADeadLetterReaches() throws IOException {
        String nothing = "'filter':{'actions':['truncate']}";
        create("third", nothing);
        create("second", nothing + ",'max_deliveries':1,'dead_letter_group':'third'");
        create("first", HIDING + ",'max_deliveries':1,'dead_letter_group':'second'");
        users.insert(1, "visible", "secret");
        changes.commit();

        exhaust("first");
        assertHidden(get("second/messages?events=true"));
        exhaust("second");
        assertHidden(get("third/messages?events=true"));
        assertThat(call("DELETE", "/v1/groups/first", "").status()).isEqualTo(204);
        ok(call("PATCH", "/v1/groups/third", "{'max_deliveries':1}"));
        exhaust("third");
        assertHidden(get("third/dead-letters?events=true"));
        ok(call("POST", "/v1/groups/third/redrive", "{}"));
        assertHidden(receiveBySqs("third"));
    }

    @Test
    void shouldKeepALaterRuleWhenTheFirstGroupOfADeadLetterIsDeleted() throws IOException {
        create("second", "'filter':{'actions':['truncate']}");
        create("first", "'max_deliveries':1,'dead_letter_group':'second'");
        users.insert(1, "visible", "secret");
        changes.commit();
        exhaust("first");
        ok(call("PATCH", "/v1/groups/first", "{" + HIDING + "}"));

        assertThat(call("DELETE", "/v1/groups/first", "").status()).isEqualTo(204);

        assertHidden(receive("second", 1));
    }

    @Test
    void shouldGiveADeadLetterBackToItsGroupAsThatGroupSeesIt() throws IOException {
        create("failed", HIDING + ",'filter':{'actions':['truncate']},'max_deliveries':1");
        create("work", "'max_deliveries':1,'dead_letter_group':'failed'");
        users.insert(1, "visible", "secret");
        changes.commit();
        exhaust("work");
        exhaust("failed");
        assertHidden(get("failed/dead-letters?events=true"));

        String arn = "arn:aws:sqs:us-east-1:000000000000:";
        sqs("StartMessageMoveTask", "{'SourceArn':'" + arn + "failed','DestinationArn':'" + arn + "work'}");
        LeaderSteps.moveDeadLetters(node.stored);

        assertThat(receive("work", 1).at("/0/event/record/note").asText()).isEqualTo("secret");
    }

    @Test
    void shouldRevealAHiddenKeyByNoHashAndNoMessageGroupId() throws IOException {
        create("plain", "'ordering':'key'");
        create("keyless", "'ordering':'key','transform':{'exclude':{'public.users':['id']}}");
        create(
                "by-column",
                "'ordering':'key','key_columns':{'public.users':['status','note']},"
                        + "'transform':{'rename':{'public.users':{'status':'state'}},'mask':{'public.users':['note']}}");
        users.insert(4711, "a", "secret").insert(4712, "b", "secret");
        users.update(row(4711, "a", "secret"), row(4711, "a", "secret"));
        users.update(row(4712, "b", "secret"), row(4712, "b", "secret"));
        changes.commit();
        receive("plain", 2);
        receive("keyless", 1);

        JsonNode second = receiveBySqs("keyless.fifo").get(0);
        List<String> hashes = get("plain/messages?state=parked").findValuesAsText("key_hash");
        JsonNode parked = get("keyless/messages?state=parked&events=true");

        assertThat(second.at("/Attributes/MessageGroupId").asText()).isEqualTo("public.users:");
        assertThat(hashes).hasSize(2);
        assertThat(parked.findValuesAsText("key_hash")).containsExactly("0000000000020000");
        assertThat(parked.at("/parked/0/event/metadata/key").isNull()).isTrue();
        assertThat(receiveBySqs("by-column.fifo").findValuesAsText("MessageGroupId"))
                .containsOnly("public.users:a,***", "public.users:b,***");
    }

    @Test
    void shouldLetAConsumerNeitherChangeTheGroupNorReadAroundIt() throws IOException {
        create("x", HIDING);
        List<String> requests = List.of(
                "PATCH /v1/groups/x",
                "POST /v1/groups",
                "POST /v1/webhooks",
                "POST /v1/groups/x/redrive",
                "POST /v1/groups/x/seek",
                "POST /v1/filters/test",
                "POST /v1/transforms/test",
                "POST /v1/backfills/preview",
                "POST /v1/streams/main/tokens",
                "GET /v1/streams/main?offset=-1",
                "GET /v1/streams/main.dead/events",
                "GET /v1/streams/main/events?order=desc",
                "GET /v1/streams/main/events/0",
                "GET /v1/streams/main/events/0/trace",
                "GET /v1/streams/main/events/0/transaction",
                "GET /v1/streams/main/rows?table=users&key=1");

        for (String request : requests) {
            String[] parts = request.split(" ", 2);
            assertThat(client.call(parts[0], parts[1], TestNode.CONSUMER, "").status())
                    .as(request)
                    .isEqualTo(403);
        }
        for (String operation : List.of("CreateQueue", "SetQueueAttributes", "StartMessageMoveTask")) {
            assertThat(client.sqs(operation, TestNode.CONSUMER, "{}").text())
                    .as(operation)
                    .contains("AccessDenied");
        }
    }

    @Test
    void shouldMakeADeadLetterAtOnceOfAnEventOnWhichTheTransformFails() throws IOException {
        create("g", DIVIDING + ",'ordering':'key'");
        users.insert(1, "secret", "").insert(2, "0", "").update(1, "5", "").insert(3, "2", "");
        changes.commit();

        JsonNode first = receive("g", 1);
        LeaderSteps.makeDeadLetters(node.stored);
        JsonNode rest = receive("g", 10);
        JsonNode dead = get("g/dead-letters?events=true").get("dead_letters");

        assertThat(first.findValues("event")).hasToString("[[3,5]]");
        assertThat(rest.findValues("event")).hasToString("[[1,2]]");
        assertThat(dead.findValuesAsText("reason")).containsExactly("transform_failed", "transform_failed");
        assertThat(dead.findValuesAsText("delivery_count")).containsOnly("1");
        assertThat(dead.at("/1/last_error").asText()).startsWith("body: ").contains("zero");
        assertThat(dead.toString()).doesNotContain("secret", "\"event\"");
    }

    @Test
    void shouldDeliverADeadLetterAfterItsTransformIsCorrected() throws IOException {
        create("g", DIVIDING);
        users.insert(1, "0", "").insert(2, "5", "");
        changes.commit();
        assertThat(receive("g", 10).findValues("event")).hasToString("[[2,2]]");
        LeaderSteps.makeDeadLetters(node.stored);

        ok(call("POST", "/v1/groups/g/redrive", "{}"));
        assertThat(receive("g", 10)).isEmpty();
        assertThat(get("g/dead-letters").findValuesAsText("reason")).containsExactly("transform_failed");
        ok(call("PATCH", "/v1/groups/g", "{'transform':{'format':'row','include':{'public.users':['id']}}}"));
        ok(call("POST", "/v1/groups/g/redrive", "{}"));

        assertThat(receiveBySqs("g").at("/0/Body").asText()).isEqualTo("{\"id\":1}");
    }

    @Test
    void shouldRefuseATransformThatPrismaPulseWouldIgnore() throws IOException {
        node.groups
                .service
                .create(
                        "cursor",
                        "main",
                        new StartPosition.Latest(),
                        GroupConfig.defaults(),
                        new TreeMap<>(Map.of(PulseMark.TAG, PulseMark.VALUE)),
                        GroupParts.NONE)
                .join();

        assertThat(call("PATCH", "/v1/groups/cursor", "{" + HIDING + "}").text())
                .contains("Prisma Pulse");
    }

    @Test
    void shouldRefuseAMistypedNameAndChangeNothing() throws IOException {
        String right = "'transform':{'mask':{'audit.log':['line']}}";
        String wrong = "'transform':{'mask':{'audit.log':['lien']}}";
        create("g", right);

        for (RawClient.RawResponse refused : List.of(
                call("POST", "/v1/groups", "{'name':'h'," + wrong + "}"),
                call("POST", "/v1/webhooks", "{'name':'h','url':'" + node.uri() + "'," + wrong + "}"),
                call("PATCH", "/v1/groups/g", "{" + wrong + "}"),
                call("POST", "/v1/streams/main/tokens", "{'filter':{'tables':['*.*']}," + wrong + "}"),
                call("POST", "/v1/transforms/test", "{" + wrong + "}"))) {
            assertThat(refused.status()).as(refused.text()).isEqualTo(400);
            assertThat(refused.text()).contains("did you mean line?");
        }
        assertThat(get("g").at("/transform/mask/audit.log/0").asText()).isEqualTo("line");
        assertThat(call("GET", "/v1/groups/h", "").status()).isEqualTo(404);

        String allowed = wrong.replace("{'mask'", "{'allow_unknown':true,'mask'");
        assertThat(ok(call("PATCH", "/v1/groups/g", "{" + allowed + "}")).get("warnings"))
                .hasSize(1);
        assertThat(ok(call("PATCH", "/v1/groups/g", "{'transform':{}}")).has("transform"))
                .isFalse();
    }
}
