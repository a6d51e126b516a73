package dev.penstock.broker.protocols.sqs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Details of the SQS protocol that SDKs parse. */
@ParameterizedClass
@EnumSource(GroupConfig.Ordering.class)
class SqsProtocolTest extends OnTestNode {

    private static final String ORDERS = "\"QueueUrl\":\"http://elsewhere/000000000000/orders\"";
    private static final String FIFO = "\"QueueUrl\":\"keyed.fifo\"";

    /** The order of a group must make no difference here. */
    @Parameter
    GroupConfig.Ordering ordering;

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", ordering).with("keyed", GroupConfig.Ordering.KEY);
    }

    private RawClient.RawResponse call(String operation, String body) throws IOException {
        return client.sqs(operation, TestNode.CONSUMER, body);
    }

    private void assertError(RawClient.RawResponse response, int status, String type, String code, String message) {
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text().replace("\\\"", "\""))
                .isEqualTo("{\"__type\":\"" + type + "\",\"message\":\"" + message + "\"}");
        assertThat(response.header("x-amzn-query-error")).isEqualTo(code + ";Sender");
        assertThat(response.header("content-type")).isEqualTo("application/x-amz-json-1.0");
        assertThat(response.header("x-amzn-requestid")).matches("[0-9a-f-]{36}");
        assertThat(response.header("date")).endsWith("GMT");
    }

    @Test
    void shouldFindQueuesByNameAndByUrl() throws IOException {
        assertThat(call("GetQueueUrl", "{\"QueueName\":\"orders\",\"QueueOwnerAWSAccountId\":\"000000000000\"}")
                        .text())
                .isEqualTo("{\"QueueUrl\":\"http://node:7800/000000000000/orders\"}");
        assertThat(call("GetQueueUrl", "{\"QueueName\":\"keyed.fifo\"}").text())
                .isEqualTo("{\"QueueUrl\":\"http://node:7800/000000000000/keyed.fifo\"}");
        for (String url : new String[] {
            "orders",
            "http://any/orders",
            "https://sqs.us-east-1.amazonaws.com/123456789012/orders",
            "/x/orders",
            "http://any/000000000000/orders/",
            "http://any/000000000000/orders?of=http://any/other",
            "http://any/000000000000/orders//?"
        }) {
            assertThat(call("ReceiveMessage", "{\"QueueUrl\":\"" + url + "\"}").text())
                    .as(url)
                    .isEqualTo("{}");
        }
    }

    @Test
    void shouldNameTheHostThatAProxyHadFromTheClient() throws IOException {
        String request = RawClient.sqsRequest("GetQueueUrl", TestNode.ADMIN, "{\"QueueName\":\"orders\"}");
        String passed = request.replace(
                "Host: node:7800",
                "Host: node:7800\r\nX-Forwarded-Proto: https\r\nX-Forwarded-Host: queues.example.org:8443");

        assertThat(client.send(passed).response().text())
                .isEqualTo("{\"QueueUrl\":\"https://queues.example.org:8443/000000000000/orders\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"nothing", "plain.fifo", "http://orders", "a b", "", "http://orders/", "http://h/?/orders", "/"})
    void shouldKnowNoOtherQueue(String name) throws IOException {
        node.groups.with("plain", GroupConfig.Ordering.NONE);
        RawClient.RawResponse response = call("ReceiveMessage", "{\"QueueUrl\":\"" + name + "\"}");

        if (name.isEmpty()) {
            assertError(
                    response,
                    400,
                    "com.amazon.coral.service#MissingRequiredParameterException",
                    "MissingParameter",
                    "The request must contain the parameter QueueUrl.");
        } else {
            assertError(
                    response,
                    400,
                    "com.amazonaws.sqs#QueueDoesNotExist",
                    "AWS.SimpleQueueService.NonExistentQueue",
                    "The specified queue does not exist."
                            + (name.equals("plain.fifo") ? " Did you mean 'plain'?" : ""));
        }
    }

    /** Whether the log knows nothing of that name, or a queue of the other type, or the handle is none. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "none.fifo", "plain.fifo", "orders"})
    void shouldSayAtWhichIndexItRefuses(String queue) throws IOException {
        node.groups.with("plain", GroupConfig.Ordering.NONE);
        RawClient.RawResponse response =
                call("DeleteMessage", "{\"QueueUrl\":\"" + queue + "\",\"ReceiptHandle\":\"garbage\"}");

        assertThat(response.status()).isEqualTo(queue.equals("orders") ? 404 : 400);
        assertThat(response.header("penstock-log-index")).matches("\\d+");
    }

    @Test
    void shouldServeAnyPath() throws IOException {
        client.send(RawClient.sqsRequest("GetQueueUrl", TestNode.CONSUMER, "{\"QueueName\":\"orders\"}")
                .replace("POST / ", "POST /000000000000/orders "));

        assertThat(client.response().status()).isEqualTo(200);
    }

    @Test
    void shouldListQueuesInPages() throws IOException {
        node.groups.with("plain", GroupConfig.Ordering.NONE).with("plain-2", GroupConfig.Ordering.NONE);

        assertThat(call("ListQueues", "{}").text())
                .isEqualTo(
                        "{\"QueueUrls\":[\"http://node:7800/000000000000/keyed\",\"http://node:7800/000000000000/keyed.fifo\","
                                + "\"http://node:7800/000000000000/orders\","
                                + (ordering == GroupConfig.Ordering.KEY
                                        ? "\"http://node:7800/000000000000/orders.fifo\","
                                        : "")
                                + "\"http://node:7800/000000000000/plain\",\"http://node:7800/000000000000/plain-2\"]}");
        RawClient.RawResponse page = call("ListQueues", "{\"QueueNamePrefix\":\"plain\",\"MaxResults\":1}");
        assertThat(page.text()).startsWith("{\"QueueUrls\":[\"http://node:7800/000000000000/plain\"],\"NextToken\":\"");
        String token = page.text().replaceAll(".*NextToken\":\"([^\"]*)\".*", "$1");
        assertThat(call(
                                "ListQueues",
                                "{\"QueueNamePrefix\":\"plain\",\"MaxResults\":1,\"NextToken\":\"" + token + "\"}")
                        .text())
                .isEqualTo("{\"QueueUrls\":[\"http://node:7800/000000000000/plain-2\"]}");
        assertThat(call("ListQueues", "{\"QueueNamePrefix\":\"none\"}").text()).isEqualTo("{}");
        for (String garbage : List.of("garbage", "*")) {
            assertThat(call("ListQueues", "{\"NextToken\":\"" + garbage + "\"}").text())
                    .contains("InvalidParameterValue", "Invalid or expired next token.");
        }
    }

    @Test
    void shouldTellAttributes() throws IOException {
        node.groups.insert(3);
        call("ReceiveMessage", "{" + ORDERS + "}");

        String all = call("GetQueueAttributes", "{" + ORDERS + ",\"AttributeNames\":[\"All\"]}")
                .text();
        assertThat(all)
                .contains("\"ApproximateNumberOfMessages\":\"2\"", "\"CreatedTimestamp\":\"1\"")
                .contains("\"ReceiveMessageWaitTimeSeconds\":\"0\"", "\"VisibilityTimeout\":\"30\"")
                .contains("\"QueueArn\":\"arn:aws:sqs:us-east-1:000000000000:orders\"")
                .contains("\"MaximumMessageSize\":\"1048576\"", "\"DelaySeconds\":\"0\"")
                .doesNotContain("FifoQueue");
        assertThat(call("GetQueueAttributes", "{" + FIFO + ",\"AttributeNames\":[\"FifoQueue\"]}")
                        .text())
                .isEqualTo("{\"Attributes\":{\"FifoQueue\":\"true\"}}");
        assertThat(call("GetQueueAttributes", "{" + ORDERS + "}").text()).isEqualTo("{}");
        assertError(
                call("GetQueueAttributes", "{" + ORDERS + ",\"AttributeNames\":[\"X\"]}"),
                400,
                "com.amazonaws.sqs#InvalidAttributeName",
                "InvalidAttributeName",
                "Unknown Attribute X.");
    }

    @Test
    void shouldSendWhatIsAskedForAndNoMore() throws IOException {
        node.groups.insert(1);

        String bare = call("ReceiveMessage", "{" + ORDERS + ",\"VisibilityTimeout\":0,\"AttributeNames\":[]}")
                .text();

        assertThat(bare)
                .startsWith(
                        "{\"Messages\":[{\"MessageId\":\"018bcfe5-6800-0001-0000-000000000000\",\"ReceiptHandle\":\""
                                + node.groups.receipt("orders", 0) + "\",\"MD5OfBody\":\"")
                .contains("\"Body\":\"{\\\"id\\\":\\\"01HF7YAT00")
                .doesNotContain("Attributes\"");
    }

    @Test
    void shouldSendAttributesThatAreAskedFor() throws IOException {
        node.groups.insert(1);

        String all = call(
                        "ReceiveMessage",
                        "{" + ORDERS
                                + ",\"AttributeNames\":[\"All\"],\"MessageAttributeNames\":[\"comm.*\",\"action\"]}")
                .text();
        String fifo = call(
                        "ReceiveMessage",
                        "{" + FIFO
                                + ",\"MessageSystemAttributeNames\":[\"MessageGroupId\",\"SequenceNumber\",\"Wrong\"]}")
                .text();

        assertThat(all)
                .contains(
                        "\"Attributes\":{\"ApproximateFirstReceiveTimestamp\":\"1000\","
                                + "\"ApproximateReceiveCount\":\"1\",\"SenderId\":\"penstock\",\"SentTimestamp\":\"1700000000000\"}")
                .contains("\"MessageAttributes\":{\"action\":{\"StringValue\":\"insert\",\"DataType\":\"String\"},"
                        + "\"commit_lsn\":{\"StringValue\":\"0/1100\",\"DataType\":\"String\"}}");
        assertThat(fifo)
                .contains("\"Attributes\":{\"MessageGroupId\":\"public.orders:1\","
                        + "\"SequenceNumber\":\"00000000000000000000\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MaxNumberOfMessages | 11 | Must be between 1 and 10, if provided.",
                "MaxNumberOfMessages | 0 | Must be between 1 and 10, if provided.",
                "WaitTimeSeconds | 21 | Must be >= 0 and <= 20, if provided.",
                "WaitTimeSeconds | -1 | Must be >= 0 and <= 20, if provided.",
                "VisibilityTimeout | 43201 | Must be between 0 and 43200, if provided."
            })
    void shouldRefuseValuesInAwsWords(String name, int value, String reason) throws IOException {
        node.groups.insert(1);
        assertError(
                call("ReceiveMessage", "{" + ORDERS + ",\"" + name + "\":" + value + "}"),
                400,
                "com.amazon.coral.service#InvalidParameterValueException",
                "InvalidParameterValue",
                "Value " + value + " for parameter " + name + " is invalid. Reason: " + reason);
        assertThat(node.groups.leased("orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"QueueUrl\":7}",
                "{\"QueueUrl\":\"orders\",\"MaxNumberOfMessages\":\"1\"}",
                "{\"QueueUrl\":\"orders\",\"MaxNumberOfMessages\":1.5}",
                "{\"QueueUrl\":\"orders\",\"MaxNumberOfMessages\":99999999999}",
                "{\"QueueUrl\":\"orders\",\"AttributeNames\":\"All\"}",
                "{\"QueueUrl\":\"orders\",\"AttributeNames\":[1]}",
                "{\"QueueUrl\":",
                "[]",
                "{}{}"
            })
    void shouldRefuseWrongTypes(String body) throws IOException {
        RawClient.RawResponse response = call("ReceiveMessage", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("#SerializationException");
    }

    @Test
    void shouldLeaveUnknownMembersAlone() throws IOException {
        assertThat(call("ReceiveMessage", "{" + ORDERS + ",\"NewInSomeSdk\":{\"a\":1}}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldBeLenientOnStandardQueues() throws IOException {
        // given a message received twice: its first handle is old
        node.groups.insert(1);
        call("ReceiveMessage", "{" + ORDERS + "}");
        String old = node.groups.receipt("orders", 0);
        call("ChangeMessageVisibility", "{" + ORDERS + "," + handle(old) + ",\"VisibilityTimeout\":0}");
        assertThat(call("ReceiveMessage", "{" + ORDERS + "}").text())
                .contains("ReceiptHandle")
                .doesNotContain(old);

        // when, then: the old one changes and deletes all the same
        assertThat(call("ChangeMessageVisibility", "{" + ORDERS + "," + handle(old) + ",\"VisibilityTimeout\":0}")
                        .status())
                .isEqualTo(200);
        RawClient.RawResponse deleted = call("DeleteMessage", "{" + ORDERS + "," + handle(old) + "}");
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(deleted.header("penstock-log-index")).matches("\\d+");
        assertThat(call("DeleteMessage", "{" + ORDERS + "," + handle(old) + "}").status())
                .isEqualTo(200);
        assertError(
                call("ChangeMessageVisibility", "{" + ORDERS + "," + handle(old) + ",\"VisibilityTimeout\":9}"),
                400,
                "com.amazon.coral.service#InvalidParameterValueException",
                "InvalidParameterValue",
                "Value " + old + " for parameter ReceiptHandle is invalid. Reason: Message does not exist or is not"
                        + " available for visibility timeout change.");
    }

    @Test
    void shouldSayThatAMessageCannotBeHiddenForLonger() {
        assertThat(ReceiptHandleErrors.ofChange(ItemOutcome.TOO_LONG, "r", 43_200, false))
                .hasValueSatisfying(failure -> assertThat(failure.text())
                        .isEqualTo("Value 43200 for parameter VisibilityTimeout is invalid. Reason: Total"
                                + " VisibilityTimeout for the message is beyond the limit [43200 seconds]"));
    }

    @Test
    void shouldRefuseAttemptsThatCannotBe() throws IOException {
        node.groups.insert(1);
        for (String id : new String[] {"", "a b", "\u00e4", "x".repeat(129)}) {
            assertThat(call("ReceiveMessage", "{" + FIFO + ",\"ReceiveRequestAttemptId\":\"" + id + "\"}")
                            .text())
                    .contains("#InvalidParameterValueException")
                    .contains("can only include alphanumeric and punctuation characters. 1 to 128 in length.");
        }
        assertThat(node.groups.leased("keyed")).isZero();
    }

    @Test
    void shouldIgnoreTheIdOfAnAttemptOnStandardQueues() throws IOException {
        node.groups.insert(3);
        for (String id : List.of("a", "a", "a b")) {
            assertThat(call("ReceiveMessage", "{" + ORDERS + ",\"ReceiveRequestAttemptId\":\"" + id + "\"}")
                            .status())
                    .isEqualTo(200);
        }
        assertThat(node.groups.leased("orders")).isEqualTo(3);
    }

    /** Returns the handle of the first message. */
    private String receive(String queue, String group, int visibilitySeconds) throws IOException {
        assertThat(call("ReceiveMessage", "{" + queue + ",\"VisibilityTimeout\":" + visibilitySeconds + "}")
                        .text())
                .contains("ReceiptHandle");
        return handle(node.groups.receipt(group, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void shouldDeleteAfterTheTimeoutOnStandardQueues(int seconds) throws IOException {
        node.groups.insert(1);
        String late = receive(ORDERS, "orders", seconds);
        node.groups.log.advance(seconds * 1_100L);

        assertThat(call("DeleteMessage", "{" + ORDERS + "," + late + "}").status())
                .isEqualTo(200);
        assertThat(node.groups.unsettled("orders")).isZero();
    }

    @Test
    void shouldHideAMessageAgainAfterTheTimeoutOnStandardQueues() throws IOException {
        node.groups.insert(1);
        String late = receive(ORDERS, "orders", 30);
        node.groups.log.advance(33_000);

        assertThat(call("ChangeMessageVisibility", "{" + ORDERS + "," + late + ",\"VisibilityTimeout\":9}")
                        .status())
                .isEqualTo(200);
        assertThat(call("ReceiveMessage", "{" + ORDERS + "}").text()).isEqualTo("{}");
        node.groups.log.advance(9_000);
        assertThat(call("ReceiveMessage", "{" + ORDERS + ",\"AttributeNames\":[\"All\"]}")
                        .text())
                .contains("\"ApproximateReceiveCount\":\"2\"");
    }

    @Test
    void shouldEndAJobWhoseMessageIsReceivedAgainBeforeItsDelete() throws IOException {
        node.groups.insert(1);
        String old = receive(ORDERS, "orders", 30);
        node.groups.log.advance(30_000);
        receive(ORDERS, "orders", 30);

        assertThat(call("DeleteMessageBatch", "{" + ORDERS + ",\"Entries\":[{\"Id\":\"a\"," + old + "}]}")
                        .text())
                .isEqualTo("{\"Successful\":[{\"Id\":\"a\"}]}");

        assertThat(node.groups.leased("orders"))
                .as("the lease that holds back the row")
                .isEqualTo(ordering == GroupConfig.Ordering.KEY ? 1 : 0);
        node.groups.log.advance(30_000);
        assertThat(node.groups.unsettled("orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseADeleteAfterTheTimeoutOnlyByTheFifoName(boolean isExpired) throws IOException {
        node.groups.insert(1);
        String late = receive(FIFO, "keyed", 30);
        node.groups.log.advanceOnly(30_000);
        if (isExpired) {
            node.groups.log.advance(0);
        }

        assertThat(call("DeleteMessage", "{" + FIFO + "," + late + "}").text())
                .contains("The receipt handle has expired.");
        assertThat(call("DeleteMessageBatch", "{" + FIFO + ",\"Entries\":[{\"Id\":\"a\"," + late + "}]}")
                        .text())
                .contains("The receipt handle has expired.");
        assertThat(node.groups.unsettled("keyed")).isOne();
        assertThat(call("DeleteMessage", "{\"QueueUrl\":\"keyed\"," + late + "}")
                        .status())
                .isEqualTo(200);
        assertThat(node.groups.unsettled("keyed")).isZero();
    }

    @Test
    void shouldFenceOnFifoQueues() throws IOException {
        node.groups.insert(1);
        call("ReceiveMessage", "{" + FIFO + "}");
        String old = node.groups.receipt("keyed", 0);
        call("ChangeMessageVisibility", "{" + FIFO + "," + handle(old) + ",\"VisibilityTimeout\":0}");

        assertError(
                call("ChangeMessageVisibility", "{" + FIFO + "," + handle(old) + ",\"VisibilityTimeout\":9}"),
                400,
                "com.amazon.coral.service#InvalidParameterValueException",
                "InvalidParameterValue",
                "Value " + old + " for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired.");
    }

    @Test
    void shouldKnowItsOwnHandles() throws IOException {
        node.groups.insert(1);
        node.groups.receive("keyed", 1);
        for (String handle : new String[] {"garbage", node.groups.receipt("keyed", 0)}) {
            assertError(
                    call("DeleteMessage", "{" + ORDERS + ",\"ReceiptHandle\":\"" + handle + "\"}"),
                    404,
                    "com.amazonaws.sqs#ReceiptHandleIsInvalid",
                    "ReceiptHandleIsInvalid",
                    "The input receipt handle \"" + handle + "\" is not a valid receipt handle.");
        }
        assertThat(call("DeleteMessage", "{\"QueueUrl\":\"nothing\",\"ReceiptHandle\":\"garbage\"}")
                        .text())
                .as("an unknown queue comes before a bad handle")
                .contains("QueueDoesNotExist");
    }

    private static String handle(String receipt) {
        return "\"ReceiptHandle\":\"" + receipt + "\"";
    }

    private static String entries(List<String> receipts) {
        return IntStream.range(0, receipts.size())
                .mapToObj(i -> "{\"Id\":\"id-" + i + "\"," + handle(receipts.get(i)) + "}")
                .collect(Collectors.joining(",", "\"Entries\":[", "]"));
    }

    @Test
    void shouldCarryOutBatchesEntryByEntry() throws IOException {
        node.groups.insert(3);
        List<String> receipts = ServedGroups.receipts(node.groups.receive("orders", 3));

        assertThat(call(
                                "ChangeMessageVisibilityBatch",
                                "{" + ORDERS + ",\"Entries\":["
                                        + "{\"Id\":\"a\"," + handle(receipts.get(0)) + ",\"VisibilityTimeout\":0},"
                                        + "{\"Id\":\"b\"," + handle(receipts.get(1)) + ",\"VisibilityTimeout\":60},"
                                        + "{\"Id\":\"c\",\"ReceiptHandle\":\"x\",\"VisibilityTimeout\":60},"
                                        + "{\"Id\":\"d\"," + handle(receipts.get(2)) + ",\"VisibilityTimeout\":99999},"
                                        + "{\"Id\":\"e\"," + handle(receipts.get(2)) + "}]}")
                        .text()
                        .replace("\\\"", "'"))
                .isEqualTo("{\"Successful\":[{\"Id\":\"a\"},{\"Id\":\"b\"}],\"Failed\":["
                        + "{\"Id\":\"c\",\"SenderFault\":true,\"Code\":\"ReceiptHandleIsInvalid\","
                        + "\"Message\":\"The input receipt handle 'x' is not a valid receipt handle.\"},"
                        + "{\"Id\":\"d\",\"SenderFault\":true,\"Code\":\"InvalidParameterValue\",\"Message\":\"Value 99999"
                        + " for parameter VisibilityTimeout is invalid. Reason: Must be between 0 and 43200, if provided.\"},"
                        + "{\"Id\":\"e\",\"SenderFault\":true,\"Code\":\"MissingParameter\",\"Message\":"
                        + "\"The request must contain the parameter VisibilityTimeout.\"}]}");
        assertThat(call("DeleteMessageBatch", "{" + ORDERS + "," + entries(receipts) + "}")
                        .text())
                .isEqualTo("{\"Successful\":[{\"Id\":\"id-0\"},{\"Id\":\"id-1\"},{\"Id\":\"id-2\"}]}");
        assertThat(node.groups.unsettled("orders")).isZero();
    }

    @Test
    void shouldRefuseBatchesAsAWhole() throws IOException {
        node.groups.insert(1);
        node.groups.receive("orders", 1);
        String receipt = node.groups.receipt("orders", 0);
        assertError(
                call("DeleteMessageBatch", "{" + ORDERS + ",\"Entries\":[]}"),
                400,
                "com.amazonaws.sqs#EmptyBatchRequest",
                "AWS.SimpleQueueService.EmptyBatchRequest",
                "There should be at least one DeleteMessageBatchRequestEntry in the request.");
        assertError(
                call("DeleteMessageBatch", "{" + ORDERS + "," + entries(Collections.nCopies(20, receipt)) + "}"),
                400,
                "com.amazonaws.sqs#TooManyEntriesInBatchRequest",
                "AWS.SimpleQueueService.TooManyEntriesInBatchRequest",
                "Maximum number of entries per request are 10. You have sent 20.");
        assertError(
                call(
                        "DeleteMessageBatch",
                        "{" + ORDERS + ",\"Entries\":[{\"Id\":\"id_2\"," + handle(receipt) + "},"
                                + "{\"Id\":\"id_2\",\"ReceiptHandle\":\"b\"}]}"),
                400,
                "com.amazonaws.sqs#BatchEntryIdsNotDistinct",
                "AWS.SimpleQueueService.BatchEntryIdsNotDistinct",
                "Id id_2 repeated.");
        assertError(
                call("DeleteMessageBatch", "{" + ORDERS + ",\"Entries\":[{\"Id\":\"a b\"," + handle(receipt) + "}]}"),
                400,
                "com.amazonaws.sqs#InvalidBatchEntryId",
                "AWS.SimpleQueueService.InvalidBatchEntryId",
                "A batch entry id can only contain alphanumeric characters, hyphens and underscores. It can be at most 80"
                        + " letters long.");
        assertThat(node.groups.unsettled("orders")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ListEverything", "Nonsense", ""})
    void shouldSay404ToWhatIsNotOffered(String operation) throws IOException {
        RawClient.RawResponse response = call(operation, "{}");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.text()).contains("UnknownOperationException");
    }
}
