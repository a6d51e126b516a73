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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of a group with the defaults, over the wire. */
class OrderApiTest extends OnTestNode {

    private RowChanges changes;
    private RowChanges.Table orders;
    private int nextUser = 100;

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

        assertThat(consumeFailingOn("truncate", 1)).containsExactly("insert1", "insert3");

        assertThat(failOnTheTruncateBesideOtherRows(5))
                .filteredOn("truncate"::equals)
                .hasSize(5);
        assertThat(failOnTheTruncateBesideOtherRows(3)).contains("insert2").doesNotContain("truncate");
        assertThat(call("GET", "/g/dead-letters", "").findValuesAsText("last_error"))
                .containsExactly(BlockingTruncate.ERROR);
    }

    /** Each receive also has a new row of another table, which succeeds. */
    private List<String> failOnTheTruncateBesideOtherRows(int receives) throws IOException {
        List<String> got = new ArrayList<>();
        for (int i = 0; i < receives; i++) {
            insertAUser();
            got.addAll(consumeFailingOn("truncate", 1));
        }
        return got;
    }

    private void insertAUser() {
        changes.table("users", Relation.Identity.DEFAULT).insert(nextUser++, "new", "");
        changes.commit();
    }

    @Test
    void shouldKeepATruncateBesideWhichNothingElseSucceeds() throws IOException {
        call("POST", "", "{'name':'g'}");
        truncateBetweenInserts();

        assertThat(consumeFailingOn("truncate", 20)).doesNotContain("insert2");
        assertThat(consumeFailingOn("", 2)).containsExactly("truncate", "insert2");
    }

    /** After the outage other messages succeed before the truncate has its next try. */
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 12})
    void shouldKeepATruncateThroughAnOutage(int failures) throws IOException {
        call("POST", "", "{'name':'g'}");
        truncateBetweenInserts();
        consumeFailingOn("truncate", failures);
        insertAUser();
        consumeFailingOn("truncate", 1);

        assertThat(consumeFailingOn("", 2)).containsExactly("truncate", "insert2");
    }

    @Test
    void shouldKeepATruncateWhileMostOtherMessagesFailToo() throws IOException {
        call("POST", "", "{'name':'g'}");
        truncateBetweenInserts();
        consumeFailingOn("", 1);
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < (round == 0 ? 4 : 1); i++) {
                insertAUser();
            }
            List<JsonNode> messages = receive("g");
            assertThat(messages).map(OrderApiTest::said).contains("truncate");
            for (JsonNode message : messages) {
                if (said(message).equals("insert" + (nextUser - 1))) {
                    delete("g", message);
                } else {
                    fail("g", message);
                }
            }
        }
    }

    /** The truncate has the offset 0 and is the dead letter 0, and the row of another table has died after it. */
    private void loseATruncate(String settings) throws IOException {
        call("POST", "", "{'name':'g','max_deliveries':1" + settings + "}");
        orders.truncate();
        changes.commit();
        consumeFailingOn("truncate", 1);
        LeaderSteps.makeDeadLetters(node.stored);
        insertAUser();
        consumeFailingOn("insert100", 1);
        LeaderSteps.makeDeadLetters(node.stored);
    }

    private void insertAnOrder(String failing) throws IOException {
        orders.insert(2, "new", "");
        changes.commit();
        assertThat(consumeFailingOn(failing, 1)).containsExactly("insert2");
        LeaderSteps.makeDeadLetters(node.stored);
    }

    @ParameterizedTest
    @CsvSource({"key, `penstock replay g --at ", "none, `penstock backfill start public.orders --source main --group g`"
    })
    void shouldRefuseToRedriveATruncateAfterLaterRows(String ordering, String advice) throws IOException {
        loseATruncate(",'ordering':'" + ordering + "'");
        insertAnOrder("");

        for (String request : List.of("{}", "{\"dead_letters\":[\"0\"]}")) {
            RawClient.RawResponse refused = client.call("POST", "/v1/groups/g/redrive", TestNode.ADMIN, request);
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.text()).contains("REDRIVE_REFUSED", advice, "`penstock dead-letters purge g 0`");
        }
        assertThat(call("GET", "/g/dead-letters", "").get("dead_letters")).hasSize(2);

        call("DELETE", "/g/dead-letters/0", "");
        assertThat(call("POST", "/g/redrive", "{}").get("redriven").asInt()).isOne();
    }

    @Test
    void shouldRedriveATruncateBeforeTheRowsThatAreDeadOrUnread() throws IOException {
        loseATruncate("");
        insertAnOrder("insert2");
        insertAUser();
        consumeFailingOn("", 1);
        orders.insert(3, "new", "");
        changes.commit();

        call("POST", "/g/redrive", "{}");

        assertThat(consumeFailingOn("", 4))
                .filteredOn(one -> !one.equals("insert100"))
                .startsWith("truncate")
                .contains("insert2", "insert3");
    }

    @Test
    void shouldNotMoveATruncateBackAfterLaterRows() throws IOException {
        sqs("CreateQueue", "{'QueueName':'failed'}");
        loseATruncate(",'dead_letter_group':'failed'");
        sqs("StartMessageMoveTask", "{'SourceArn':'a:failed'}");
        insertAnOrder("");

        LeaderSteps.moveDeadLetters(node.stored);

        assertThat(consumeFailingOn("", 1)).containsExactly("insert100");
        RawClient.RawResponse refused =
                client.sqs("StartMessageMoveTask", TestNode.ADMIN, "{\"SourceArn\":\"a:failed\"}");
        assertThat(refused.status()).isEqualTo(400);
        Matcher discard =
                Pattern.compile("`penstock groups discard failed (\\d+)`").matcher(refused.text());
        assertThat(discard.find()).as(refused.text()).isTrue();
        node.groups
                .service
                .discards()
                .discard("failed", Long.parseLong(discard.group(1)))
                .join();
        sqs("StartMessageMoveTask", "{'SourceArn':'a:failed'}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'filter':{'actions':['insert','truncate']}", "'max_deliveries':100"})
    void shouldWaitForATruncateInAGroupThatAsksForThat(String setting) throws IOException {
        call("POST", "", "{'name':'g'," + setting + "}");
        truncateBetweenInserts();

        assertThat(failOnTheTruncateBesideOtherRows(12)).contains("insert3").doesNotContain("insert2");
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

        assertThat(failOnTheTruncateBesideOtherRows(12)).contains("insert3").doesNotContain("insert2");
        assertThat(consumeFailingOn("", 2)).containsExactly("truncate", "insert2");
    }

    @Test
    void shouldRetryATruncateForWhichNothingWaits() throws IOException {
        call("POST", "", "{'name':'g'}");
        orders.truncate();
        changes.commit();

        assertThat(failOnTheTruncateBesideOtherRows(12))
                .filteredOn("truncate"::equals)
                .hasSize(12);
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
