package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.it.KeyOrderWatch.Version;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/** Ordered groups as FIFO queues of an unmodified AWS SDK, through every node, over a change of the leader. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class OrderClusterIT {
    private static final int ROWS = 12;
    private static final int ROUNDS = 60;

    /** Each refused event makes its row wait for a second. */
    private static final int WEBHOOK_ROUNDS = 12;

    private final TestPostgres postgres;
    private final InProcessCluster cluster;

    OrderClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    /** Promise 7: Ordered groups deliver each key in order. Rows that the filter does not want are between them. */
    @Test
    void shouldKeepTheOrderOfEachRowOverAChangeOfTheLeader() throws Exception {
        cluster.addSource();
        createGroup();
        KeyOrderWatch watch = new KeyOrderWatch();
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(3);
        List<Future<?>> consumers = new ArrayList<>();
        try {
            for (URI node : cluster.urls()) {
                consumers.add(threads.submit(() -> consume(node, watch, stop)));
            }
            postgres.execute("insert into orders (status, note) select 'ordered', 'round 0' from generate_series(1, "
                    + ROWS + ")");
            for (int round = 1; round <= ROUNDS; round++) {
                postgres.execute("insert into orders (status, note) values ('other', 'unwanted')");
                String update = "update orders set note = 'round " + round + "' where status = 'ordered'";
                if (round == ROUNDS / 3) {
                    cluster.crashLeader(() -> postgres.execute(update));
                } else {
                    postgres.execute(update);
                }
            }
            Awaitility.await("every round of every row")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> watch.settled() == ROWS * (ROUNDS + 1)
                            || consumers.stream().anyMatch(Future::isDone));
        } finally {
            stop.set(true);
            threads.shutdown();
        }
        for (Future<?> consumer : consumers) {
            consumer.get();
        }
        assertThat(watch.violations()).isEmpty();
        assertThat(watch.settled()).isEqualTo(ROWS * (ROUNDS + 1));
    }

    /**
     * Promise 7: Ordered groups deliver each key in order. Here to an endpoint that fails for each fifth event and restarts,
     * while the leader is killed twice, and each event is accepted.
     */
    @Test
    void shouldSendEachRowInOrderToAWebhookOverAChangeOfTheLeader(@TempDir Path directory) throws Exception {
        cluster.addSource();
        KeyOrderWatch watch = new KeyOrderWatch();
        try (WebhookReceiver receiver = new WebhookReceiver(watch)) {
            GroupSpec group = cluster.group("hook")
                    .ofTables(List.of("public.orders"))
                    .accepting("missing_old_values")
                    .matching("record.note like 'round %'");
            Webhooks.Settings endpoint = new Webhooks.Settings(
                    receiver.url(), null, null, Duration.ofSeconds(1), null, null, Map.of(), null, null);
            String secret = cluster.client().webhooks().create(group, endpoint).secret();
            receiver.verifyBy(secret);
            postgres.execute(
                    "insert into orders (status, note) select 'hook', 'round 0' from generate_series(1, " + ROWS + ")");

            writeRounds(1, 2);
            awaitSettled(watch, ROWS);
            cluster.crashLeader(() -> writeRounds(3, 4));

            receiver.stop();
            writeRounds(5, 8);
            Awaitility.await("a request that finds no endpoint")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> cluster.client().webhooks().attempts("hook", null).stream()
                            .anyMatch(
                                    attempt -> String.valueOf(attempt.failure()).startsWith("cannot connect")));
            int settled = watch.settled();
            receiver.startAgain();
            awaitSettled(watch, settled + ROWS);
            cluster.crashLeader(() -> writeRounds(9, 10));
            writeRounds(11, WEBHOOK_ROUNDS);
            awaitSettled(watch, ROWS * (WEBHOOK_ROUNDS + 1));
            Awaitility.await("a 2xx for each event, and its acknowledgement")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> receiver.accepted().size() == ROWS * (WEBHOOK_ROUNDS + 1)
                            && isDone(cluster.client().group("hook")));

            assertThat(watch.violations()).isEmpty();
            assertThat(receiver.refused()).as("refused events").isNotEmpty();
            assertThat(receiver.stalled()).as("events without a response").isNotEmpty();
            assertThat(receiver.forged()).as("requests with a wrong signature").isZero();
            verifyByJavaScript(secret, receiver.requests(), directory.resolve("requests.json"));
        }
    }

    private void writeRounds(int firstRound, int lastRound) throws Exception {
        for (int round = firstRound; round <= lastRound; round++) {
            postgres.execute("update orders set note = 'round " + round + "' where status = 'hook'");
        }
    }

    private static void awaitSettled(KeyOrderWatch watch, int count) {
        Awaitility.await(count + " accepted events").atMost(TestCluster.TIMEOUT).until(() -> watch.settled() >= count);
    }

    static boolean isDone(GroupInfo group) {
        return group.backlog() + group.inFlight() + group.delayed() + group.ready() + group.parked() == 0;
    }

    private static void verifyByJavaScript(String secret, List<WebhookReceiver.Request> requests, Path file)
            throws Exception {
        if (NpmProject.missing().isEmpty()) {
            NpmProject.SQS_CLIENTS.install();
            new ObjectMapper().writeValue(file.toFile(), Map.of("secret", secret, "requests", requests));
            NpmProject.SQS_CLIENTS.run("node", "verify.mjs", file.toString());
        }
    }

    private void createGroup() {
        cluster.client()
                .createGroup(cluster.group("keyed")
                        .inOrder()
                        .visibleAfter(Duration.ofSeconds(5))
                        .ofTables(List.of("public.orders"))
                        .accepting("missing_old_values")
                        .matching("record.note like 'round %'"));
    }

    private void consume(URI node, KeyOrderWatch watch, AtomicBoolean stop) {
        try (SqsClient client = SdkDrains.client(node, cluster)) {
            String url = node + "/000000000000/keyed.fifo";
            while (!stop.get()) {
                try {
                    receiveAndDelete(client, url, watch);
                } catch (software.amazon.awssdk.core.exception.SdkException unavailable) {
                    // The node is dead, or there is no leader and the SDK's own retries are used up.
                    if (unavailable instanceof software.amazon.awssdk.services.sqs.model.SqsException answered
                            && answered.statusCode() < 500) {
                        throw unavailable;
                    }
                }
            }
        }
    }

    private static void receiveAndDelete(SqsClient client, String url, KeyOrderWatch watch) {
        List<Message> messages = client.receiveMessage(
                        request -> request.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(1))
                .messages();
        List<Version> versions = messages.stream()
                .map(message -> KeyOrderWatch.version(message.body()))
                .toList();
        watch.received(versions);
        if (messages.isEmpty()) {
            return;
        }
        List<DeleteMessageBatchRequestEntry> entries = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            watch.deleting(versions.get(i));
            entries.add(DeleteMessageBatchRequestEntry.builder()
                    .id(Integer.toString(i))
                    .receiptHandle(messages.get(i).receiptHandle())
                    .build());
        }
        try {
            client.deleteMessageBatch(request -> request.queueUrl(url).entries(entries))
                    .failed()
                    .forEach(failed -> watch.notDeleted(versions.get(Integer.parseInt(failed.id()))));
        } catch (software.amazon.awssdk.core.exception.SdkException unknown) {
            versions.forEach(watch::unsure);
            throw unknown;
        }
    }
}
