package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.Refused;
import dev.penstock.raft.RaftConfig.Timeouts;
import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.storage.command.Reply;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.ratis.server.impl.AppendChain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RaftNodeIT {
    private static final int MIB = 1 << 20;

    @TempDir
    Path root;

    @Test
    void shouldCommitAndApplyOnThreeNodes() throws Exception {
        // given
        try (TestCluster cluster = new TestCluster(root).startAll()) {
            Member leader = cluster.awaitLeader();
            // when
            SubmitResult result = leader.node
                    .submitter()
                    .append(CountingMachine.append(1, 42, 100))
                    .join();
            // then
            assertThat(result.replies()).containsExactly(new Reply.Appended(42, 1));
            cluster.awaitSameState();
            assertThat(cluster.members.values())
                    .allSatisfy(member -> assertThat(member.machine().counts()).containsEntry(42L, 1));
            assertThat(leader.node.status().members()).hasSize(3);
            // when: a request comes while the node stops
            leader.node.close();
            // then
            assertThatThrownBy(leader.node::status)
                    .isInstanceOf(Refused.class)
                    .hasMessageContaining("ask another node");
            assertThat(cluster.halts).isEmpty();
        }
    }

    @Test
    void shouldReportACommitToFollowersBeforeTheNextHeartbeat() throws Exception {
        try (TestCluster cluster = new TestCluster(root)) {
            // given: a heartbeat eight seconds after the last response
            cluster.startAll(new Timeouts(16_000, 32_000, 2_000, 8_000));
            cluster.awaitLeader();
            cluster.append(CountingMachine.append(1, 1, 8));
            cluster.awaitSameState();
            // when, then: by heartbeats, and by the marks that come every ten seconds, these would take over three
            // minutes
            assertTimeoutPreemptively(TestCluster.PATIENCE, () -> {
                for (long id : LongStream.rangeClosed(2, 41).toArray()) {
                    cluster.append(CountingMachine.append(1, id, 8));
                    await().pollInterval(Duration.ofMillis(5))
                            .until(() -> cluster.members.values().stream()
                                    .allMatch(
                                            member -> member.machine().counts().containsKey(id)));
                }
            });
        }
    }

    @Test
    void shouldCarryTheLargestEventAndRefuseALargerOne() throws Exception {
        // given
        try (TestCluster cluster = new TestCluster(root).startAll()) {
            Member leader = cluster.awaitLeader();
            long term = leader.node.leaderView().leadership().term();
            // when: as large as a command of any release
            SubmitResult result = leader.node
                    .submitter()
                    .append(CountingMachine.append(1, 7, 17 * MIB - 100))
                    .get(60, TimeUnit.SECONDS);
            CompletableFuture<SubmitResult> larger =
                    leader.node.submitter().append(CountingMachine.append(1, 8, 18 * MIB));
            // then
            assertThat(result.replies()).containsExactly(new Reply.Appended(7, 1));
            assertThat(larger)
                    .failsWithin(TestCluster.PATIENCE)
                    .withThrowableThat()
                    .havingCause()
                    .satisfies(e -> assertThat(((SubmitFailed) e).reason()).isEqualTo(SubmitFailed.Reason.TOO_LARGE));
            cluster.awaitSameState();
            // and nobody stepped down over it
            assertThat(cluster.awaitLeader().node.leaderView().leadership().term())
                    .isEqualTo(term);
            assertThat(cluster.halts).isEmpty();

            // and a restart reads it back
            Member follower = cluster.follower();
            cluster.kill(follower);
            cluster.start(follower.nodeId);
            cluster.append(CountingMachine.append(1, 9, 100));
            cluster.awaitSameState();
        }
    }

    @Test
    void shouldLeaveTheProcessorAloneWhileAFollowerIsGone() throws Exception {
        try (TestCluster cluster = new TestCluster(root).startAll()) {
            // given
            Member leader = cluster.awaitLeader();
            Member gone = cluster.follower();
            leader.node.submitter().append(CountingMachine.append(1, 1, 100)).join();
            // when
            long begin = System.nanoTime();
            long before = sendingNanos(leader, gone);
            cluster.kill(gone);
            await().atMost(TestCluster.PATIENCE).until(() -> System.nanoTime() - begin > 2_000_000_000L);
            // then
            double share = (double) (sendingNanos(leader, gone) - before) / (System.nanoTime() - begin);
            assertThat(share).as("share of a core").isLessThan(0.1);
        }
    }

    /** Processor time of the thread that sends to a follower. */
    private static long sendingNanos(Member leader, Member follower) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Thread sender = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(leader.identity.peerId())
                        && thread.getName().contains("->" + follower.identity.peerId()))
                .findFirst()
                .orElseThrow();
        return threads.getThreadCpuTime(sender.threadId());
    }

    /**
     * Ratis fails every append after one that failed, and does not report it: the node would never get an entry again.
     */
    @Test
    void shouldEndWhenItsAppendsFailForGood() throws Exception {
        try (TestCluster cluster = new TestCluster(root).startAll()) {
            cluster.awaitLeader();
            Member follower = cluster.follower();

            breakAppends(follower);

            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(cluster.halts)
                            .anyMatch(halt -> halt.contains("an append to the Raft log failed")));
        }
    }

    private static void breakAppends(Member follower) throws ReflectiveOperationException {
        AppendChain chain = AppendChain.of(follower.division());
        assertThat(chain.isBroken()).isFalse();
        Field last = AppendChain.class.getDeclaredField("last");
        last.setAccessible(true);
        synchronized (chain) {
            last.set(chain, CompletableFuture.failedFuture(new IllegalStateException("overtaken by a snapshot")));
        }
    }
}
