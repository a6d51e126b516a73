package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.sinks.Relay;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** A queue of moto, and a topic that leads to it. moto forgets its messages in a restart, so only the connections to it are cut. */
final class MotoQueue implements QueueDestination {

    private static final int REQUESTS_IN_FLIGHT = 16;
    private static final List<String> ENTRY_IDS =
            IntStream.range(0, 10).mapToObj(Integer::toString).toList();

    private final QueueProcess server;
    private final Relay relay;
    private final boolean usesTopic;
    private final SqsClient sqs;
    private final SnsClient sns;
    private final String url;
    private final String arn;

    MotoQueue(Path directory, boolean usesTopic, boolean isFifo) throws IOException {
        this.usesTopic = usesTopic;
        server = QueueProcess.moto(directory, FreePorts.one());
        relay = new Relay(server.port());
        sqs = client(SqsClient.builder());
        sns = client(SnsClient.builder());
        String name = isFifo ? NAME + ".fifo" : NAME;
        url = sqs.createQueue(queue ->
                        queue.queueName(name).attributesWithStrings(isFifo ? Map.of("FifoQueue", "true") : Map.of()))
                .queueUrl();
        arn = "arn:aws:sns:us-east-1:123456789012:" + name;
        if (usesTopic) {
            sns.createTopic(topic -> topic.name(name).attributes(isFifo ? Map.of("FifoTopic", "true") : Map.of()));
            sns.subscribe(queue -> queue.topicArn(arn)
                    .protocol("sqs")
                    .endpoint(arn.replace(":sns:", ":sqs:"))
                    .attributes(Map.of("RawMessageDelivery", "true")));
        }
    }

    private <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder) {
        return builder.endpointOverride(URI.create(endpoint()))
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create("KEY", "secret"))
                .httpClient(UrlConnectionHttpClient.builder()
                        .socketTimeout(Duration.ofMinutes(2))
                        .build())
                .build();
    }

    private String endpoint() {
        return "http://127.0.0.1:" + relay.port();
    }

    @Override
    public Map<String, Object> settings() {
        return Map.of(
                usesTopic ? "topic_arn" : "queue_url",
                usesTopic ? arn : url,
                "endpoint",
                endpoint(),
                "access_key_id",
                "KEY",
                "secret_access_key",
                "made-up",
                "accept",
                List.of("unordered_destination"));
    }

    @Override
    public void restart() throws IOException {
        relay.setCut(true);
        relay.setCut(false);
    }

    @Override
    public List<String> consume() {
        List<String> bodies = new ArrayList<>();
        while (true) {
            List<Message> some = sqs.receiveMessage(receive ->
                            receive.queueUrl(url).maxNumberOfMessages(10).visibilityTimeout(600))
                    .messages();
            if (some.isEmpty()) {
                return bodies;
            }
            some.forEach(message -> bodies.add(message.body()));
            sqs.deleteMessageBatch(delete -> delete.queueUrl(url)
                    .entries(some.stream()
                            .map(one -> DeleteMessageBatchRequestEntry.builder()
                                    .id(one.messageId())
                                    .receiptHandle(one.receiptHandle())
                                    .build())
                            .toList()));
        }
    }

    @Override
    public void writeBare(byte[] body, int batches, int batchSize) throws Exception {
        Callable<Object> request = usesTopic ? publishing(new String(body, UTF_8)) : sending(new String(body, UTF_8));
        ExecutorService threads = Executors.newFixedThreadPool(REQUESTS_IN_FLIGHT);
        try {
            for (Future<Object> response :
                    threads.invokeAll(Collections.nCopies(batches * batchSize / ENTRY_IDS.size(), request))) {
                response.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Callable<Object> sending(String body) {
        var attributes = attributes(value -> MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value)
                .build());
        var entries = ENTRY_IDS.stream()
                .map(id -> SendMessageBatchRequestEntry.builder()
                        .id(id)
                        .messageBody(body)
                        .messageAttributes(attributes)
                        .build())
                .toList();
        return () -> sqs.sendMessageBatch(batch -> batch.queueUrl(url).entries(entries));
    }

    private Callable<Object> publishing(String body) {
        var attributes = attributes(value -> software.amazon.awssdk.services.sns.model.MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value)
                .build());
        var entries = ENTRY_IDS.stream()
                .map(id -> PublishBatchRequestEntry.builder()
                        .id(id)
                        .message(body)
                        .messageAttributes(attributes)
                        .build())
                .toList();
        return () -> sns.publishBatch(batch -> batch.topicArn(arn).publishBatchRequestEntries(entries));
    }

    private static <T> Map<String, T> attributes(Function<String, T> toValue) {
        return HEADERS.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, header -> toValue.apply(header.getValue())));
    }

    @Override
    public long purge() {
        String count = sqs.getQueueAttributes(queue -> queue.queueUrl(url).attributeNamesWithStrings("All"))
                .attributesAsStrings()
                .get("ApproximateNumberOfMessages");
        sqs.purgeQueue(queue -> queue.queueUrl(url));
        return Long.parseLong(count);
    }

    @Override
    public void close() throws IOException {
        relay.close();
        server.close();
    }
}
