package dev.penstock.broker.protocols.sqs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a message keeps, and what changes, when it moves to a dead-letter queue. */
class MovedMessagesTest extends OnTestNode {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonNode call(String operation, Map<String, ?> members) throws IOException {
        RawClient.RawResponse response = client.sqs(operation, TestNode.ADMIN, JSON.writeValueAsString(members));
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return JSON.readTree(response.text());
    }

    private void create(String... queues) throws IOException {
        for (String queue : queues) {
            call("CreateQueue", Map.of("QueueName", queue));
        }
    }

    private void redrive(String from, String to) throws IOException {
        String policy = JSON.writeValueAsString(
                Map.of("deadLetterTargetArn", "arn:aws:sqs:us-east-1:000000000000:" + to, "maxReceiveCount", 1));
        call("SetQueueAttributes", Map.of("QueueUrl", from, "Attributes", Map.of("RedrivePolicy", policy)));
    }

    private JsonNode receive(String queue) throws IOException {
        List<String> all = List.of("All");
        JsonNode messages = call(
                        "ReceiveMessage",
                        Map.of("QueueUrl", queue, "AttributeNames", all, "MessageAttributeNames", all))
                .path("Messages");
        assertThat(messages).hasSize(1);
        return messages.get(0);
    }

    /** Receives the queue's message and releases it, so that it moves. Returns it as it was received. */
    private JsonNode fail(String queue) throws IOException {
        JsonNode message = receive(queue);
        String receipt = message.path("ReceiptHandle").asText();
        node.groups.log.advanceOnly(7_000);
        call("ChangeMessageVisibility", Map.of("QueueUrl", queue, "ReceiptHandle", receipt, "VisibilityTimeout", 0));
        LeaderSteps.makeDeadLetters(node.groups.log);
        node.groups.log.advanceOnly(9_000);
        return message;
    }

    private static String attribute(JsonNode message, String name) {
        return message.path("Attributes").required(name).asText();
    }

    private static void assertSameContent(JsonNode moved, JsonNode original) {
        for (String member : List.of("MessageId", "Body", "MD5OfBody", "MessageAttributes")) {
            assertThat(moved.path(member)).as(member).isEqualTo(original.path(member));
        }
    }

    @Test
    void shouldKeepTheTimesOfAMessageOfAStandardQueue() throws IOException {
        create("jobs", "failed");
        redrive("jobs", "failed");
        call("SendMessage", Map.of("QueueUrl", "jobs", "MessageBody", "one"));

        JsonNode original = fail("jobs");
        JsonNode moved = receive("failed");

        assertSameContent(moved, original);
        for (String time : List.of("SentTimestamp", "ApproximateFirstReceiveTimestamp")) {
            assertThat(attribute(moved, time)).as(time).isEqualTo(attribute(original, time));
        }
        assertThat(attribute(moved, "ApproximateReceiveCount")).isEqualTo("2");
    }

    @Test
    void shouldGiveAFifoMessageItsIdAsDeduplicationIdAndTheTimeOfItsMove() throws IOException {
        create("jobs.fifo", "failed.fifo");
        redrive("jobs.fifo", "failed.fifo");
        call(
                "SendMessage",
                Map.of(
                        "QueueUrl",
                        "jobs.fifo",
                        "MessageBody",
                        "one",
                        "MessageGroupId",
                        "g",
                        "MessageDeduplicationId",
                        "d"));

        JsonNode original = fail("jobs.fifo");
        JsonNode moved = receive("failed.fifo");

        assertSameContent(moved, original);
        assertThat(attribute(moved, "MessageGroupId")).isEqualTo("g");
        assertThat(attribute(moved, "MessageDeduplicationId"))
                .isEqualTo(original.path("MessageId").asText());
        long received = Long.parseLong(attribute(original, "ApproximateFirstReceiveTimestamp"));
        assertThat(attribute(moved, "SentTimestamp")).isEqualTo(Long.toString(received + 7_000));
        assertThat(attribute(moved, "ApproximateFirstReceiveTimestamp")).isEqualTo(Long.toString(received));
    }

    @Test
    void shouldKeepTheBodyOfASentMessageInAQueueOfChanges() throws IOException {
        create("jobs");
        node.groups.with("changes", GroupConfig.Ordering.NONE);
        redrive("jobs", "changes");
        call("SendMessage", Map.of("QueueUrl", "jobs", "MessageBody", "one"));

        JsonNode original = fail("jobs");

        assertSameContent(receive("changes"), original);
    }

    @Test
    void shouldKeepTheEventOfALogicalMessageInAQueueForSentMessages() throws IOException {
        node.groups.with("changes", GroupConfig.Ordering.NONE);
        create("failed");
        redrive("changes", "failed");
        node.groups.message("app", "hello");

        JsonNode original = fail("changes");

        assertSameContent(receive("failed"), original);
    }

    @Test
    void shouldKeepTheMessageGroupThatTheSourceQueueChose() throws IOException {
        GroupConfig byStatus = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .keyColumns(Map.of("public.orders", List.of("status")))
                .build();
        node.groups
                .service
                .create("orders", "main", new StartPosition.Latest(), byStatus)
                .join();
        create("failed.fifo");
        redrive("orders.fifo", "failed.fifo");
        node.groups.insert(1);

        JsonNode original = fail("orders.fifo");

        assertThat(attribute(receive("failed.fifo"), "MessageGroupId"))
                .isEqualTo(attribute(original, "MessageGroupId"));
    }

    @Test
    void shouldCountOnWhenTheSourceQueueIsDeleted() throws IOException {
        create("jobs", "failed");
        redrive("jobs", "failed");
        call("SendMessage", Map.of("QueueUrl", "jobs", "MessageBody", "one"));
        JsonNode original = fail("jobs");

        call("DeleteQueue", Map.of("QueueUrl", "jobs"));
        JsonNode moved = receive("failed");

        assertSameContent(moved, original);
        assertThat(attribute(moved, "ApproximateReceiveCount")).isEqualTo("2");
    }
}
