package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.BlockingTruncate;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.groups.OrderSwitchTask;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of a group with the defaults, over the wire. */
class OrderApiTest extends OnTestNode {

    private RowChanges changes;
    private RowChanges.Table orders;

    @BeforeEach
    void haveATable() {
        changes = new RowChanges(node.stored);
        orders = changes.table("orders", Relation.Identity.DEFAULT);
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        return ok(client.call(method, "/v1/groups" + path, TestNode.ADMIN, body.replace('\'', '"')));
    }

    private JsonNode sqs(String operation, String body) throws IOException {
        return ok(client.sqs(operation, TestNode.ADMIN, body.replace('\'', '"')));
    }

    private static JsonNode ok(RawClient.RawResponse response) throws IOException {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private List<JsonNode> receive(String queue) throws IOException {
        return sqs("ReceiveMessage", "{'QueueUrl':'" + queue + "','MaxNumberOfMessages':10}")
                .path("Messages")
                .valueStream()
                .toList();
    }

    private void delete(String queue, JsonNode message) throws IOException {
        sqs("DeleteMessage", "{'QueueUrl':'" + queue + "','ReceiptHandle':" + message.get("ReceiptHandle") + "}");
    }

    private void fail(String queue, JsonNode message) throws IOException {
        sqs(
                "ChangeMessageVisibility",
                "{'QueueUrl':'" + queue + "','VisibilityTimeout':0,'ReceiptHandle':" + message.get("ReceiptHandle")
                        + "}");
    }

    private static String said(JsonNode message) {
        JsonNode event = Json.trustedObject(message.get("Body").asText().getBytes(StandardCharsets.UTF_8));
        return event.get("action").asText() + event.at("/record/id").asText();
    }

    /** Promise 7: Ordered groups deliver each key in order. */
    @Test
    void shouldHandOutOneMessageOfARowAtATimeUnderThePlainName() throws IOException {
        call("POST", "", "{'name':'g'}");
        orders.insert(1, "new", "").update(1, "paid", "").insert(2, "new", "").delete(RowChanges.row(1, null, null));
        changes.commit();

        List<JsonNode> first = receive("g");
        assertThat(first).map(OrderApiTest::said).containsExactly("insert1", "insert2");
        assertThat(receive("g")).isEmpty();
        fail("g", first.getFirst());

        for (String expected : List.of("insert1", "update1", "delete1")) {
            List<JsonNode> next = receive("g");
            assertThat(next).map(OrderApiTest::said).containsExactly(expected);
            delete("g", next.getFirst());
        }
    }

    /** Returns the receipt of each message. Unlike SQS under the plain name, this route may return several messages of a row. */
    private Map<String, JsonNode> take() throws IOException {
        Map<String, JsonNode> receipts = new LinkedHashMap<>();
        for (JsonNode message : call("POST", "/g/receive", "{'max':10}").get("messages")) {
            receipts.put(
                    message.at("/event/action").asText()
                            + message.at("/event/record/id").asText(),
                    message.get("receipt"));
        }
        return receipts;
    }

    private void switchOnTheOrder() throws IOException {
        call("PATCH", "/g", "{'ordering':'key'}");
    }

    @Test
    void shouldSwitchOnTheOrderBesideLeasesRetriesDelaysAndDeadLetters() throws IOException {
        // given
        call("POST", "", "{'name':'g','ordering':'none'}");
        orders.insert(1, "new", "")
                .insert(2, "new", "")
                .update(2, "paid", "")
                .insert(3, "new", "")
                .insert(4, "new", "");
        changes.commit();
        List<JsonNode> before = receive("g");
        fail("g", before.get(1));
        fail("g", before.get(2));
        sqs(
                "ChangeMessageVisibility",
                "{'QueueUrl':'g','VisibilityTimeout':600,'ReceiptHandle':"
                        + before.get(3).get("ReceiptHandle") + "}");
        call("PATCH", "/g", "{'max_deliveries':1}");
        fail("g", before.get(4));
        LeaderSteps.makeDeadLetters(node.stored);
        call("PATCH", "/g", "{'max_deliveries':0}");
        orders.update(1, "paid", "").update(3, "paid", "").insert(5, "new", "").update(5, "paid", "");
        changes.commit();

        // when
        switchOnTheOrder();

        // then
        Map<String, JsonNode> first = take();
        assertThat(first.keySet()).containsExactly("insert2", "insert5");
        assertThat(take()).isEmpty();
        delete("g", before.get(0));
        call("POST", "/g/ack", "{'receipts':" + first.values() + "}");
        assertThat(take().keySet()).containsExactly("update2", "update1", "update5");
        delete("g", before.get(3));
        assertThat(take().keySet()).containsExactly("update3");
        call("POST", "/g/redrive", "{}");
        assertThat(take().keySet()).containsExactly("insert4");
    }

    @Test
    void shouldTakeNoNewEventsUntilItCanSwitchOnTheOrder() throws IOException {
        // given
        call("POST", "", "{'name':'g','ordering':'none'}");
        truncateBetweenInserts();
        List<JsonNode> leased = receive("g");

        // when
        switchOnTheOrder();
        orders.insert(9, "new", "");
        changes.commit();

        // then
        assertThat(receive("g"))
                .as("while a message has passed an unacknowledged truncate")
                .isEmpty();
        for (JsonNode message : leased) {
            delete("g", message);
        }
        try (MachineView view = node.stored.openView()) {
            node.stored
                    .submit(new OrderSwitchTask(new LargeEventTurn()).due(view, 0))
                    .join();
        }
        assertThat(call("GET", "/g", "").get("ordering").asText()).isEqualTo("key");
        assertThat(receive("g")).map(OrderApiTest::said).containsExactly("insert9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"g.standard", "jobs", "twin"})
    void shouldRefuseTheOrderForWhatCannotHaveIt(String name) throws IOException {
        call("POST", "", "{'name':'g.standard'}");
        sqs("CreateQueue", "{'QueueName':'jobs'}");
        call("POST", "", "{'name':'twin','ordering':'none'}");
        call("POST", "", "{'name':'twin.fifo'}");

        RawClient.RawResponse refused =
                client.call("PATCH", "/v1/groups/" + name, TestNode.ADMIN, "{\"ordering\":\"key\"}");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("cannot be changed");
    }

    @Test
    void shouldSeparateTheRetriesOfARowThatWereReceivedTogether() throws IOException {
        call("POST", "", "{'name':'g'}");
        orders.insert(1, "new", "").update(1, "paid", "");
        changes.commit();
        List<JsonNode> together = receive("g.fifo");
        assertThat(together).hasSize(2);
        for (JsonNode message : together) {
            fail("g.fifo", message);
        }

        List<JsonNode> first = receive("g");
        assertThat(first).map(OrderApiTest::said).containsExactly("insert1");
        delete("g", first.getFirst());
        assertThat(receive("g")).map(OrderApiTest::said).containsExactly("update1");
    }

    @Test
    void shouldBeTheStandardQueueThatAFrameworkAsksFor() throws IOException {
        call("POST", "", "{'name':'g'}");

        assertThat(sqs("CreateQueue", "{'QueueName':'g'}").get("QueueUrl").asText())
                .endsWith("/g");

        assertThat(node.groups.service.list()).hasSize(1);
        JsonNode attributes = sqs("GetQueueAttributes", "{'QueueUrl':'g','AttributeNames':['All']}");
        assertThat(attributes.findPath("QueueArn").asText()).endsWith(":g");
        assertThat(attributes.findValue("FifoQueue")).isNull();
    }

    @Test
    void shouldLeaveThePlainNameToAnUnorderedGroupThatHasIt() throws IOException {
        call("POST", "", "{'name':'g'}");
        call("POST", "", "{'name':'g.standard','filter':{'actions':['update']}}");
        orders.insert(1, "new", "").update(1, "paid", "");
        changes.commit();

        assertThat(receive("g")).map(OrderApiTest::said).containsExactly("update1");
        assertThat(sqs("ListQueues", "{}").get("QueueUrls")).hasSize(2);
    }

    /** Acknowledges each message but those with the action, and returns what it has got in this many receives. */
    private List<String> consumeFailingOn(String action, int receives) throws IOException {
        List<String> got = new ArrayList<>();
        for (int i = 0; i < receives; i++) {
            LeaderSteps.makeDeadLetters(node.stored);
            for (JsonNode message : receive("g")) {
                got.add(said(message));
                if (said(message).equals(action)) {
                    fail("g", message);
                } else {
                    delete("g", message);
                }
            }
        }
        return got;
    }

    private void truncateBetweenInserts() {
        orders.insert(1, "new", "").truncate();
        orders.insert(2, "new", "");
        changes.table("users", Relation.Identity.DEFAULT).insert(3, "new", "");
        changes.commit();
    }

    /** Promise 10: Healthy messages go on. */
    @Test
    void shouldGoOnInOrderBehindATruncateThatAlwaysFails() throws IOException {
        call("POST", "", "{'name':'g'}");
        truncateBetweenInserts();

        assertThat(String.join(" ", consumeFailingOn("truncate", 6)))
                .isEqualTo("insert1 insert3" + " truncate".repeat(5));
        // This node makes dead letters only between receives, and an empty receive would wait for that.
        changes.table("users", Relation.Identity.DEFAULT).insert(4, "new", "");
        changes.commit();
        assertThat(consumeFailingOn("truncate", 3)).containsExactly("insert4", "insert2");

        assertThat(call("GET", "/g/dead-letters", "").findValuesAsText("last_error"))
                .containsExactly(BlockingTruncate.ERROR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'filter':{'actions':['insert','truncate']}", "'max_deliveries':100"})
    void shouldWaitForATruncateInAGroupThatAsksForThat(String setting) throws IOException {
        call("POST", "", "{'name':'g'," + setting + "}");
        truncateBetweenInserts();

        assertThat(consumeFailingOn("truncate", 12)).contains("insert3").doesNotContain("insert2");
        assertThat(consumeFailingOn("", 2)).containsExactly("truncate", "insert2");
    }

    @Test
    void shouldWaitForATruncateInAGroupFromBeforeTheUpgrade() throws IOException {
        closeNode();
        int level = Feature.GIVEN_UP_TRUNCATES.level();
        LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(level - 1)));
        node = TestNode.start("n1", new InMemoryGroups(log, 1_000));
        client = node.connect();
        haveATable();
        call("POST", "", "{'name':'g','ordering':'key'}");
        log.submit(List.of(new Command.RaiseFeatureLevel(level))).join();
        truncateBetweenInserts();

        assertThat(consumeFailingOn("truncate", 12)).contains("insert3").doesNotContain("insert2");
        assertThat(consumeFailingOn("", 2)).containsExactly("truncate", "insert2");
    }

    @Test
    void shouldRetryATruncateForWhichNothingWaits() throws IOException {
        call("POST", "", "{'name':'g'}");
        orders.truncate();
        changes.commit();

        assertThat(consumeFailingOn("truncate", 12)).hasSize(12);
    }

    /** Promise 10: Healthy messages go on. */
    @Test
    void shouldHoldNoRowBehindAGapThatAlwaysFails() throws IOException {
        call("POST", "", "{'name':'g'}");
        node.groups.events.gap();
        node.groups.events.gap();
        node.groups.insert(2);

        assertThat(consumeFailingOn("gap", 3)).contains("gap", "insert1", "insert2");
    }

    @Test
    void shouldMoveDeadLettersToAStandardQueueAndBack() throws IOException {
        call("POST", "", "{'name':'g'}");
        sqs("CreateQueue", "{'QueueName':'failed'}");
        String policy = "{\\'deadLetterTargetArn\\':\\'a:failed\\',\\'maxReceiveCount\\':1}";
        sqs("SetQueueAttributes", "{'QueueUrl':'g','Attributes':{'RedrivePolicy':'" + policy + "'}}");
        orders.insert(1, "new", "");
        changes.commit();
        assertThat(consumeFailingOn("insert1", 1)).containsExactly("insert1");
        LeaderSteps.makeDeadLetters(node.stored);

        List<JsonNode> dead = receive("failed");
        assertThat(dead).map(OrderApiTest::said).containsExactly("insert1");
        fail("failed", dead.getFirst());
        sqs("StartMessageMoveTask", "{'SourceArn':'a:failed'}");
        LeaderSteps.moveDeadLetters(node.stored);

        assertThat(receive("g")).map(OrderApiTest::said).containsExactly("insert1");
    }
}
