package dev.penstock.broker.features.keys.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.features.keys.KeyService.Issued;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ApiKeyState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys on n2, which applies what n1 decided some time after it. */
class KeysOnFollowersTest {

    private final AtomicInteger asked = new AtomicInteger();
    private TestNode leader;
    private TestNode follower;

    @BeforeEach
    void start() throws IOException {
        leader = TestNode.start("n1", new InMemoryGroups());
        follower = TestNode.start("n2", new InMemoryGroups());
        leader.leader.leads("n1");
        follower.leader.follows("n1");
        follower.peers.put("n1", leader.uri());
        follower.appliedBy = node -> {
            asked.incrementAndGet();
            return CompletableFuture.completedFuture(leader.keyLog.appliedIndex());
        };
        follower.keyLog.hold();
    }

    @AfterEach
    void stop() {
        follower.close();
        leader.close();
    }

    /** Adds the leader's key to the follower's log, which applies it unless the test holds it. */
    private void replicate(String id) {
        try (MachineView view = leader.keyLog.openView()) {
            ApiKeyState key = view.apiKeys().stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow();
            CompletableFuture<?> applied = follower.keyLog.submit(
                    List.of(new KeyCommand.PutKey(id, KeyCommand.PutKey.NEW, key.secret(), key.scopes(), 0)));
            assertThat(applied).isNotDone();
        }
    }

    private static String request(Issued key) {
        return RawClient.request("GET", "/v1/streams", "Bearer " + key.id() + "." + key.secret(), "");
    }

    @Test
    void shouldNotRefuseAKeyThatTheLeaderKnows() throws IOException {
        Issued key = leader.keys.create(Optional.of("new"), List.of("read")).join();
        replicate("new");
        try (RawClient client = follower.connect()) {
            client.send(request(key));
            await().until(() -> asked.get() == 1);

            follower.keyLog.stopHolding();

            assertThat(client.response().status()).isEqualTo(200);
        }
    }

    @Test
    void shouldAnswerAChangeOnceThisNodeKnowsIt() throws IOException {
        try (RawClient client = follower.connect()) {
            client.send(
                    RawClient.request("POST", "/v1/keys", TestNode.ADMIN, "{\"id\":\"new\",\"scopes\":[\"read\"]}"));
            await().until(() -> leader.keys.list().size() == 1);
            replicate("new");
            await().during(Duration.ofMillis(50))
                    .until(() -> client.socket().getInputStream().available() == 0);

            follower.keyLog.stopHolding();

            assertThat(client.response().status()).isEqualTo(201);
        }
    }

    @Test
    void shouldRefuseWhatTheLeaderDoesNotKnow() throws IOException {
        try (RawClient client = follower.connect()) {
            assertThat(client.send(request(new Issued(1, "nobody", "nothing", List.of(), 0)))
                            .response()
                            .status())
                    .isEqualTo(401);
            assertThat(client.sqs("ListQueues", "Bearer ADMIN.wrong", "{}").status())
                    .isEqualTo(403);
        }
        assertThat(asked.get()).isPositive();
    }

    @Test
    void shouldAskTheLeaderAgainForWhoComesLater() throws IOException {
        try (RawClient client = follower.connect()) {
            for (int i = 1; i <= 3; i++) {
                client.send(request(new Issued(1, "nobody", "nothing", List.of(), 0)))
                        .response();

                assertThat(asked.get()).isEqualTo(i);
            }
        }
    }

    @Test
    void shouldAskTheLeaderOnceForAllWhoComeTogether() throws IOException {
        List<RawClient> crowd = new ArrayList<>();
        long start = System.nanoTime();
        for (int i = 0; i < 100; i++) {
            crowd.add(follower.connect().send(request(new Issued(1, "nobody" + i, "nothing", List.of(), 0))));
        }
        for (RawClient client : crowd) {
            assertThat(client.response().status()).isEqualTo(401);
            client.close();
        }

        long fiftyMillis = Duration.ofNanos(System.nanoTime() - start).toMillis() / 50;
        assertThat((long) asked.get()).isBetween(1L, fiftyMillis + 1);
    }

    @Test
    void shouldAskTheNewLeaderWhenTheOldOneIsSilent() throws IOException {
        follower.appliedBy = node -> {
            if (node.equals("n1")) {
                follower.leader.follows("n3");
                return new CompletableFuture<>();
            }
            return CompletableFuture.completedFuture(leader.keyLog.appliedIndex());
        };
        try (RawClient client = follower.connect()) {
            client.send(request(new Issued(1, "nobody", "nothing", List.of(), 0)));

            assertThat(client.response().status()).isEqualTo(401);
        }
    }

    @Test
    void shouldLeaveOpenWhatNoLeaderCanTell() throws IOException {
        follower.leader.leaderless();
        try (RawClient client = follower.connect()) {
            RawClient.RawResponse response = client.send(request(new Issued(1, "nobody", "nothing", List.of(), 0)))
                    .response();

            assertThat(response.status()).isEqualTo(503);
            assertThat(response.text()).contains("NOT_READY");
        }
    }
}
