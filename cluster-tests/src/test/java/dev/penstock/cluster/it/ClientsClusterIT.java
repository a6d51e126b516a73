package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.Balancer;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * Clients for AWS that know nothing of Penstock drain queues of both kinds while the leader is killed: all is delivered, none
 * after its delete, each row in order, and no error reaches the application. They know one address, a balancer's.
 */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class ClientsClusterIT {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(ClientsClusterIT.class);

    private static final int ROWS = 10;
    private static final int ROUNDS = 40;
    private static final int MESSAGES = ROWS * (ROUNDS + 1);
    private static final Duration PATIENCE = TestCluster.TIMEOUT;

    /** Far longer than an election. Messages whose response was lost with its node are delivered again after it. */
    private static final Duration LEASE = Duration.ofSeconds(8);

    private final TestPostgres postgres;
    private final InProcessCluster cluster;
    private Balancer balancer;

    ClientsClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    @BeforeEach
    void startBalancer() throws Exception {
        cluster.addSource();
        balancer = Balancer.before(cluster.urls());
    }

    @AfterEach
    void stopBalancer() throws Exception {
        balancer.close();
    }

    /** The AWS SDK in its three forms, the listener of Spring Cloud AWS, and our own client. */
    @Test
    void shouldServeTheClientsForJavaOverAChangeOfTheLeader() throws Exception {
        List<DrainedQueue> queues = queues("sync", "async", "batches", "loops", SpringDrains.STANDARD);
        JavaLoops loops = new JavaLoops(cluster.urls(), cluster.token());
        SpringDrains.Queues listened = new SpringDrains.Queues(queues.get(8), queues.get(9));
        try (loops;
                SdkDrains drains = new SdkDrains(balancer.uri(), cluster);
                SqsAsyncClient client = SdkDrains.asyncClient(balancer.uri(), cluster);
                SpringDrains spring = new SpringDrains(client, listened)) {
            spring.start();
            loops.follow(cluster.stream());
            queues.subList(6, 8).forEach(loops::consume);
            queues.subList(0, 2).forEach(drains::startSync);
            queues.subList(2, 4).forEach(drains::startAsync);
            queues.subList(4, 6).forEach(drains::startBatches);
            writeAndKillTheLeader(() -> areAtWork(queues), () -> areDrained(queues));
            loops.awaitFollowed(ROWS * ROUNDS);
        }
        check(queues);
        assertThat(loops.followed())
                .allSatisfy(offsets ->
                        assertThat(offsets).hasSize(ROWS * ROUNDS).isSorted().doesNotHaveDuplicates());
    }

    /** Two clients for SQS, and ours: it reads the stream from each node, so that one stream loses its node. */
    @Test
    void shouldServeTheClientsForNodeJsOverAChangeOfTheLeader() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.SQS_CLIENTS.install();
        NpmProject.TYPESCRIPT_CLIENT.install();
        List<DrainedQueue> queues = queues("js-sdk", "js-consumer");
        Map<DrainedQueue, String> clients = new LinkedHashMap<>();
        queues.forEach(queue ->
                clients.put(queue, queue.name().contains("sdk") ? JavaScriptDrains.SDK : JavaScriptDrains.CONSUMER));
        try (JavaScriptDrains drains = new JavaScriptDrains(balancer.uri(), cluster, clients);
                TypeScriptReader reader = new TypeScriptReader(readerEnvironment())) {
            writeAndKillTheLeader(
                    () -> areAtWork(queues) && (!reader.isRunning() || hasAll(reader, ROWS)),
                    () -> areDrained(queues) && (!reader.isRunning() || hasAll(reader, ROWS * ROUNDS)));

            assertThat(drains.stop()).isZero();
            assertThat(reader.stop()).isZero();
            for (int node = 0; node < cluster.urls().size(); node++) {
                assertThat(reader.offsets("followed-" + node))
                        .hasSize(ROWS * ROUNDS)
                        .isSorted()
                        .doesNotHaveDuplicates();
            }
        }
        check(queues);
    }

    /** Reads a group of its own, and the stream. */
    private Map<String, String> readerEnvironment() {
        DrainedQueue queue = new DrainedQueue("typescript");
        PenstockClient client = cluster.client();
        client.createGroup(spec(queue));

        return Map.of(
                "PENSTOCK_URL",
                cluster.urls().stream().map(URI::toString).collect(Collectors.joining(",")),
                "PENSTOCK_TOKEN",
                cluster.token(),
                "PENSTOCK_GROUP",
                queue.group(),
                "PENSTOCK_STREAM",
                cluster.stream());
    }

    private boolean hasAll(TypeScriptReader reader, int count) throws IOException {
        for (int node = 0; node < cluster.urls().size(); node++) {
            if (reader.offsets("followed-" + node).size() < count) {
                return false;
            }
        }
        return Set.copyOf(reader.offsets("handled")).size() >= count;
    }

    /** Creates two queues for each name: a standard and a FIFO one. */
    private List<DrainedQueue> queues(String... names) {
        List<DrainedQueue> queues = new ArrayList<>();
        for (String name : names) {
            queues.add(new DrainedQueue(name));
            queues.add(new DrainedQueue(name + "-ordered.fifo"));
        }
        PenstockClient client = cluster.client();
        queues.forEach(queue -> client.createGroup(spec(queue)));
        return queues;
    }

    private GroupSpec spec(DrainedQueue queue) {
        GroupSpec spec = GroupSpec.named(queue.group())
                .on(cluster.stream())
                .visibleAfter(LEASE)
                .ofTables(List.of("public.orders"))
                .accepting("missing_old_values")
                .matching("record.note like 'round %'");
        return queue.isOrdered() ? spec.inOrder() : spec.inAnyOrder();
    }

    private static boolean areAtWork(List<DrainedQueue> queues) {
        return queues.stream().allMatch(queue -> queue.watch().settled() >= ROWS || hasFailed(queue));
    }

    private static boolean areDrained(List<DrainedQueue> queues) {
        return queues.stream().allMatch(queue -> queue.watch().settled() >= MESSAGES)
                || queues.stream().anyMatch(ClientsClusterIT::hasFailed);
    }

    private void writeAndKillTheLeader(Callable<Boolean> atWork, Callable<Boolean> drained) throws Exception {
        long begin = System.nanoTime();
        postgres.execute(
                "insert into orders (status, note) select 'ordered', 'round 0' from generate_series(1, " + ROWS + ")");
        for (int round = 1; round <= ROUNDS; round++) {
            String update = "update orders set note = 'round " + round + "'";
            if (round == ROUNDS / 2) {
                Awaitility.await("each client at work").atMost(PATIENCE).until(atWork);
                cluster.crashLeader(() -> postgres.execute(update));
            } else {
                postgres.execute(update);
            }
        }
        Awaitility.await("every message of every queue deleted")
                .atMost(PATIENCE)
                .until(drained);
        LOG.info("drained in {} ms", (System.nanoTime() - begin) / 1_000_000);
    }

    private static boolean hasFailed(DrainedQueue queue) {
        return !queue.errors().isEmpty() || !queue.watch().violations().isEmpty();
    }

    private static void check(List<DrainedQueue> queues) {
        for (DrainedQueue queue : queues) {
            LOG.info("{}: {} redelivered", queue.name(), queue.watch().redelivered());
            assertThat(queue.errors()).as("errors of %s", queue.name()).isEmpty();
            assertThat(queue.watch().violations()).as(queue.name()).isEmpty();
            assertThat(queue.watch().settled()).as(queue.name()).isEqualTo(MESSAGES);
        }
    }
}
