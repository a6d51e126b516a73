package dev.penstock.cluster.it;

import dev.penstock.testkit.TestCluster;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.batchmanager.SqsAsyncBatchManager;
import software.amazon.awssdk.services.sqs.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * Applications on the AWS SDK for Java v2 in its three forms, each as its documentation has it: nothing is set but endpoint,
 * region and key, and no failure is caught. A thread each.
 */
final class SdkDrains implements AutoCloseable {
    /** A receive waits this long for a leader too. The three attempts of an SDK must outlast a split vote with the tests' long timeouts. */
    static final int WAIT_SECONDS = 5;

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(20);

    private final SqsClient sync;
    private final SqsAsyncClient async;
    private final SqsAsyncBatchManager batches;
    private final AtomicBoolean stop = new AtomicBoolean();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    SdkDrains(URI endpoint, TestCluster cluster) {
        sync = client(endpoint, cluster);
        async = asyncClient(endpoint, cluster);
        batches = async.batchManager();
    }

    static SqsClient client(URI endpoint, TestCluster cluster) {
        return SqsClient.builder()
                .httpClient(UrlConnectionHttpClient.create())
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(credentials(cluster))
                .build();
    }

    static SqsAsyncClient asyncClient(URI endpoint, TestCluster cluster) {
        return SqsAsyncClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(credentials(cluster))
                .build();
    }

    private static StaticCredentialsProvider credentials(TestCluster cluster) {
        return StaticCredentialsProvider.create(AwsBasicCredentials.create(cluster.keyId(), cluster.secret()));
    }

    /** One pass of an application's loop. */
    private interface Turn {
        void take() throws Exception;
    }

    private void repeat(DrainedQueue queue, Turn turn) {
        threads.execute(() -> {
            try {
                while (!stop.get()) {
                    turn.take();
                }
            } catch (Throwable failure) {
                queue.failed(failure.toString());
            }
        });
    }

    void startSync(DrainedQueue queue) {
        String url =
                sync.getQueueUrl(request -> request.queueName(queue.name())).queueUrl();
        repeat(queue, () -> {
            List<Message> messages = sync.receiveMessage(request ->
                            request.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(WAIT_SECONDS))
                    .messages();
            if (received(queue, messages)) {
                settled(
                        queue,
                        messages,
                        sync.deleteMessageBatch(request -> request.queueUrl(url).entries(entries(messages)))
                                .failed());
            }
        });
    }

    void startAsync(DrainedQueue queue) {
        String url = async.getQueueUrl(request -> request.queueName(queue.name()))
                .join()
                .queueUrl();
        repeat(queue, () -> {
            List<Message> messages = async.receiveMessage(request ->
                            request.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(WAIT_SECONDS))
                    .join()
                    .messages();
            if (received(queue, messages)) {
                settled(
                        queue,
                        messages,
                        async.deleteMessageBatch(
                                        request -> request.queueUrl(url).entries(entries(messages)))
                                .join()
                                .failed());
            }
        });
    }

    void startBatches(DrainedQueue queue) {
        String url = async.getQueueUrl(request -> request.queueName(queue.name()))
                .join()
                .queueUrl();
        repeat(queue, () -> {
            List<Message> messages = batches.receiveMessage(request -> request.queueUrl(url))
                    .join()
                    .messages();
            if (received(queue, messages)) {
                List<CompletableFuture<?>> deletes = new ArrayList<>();
                for (Message message : messages) {
                    deletes.add(batches.deleteMessage(
                            request -> request.queueUrl(url).receiptHandle(message.receiptHandle())));
                }
                CompletableFuture.allOf(deletes.toArray(CompletableFuture[]::new))
                        .join();
                settled(queue, messages, List.of());
            }
        });
    }

    private static boolean received(DrainedQueue queue, List<Message> messages) {
        List<String> bodies = bodies(messages);
        queue.received(bodies);
        queue.deleting(bodies);
        return !messages.isEmpty();
    }

    private static void settled(DrainedQueue queue, List<Message> messages, List<BatchResultErrorEntry> failed) {
        failed.forEach(entry -> queue.failed(entry.toString()));
        queue.deleted(bodies(messages));
    }

    private static List<String> bodies(List<Message> messages) {
        return messages.stream().map(Message::body).toList();
    }

    static List<DeleteMessageBatchRequestEntry> entries(List<Message> messages) {
        List<DeleteMessageBatchRequestEntry> entries = new ArrayList<>();
        for (Message message : messages) {
            entries.add(DeleteMessageBatchRequestEntry.builder()
                    .id(Integer.toString(entries.size()))
                    .receiptHandle(message.receiptHandle())
                    .build());
        }
        return entries;
    }

    /** Stops each application after its present pass. */
    @Override
    public void close() {
        stop.set(true);
        threads.shutdown();
        try {
            if (!threads.awaitTermination(STOP_PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
        batches.close();
        async.close();
        sync.close();
    }
}
