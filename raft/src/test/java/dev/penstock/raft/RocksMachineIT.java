package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.state.LogTailRecovery;
import dev.penstock.raft.state.SnapshotLimits;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real machine on the real store under real Raft. */
@Order(2)
@Tag("slow")
class RocksMachineIT {
    private static final int KIB = 1 << 10;
    private static final SnapshotLimits SMALL = new SnapshotLimits(4L * KIB * KIB, 60_000, 8L * KIB * KIB);

    @TempDir
    Path root;

    private static StreamState stream(Member member) {
        try (MachineView view = member.node.openView()) {
            return view.streams().get(0);
        }
    }

    private static void awaitSameLog(TestCluster cluster, SourceLoad load) {
        cluster.awaitSameState();
        HashSet<StreamState> logs = new HashSet<>();
        cluster.members.values().forEach(member -> logs.add(stream(member)));
        assertThat(logs).hasSize(1);
        assertThat(logs.iterator().next().end()).isEqualTo(load.appended);
        assertThat(cluster.halts).isEmpty();
    }

    /** The leader's thread that sends to the follower; Ratis starts another one in its place. */
    private static void failAppender(Member follower) {
        String point = GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST;
        AtomicBoolean failed = new AtomicBoolean();
        CodeInjectionForTesting.put(point, (local, remote, arguments) -> {
            boolean toFollower = arguments[0] instanceof AppendEntriesRequestProto append
                    && append.getServerRequest().getReplyId().toStringUtf8().equals(follower.identity.peerId());
            if (toFollower && failed.compareAndSet(false, true)) {
                throw new IllegalStateException("an appender fails, for a test");
            }
            return false;
        });
        try {
            await().atMost(TestCluster.PATIENCE).untilTrue(failed);
        } finally {
            CodeInjectionForTesting.remove(point);
        }
    }

    @Test
    void shouldStoreEachBatchOnceAcrossKillsOfTheLeaderAndARestartOfAll() throws Exception {
        try (TestCluster cluster = new TestCluster(root, SMALL, true).startAll()) {
            // given
            SourceLoad load = SourceLoad.open(cluster, "main");
            // when
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < 40; i++) {
                    load.append(cluster, 128 * KIB);
                }
                Member leader = cluster.awaitLeader();
                cluster.kill(leader);
                for (int i = 0; i < 10; i++) {
                    load.append(cluster, 128 * KIB);
                }
                cluster.start(leader.nodeId);
            }
            awaitSameLog(cluster, load);
            for (Member member : List.copyOf(cluster.members.values())) {
                cluster.kill(member);
            }
            cluster.startAll();
            load.append(cluster, KIB);
            // then
            awaitSameLog(cluster, load);
        }
    }

    @Test
    void shouldInstallASnapshotIntoALaggingAndIntoAnEmptiedNode() throws Exception {
        try (TestCluster cluster = new TestCluster(root, SMALL, true).startAll()) {
            // given: the log is purged past the end of a follower that is down
            SourceLoad load = SourceLoad.open(cluster, "main");
            load.append(cluster, KIB);
            Member follower = cluster.follower();
            cluster.kill(follower);
            Member leader = cluster.awaitLeader();
            Path current = leader.directory
                    .raft()
                    .resolve(NodeIdentity.groupId("c1").toString())
                    .resolve("current");
            await().atMost(TestCluster.PATIENCE).until(() -> {
                load.append(cluster, 1024 * KIB);
                return LogTailRecovery.firstIndex(current) > 5;
            });
            // when
            Member back = cluster.start(follower.nodeId);
            // then
            awaitSameLog(cluster, load);

            // and it gets none when the thread that sends to it fails, since it has all
            int parts = TestCluster.snapshotParts(back.identity);
            failAppender(back);
            load.append(cluster, KIB);
            awaitSameLog(cluster, load);
            assertThat(TestCluster.snapshotParts(back.identity)).isEqualTo(parts);

            // when: the same node loses its disk
            cluster.kill(back);
            Member joined = cluster.join(back.nodeId, back.nodeId + "-new");
            cluster.awaitLeader()
                    .node
                    .replaceMember(
                            joined.nodeId,
                            joined.identity.peerUuid(),
                            Objects.requireNonNull(cluster.peers.get(joined.nodeId)))
                    .get(60, TimeUnit.SECONDS);
            // then
            awaitSameLog(cluster, load);
        }
    }

    @Test
    void shouldCompareEqualAtMarks() throws Exception {
        try (TestCluster cluster = new TestCluster(root, SMALL, true).startAll()) {
            // given
            SourceLoad load = SourceLoad.open(cluster, "main");
            load.append(cluster, KIB);
            // when
            Member leader = cluster.awaitLeader();
            Reply reply = leader.node
                    .submitter()
                    .submit(List.of(new Command.Mark()))
                    .get(40, TimeUnit.SECONDS)
                    .replies()
                    .get(0);
            cluster.awaitSameState();
            // then
            Map<String, List<StateMark>> marks = new HashMap<>();
            cluster.members.forEach((id, member) -> marks.put(id, member.node.marks()));
            assertThat(reply).isInstanceOf(Reply.Marked.class);
            assertThat(marks.values()).allSatisfy(list -> assertThat(list).isNotEmpty());
            assertThat(DigestWatch.compare(marks)).isInstanceOf(DigestWatch.Verdict.Agreed.class);
        }
    }
}
