package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.raft.RaftConfig.Timeouts;
import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.state.CountingMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lost leader costs one term. */
@Tag("slow")
class LeaderLossIT {

    /** So long that a busy machine causes no election. */
    private static final Timeouts TIMEOUTS = new Timeouts(3_000, 4_000, 2_000, 8_000);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private TestCluster cluster;
    private Member leader;
    private List<Member> followers;
    private long term;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        cluster = new TestCluster(root);
        cluster.startAll(TIMEOUTS);
        cluster.append(CountingMachine.append(1, 1, 8));
        cluster.awaitSameState();
        leader = cluster.awaitLeader();
        term = termOf(leader);
        followers = cluster.members.values().stream()
                .filter(member -> !member.equals(leader))
                .toList();
    }

    @AfterEach
    void stop() {
        ended.complete(null);
        cluster.close();
    }

    @Test
    void shouldElectOneOfTwoFollowersWithTheSameLogInTheNextTerm() {
        cluster.kill(leader);

        assertThat(termOf(cluster.awaitLeader())).isEqualTo(term + 1);
    }

    @Test
    void shouldElectTheFollowerWithTheLongerLogInTheNextTerm() {
        // given: the follower that would win a tie lacks an entry
        hold(followers.getFirst(), leader);
        cluster.append(CountingMachine.append(1, 2, 8));

        // when
        cluster.kill(leader);

        // then
        assertThat(cluster.awaitLeader()).isSameAs(followers.getLast());
        assertThat(termOf(followers.getLast())).isEqualTo(term + 1);
    }

    @Test
    void shouldReplaceASilentLeaderInTheNextTermOnlyWhenAMajorityMissesIt() {
        // given: one follower has missed the leader, which changes nothing
        silence(followers.getFirst());
        await().atMost(TestCluster.PATIENCE)
                .until(() -> followers.getFirst().division().getInfo().getLeaderId() == null);
        cluster.append(CountingMachine.append(1, 2, 8));
        assertThat(followers).allMatch(follower -> termOf(follower) == term);

        // when
        silence(followers.getLast());

        // then
        await().atMost(TestCluster.PATIENCE)
                .until(() -> followers.getLast().node.leaderView().leadership().leads());
        assertThat(termOf(followers.getLast())).isEqualTo(term + 1);
    }

    private void silence(Member follower) {
        hold(follower, leader);
        hold(leader, follower);
    }

    /** The requests wait until the test ends. */
    private void hold(Member receiver, Member sender) {
        TestCluster.onArrival(receiver, arrival -> {
            if (arrival.senderPeerId().equals(sender.identity.peerId())) {
                ended.join();
            }
        });
    }

    private static long termOf(Member member) {
        return member.division().getInfo().getCurrentTerm();
    }
}
