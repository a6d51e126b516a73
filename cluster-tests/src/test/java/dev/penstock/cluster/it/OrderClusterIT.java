package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.it.KeyOrderWatch.Version;
import dev.penstock.cluster.rig.ClusterRig;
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
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/** Ordered groups as FIFO queues of an unmodified AWS SDK, through every node, over a change of the leader. */
@OnOwnCluster
@Tag("slow")
class OrderClusterIT {
    private static final int ROWS = 12;
    private static final int ROUNDS = 60;

    /** Each refused event makes its row wait for a second. */
    private static final int WEBHOOK_ROUNDS = 12;

    private final TestPostgres postgres;
    private final ClusterRig rig;

    OrderClusterIT(TestPostgres postgres, ClusterRig rig) {
        this.postgres = postgres;
        this.rig = rig;
    }

    /** Promise 7: Ordered groups deliver each key in order. Rows that the filter does not want are between them. */
    @Test
    void shouldKeepTheOrderOfEachRowOverAChangeOfTheLeader() throws Exception {
        postgres.execute("delete from orders");
        createGroup();
        KeyOrderWatch watch = new KeyOrderWatch();
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(3);
        List<Future<?>> consumers = new ArrayList<>();
        try {
            for (BrokerApi node : rig.nodes()) {
                consumers.add(threads.submit(() -> consume(node, watch, stop)));
            }
            postgres.execute("insert into orders (status, note) select 'ordered', 'round 0' from generate_series(1, "
                    + ROWS + ")");
            for (int round = 1; round <= ROUNDS; round++) {
                postgres.execute("insert into orders (status, note) values ('other', 'unwanted')");
                postgres.execute("update orders set note = 'round " + round + "' where status = 'ordered'");
                if (round == ROUNDS / 3) {
                    rig.process(rig.leader()).kill();
                }
            }
            Awaitility.await("every round of every row")
                    .atMost(Duration.ofSeconds(90))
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
        postgres.execute("delete from orders");
        KeyOrderWatch watch = new KeyOrderWatch();
        try (WebhookReceiver receiver = new WebhookReceiver(watch)) {
            GroupSpec group = GroupSpec.named("hook")
                    .on(ClusterRig.STREAM)
                    .inOrder()
                    .ofTables(List.of("public.orders"))
                    .matching("record.note like 'round %'");
            Webhooks.Settings endpoint =
                    new Webhooks.Settings(receiver.url(), null, null, Duration.ofSeconds(1), null, null, Map.of());
            String secret = client().webhooks().create(group, endpoint).secret();
            receiver.verifyBy(secret);
            postgres.execute(
                    "insert into orders (status, note) select 'hook', 'round 0' from generate_series(1, " + ROWS + ")");

            writeRounds(1, 4);
            awaitSettled(watch, ROWS);
            rig.process(rig.leader()).kill();
            rig.start();

            receiver.stop();
            writeRounds(5, 8);
            Awaitility.await("a request that finds no endpoint")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> client().webhooks().attempts("hook", null).stream()
                            .anyMatch(
                                    attempt -> String.valueOf(attempt.failure()).startsWith("cannot connect")));
            int settled = watch.settled();
            receiver.startAgain();
            awaitSettled(watch, settled + ROWS);
            rig.process(rig.leader()).kill();

            writeRounds(9, WEBHOOK_ROUNDS);
            awaitSettled(watch, ROWS * (WEBHOOK_ROUNDS + 1));
            Awaitility.await("a 2xx for each event, and its acknowledgement")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> receiver.accepted().size() == ROWS * (WEBHOOK_ROUNDS + 1)
                            && isDone(client().group("hook")));

            assertThat(watch.violations()).isEmpty();
            assertThat(receiver.refused()).as("refused events").isNotEmpty();
            assertThat(receiver.stalled()).as("events without a response").isNotEmpty();
            assertThat(receiver.forged()).as("requests with a wrong signature").isZero();
            verifyByJavaScript(secret, receiver.requests(), directory.resolve("requests.json"));
        } finally {
            client().webhooks().delete("hook");
        }
    }

    private void writeRounds(int firstRound, int lastRound) throws Exception {
        for (int round = firstRound; round <= lastRound; round++) {
            postgres.execute("update orders set note = 'round " + round + "' where status = 'hook'");
        }
    }

    private static void awaitSettled(KeyOrderWatch watch, int count) {
        Awaitility.await(count + " accepted events")
                .atMost(Duration.ofSeconds(90))
                .until(() -> watch.settled() >= count);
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

    private PenstockClient client() {
        return new PenstockClient(
                rig.nodes().stream().map(node -> URI.create(node.url())).toList(),
                rig.plan().key().token(),
                ClientOptions.defaults().withRetryFor(Duration.ofSeconds(20)));
    }

    private void createGroup() {
        client().createGroup(GroupSpec.named("keyed")
                .on(ClusterRig.STREAM)
                .inOrder()
                .visibleAfter(Duration.ofSeconds(5))
                .ofTables(List.of("public.orders"))
                .matching("record.note like 'round %'"));
    }

    private void consume(BrokerApi node, KeyOrderWatch watch, AtomicBoolean stop) {
        try (SqsClient client = sqs(node)) {
            String url = node.url() + "/000000000000/keyed.fifo";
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

    private SqsClient sqs(BrokerApi node) {
        return SqsClient.builder()
                .httpClient(UrlConnectionHttpClient.create())
                .endpointOverride(URI.create(node.url()))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        rig.plan().key().id(), rig.plan().key().secret())))
                .build();
    }
}
