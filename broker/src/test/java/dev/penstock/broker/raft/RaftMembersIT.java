package dev.penstock.broker.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.raft.TestCluster.Member;
import dev.penstock.broker.raft.state.SnapshotLimits;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.impl.Appenders;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class RaftMembersIT {

    private static final SnapshotLimits NO_SNAPSHOTS = new SnapshotLimits(1 << 30, 3_600_000, 1 << 30);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path root;

    @Test
    void shouldCopyTheLogAgainIfTheAppenderOfANewNodeFails() throws Exception {
        try (TestCluster cluster = new TestCluster(root, NO_SNAPSHOTS, false).startAll()) {
            // given: a new node that cannot catch up yet
            Member fresh = cluster.join("n4", "n4");
            cluster.kill(fresh);
            RaftNode leader = cluster.awaitLeader().node;
            CompletableFuture<Void> added = leader.replaceMember(
                    "n4", fresh.identity.peerUuid(), Objects.requireNonNull(cluster.peers.get("n4")));
            LogAppender first = appenderOf(leader, fresh).orElseThrow();

            // when its appender fails to read the log
            await().atMost(PATIENCE).until(() -> {
                first.getFollower().computeNextIndex(index -> -5);
                return appenderOf(leader, fresh).filter(first::equals).isEmpty();
            });
            cluster.startAgain(fresh);

            // then
            added.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(appenderOf(leader, fresh)).isPresent();
            cluster.awaitSameState();
            assertThat(cluster.halts).isEmpty();
        }
    }

    private static Optional<LogAppender> appenderOf(RaftNode leader, Member follower)
            throws ReflectiveOperationException {
        Field admin = RaftNode.class.getDeclaredField("admin");
        admin.setAccessible(true);
        return Appenders.of(((RaftAdmin) admin.get(leader)).division()).stream()
                .filter(appender -> appender.getFollowerId().toString().equals(follower.identity.peerId()))
                .findFirst();
    }
}
