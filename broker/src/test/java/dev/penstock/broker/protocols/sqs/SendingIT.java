package dev.penstock.broker.protocols.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Sources;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;
import software.amazon.awssdk.services.sqs.model.SqsException;
import software.amazon.awssdk.services.sqs.model.UnsupportedOperationException;

/** Queues that are sent to: the AWS SDK, three nodes, a Postgres in between. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
@Tag("slow")
class SendingIT {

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

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value)
                .build();
    }

    @Test
    void shouldDeliverWhatWasSentUnchanged() {
        String url = queue("unchanged");
        Map<String, MessageAttributeValue> attributes = Map.of(
                "text",
                text("ä < & > \" ' \u20ac"),
                "number",
                MessageAttributeValue.builder()
                        .dataType("Number.price")
                        .stringValue("-12.50")
                        .build(),
                "binary",
                MessageAttributeValue.builder()
                        .dataType("Binary")
                        .binaryValue(SdkBytes.fromByteArray(new byte[] {0, 1, -1, 127}))
                        .build());
        List<String> bodies = List.of(
                "{\"id\":1}",
                "ä\u20ac\uD83D\uDE00 <a href=\"x\">&amp;</a> \t\r\n \\ / ' \u0085\u2028\uFFFD",
                "\"".repeat(1_048_576),
                "x".repeat(1_048_576));

        for (String body : bodies) {
            boolean small = body.length() < 10_000;
            SendMessageResponse sent = sqs.sendMessage(request ->
                    request.queueUrl(url).messageBody(body).messageAttributes(small ? attributes : Map.of()));
            List<Message> messages = reader.receive(url);
            assertThat(messages).as("sent is there").hasSize(1);
            Message message = messages.get(0);

            assertThat(message.body()).isEqualTo(body);
            assertThat(message.messageId()).isEqualTo(sent.messageId());
            assertThat(message.md5OfBody()).isEqualTo(sent.md5OfMessageBody());
            assertThat(message.messageAttributes()).isEqualTo(small ? attributes : Map.of());
            assertThat(message.md5OfMessageAttributes()).isEqualTo(sent.md5OfMessageAttributes());
            sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(message.receiptHandle()));
        }
    }

    @Test
    void shouldSendABatchInItsOrder() {
        String url = queue("batch");
        List<SendMessageBatchRequestEntry> entries = IntStream.range(0, 10)
                .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                        .id("e" + i)
                        .messageBody(i == 3 ? "\u0001" : "body " + i)
                        .messageAttributes(Map.of("i", text("" + i)))
                        .build())
                .toList();

        SendMessageBatchResponse sent =
                sqs.sendMessageBatch(request -> request.queueUrl(url).entries(entries));

        assertThat(sent.successful()).hasSize(9);
        assertThat(sent.failed()).singleElement().satisfies(failed -> {
            assertThat(failed.id()).isEqualTo("e3");
            assertThat(failed.code()).isEqualTo("InvalidMessageContents");
        });
        assertThat(QueueReader.bodies(reader.drain(url, 9)))
                .containsExactly(
                        "body 0", "body 1", "body 2", "body 4", "body 5", "body 6", "body 7", "body 8", "body 9");
    }

    @Test
    void shouldDeliverWhatWasEmittedInSqlAndNothingThatWasRolledBack() throws Exception {
        String url = queue("outbox");
        String malformed = "{\"body\":\"b\",\"delay\":900,\"attributes\":{\"x\":\"plain\"}}";
        try (Connection connection = cluster.postgres().connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("insert into notes values (1, 'rolled back')");
            statement.execute("select pg_logical_emit_message(true, 'penstock:q:outbox', 'rolled back')");
            connection.rollback();
            statement.execute("insert into notes values (2, 'committed')");
            for (int i = 0; i < 5; i++) {
                statement.execute("select pg_logical_emit_message(true, 'penstock:q:outbox', 'note " + i + " ä')");
            }
            statement.execute("select pg_logical_emit_message(true, 'penstock:q:outbox', '\\xff00'::bytea)");
            statement.execute("select pg_logical_emit_message(true, 'penstock:m:outbox', 'no envelope')");
            statement.execute("select pg_logical_emit_message(true, 'penstock:m:outbox',"
                    + " jsonb_build_object('body', 'in an envelope', 'attributes', jsonb_build_object('a',"
                    + " jsonb_build_object('DataType', 'String', 'StringValue', 'b')))::text)");
            statement.execute("select pg_logical_emit_message(true, 'penstock:m:outbox', '" + malformed + "')");
            statement.execute("select pg_logical_emit_message(true, 'penstock:q:another', 'elsewhere')");
            connection.commit();
        }

        List<Message> messages = reader.drain(url, 9);

        assertThat(QueueReader.bodies(messages))
                .containsExactly(
                        "note 0 ä",
                        "note 1 ä",
                        "note 2 ä",
                        "note 3 ä",
                        "note 4 ä",
                        "/wA=",
                        "no envelope",
                        "in an envelope",
                        malformed);
        assertThat(messages.get(5).messageAttributes().get("encoding")).isEqualTo(text("base64"));
        assertThat(messages.get(6).messageAttributes()).containsOnlyKeys("malformed_envelope");
        assertThat(messages.get(7).messageAttributes()).isEqualTo(Map.of("a", text("b")));
        assertThat(messages.get(8).messageAttributes()).containsOnlyKeys("malformed_envelope");
        assertThat(reader.receiveNow(url)).isEmpty();
    }

    @Test
    void shouldDeliverWhatWasCommittedBeforeItsQueueAndNothingOfAnEarlierLife() throws Exception {
        String emit = "select pg_logical_emit_message(true, 'penstock:q:early', '%s')";
        cluster.postgres().execute(emit.formatted("first"), emit.formatted("second"));
        await().untilAsserted(
                        () -> assertThat(cluster.get(0, "/v1/alerts")).contains("queue_missing", "early (2 messages)"));

        assertThatThrownBy(() -> cluster.client().createGroup(GroupSpec.named("early")))
                .hasMessageContainingAll("Create the queue early", "AmazonSQS.CreateQueue");

        String url = queue("early");

        assertThat(QueueReader.bodies(reader.drain(url, 2))).containsExactly("first", "second");
        sqs.deleteQueue(request -> request.queueUrl(url));
        cluster.postgres().execute(emit.formatted("in between"));
        assertThat(QueueReader.bodies(reader.drain(queue("early"), 1))).containsExactly("in between");
    }

    @Test
    void shouldMissNoQueueThatAnotherSourceOfTheDatabaseServes() throws Exception {
        String emit = "select pg_logical_emit_message(true, 'penstock:q:%s', 'job')";
        String url = queue("served");
        String ordered = queue("served-in-order.fifo");
        cluster.client()
                .sources()
                .add(new Sources.NewSource(
                        "twin",
                        cluster.sourceUrl(),
                        TestCluster.PASSWORD,
                        null,
                        null,
                        TestCluster.PUBLICATION,
                        List.of(),
                        null));
        await().until(() -> cluster.client().sources().show("twin").phase().equals("ready"));
        try {
            cluster.postgres()
                    .execute(
                            emit.formatted("served"),
                            emit.formatted("served-in-order.fifo"),
                            emit.formatted("nowhere"));
            reader.drain(url, 1);
            reader.drain(ordered, 1);

            assertThat(await().until(() -> missingOnTwin(), summary -> summary.contains("nowhere")))
                    .doesNotContain("served");

            sqs.deleteQueue(request -> request.queueUrl(url));
            sqs.deleteQueue(request -> request.queueUrl(ordered));
            cluster.postgres().execute(emit.formatted("nowhere"));

            assertThat(await().until(() -> missingOnTwin(), summary -> summary.contains("nowhere (2")))
                    .doesNotContain("served");
            reader.drain(queue("nowhere"), 2);
            await().until(() -> missingOnTwin().isEmpty());
        } finally {
            cluster.deleteSource("twin");
        }
    }

    private String missingOnTwin() {
        return cluster.client().alerts().list().stream()
                .filter(alert ->
                        alert.code().equals("queue_missing") && alert.subject().equals("twin"))
                .map(alert -> alert.summary())
                .findFirst()
                .orElse("");
    }

    @Test
    void shouldNotSendToAGroupOverChanges() throws Exception {
        // A group over changes is made with the native API.
        cluster.send(0, "POST", "/v1/groups", "{\"name\":\"changes\"}");
        String url = sqs.getQueueUrl(request -> request.queueName("changes")).queueUrl();

        assertThatThrownBy(
                        () -> sqs.sendMessage(request -> request.queueUrl(url).messageBody("x")))
                .isInstanceOf(UnsupportedOperationException.class);
        sqs.sendMessage(request -> request.queueUrl(queue("own")).messageBody("not for others"));
        cluster.postgres().execute("insert into notes values (77, 'a change')");

        assertThat(QueueReader.bodies(reader.drain(url, 1)))
                .singleElement()
                .asString()
                .contains("a change");
    }

    private int respond(String method, String path, String body) throws Exception {
        return cluster.send(0, method, path, body).statusCode();
    }

    private void addCrm(String slot) throws Exception {
        String source = "{\"name\":\"crm\",\"url\":\"%s\",\"password\":\"%s\",\"slot\":\"%s\"}"
                .formatted(cluster.postgres().url(TestCluster.ROLE, "crm"), TestCluster.PASSWORD, slot);
        assertThat(respond("POST", "/v1/sources", source)).isEqualTo(201);
        await().until(() -> cluster.get(0, "/v1/sources/crm").contains("\"phase\":\"ready\"")
                && cluster.send(0, "GET", "/v1/streams/crm", "").statusCode() == 200);
    }

    @Test
    void shouldSendByWayOfAnAddedSourceAndLetThatBeginAnew() throws Exception {
        // given
        cluster.postgres().execute("create database crm");
        try (Connection crm = cluster.postgres().connect("crm");
                Statement statement = crm.createStatement()) {
            statement.execute("create table leads (id int primary key)");
            statement.execute("create publication penstock for table leads");
        }
        addCrm("penstock_crm");

        // when
        String url = sqs.createQueue(request -> request.queueName("leads").tags(Map.of("penstock:stream", "crm")))
                .queueUrl();
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("by way of crm"));

        // then
        assertThat(QueueReader.bodies(reader.drain(url, 1))).containsExactly("by way of crm");
        assertThat(cluster.get(0, "/v1/groups/leads")).contains("\"stream\":\"crm\"");
        assertThat(respond("DELETE", "/v1/streams/crm", "")).as("in use").isEqualTo(409);

        // when
        sqs.deleteQueue(request -> request.queueUrl(url));
        assertThat(respond("DELETE", "/v1/sources/crm?drop=true", "")).isEqualTo(200);
        assertThat(respond("DELETE", "/v1/streams/crm", "")).isEqualTo(204);

        // then
        await().until(() -> respond("GET", "/v1/streams/crm", "") == 404);
        addCrm("another_slot");
        assertThat(cluster.get(0, "/v1/streams/crm"))
                .as("an empty stream above the former offsets")
                .containsPattern("\"earliest\":\"[1-9]\\d{15}\"")
                .containsPattern("\"events\":0\\b");
        assertThat(respond("DELETE", "/v1/sources/crm?drop=true", "")).isEqualTo(200);
    }

    @Test
    void shouldFailRetryablyAndGoOnReceivingWhilePostgresIsDown() throws Exception {
        String url = queue("outage");
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("before"));
        cluster.postgres().stop();
        try {
            assertThatThrownBy(() ->
                            sqs.sendMessage(request -> request.queueUrl(url).messageBody("during")))
                    .isInstanceOfSatisfying(SqsException.class, failure -> {
                        assertThat(failure.statusCode()).isEqualTo(503);
                        assertThat(failure.awsErrorDetails().errorCode()).isEqualTo("ServiceUnavailable");
                        assertThat(failure.numAttempts()).isGreaterThan(1);
                    });
            assertThat(QueueReader.bodies(reader.drain(url, 1))).containsExactly("before");
        } finally {
            cluster.postgres().start();
        }
        await().ignoreExceptionsInstanceOf(SqsException.class)
                .until(() -> sqs.sendMessage(request -> request.queueUrl(url).messageBody("after"))
                                .messageId()
                                .length()
                        == 36);
        cluster.leader();
        assertThat(QueueReader.bodies(reader.drain(url, 1))).contains("after");
    }

    @Test
    void shouldKeepWhatWasSentOverAChangeOfTheLeader() throws Exception {
        String url = queue("failover");
        for (int i = 0; i < 20; i++) {
            String body = "message " + i;
            sqs.sendMessage(request -> request.queueUrl(url).messageBody(body));
        }
        int old = cluster.leader();
        useNode((old + 1) % 3);
        cluster.stop(old);
        try {
            cluster.leader();
            sqs.sendMessage(request -> request.queueUrl(url).messageBody("message 20"));
            assertThat(QueueReader.bodies(reader.drain(url, 21)))
                    .containsExactlyElementsOf(IntStream.rangeClosed(0, 20)
                            .mapToObj(i -> "message " + i)
                            .toList());
        } finally {
            cluster.startStopped();
        }
    }

    @Test
    void shouldCountTheTimeWithoutALeaderForADelay() throws Exception {
        String url = queue("outage");
        // A leader that is elected at the full feature level has recorded the clocks before it serves.
        restartAll();
        long beforeNanos = System.nanoTime();
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("later").delaySeconds(900));
        long sentNanos = System.nanoTime();
        assertThat(sqs.receiveMessage(request -> request.queueUrl(url)).messages())
                .isEmpty();

        restartAll();

        long leastMillis = (System.nanoTime() - sentNanos) / 1_000_000;
        String messages = cluster.get(cluster.leader(), "/v1/groups/outage/messages");
        long mostMillis = (System.nanoTime() - beforeNanos) / 1_000_000;
        Matcher left = Pattern.compile("\"ends_in\":\"(\\d+)(m?s)\"").matcher(messages);
        assertThat(left.find()).as(messages).isTrue();
        long passedMillis =
                900_000 - Long.parseLong(left.group(1)) * (left.group(2).equals("s") ? 1_000 : 1);
        // The time that the nodes take to tell their clocks is not counted.
        assertThat(passedMillis).isBetween(leastMillis / 2, mostMillis + 100);
    }

    private void restartAll() throws Exception {
        cluster.stopAll();
        cluster.startStopped();
        useNode(cluster.leader());
    }

    @Test
    void shouldHideDelayedMessagesUntilTheirTime() {
        String url = sqs.createQueue(request ->
                        request.queueName("delayed").attributes(Map.of(QueueAttributeName.DELAY_SECONDS, "900")))
                .queueUrl();
        long sentNanos = System.nanoTime();
        sqs.sendMessage(
                request -> request.queueUrl(url).messageBody("in three seconds").delaySeconds(3));
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("in a quarter of an hour"));
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("at once").delaySeconds(0));

        assertThat(QueueReader.bodies(reader.drain(url, 1))).containsExactly("at once");
        assertThat(sqs.getQueueAttributes(request -> request.queueUrl(url)
                                .attributeNames(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED))
                        .attributes()
                        .values())
                .containsExactly("2");
        List<Message> later = reader.drain(url, 1);
        assertThat(QueueReader.bodies(later)).containsExactly("in three seconds");
        assertThat(later.get(0).attributes()).containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1");
        assertThat(System.nanoTime() - sentNanos)
                .isGreaterThan(Duration.ofSeconds(3).toNanos());
        assertThat(reader.receiveNow(url)).isEmpty();
    }

    @Test
    void shouldBeManagedByTerraform() {
        TerraformQueue.replay(sqs);
    }

    @Test
    void shouldShowAndChangeAttributes() {
        String url = sqs.createQueue(request -> request.queueName("attributes")
                        .attributes(Map.of(
                                QueueAttributeName.VISIBILITY_TIMEOUT, "45",
                                QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "2048",
                                QueueAttributeName.MESSAGE_RETENTION_PERIOD, "86400"))
                        .tags(Map.of("team", "shop")))
                .queueUrl();
        assertThat(sqs.getQueueAttributes(request -> request.queueUrl(url).attributeNames(QueueAttributeName.ALL))
                        .attributes())
                .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "45")
                .containsEntry(QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "2048")
                .containsEntry(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "86400");
        assertThat(sqs.listQueueTags(request -> request.queueUrl(url)).tags()).isEqualTo(Map.of("team", "shop"));
        assertThatThrownBy(
                        () -> sqs.sendMessage(request -> request.queueUrl(url).messageBody("x".repeat(2_049))))
                .hasMessageContaining("Message must be shorter than 2048 bytes.");
        sqs.setQueueAttributes(
                request -> request.queueUrl(url).attributes(Map.of(QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "4096")));
        sqs.sendMessage(request -> request.queueUrl(url).messageBody("x".repeat(2_049)));
        assertThat(reader.drain(url, 1)).hasSize(1);
    }
}
