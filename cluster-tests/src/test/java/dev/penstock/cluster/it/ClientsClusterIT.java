package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * Clients for AWS that know nothing of Penstock drain queues of both kinds while the leader is killed: all is delivered, none
 * after its delete, each row in order, and no error reaches the application. They know one address, a balancer's.
 */
@OnSharedCluster
@Tag("slow")
class ClientsClusterIT {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(ClientsClusterIT.class);

    private static final int ROWS = 10;
    private static final int ROUNDS = 40;
    private static final int MESSAGES = ROWS * (ROUNDS + 1);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final String FORWARDED = "penstock_http_forwarded_total ";

    /** Far longer than an election. Messages whose response was lost with its node are delivered again after it. */
    private static final Duration LEASE = Duration.ofSeconds(8);

    private final TestPostgres postgres;
    private final ClusterRig rig;
    private Balancer balancer;
    private CompletableFuture<Void> nodeJs = new CompletableFuture<>();

    ClientsClusterIT(TestPostgres postgres, ClusterRig rig) {
        this.postgres = postgres;
        this.rig = rig;
    }

    @BeforeAll
    void startBalancer() throws Exception {
        if (NpmProject.missing().isEmpty()) {
            nodeJs = CompletableFuture.runAsync(NpmProject.SQS_CLIENTS::installUnchecked)
                    .thenRun(NpmProject.TYPESCRIPT_CLIENT::installUnchecked);
        }
        balancer = Balancer.before(
                rig.plan().nodes().stream().map(NodeSpec::http).map(URI::create).toList());
    }

    @AfterAll
    void stopBalancer() throws Exception {
        balancer.close();
    }

    /** The AWS SDK in its three forms, the listener of Spring Cloud AWS, and our own client. */
    @Test
    void shouldServeTheClientsForJavaOverAChangeOfTheLeader() throws Exception {
        List<DrainedQueue> queues = queues("sync", "async", "batches", "loops", SpringDrains.STANDARD);
        JavaLoops loops = new JavaLoops(
                rig.plan().nodes().stream().map(NodeSpec::http).map(URI::create).toList(),
                rig.plan().key().token());
        SpringDrains.Queues listened = new SpringDrains.Queues(queues.get(8), queues.get(9));
        try (loops;
                SdkDrains drains = new SdkDrains(balancer.uri(), rig.plan().key());
                SqsAsyncClient client =
                        SdkDrains.asyncClient(balancer.uri(), rig.plan().key());
                SpringDrains spring = new SpringDrains(client, listened)) {
            spring.start();
            loops.follow(client().stream(ClusterRig.STREAM).latest());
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
        nodeJs.get();
        List<DrainedQueue> queues = queues("js-sdk", "js-consumer");
        Map<DrainedQueue, String> clients = new LinkedHashMap<>();
        queues.forEach(queue ->
                clients.put(queue, queue.name().contains("sdk") ? JavaScriptDrains.SDK : JavaScriptDrains.CONSUMER));
        try (JavaScriptDrains drains =
                        new JavaScriptDrains(balancer.uri(), rig.plan().key(), clients);
                TypeScriptReader reader = new TypeScriptReader(readerEnvironment())) {
            writeAndKillTheLeader(
                    () -> areAtWork(queues) && (!reader.isRunning() || hasAll(reader, ROWS)),
                    () -> areDrained(queues) && (!reader.isRunning() || hasAll(reader, ROWS * ROUNDS)));

            assertThat(drains.stop()).isZero();
            assertThat(reader.stop()).isZero();
            for (int node = 0; node < rig.nodes().size(); node++) {
                assertThat(reader.offsets("followed-" + node))
                        .hasSize(ROWS * ROUNDS)
                        .isSorted()
                        .doesNotHaveDuplicates();
            }
        }
        check(queues);
    }

    /** Reads a group of its own, and the stream from its end on. */
    private Map<String, String> readerEnvironment() {
        DrainedQueue queue = new DrainedQueue("typescript");
        PenstockClient client = client();
        client.createGroup(spec(queue));
        long end = Long.parseLong(client.stream(ClusterRig.STREAM).latest());
        return Map.of(
                "PENSTOCK_URL",
                rig.nodes().stream().map(node -> node.url()).collect(Collectors.joining(",")),
                "PENSTOCK_TOKEN",
                rig.plan().key().token(),
                "PENSTOCK_GROUP",
                queue.group(),
                "PENSTOCK_FROM",
                end == 0 ? "earliest" : String.valueOf(end - 1));
    }

    /** Whichever URL a client begins with, no node has to forward its requests for long. */
    @Test
    void shouldSendRequestsAboutGroupsToTheLeaderAlsoWhenItChanges() throws Exception {
        List<URI> urls = new ArrayList<>(
                rig.plan().nodes().stream().map(NodeSpec::http).map(URI::create).toList());
        List<PenstockClient> clients = new ArrayList<>();
        for (int i = 0; i < urls.size(); i++) {
            clients.add(new PenstockClient(urls, rig.plan().key().token(), ClientOptions.defaults()));
            Collections.rotate(urls, 1);
        }
        client().createGroup(GroupSpec.named("direct").on(ClusterRig.STREAM));

        awaitNothingForwarded(clients);
        rig.process(rig.leader()).kill();
        awaitNothingForwarded(clients);
    }

    private void awaitNothingForwarded(List<PenstockClient> clients) {
        Awaitility.await("receives that no node forwards")
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    double before = forwarded();
                    for (PenstockClient client : clients) {
                        client.receive("direct", ReceiveOptions.upTo(1));
                    }
                    return forwarded() == before;
                });
    }

    /** Requests that all running nodes have forwarded. */
    private double forwarded() {
        double sum = 0;
        for (NodeSpec node : rig.plan().nodes()) {
            if (rig.process(node.id()).isAlive()) {
                PenstockClient client = new PenstockClient(
                        URI.create(node.http()), rig.plan().key().token());
                sum += client.json("/metrics")
                        .lines()
                        .filter(line -> line.startsWith(FORWARDED))
                        .mapToDouble(line -> Double.parseDouble(line.substring(FORWARDED.length())))
                        .sum();
            }
        }
        return sum;
    }

    private boolean hasAll(TypeScriptReader reader, int count) throws IOException {
        for (int node = 0; node < rig.nodes().size(); node++) {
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
        PenstockClient client = client();
        queues.forEach(queue -> client.createGroup(spec(queue)));
        return queues;
    }

    private PenstockClient client() {
        return new PenstockClient(
                List.of(URI.create(rig.nodes().get(0).url())),
                rig.plan().key().token(),
                ClientOptions.defaults().withRetryFor(Duration.ofSeconds(20)));
    }

    private static GroupSpec spec(DrainedQueue queue) {
        GroupSpec spec = GroupSpec.named(queue.group())
                .on(ClusterRig.STREAM)
                .visibleAfter(LEASE)
                .ofTables(List.of("public.orders"))
                .matching("record.note like 'round %'");
        return queue.isOrdered() ? spec.inOrder() : spec;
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
                "delete from orders",
                "insert into orders (status, note) select 'ordered', 'round 0' from generate_series(1, " + ROWS + ")");
        for (int round = 1; round <= ROUNDS; round++) {
            postgres.execute("update orders set note = 'round " + round + "'");
            if (round == ROUNDS / 2) {
                Awaitility.await("each client at work").atMost(PATIENCE).until(atWork);
                rig.process(rig.leader()).kill();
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
