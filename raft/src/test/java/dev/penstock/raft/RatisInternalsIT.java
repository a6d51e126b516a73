package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.raft.state.SnapshotLimits;
import java.lang.reflect.Field;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.impl.AppendChain;
import org.apache.ratis.server.impl.Appenders;
import org.apache.ratis.server.impl.Resignation;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails when an update of Ratis breaks one of the classes that use its internals. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RatisInternalsIT {

    private static final SnapshotLimits NO_SNAPSHOTS = new SnapshotLimits(1 << 30, 3_600_000, 1 << 30);

    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path root) throws Exception {
        cluster = new TestCluster(root, NO_SNAPSHOTS, false).startAll();
    }

    @AfterEach
    void checkNodes() {
        cluster.awaitSameState();
        assertThat(cluster.halts).isEmpty();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "server/storage/RaftStorageMetadataFileImpl, 5104057a, RaftStorageMetadataFileImpl",
        "server/impl/ServerImplUtils$NavigableIndices, 7b8fe187, AppendChain",
        "server/leader/InstallSnapshotRequests$Iter, 7b8bedd7, SnapshotChunkBuffers",
        "grpc/util/StreamObserverWithTimeout, 08732e77, SnapshotChunkBuffers"
    })
    void shouldHaveTheClassesThatOursWereComparedWith(String theirs, String checksum, String ours) throws Exception {
        List<URL> copies =
                Collections.list(getClass().getClassLoader().getResources("org/apache/ratis/" + theirs + ".class"));
        JarURLConnection original =
                (JarURLConnection) copies.get(copies.size() - 1).openConnection();

        assertThat("%08x".formatted(original.getJarEntry().getCrc()))
                .as("Compare %s with the new %s, and then enter its checksum", ours, theirs)
                .isEqualTo(checksum);
    }

    @Test
    void shouldAppendThroughOurChain() throws Exception {
        AppendChain chain = AppendChain.of(cluster.follower().division());
        Field last = AppendChain.class.getDeclaredField("last");
        last.setAccessible(true);
        Object before = last.get(chain);

        cluster.append(CountingMachine.append(1, 1, 8));
        cluster.awaitSameState();

        assertThat(last.get(chain)).isNotSameAs(before);
    }

    @Test
    void shouldResignWithoutTheLockOfTheServer() {
        Member leader = cluster.awaitLeader();
        long term = term(leader);

        synchronized (leader.division()) {
            assertThat(CompletableFuture.supplyAsync(
                            () -> Appenders.of(leader.division()).size(), Thread::startVirtualThread))
                    .succeedsWithin(TestCluster.PATIENCE)
                    .isEqualTo(cluster.members.size() - 1);
            assertThat(CompletableFuture.runAsync(
                            () -> Resignation.submit(leader.division(), term), Thread::startVirtualThread))
                    .succeedsWithin(TestCluster.PATIENCE);
        }

        await().atMost(TestCluster.PATIENCE)
                .until(() -> cluster.leader().filter(next -> term(next) > term).isPresent());
    }

    @Test
    void shouldStillCountAFollowerAsAMemberAfterItsAppenderHasFailed() throws Exception {
        Member follower = cluster.follower();
        cluster.kill(follower);

        breakAppender(follower);

        assertThat(awaitAppender(follower).getFollower()).extracting("caughtUp").isEqualTo(true);
        cluster.startAgain(follower);
    }

    @Test
    void shouldCopyTheLogAgainIfTheAppenderOfANewNodeFails() throws Exception {
        // given: a new node that cannot catch up yet
        Member fresh = cluster.join("n4", "n4");
        cluster.kill(fresh);
        CompletableFuture<Void> added = cluster.awaitLeader()
                .node
                .replaceMember("n4", fresh.identity.peerUuid(), Objects.requireNonNull(cluster.peers.get("n4")));

        // when
        breakAppender(fresh);
        cluster.startAgain(fresh);

        // then
        assertThat(added).succeedsWithin(TestCluster.PATIENCE);
        assertThat(appenderOf(fresh)).isPresent();
    }

    /** Makes the appender fail to read the log. */
    private void breakAppender(Member follower) {
        LogAppender first = awaitAppender(follower);
        await().atMost(TestCluster.PATIENCE).until(() -> {
            first.getFollower().computeNextIndex(index -> -5);
            return appenderOf(follower).filter(first::equals).isEmpty();
        });
    }

    private LogAppender awaitAppender(Member follower) {
        return await().atMost(TestCluster.PATIENCE)
                .until(() -> appenderOf(follower), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<LogAppender> appenderOf(Member follower) {
        return cluster.leader().stream()
                .flatMap(leader -> Appenders.of(leader.division()).stream())
                .filter(appender -> appender.getFollowerId().toString().equals(follower.identity.peerId()))
                .findFirst();
    }

    private static long term(Member member) {
        return member.division().getInfo().getCurrentTerm();
    }
}
