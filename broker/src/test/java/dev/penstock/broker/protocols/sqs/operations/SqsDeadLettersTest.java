package dev.penstock.broker.protocols.sqs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Dead-letter queues for clients of AWS. */
@ParameterizedClass
@EnumSource(GroupConfig.Ordering.class)
class SqsDeadLettersTest extends OnTestNode {

    private static final String ARN = "arn:aws:sqs:us-east-1:000000000000:";
    private static final String ORDERS = "\"QueueUrl\":\"http://elsewhere/000000000000/orders\"";
    private static final String DEAD = "\"QueueUrl\":\"dead\"";
    private static final String SOURCE = "\"SourceArn\":\"" + ARN + "dead\"";
    private static final String POLICY = policy("dead", "3");

    /** The order of a group must make no difference here. */
    @Parameter
    GroupConfig.Ordering ordering;

    @BeforeEach
    void haveGroups() {
        node.groups
                .with("orders", ordering)
                .with("audit", ordering)
                .with("dead", ordering)
                .with("keyed", GroupConfig.Ordering.KEY)
                .with("keyed-dead", GroupConfig.Ordering.KEY);
    }

    private static String policy(String target, String max) {
        return "{\"deadLetterTargetArn\":\"" + ARN + target + "\",\"maxReceiveCount\":" + max + "}";
    }

    private RawClient.RawResponse call(String operation, String body) throws IOException {
        return client.sqs(operation, TestNode.ADMIN, body);
    }

    private RawClient.RawResponse set(String queue, String attribute, String value) throws IOException {
        return call(
                "SetQueueAttributes",
                "{" + queue + ",\"Attributes\":{\"" + attribute + "\":\"" + value.replace("\"", "\\\"") + "\"}}");
    }

    private String attributes(String queue, String name) throws IOException {
        return call("GetQueueAttributes", "{" + queue + ",\"AttributeNames\":[\"" + name + "\"]}")
                .text()
                .replace("\\\"", "\"");
    }

    // ---- the policy ----

    @ParameterizedTest
    @CsvSource({"3", "'\"3\"'"})
    void shouldSetShowAndTakeAwayARedrivePolicy(String max) throws IOException {
        assertThat(attributes(ORDERS, "RedrivePolicy")).isEqualTo("{}");

        assertThat(set(ORDERS, "RedrivePolicy", policy("dead", max)).text()).isEqualTo("{}");

        assertThat(attributes(ORDERS, "RedrivePolicy"))
                .isEqualTo("{\"Attributes\":{\"RedrivePolicy\":\"" + policy("dead", "3") + "\"}}");
        assertThat(attributes(ORDERS, "All")).contains("\"RedrivePolicy\"");
        assertThat(client.call("GET", "/v1/groups/orders", TestNode.ADMIN, "").text())
                .contains("\"max_deliveries\":3", "\"dead_letter_group\":\"dead\"");
        assertThat(call(
                                "CreateQueue",
                                "{\"QueueName\":\"orders\",\"Attributes\":{\"RedrivePolicy\":\""
                                        + policy("dead", "\"3\"").replace("\"", "\\\"") + "\"}}")
                        .status())
                .isEqualTo(200);
        assertThat(call(
                                "CreateQueue",
                                "{\"QueueName\":\"orders\",\"Attributes\":{\"RedrivePolicy\":\""
                                        + policy("dead", "4").replace("\"", "\\\"") + "\"}}")
                        .text())
                .contains("a different value for attribute RedrivePolicy");

        assertThat(set(ORDERS, "RedrivePolicy", "").text()).isEqualTo("{}");
        assertThat(attributes(ORDERS, "RedrivePolicy")).isEqualTo("{}");
    }

    /** Configurations that were made for AWS name its regions and accounts. */
    @Test
    void shouldUnderstandArnsOfAnyRegionAndAccount() throws IOException {
        String policy = POLICY.replace("us-east-1:000000000000", "eu-west-1:123456789012");
        String create =
                "{\"QueueName\":\"new\",\"Attributes\":{\"RedrivePolicy\":\"" + policy.replace("\"", "\\\"") + "\"}}";

        assertThat(call("CreateQueue", create).status()).isEqualTo(200);
        assertThat(call("CreateQueue", create).status()).as("again").isEqualTo(200);

        assertThat(attributes("\"QueueUrl\":\"new\"", "RedrivePolicy")).contains(POLICY);
        assertThat(call("ListMessageMoveTasks", "{\"SourceArn\":\"arn:aws:sqs:eu-west-1:123456789012:dead\"}")
                        .text())
                .isEqualTo("{\"Results\":[]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{ | Redrive policy is not a valid JSON map.",
                "[] | Redrive policy is not a valid JSON map.",
                "{\"maxReceiveCount\":3} | Redrive policy does not contain mandatory attribute: deadLetterTargetArn.",
                "{\"deadLetterTargetArn\":\"a\"} | Redrive policy does not contain mandatory attribute: maxReceiveCount.",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":0} | Invalid value for maxReceiveCount: 0, valid values are from 1 to 1000 both inclusive.",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":\"1001\"} | Invalid value for maxReceiveCount: 1001",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":1.5} | Invalid value for maxReceiveCount: 1.5",
                "{\"deadLetterTargetArn\":\"a\",\"maxReceiveCount\":true} | Invalid value for maxReceiveCount: true",
                "{\"deadLetterTargetArn\":\"a:nothing\",\"maxReceiveCount\":3} | Dead letter target does not exist.",
                "{\"deadLetterTargetArn\":\"a:b c\",\"maxReceiveCount\":3} | Dead letter target does not exist.",
                "{\"deadLetterTargetArn\":7,\"maxReceiveCount\":3} | Dead letter target does not exist.",
                "{\"deadLetterTargetArn\":\"a:keyed.fifo\",\"maxReceiveCount\":3} | same type of queue as the source",
                "{\"deadLetterTargetArn\":\"a:orders\",\"maxReceiveCount\":3} | same type of queue as the source"
            })
    void shouldRefuseAPolicyThatMakesNoSense(String policy, String reason) throws IOException {
        RawClient.RawResponse response = set(ORDERS, "RedrivePolicy", policy);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("for parameter RedrivePolicy is invalid. Reason: ", reason);
        assertThat(response.header("x-amzn-query-error")).isEqualTo("InvalidParameterValue;Sender");
        assertThat(attributes(ORDERS, "RedrivePolicy")).isEqualTo("{}");
    }

    @Test
    void shouldSetNothingOfSeveralAttributesIfOneIsWrong() throws IOException {
        RawClient.RawResponse response = call(
                "SetQueueAttributes",
                "{" + ORDERS + ",\"Attributes\":{\"VisibilityTimeout\":\"77\",\"RedrivePolicy\":\"x\"}}");

        assertThat(response.status()).isEqualTo(400);
        assertThat(attributes(ORDERS, "VisibilityTimeout")).contains("\"30\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | 200",
                "{\"redrivePermission\":\"allowAll\"} | 200",
                "{\"redrivePermission\":\"denyAll\"} | 200",
                "{\"redrivePermission\":\"denyAll\",\"sourceQueueArns\":null} | 200",
                "{\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":null} | 400",
                "{\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":[]} | 400",
                "{\"redrivePermission\":\"x\"} | 400",
                "{} | 400",
                "x | 400"
            })
    void shouldCheckARedriveAllowPolicy(String policy, int status) throws IOException {
        assertThat(set(DEAD, "RedriveAllowPolicy", policy).status()).isEqualTo(status);
    }

    // ---- source queues of a dead-letter queue ----

    @Test
    void shouldListTheSourcesInPages() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        set("\"QueueUrl\":\"audit\"", "RedrivePolicy", POLICY);
        set("\"QueueUrl\":\"keyed.fifo\"", "RedrivePolicy", policy("keyed-dead.fifo", "2"));

        String first = call("ListDeadLetterSourceQueues", "{" + DEAD + ",\"MaxResults\":1}")
                .text();
        assertThat(first).startsWith("{\"queueUrls\":[\"http://node:7800/000000000000/audit\"],\"NextToken\":\"");
        String token = first.substring(first.indexOf("NextToken") + 12, first.length() - 2);
        assertThat(call("ListDeadLetterSourceQueues", "{" + DEAD + ",\"MaxResults\":1,\"NextToken\":\"" + token + "\"}")
                        .text())
                .isEqualTo("{\"queueUrls\":[\"http://node:7800/000000000000/orders\"]}");
        assertThat(call("ListDeadLetterSourceQueues", "{\"QueueUrl\":\"keyed-dead.fifo\"}")
                        .text())
                .contains("/keyed.fifo\"]");
    }

    @Test
    void shouldListOnlySourcesThatTheKeyCovers() throws IOException {
        node.groups.with("x", GroupConfig.Ordering.NONE);
        set(ORDERS, "RedrivePolicy", policy("x", "2"));
        String sources = "{\"QueueUrl\":\"x\"}";

        assertThat(client.sqs("ListDeadLetterSourceQueues", "Bearer CONSUMES-X." + TestNode.SECRET, sources)
                        .text())
                .isEqualTo("{\"queueUrls\":[]}");
        assertThat(call("ListDeadLetterSourceQueues", sources).text()).contains("/orders\"]");
    }

    @Test
    void shouldSayWhereAMessageDiedAndCountOn() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        haveDeadLetters(1);

        String message = call("ReceiveMessage", "{" + DEAD + ",\"AttributeNames\":[\"All\"]}")
                .text();

        assertThat(message)
                .contains("\"ApproximateReceiveCount\":\"4\"", "\"DeadLetterQueueSourceArn\":\"" + ARN + "orders\"")
                .contains("\"MessageId\":\"018bcfe5-6800-0001-0000-000000000000\"");
    }

    /** Messages of the queue orders go to the queue dead, which has nothing else. */
    private void haveDeadLetters(int count) {
        node.groups.insert(count);
        node.groups.service.seek("dead", new StartPosition.Latest(), false).join();
        for (int delivery = 0; delivery < 3; delivery++) {
            node.groups.fail("orders", count);
        }
        LeaderSteps.makeDeadLetters(node.groups.log);
    }

    // ---- move tasks ----

    private String startTask(String more) throws IOException {
        String response =
                call("StartMessageMoveTask", "{" + SOURCE + more + "}").text();
        assertThat(response).startsWith("{\"TaskHandle\":\"");
        return response.substring("{\"TaskHandle\":\"".length(), response.length() - 2);
    }

    private String listed() throws IOException {
        return call("ListMessageMoveTasks", "{" + SOURCE + "}").text();
    }

    @Test
    void shouldStartATaskAndSayHowFarItIs() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        haveDeadLetters(520);

        String handle = startTask("");

        assertThat(call("StartMessageMoveTask", "{" + SOURCE + "}").text())
                .contains("There is already a task running. Only one active task is allowed for a source queue arn at a"
                        + " given time.");
        LeaderSteps.moveDeadLetters(node.groups.log);
        assertThat(listed())
                .startsWith("{\"Results\":[{\"TaskHandle\":\"" + handle + "\",\"Status\":\"RUNNING\"," + SOURCE + ",")
                .contains("\"ApproximateNumberOfMessagesMoved\":500,", "\"StartedTimestamp\":");
        LeaderSteps.moveDeadLetters(node.groups.log);
        assertThat(listed())
                .contains("COMPLETED", "\"ApproximateNumberOfMessagesMoved\":520,")
                .doesNotContain("TaskHandle");
    }

    @Test
    void shouldMoveElsewhereAtARate() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);

        startTask(",\"DestinationArn\":\"" + ARN + "audit\",\"MaxNumberOfMessagesPerSecond\":40");

        assertThat(node.groups.service.deadLetters().moves("dead").get(0))
                .extracting(MoveTask::destination, MoveTask::perSecond)
                .containsExactly("audit", 40);
        assertThat(listed()).contains("\"DestinationArn\":\"" + ARN + "audit\",\"MaxNumberOfMessagesPerSecond\":40,");
    }

    @Test
    void shouldCancel() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        haveDeadLetters(520);
        String handle = startTask("");
        LeaderSteps.moveDeadLetters(node.groups.log);

        assertThat(call("CancelMessageMoveTask", "{\"TaskHandle\":\"" + handle + "\"}")
                        .text())
                .isEqualTo("{\"ApproximateNumberOfMessagesMoved\":500}");

        assertThat(listed()).contains("CANCELLED", "\"ApproximateNumberOfMessagesMoved\":500,");
        RawClient.RawResponse again = call("CancelMessageMoveTask", "{\"TaskHandle\":\"" + handle + "\"}");
        assertThat(again.status()).isEqualTo(404);
        assertThat(again.text()).contains("ResourceNotFoundException", "Task does not exist.");
    }

    @Test
    void shouldSayThatTheDestinationOfATaskIsGone() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        haveDeadLetters(5);
        startTask(",\"DestinationArn\":\"" + ARN + "audit\"");
        call("DeleteQueue", "{\"QueueUrl\":\"audit\"}");

        LeaderSteps.moveDeadLetters(node.groups.log);

        assertThat(listed()).contains("FAILED", "\"FailureReason\":\"AWS.SimpleQueueService.NonExistentQueue\"");
    }

    @Test
    void shouldSayWhyATaskFailedAndRememberIt() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        haveDeadLetters(5);
        node.groups.receive("dead", 5);
        startTask("");
        LeaderSteps.moveDeadLetters(node.groups.log);
        assertThat(listed()).contains("FAILED", "\"FailureReason\":\"CouldNotDetermineMessageSource\"");

        startTask("");

        assertThat(listed()).contains("RUNNING").doesNotContain("FAILED");
        assertThat(call("ListMessageMoveTasks", "{" + SOURCE + ",\"MaxResults\":10}")
                        .text())
                .contains("RUNNING", "FAILED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"SourceArn\":\"a:orders\" | 400 | Source queue must be configured as a Dead Letter Queue.",
                "\"SourceArn\":\"a:no\" | 404 | The resource that you specified for the SourceArn parameter doesn't exist.",
                "\"SourceArn\":\"a:dead\",\"DestinationArn\":\"a:no\" | 404 | The resource that you specified for the DestinationArn parameter doesn't exist.",
                "\"SourceArn\":\"a:dead\",\"DestinationArn\":\"a:keyed.fifo\" | 400 | DestinationArn",
                "\"SourceArn\":\"a:dead\",\"DestinationArn\":\"a:dead\" | 400 | DestinationArn",
                "\"SourceArn\":\"a:dead\",\"MaxNumberOfMessagesPerSecond\":501 | 400 | MaxNumberOfMessagesPerSecond",
                "\"SourceArn\":\"a:dead\",\"MaxNumberOfMessagesPerSecond\":\"5\" | 400 | an integer",
                "\"a\":1 | 400 | must contain the parameter SourceArn"
            })
    void shouldRefuseATaskThatMakesNoSense(String members, int status, String said) throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);

        RawClient.RawResponse response = call("StartMessageMoveTask", "{" + members + "}");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(said);
        assertThat(node.groups.service.deadLetters().moves("dead")).isEmpty();
    }

    @Test
    void shouldKnowItsOwnHandles() throws IOException {
        String forged = Base64.getUrlEncoder().encodeToString("penstock-move:9:1".getBytes(StandardCharsets.UTF_8));

        assertThat(call("CancelMessageMoveTask", "{\"TaskHandle\":\"" + forged + "\"}")
                        .status())
                .isEqualTo(404);
        assertThat(call("CancelMessageMoveTask", "{\"TaskHandle\":\"garbage!\"}")
                        .status())
                .isEqualTo(400);
        assertThat(call("CancelMessageMoveTask", "{}").status()).isEqualTo(400);
    }

    /** Policies in the forms that AWS' tools write. */
    @ParameterizedTest
    @CsvSource({"dead,Task does not exist.", "none,The resource that you specified for the SourceArn parameter"})
    void shouldFindNoTaskOfAnotherServersHandle(String queue, String message) throws IOException {
        String text = "{\"taskId\":\"10f57157-fc38-4da9-a113-4de7e12d05dd\",\"sourceArn\":\"" + ARN + queue + "\"}";
        String handle = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));

        RawClient.RawResponse response = call("CancelMessageMoveTask", "{\"TaskHandle\":\"" + handle + "\"}");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.text()).contains("ResourceNotFoundException", message);
    }

    @Test
    void shouldSpeakTheQueryProtocol() throws IOException {
        set(ORDERS, "RedrivePolicy", POLICY);
        String form = "Action=StartMessageMoveTask&SourceArn=" + ARN + "dead&MaxNumberOfMessagesPerSecond=7";
        String started = client.send(RawClient.request("POST", "/", TestNode.ADMIN, form)
                        .replace(
                                "Content-Length:",
                                "Content-Type: application/x-www-form-urlencoded\r\nContent-Length:"))
                .response()
                .text();

        assertThat(started).contains("<StartMessageMoveTaskResult><TaskHandle>");
        node.groups.log.advanceOnly(1_000);
        LeaderSteps.moveDeadLetters(node.groups.log);
        String listed = client.send(RawClient.request(
                                "POST", "/", TestNode.ADMIN, "Action=ListMessageMoveTasks&SourceArn=" + ARN + "dead")
                        .replace(
                                "Content-Length:",
                                "Content-Type: application/x-www-form-urlencoded\r\nContent-Length:"))
                .response()
                .text();
        assertThat(listed)
                .contains("<ListMessageMoveTasksResult><ListMessageMoveTasksResultEntry><Status>COMPLETED</Status>")
                .contains("<MaxNumberOfMessagesPerSecond>7</MaxNumberOfMessagesPerSecond>");
    }
}
