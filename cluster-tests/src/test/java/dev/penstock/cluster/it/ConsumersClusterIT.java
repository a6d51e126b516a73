package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.StartAt;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.BrokerApi.Message;
import dev.penstock.cluster.api.BrokerApi.Received;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.api.Event;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageRequest;

/** What consumers are promised, through every node, over a change of the leader. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class ConsumersClusterIT {
    /** Outlasts a crash and an election. */
    private static final Duration LEASE = Duration.ofSeconds(20);

    /** Repeats a receive until a node answers, as any client does while there is no leader. */
    private static Received receive(BrokerApi node, String group, int max) {
        return Awaitility.await("an answered receive")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> node.receive(group, max, Duration.ZERO), received -> true);
    }

    private static Set<Long> offsets(Received received) {
        Set<Long> offsets = new HashSet<>();
        received.messages().forEach(message -> offsets.add(message.event().offset()));
        return offsets;
    }

    /**
     * Promise 4: A message has one lease at a time.
     *
     * <p>Promise 5: Settled stays settled.
     *
     * <p>Promise 6: Unsettled comes back.
     */
    @Test
    void shouldKeepLeasesAndAcksOverAChangeOfTheLeader(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        cluster.client().createGroup(cluster.group("leases").visibleAfter(LEASE));
        cluster.client().createGroup(cluster.group("line").inOrder().visibleAfter(TestCluster.TIMEOUT));
        Rows.insert(cluster, 20);
        List<Message> first = new ArrayList<>();
        List<String> settled = new ArrayList<>();
        List<software.amazon.awssdk.services.sqs.model.Message> unheard = new ArrayList<>();
        AtomicLong leasedNanos = new AtomicLong();

        int killed = cluster.crashLeader(() -> {
            BrokerApi follower = node(cluster, cluster.follower());
            unheard.addAll(attempt(cluster, follower));
            leasedNanos.set(System.nanoTime());
            first.addAll(follower.receive("leases", 20, Duration.ofSeconds(5)).messages());
            assertThat(first).hasSize(20);
            first.subList(0, 10).forEach(message -> settled.add(message.receipt()));
            assertThat(follower.ack("leases", settled).results()).containsOnly(true);
        });

        BrokerApi survivor = node(cluster, (killed + 1) % 3);
        assertThat(unheard).hasSize(10);
        cluster.electedLeader();

        // The answer was lost, as far as the client knows: the same attempt brings the same messages by the same
        // handles.
        assertThat(attempt(cluster, survivor)).isEqualTo(unheard);
        // Exclusive: nothing comes before the leases run out, and no acked message comes at all.
        Received early = receive(survivor, "leases", 20);
        if (System.nanoTime() - leasedNanos.get() < LEASE.toNanos()) {
            assertThat(early.messages()).isEmpty();
        }
        Set<Long> again = new HashSet<>();
        Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
            again.addAll(offsets(receive(survivor, "leases", 20)));
            return again.size() >= 10;
        });
        assertThat(System.nanoTime() - leasedNanos.get()).isGreaterThanOrEqualTo(LEASE.toNanos() - 1_000_000_000);
        Set<Long> unsettled = new HashSet<>();
        first.subList(10, 20).forEach(message -> unsettled.add(message.event().offset()));
        assertThat(again).isEqualTo(unsettled);
        // The ack of an acknowledged message is ok again, also from the new leader.
        assertThat(survivor.ack("leases", settled).results()).containsOnly(true);
    }

    private static BrokerApi node(TestCluster cluster, int node) {
        return new ClientBrokerApi(cluster.uri(node, "").toString(), cluster.token());
    }

    private static List<software.amazon.awssdk.services.sqs.model.Message> attempt(
            TestCluster cluster, BrokerApi node) {
        try (SqsClient client = SdkDrains.client(URI.create(node.url()), cluster)) {
            return client.receiveMessage(request -> request.queueUrl(node.url() + "/000000000000/line.fifo")
                            .receiveRequestAttemptId("a-receive")
                            .maxNumberOfMessages(10)
                            .waitTimeSeconds(5))
                    .messages();
        }
    }

    /** Promise 5: Settled stays settled. */
    @Test
    void shouldGiveAConsumerThatReturnsAllThatItMissed(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        cluster.client()
                .createGroup(cluster.group("returning").from(StartAt.latest()).visibleAfter(LEASE));
        long from = Rows.insert(cluster, 10);
        assertThat(drain(node(cluster, 0), "returning", 10)).hasSize(10);

        // The consumer is away; the cluster is not spared a restart meanwhile.
        Rows.insert(cluster, 3_000);
        cluster.stopAll();
        cluster.startStopped();
        cluster.awaitReady();
        long end = Rows.insert(cluster, 3_000) + 3_000;

        List<Long> offsets = drain(node(cluster, 1), "returning", 6_000);
        assertThat(offsets).doesNotHaveDuplicates().hasSize(6_000);
        assertThat(offsets).allMatch(offset -> offset >= from + 10 && offset < end);
        assertThat(receive(node(cluster, 2), "returning", 10).messages()).isEmpty();
    }

    private static List<Long> drain(BrokerApi node, String group, int count) throws Exception {
        List<Long> offsets = new ArrayList<>();
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (offsets.size() < count && System.nanoTime() < deadline) {
            Received received = node.receive(group, 1_000, Duration.ofSeconds(2));
            List<String> receipts = new ArrayList<>();
            for (Message message : received.messages()) {
                offsets.add(message.event().offset());
                receipts.add(message.receipt());
            }
            if (!receipts.isEmpty()) {
                assertThat(node.ack(group, receipts).results()).containsOnly(true);
            }
        }
        return offsets;
    }

    /** Promise 8: Replay is identical. */
    @Test
    void shouldReadTheSameBytesFromEveryNodeAgainAndAgain(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        long from = Rows.insert(cluster, 2_000);
        List<byte[]> first = events(node(cluster, 0), from, 2_000);

        for (int node = 0; node < cluster.urls().size(); node++) {
            List<byte[]> again = events(node(cluster, node), from, 2_000);
            assertThat(again).hasSize(2_000);
            for (int i = 0; i < 2_000; i++) {
                assertThat(again.get(i)).isEqualTo(first.get(i));
            }
        }
    }

    private static List<byte[]> events(BrokerApi node, long from, int count) throws Exception {
        List<byte[]> events = new ArrayList<>();
        long next = from;
        while (events.size() < count) {
            BrokerApi.Page page = node.events(
                    TestCluster.STREAM, next, Math.min(1_000, count - events.size()), Duration.ofSeconds(5));
            assertThat(page.events()).isNotEmpty();
            page.events().stream().map(Event::bytes).forEach(events::add);
            next = page.next();
        }
        return events;
    }

    /**
     * The request waits at a follower, so that the hang-up has to reach the leader.
     *
     * <p>Promise 6: Unsettled comes back.
     */
    @Test
    void shouldGiveNothingToAClientThatHungUp(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        cluster.client()
                .createGroup(cluster.group("hung-up").from(StartAt.latest()).visibleAfter(Duration.ofMinutes(10)));
        URI url = cluster.uri(cluster.follower(), "");
        String body = "{\"max\":10,\"wait\":\"20s\"}";
        String request = "POST /v1/groups/hung-up/receive HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer "
                + cluster.token() + "\r\nContent-Type: application/json\r\nContent-Length: "
                + body.length() + "\r\n\r\n" + body;
        for (int i = 0; i < 5; i++) {
            try (Socket socket = new Socket(url.getHost(), url.getPort())) {
                OutputStream out = socket.getOutputStream();
                out.write(request.getBytes(StandardCharsets.US_ASCII));
                out.flush();
                // Long enough to be waiting: there is nothing to be had yet, so no answer may come.
                socket.setSoTimeout(300);
                assertThat(readNothing(socket)).isTrue();
            }
        }
        // A hang-up travels; a receive of our own behind it does not overtake it.
        assertThat(receive(node(cluster, 0), "hung-up", 10).messages()).isEmpty();

        Rows.insert(cluster, 10);

        assertThat(drain(node(cluster, 0), "hung-up", 10)).hasSize(10);
    }

    private static boolean readNothing(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketTimeoutException e) {
            return true; // still waiting: that is what is wanted
        }
    }

    /** The unmodified AWS SDK, configured with nothing but the endpoint. */
    @Test
    void shouldServeAnUnmodifiedAwsSdkFromAnyNode(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        int count = 2_000;
        cluster.client().createGroup(cluster.group("sdk").from(StartAt.latest()).visibleAfter(Duration.ofMinutes(5)));
        long from = Rows.insert(cluster, count);
        Set<String> seen = ConcurrentHashMap.newKeySet();
        List<SqsClient> clients = cluster.urls().stream()
                .map(url -> SdkDrains.client(url, cluster))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(clients.size());
        try {
            String queueUrl =
                    clients.get(0).getQueueUrl(q -> q.queueName("sdk")).queueUrl();
            long deadline = System.nanoTime() + Duration.ofMinutes(3).toNanos();
            List<Future<?>> draining = new ArrayList<>();
            for (SqsClient client : clients) {
                draining.add(threads.submit(() -> {
                    while (seen.size() < count && System.nanoTime() < deadline) {
                        receiveAndDelete(client, queueUrl, seen);
                    }
                }));
            }
            for (Future<?> each : draining) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
            clients.forEach(SqsClient::close);
        }
        assertThat(seen.size()).isEqualTo(count);
        assertThat(receive(node(cluster, 0), "sdk", 10).messages()).isEmpty();
        assertThat(cluster.logEnd()).isEqualTo(from + count);
    }

    private static void receiveAndDelete(SqsClient client, String queueUrl, Set<String> seen) {
        ReceiveMessageRequest request = ReceiveMessageRequest.builder()
                .queueUrl(queueUrl)
                .maxNumberOfMessages(10)
                .waitTimeSeconds(1)
                .build();
        List<DeleteMessageBatchRequestEntry> entries = new ArrayList<>();
        client.receiveMessage(request).messages().forEach(message -> {
            assertThat(seen.add(message.messageId())).as("each message once").isTrue();
            entries.add(DeleteMessageBatchRequestEntry.builder()
                    .id(Integer.toString(entries.size()))
                    .receiptHandle(message.receiptHandle())
                    .build());
        });
        if (!entries.isEmpty()) {
            DeleteMessageBatchResponse deleted =
                    client.deleteMessageBatch(b -> b.queueUrl(queueUrl).entries(entries));
            assertThat(deleted.failed()).isEmpty();
            assertThat(deleted.successful()).hasSize(entries.size());
        }
    }
}
