package dev.penstock.broker.protocols.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.testkit.InProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;

/** FIFO queues that are sent to: the AWS SDK, three nodes, a Postgres in between. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FifoSendingIT {

    private InProcessCluster cluster;
    private final List<SqsClient> clients = new ArrayList<>();
    private SqsClient sqs;
    private QueueReader reader;

    @BeforeAll
    void start() throws Exception {
        cluster = InProcessCluster.own();
        int leader = cluster.leader();
        // A follower: requests are forwarded.
        useNode((leader + 1) % 3);
    }

    @AfterAll
    void stop() throws Exception {
        clients.forEach(SqsClient::close);
        cluster.close();
    }

    private void useNode(int node) {
        sqs = SqsClients.at(cluster.uri(node, ""), cluster.keyId(), cluster.secret());
        clients.add(sqs);
        reader = new QueueReader(sqs);
    }

    private String queue(String name) {
        return sqs.createQueue(request -> request.queueName(name)).queueUrl();
    }

    private String fifo(String name, Map<QueueAttributeName, String> attributes) {
        Map<QueueAttributeName, String> all = new java.util.HashMap<>(attributes);
        all.put(QueueAttributeName.FIFO_QUEUE, "true");
        return sqs.createQueue(request -> request.queueName(name).attributes(all))
                .queueUrl();
    }

    private SendMessageResponse send(String url, String group, String dedup, String body) {
        return sqs.sendMessage(request -> request.queueUrl(url)
                .messageGroupId(group)
                .messageDeduplicationId(dedup)
                .messageBody(body));
    }

    /** Whichever was first. */
    @Test
    void shouldKeepMessagesOfAQueueAndTheFifoQueueOfItsNameApart() throws Exception {
        List<String> urls =
                List.of(queue("pair"), fifo("pair.fifo", Map.of()), fifo("twin.fifo", Map.of()), queue("twin"));
        for (String url : urls) {
            if (url.endsWith(".fifo")) {
                send(url, "g", "1", "to " + url);
            } else {
                sqs.sendMessage(request -> request.queueUrl(url).messageBody("to " + url));
            }
        }
        cluster.postgres()
                .execute(
                        "select pg_logical_emit_message(true, 'penstock:q:pair', 'raw')",
                        "select pg_logical_emit_message(true, 'penstock:q:pair.fifo', 'raw fifo')");

        for (String url : urls.subList(2, 4)) {
            assertThat(QueueReader.bodies(reader.drain(url, 1))).containsExactly("to " + url);
        }
        assertThat(QueueReader.bodies(reader.drain(urls.get(0), 2))).containsExactly("to " + urls.get(0), "raw");
        assertThat(QueueReader.bodies(reader.drain(urls.get(1), 2))).containsExactly("to " + urls.get(1), "raw fifo");
    }

    @Test
    void shouldKeepTheOrderOfEachGroup() throws Exception {
        String url = fifo("ordered.fifo", Map.of());
        send(url, "a", "1", "a1");
        send(url, "b", "2", "b1");
        send(url, "a", "3", "a2");
        cluster.postgres()
                .execute(
                        "select pg_logical_emit_message(true, 'penstock:q:ordered', 'raw 1')",
                        "select pg_logical_emit_message(true, 'penstock:q:ordered.fifo', 'raw 2')",
                        "select pg_logical_emit_message(true, 'penstock:m:ordered.fifo', '{\"group\":\"a\",\"body\":\"a3\",\"delay\":3600}')");

        Message first = sqs.receiveMessage(request -> request.queueUrl(url)
                        .waitTimeSeconds(5)
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages()
                .get(0);
        assertThat(first.body()).isEqualTo("a1");
        assertThat(first.attributes())
                .containsEntry(MessageSystemAttributeName.MESSAGE_GROUP_ID, "a")
                .containsEntry(MessageSystemAttributeName.MESSAGE_DEDUPLICATION_ID, "1");
        List<Message> others = new ArrayList<>();
        await().until(() -> {
            others.addAll(reader.receive(url));
            return others.size() >= 3;
        });
        assertThat(QueueReader.bodies(others)).as("a waits").containsExactly("b1", "raw 1", "raw 2");
        sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(first.receiptHandle()));
        List<Message> rest = reader.receive(url);
        assertThat(QueueReader.bodies(rest)).containsExactly("a2", "a3");
        assertThat(rest.get(1).messageAttributes()).containsOnlyKeys("ignored_delay");
    }

    @Test
    void shouldDeliverRepetitionsOnceAlsoAfterAChangeOfTheLeader() throws Exception {
        String url = fifo("once.fifo", Map.of(QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        SendMessageResponse first = send(url, "g", "same", "first");
        SendMessageResponse second = send(url, "g", "same", "second");
        assertThat(second.messageId()).isEqualTo(first.messageId());
        assertThat(second.sequenceNumber()).isEqualTo(first.sequenceNumber());
        sqs.sendMessage(request -> request.queueUrl(url).messageGroupId("g").messageBody("by content"));
        sqs.sendMessage(request -> request.queueUrl(url).messageGroupId("g").messageBody("by content"));
        int old = cluster.leader();
        useNode((old + 1) % 3);
        cluster.stop(old);
        try {
            cluster.leader();
            assertThat(send(url, "g", "same", "third").messageId())
                    .as("by another leader")
                    .isEqualTo(first.messageId());
            SendMessageBatchResponse batch = sqs.sendMessageBatch(request -> request.queueUrl(url)
                    .entries(entry("a", "batch", "in a batch"), entry("b", "same", "4"), entry("c", "batch", "5")));
            assertThat(batch.successful().get(1).messageId()).isEqualTo(first.messageId());
            assertThat(batch.successful().get(1).sequenceNumber()).isEqualTo(first.sequenceNumber());
            assertThat(batch.successful().get(2).messageId())
                    .isEqualTo(batch.successful().get(0).messageId())
                    .isNotEqualTo(first.messageId());
            sqs.sendMessage(request -> request.queueUrl(url).messageGroupId("g").messageBody("by content"));
            send(url, "g", "another", "last");

            List<Message> messages = reader.drain(url, 4);
            assertThat(QueueReader.bodies(messages)).containsExactly("first", "by content", "in a batch", "last");
            assertThat(messages.get(0).messageId()).isEqualTo(first.messageId());
            assertThat(reader.receiveNow(url)).isEmpty();
        } finally {
            cluster.startStopped();
        }
        sqs.purgeQueue(request -> request.queueUrl(url));
        send(url, "g", "same", "after the purge");
        assertThat(QueueReader.bodies(reader.drain(url, 1))).containsExactly("after the purge");
    }

    private static SendMessageBatchRequestEntry entry(String id, String dedup, String body) {
        return SendMessageBatchRequestEntry.builder()
                .id(id)
                .messageGroupId("g")
                .messageDeduplicationId(dedup)
                .messageBody(body)
                .build();
    }

    @Test
    void shouldKnowRepetitionsWithinEachMessageGroupOfAHighThroughputQueue() {
        String url = fifo(
                "high.fifo",
                Map.of(
                        QueueAttributeName.DEDUPLICATION_SCOPE, "messageGroup",
                        QueueAttributeName.FIFO_THROUGHPUT_LIMIT, "perMessageGroupId"));

        SendMessageResponse first = send(url, "a", "same", "a1");
        assertThat(send(url, "b", "same", "b1").messageId()).isNotEqualTo(first.messageId());
        assertThat(send(url, "a", "same", "a2").messageId()).isEqualTo(first.messageId());

        assertThat(QueueReader.bodies(reader.drain(url, 2))).containsExactlyInAnyOrder("a1", "b1");
        assertThat(reader.receiveNow(url)).isEmpty();
    }

    @Test
    void shouldDelayAnOrderedQueueAsAWhole() {
        String url = fifo("late.fifo", Map.of(QueueAttributeName.DELAY_SECONDS, "2"));
        long sentNanos = System.nanoTime();
        send(url, "a", "1", "a1");
        send(url, "b", "2", "b1");
        send(url, "a", "3", "a2");

        assertThat(reader.receiveNow(url)).isEmpty();
        assertThat(QueueReader.bodies(reader.drain(url, 3)))
                .containsExactlyInAnyOrder("a1", "b1", "a2")
                .containsSubsequence("a1", "a2");
        assertThat(System.nanoTime() - sentNanos)
                .isGreaterThan(Duration.ofSeconds(2).toNanos());
    }
}
