package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.penstock.base.net.ClosedPort;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.testkit.DelayRelay;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes in one process: n1 leads, n2 forwards. */
@Tag("slow")
class LeaderForwardIT {

    private static final String RECEIVE = "/v1/groups/orders/receive";
    private static final String ACK = "/v1/groups/orders/ack";

    private TestNode leader;
    private TestNode follower;

    @BeforeEach
    void start() throws IOException {
        leader = TestNode.start("n1", new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE));
        follower = TestNode.start("n2", new InMemoryGroups());
        leader.leader.leads("n1");
        follower.leader.follows("n1");
        follower.peers.put("n1", leader.uri());
        leader.peers.put("n2", follower.uri());
    }

    @AfterEach
    void stop() {
        follower.close();
        leader.close();
    }

    @Test
    void shouldRelayTheLeadersAnswerByteForByte() throws IOException {
        leader.groups.insert(1);
        try (RawClient client = follower.connect();
                RawClient direct = leader.connect()) {
            String unhidden = "{\"visibility_timeout\":0}";
            RawClient.RawResponse received = client.call("POST", RECEIVE, TestNode.ADMIN, unhidden);
            String receipt = leader.groups.receipt("orders", 0);
            RawClient.RawResponse same = direct.call("POST", RECEIVE, TestNode.ADMIN, unhidden);

            assertThat(received.status()).isEqualTo(200);
            assertThat(received.text())
                    .isEqualTo(same.text()
                            .replace(leader.groups.receipt("orders", 0), receipt)
                            .replace("\"delivery_count\":2", "\"delivery_count\":1"));
            assertThat(received.header("penstock-log-index")).isNotEmpty();
            assertThat(received.header("content-type")).isEqualTo("application/json");
        }
        assertThat(follower.handled.get()).isZero();
        assertThat(follower.counters.forwarded()).isEqualTo(1);
    }

    /** By ids, and only to those with a key. */
    @Test
    void shouldNameTheNodeThatAnswersAndTheLeader() throws IOException {
        try (RawClient client = follower.connect();
                RawClient direct = leader.connect()) {
            for (String path : List.of("/v1/groups", "/v1/streams", "/health/live")) {
                RawClient.RawResponse forwarded = client.call("GET", path, TestNode.ADMIN, "");
                assertThat(forwarded.header("penstock-node")).as(path).isEqualTo("n2");
                assertThat(forwarded.header("penstock-leader")).as(path).isEqualTo("n1");
            }
            RawClient.RawResponse led = direct.sqs("ListQueues", TestNode.ADMIN, "{}");
            assertThat(led.header("penstock-node")).isEqualTo("n1");
            assertThat(led.header("penstock-leader")).isEqualTo("n1");
            for (String key : List.of("", "Bearer ADMIN.wrong")) {
                assertThat(client.call("GET", "/health/live", key, "").headers())
                        .doesNotContainKeys("penstock-node", "penstock-leader");
            }

            follower.leader.leaderless();
            assertThat(client.call("GET", "/v1/streams", TestNode.ADMIN, "").headers())
                    .containsKey("penstock-node")
                    .doesNotContainKey("penstock-leader");
        }
    }

    @Test
    void shouldForwardSqsWithTheHostThatTheClientUsed() throws IOException {
        try (RawClient client = follower.connect()) {
            RawClient.RawResponse answer = client.sqs("GetQueueUrl", TestNode.CONSUMER, "{\"QueueName\":\"orders\"}");

            assertThat(answer.text()).isEqualTo("{\"QueueUrl\":\"http://node:7800/000000000000/orders\"}");
        }
    }

    @Test
    void shouldRelayErrorsInTheirProtocol() throws IOException {
        try (RawClient client = follower.connect()) {
            assertThat(client.call("POST", "/v1/groups/unknown/receive", TestNode.ADMIN, "{}")
                            .text())
                    .contains("UNKNOWN_GROUP");
            assertThat(client.sqs("GetQueueUrl", TestNode.ADMIN, "{\"QueueName\":\"unknown\"}")
                            .text())
                    .contains("QueueDoesNotExist");
        }
    }

    /** Scopes with patterns go along: the leader does not know this key, and must not have to. */
    @Test
    void shouldJudgeAForwardedRequestByTheScopesThatWereFound() throws IOException {
        leader.groups.with("x", GroupConfig.Ordering.NONE);
        follower.keys.create(Optional.of("FAR"), List.of("consume:x")).join();
        String token = "Bearer FAR." + follower.keys.rotate("FAR", 0).join().secret();
        try (RawClient client = follower.connect()) {
            assertThat(client.call("POST", "/v1/groups/x/receive", token, "{}").status())
                    .isEqualTo(200);
            assertThat(client.call("POST", RECEIVE, token, "{}").status()).isEqualTo(403);
            assertThat(client.call("GET", "/v1/groups", token, "").text())
                    .contains("\"name\":\"x\"")
                    .doesNotContain("orders");
            assertThat(client.sqs("ListQueues", token, "{}").text())
                    .isEqualTo("{\"QueueUrls\":[\"http://node:7800/000000000000/x\"]}");
            assertThat(client.sqs("GetQueueUrl", token, "{\"QueueName\":\"orders\"}")
                            .status())
                    .isEqualTo(403);
        }
    }

    /** A follower may lag behind a response that the client had, but is all there is without a leader. */
    @Test
    void shouldReadSourcesWhereTheyAreNewest() throws IOException {
        leader.stored
                .submit(List.of(new Command.SourceIntent("new", "shop", "slot", "publication")))
                .join();
        try (RawClient client = follower.connect()) {
            assertThat(client.call("GET", "/v1/sources/new", TestNode.ADMIN, "").status())
                    .isEqualTo(200);

            follower.leader.leaderless();
            assertThat(client.call("GET", "/v1/sources/new", TestNode.ADMIN, "").text())
                    .contains("may be behind");
            assertThat(client.call("GET", "/v1/sources", TestNode.ADMIN, "").status())
                    .isEqualTo(200);
        }
    }

    @Test
    void shouldCheckTheKeyBeforeForwarding() throws IOException {
        try (RawClient client = follower.connect()) {
            assertThat(client.call("POST", RECEIVE, "Bearer ADMIN.wrong", "{}").status())
                    .isEqualTo(401);
        }
        assertThat(follower.counters.forwarded()).isZero();
    }

    @Test
    void shouldCancelAtTheLeaderWhenTheClientHangsUp() throws IOException {
        // given a long poll through the follower
        try (RawClient client = follower.connect()) {
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"60s\"}"));
            await().until(() -> leader.pending.get() == 1);
        }

        // when its client has gone and a message comes
        // The bound is shorter than the poll, which would otherwise end by itself.
        await().atMost(Duration.ofSeconds(40)).until(() -> leader.pending.get() == 0);
        leader.groups.insert(1);

        // then the messages are released
        assertThat(leader.groups.leased("orders")).isZero();
    }

    @Test
    void shouldGiveBackWhatTheFollowerGetsTooLate() throws IOException {
        // given a grant that has grown old on its way
        leader.groups.insert(1);
        leader.groups.log.hold();
        try (RawClient client = follower.connect()) {
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"visibility_timeout\":\"30s\"}"));
            await().until(() -> leader.groups.log.queuedEntries() == 1);
            leader.groups.clock.by = Duration.ofSeconds(20);
            leader.groups.log.stopHolding();
            RawClient.RawResponse answer = client.response();

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.text()).contains("ANSWER_TOO_LATE");
        }
        await().until(() -> leader.groups.state("orders").ready() == 1);
    }

    @Test
    void shouldGiveBackWhatCameTooLateOverTheNetwork() throws IOException {
        // given a response that was fresh at the leader and took 100 ms of its 50 ms to the follower
        AtomicInteger unused = new AtomicInteger();
        ForwardedResponse fresh = new ForwardedResponse.Relayed(
                Response.text(200, Response.JSON, "{}"),
                0,
                Duration.ofMillis(50).toNanos());
        leader.forwardOverride = Optional.of(call -> {
            call.onUnused(unused::incrementAndGet);
            return CompletableFuture.supplyAsync(
                    fresh::encode, CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        });
        try (RawClient client = follower.connect()) {
            assertThat(client.call("POST", RECEIVE, TestNode.ADMIN, "{}").text())
                    .contains("ANSWER_TOO_LATE");
        }

        await().until(() -> unused.get() == 1);
    }

    @Test
    void shouldGiveBackWhatItHasNoRoomFor() throws IOException {
        // given: memory when the requests are forwarded; all get responses at once
        int responseBytes = 6 << 20;
        int burst = 8;
        AtomicInteger unused = new AtomicInteger();
        byte[] answer = new ForwardedResponse.Relayed(
                        Response.of(200, Response.JSON, new byte[responseBytes]), 0, Long.MAX_VALUE)
                .encode();
        AtomicInteger asked = new AtomicInteger();
        CompletableFuture<byte[]> responses = new CompletableFuture<>();
        leader.forwardOverride = Optional.of(call -> {
            call.onUnused(unused::incrementAndGet);
            if (asked.incrementAndGet() == burst) {
                responses.complete(answer);
            }
            return responses;
        });
        follower.close();
        follower = TestNode.start("n2", new InMemoryGroups(), 1 << 20);
        follower.leader.follows("n1");
        follower.peers.put("n1", leader.uri());
        List<RawClient> clients = new ArrayList<>();
        try {
            // when: no client reads its response
            for (int i = 0; i < burst; i++) {
                RawClient client = follower.connect();
                clients.add(client);
                client.socket().setReceiveBufferSize(4_096);
                client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{}"));
            }

            // then: one for each of the two event loops, at most
            await().until(() -> unused.get() >= burst - 2);
            // The others can be given back before a kept one is written.
            await().until(() -> follower.counters.unsentResponseBytes() >= 1L << 20);
            assertThat(follower.counters.unsentResponseBytes()).isLessThanOrEqualTo(2L * responseBytes + 100);

            // and further receives are not even forwarded
            try (RawClient client = follower.connect()) {
                assertThat(client.call("POST", RECEIVE, TestNode.ADMIN, "{}").text())
                        .contains("OVERLOADED");
            }
            assertThat(asked.get()).isEqualTo(burst);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
        TestNode emptied = follower;
        await().untilAsserted(
                        () -> assertThat(emptied.counters.unsentResponseBytes()).isZero());
    }

    @Test
    void shouldWaitForALeaderWithinTheRequestsTime() throws IOException {
        // given no leader
        follower.leader.leaderless();
        try (RawClient client = follower.connect()) {
            int lookups = follower.leader.lookups();
            client.send(RawClient.request("POST", "/v1/groups/orders/ack", TestNode.ADMIN, "{\"receipts\":[\"x\"]}"));
            await().until(() -> follower.leader.lookups() > lookups);
            assertThat(leader.handled.get()).isZero();

            // when there is one again
            follower.leader.follows("n1");

            // then the request goes there
            assertThat(client.response().status()).isEqualTo(200);
        }
    }

    @Test
    void shouldAnswerHereWhenThisNodeBecomesTheLeader() throws IOException {
        follower.leader.leaderless();
        follower.groups.with("orders", GroupConfig.Ordering.NONE);
        try (RawClient client = follower.connect()) {
            int lookups = follower.leader.lookups();
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{}"));
            await().until(() -> follower.leader.lookups() > lookups);

            follower.leader.leads("n2");

            assertThat(client.response().status()).isEqualTo(200);
        }
        assertThat(follower.handled.get()).isEqualTo(1);
    }

    @Test
    void shouldSay503AtTheEndOfItsWait() throws IOException {
        follower.leader.leaderless();
        long start = System.nanoTime();
        try (RawClient client = follower.connect()) {
            RawClient.RawResponse answer = client.call("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"2s\"}");

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.header("retry-after")).isEqualTo("1");
            assertThat(answer.text()).contains("NO_LEADER");

            RawClient.RawResponse sqs =
                    client.sqs("ReceiveMessage", TestNode.ADMIN, "{\"QueueUrl\":\"orders\",\"WaitTimeSeconds\":0}");

            assertThat(sqs.status()).isEqualTo(503);
            assertThat(sqs.header("x-amzn-query-error")).isEqualTo("ServiceUnavailable;Receiver");
            assertThat(sqs.header("retry-after")).isEqualTo("1");
        }
    }

    @Test
    @Tag("faults")
    void shouldSay503SoonAfterItsWait() {
        assertTimeout(Duration.ofSeconds(6), this::shouldSay503AtTheEndOfItsWait);
    }

    @Test
    void shouldNeverForwardTwice() throws IOException {
        // given two nodes that each take the other for the leader
        leader.leader.follows("n2");
        try (RawClient client = follower.connect()) {
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"1s\"}"));
            await().until(() -> follower.counters.forwarded() >= 2);
            assertThat(leader.counters.forwarded()).isZero();

            // when one of them leads after all
            leader.leader.leads("n1");

            assertThat(client.response().status()).isEqualTo(200);
        }
    }

    /** That of a message which was just received, as JSON. */
    private static String receipts(TestNode node) {
        node.groups.insert(1);
        return "[\"" + ServedGroups.receipts(node.groups.receive("orders", 1)).get(0) + "\"]";
    }

    @Test
    void shouldTryAgainAfterAnUnknownOutcomeOnlyWhatMayBeRepeated() throws IOException {
        // given a leader that does not learn what the log decides
        String receipts = receipts(leader);
        leader.groups.log.hold();
        try (RawClient client = follower.connect()) {
            // when, then: an ack is repeated until it is decided
            client.send(RawClient.request("POST", ACK, TestNode.ADMIN, "{\"receipts\":" + receipts + "}"));
            for (int lost = 0; lost < 2; lost++) {
                await().until(() -> leader.groups.log.queuedEntries() == 1);
                leader.groups.log.drop();
            }
            await().until(() -> leader.groups.log.queuedEntries() == 1);
            leader.groups.log.release(true);
            assertThat(client.response().text()).isEqualTo("{\"results\":[{\"ok\":true}]}");
            assertThat(leader.handled.get()).isEqualTo(3);

            // and a receive with acks is not
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"acks\":" + receipts + "}"));
            await().until(() -> leader.groups.log.queuedEntries() == 1);
            leader.groups.log.drop();
            RawClient.RawResponse receive = client.response();
            assertThat(receive.status()).isEqualTo(503);
            assertThat(receive.text()).contains("OUTCOME_UNKNOWN");
            assertThat(leader.handled.get()).isEqualTo(4);
        }
    }

    @Test
    void shouldGoToTheNewLeaderWhenTheOldOneIsSilent() throws IOException {
        // given an ack on its way to a leader that does not respond
        String receipts = receipts(leader);
        leader.groups.log.hold();
        TestNode next = TestNode.start("n3", new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE));
        try (RawClient client = follower.connect();
                TestNode n3 = next) {
            n3.leader.leads("n3");
            follower.peers.put("n3", n3.uri());
            client.send(RawClient.request("POST", ACK, TestNode.ADMIN, "{\"receipts\":" + receipts + "}"));
            await().until(() -> leader.groups.log.queuedEntries() == 1);

            // when another leads
            follower.leader.follows("n3");

            // then it decides
            assertThat(client.response().status()).isEqualTo(200);
            assertThat(n3.handled.get()).isEqualTo(1);
        }
    }

    @Test
    void shouldTell503ForALongPollWhoseLeaderIsLost() throws IOException {
        try (RawClient client = follower.connect()) {
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"20s\"}"));
            await().until(() -> leader.pending.get() == 1);

            leader.close();

            RawClient.RawResponse answer = client.response();
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.text()).contains("OUTCOME_UNKNOWN");
            assertThat(answer.header("retry-after")).isEqualTo("0");
        }
    }

    private static String withField(String request, String field) {
        return request.replace("Host:", field + "\r\nHost:");
    }

    private static String longPollWithAttempt() {
        return withField(
                RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"60s\"}"), "Penstock-Attempt-Id: a");
    }

    private static String longPollOfAnSdk() {
        return withField(
                RawClient.sqsRequest(
                        "ReceiveMessage", TestNode.ADMIN, "{\"QueueUrl\":\"orders\",\"WaitTimeSeconds\":20}"),
                "amz-sdk-invocation-id: b");
    }

    @Test
    void shouldRepeatReceivesWithAnAttemptAtTheNewLeader() throws IOException {
        follower.groups.with("orders", GroupConfig.Ordering.NONE).insert(30);
        try (RawClient ours = follower.connect();
                RawClient sdk = follower.connect()) {
            ours.send(longPollWithAttempt());
            sdk.send(longPollOfAnSdk());
            await().until(() -> leader.pending.get() == 2);

            follower.leader.leads("n2");

            assertThat(ours.response().status()).isEqualTo(200);
            assertThat(sdk.response().status()).isEqualTo(200);
        }
    }

    @Test
    void shouldSendOurClientsAwayAndHoldAnSdkWhenItIsCutOff() throws IOException {
        try (RawClient ours = follower.connect();
                RawClient sdk = follower.connect()) {
            ours.send(longPollWithAttempt());
            await().until(() -> leader.pending.get() == 1);

            follower.leader.leaderless();
            sdk.send(longPollOfAnSdk());

            assertThat(ours.response().text()).contains("OUTCOME_UNKNOWN");
            assertThat(ours.send(longPollWithAttempt()).response().text()).contains("NO_LEADER");
            await().until(() -> leader.pending.get() == 0);
            leader.groups.insert(1);
            follower.leader.follows("n1");
            assertThat(sdk.response().text()).contains("ReceiptHandle");
        }
    }

    @Test
    void shouldDropOnlyThePollsWithoutAnAttemptOfASilentFollower() throws IOException {
        try (DelayRelay network = new DelayRelay(leader.port(), Duration.ZERO);
                RawClient ours = follower.connect();
                RawClient plain = follower.connect()) {
            follower.peers.put("n1", URI.create("http://127.0.0.1:" + network.port()));
            ours.send(longPollWithAttempt());
            plain.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"60s\"}"));
            await().until(() -> leader.pending.get() == 2);

            network.forgetConnections();

            await().until(() -> leader.pending.get() == 1);
        }
    }

    @Test
    void shouldTryAnotherTimeWhileTheLeaderIsNotReachable() throws IOException {
        // given an address where nobody listens
        try (ClosedPort nobody = new ClosedPort();
                RawClient client = follower.connect()) {
            follower.peers.put("n1", nobody.uri());
            client.send(RawClient.request("POST", RECEIVE, TestNode.ADMIN, "{\"wait\":\"3s\"}"));
            await().until(() -> follower.counters.forwarded() >= 10);

            follower.peers.put("n1", leader.uri());

            assertThat(client.response().status()).isEqualTo(200);
        }
    }

    @Test
    @Tag("faults")
    void shouldCountTheTimeWithoutALeaderAsPartOfTheWait() {
        assertTimeout(Duration.ofMillis(3_800), this::shouldTryAnotherTimeWhileTheLeaderIsNotReachable);
    }
}
