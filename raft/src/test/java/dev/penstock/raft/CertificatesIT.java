package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.NodeFiles;
import dev.penstock.base.tls.TlsMode;
import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.raft.tls.RaftTls;
import dev.penstock.raft.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that know each other by their certificates, or are on the way there. */
@Tag("slow")
class CertificatesIT {
    private final Instant now = Instant.now();
    private final CertificateAuthority authority = CertificateAuthority.create("c1", now);

    @TempDir
    Path root;

    private TlsFiles files(String node, TlsMode mode) throws IOException {
        NodeFiles files = NodeFiles.in(root.resolve("files/" + node)).write(authority.issue(node, now), authority);
        return new TlsFiles(files.certificate(), files.key(), files.authorities(), mode);
    }

    private Member start(TestCluster cluster, String node, TlsMode mode) throws StartRefused, IOException {
        TlsFiles files = files(node, mode);
        return cluster.start(node, config -> config.withTls(files));
    }

    /** The first of three steps. */
    @Test
    void shouldStayTogetherWhileOnlySomeNodesHaveCertificates() throws Exception {
        try (TestCluster cluster = new TestCluster(root)) {
            start(cluster, "n1", TlsMode.ALLOW);
            start(cluster, "n2", TlsMode.ALLOW);
            cluster.start("n3");

            cluster.append(CountingMachine.append(1, 1, 100));

            cluster.awaitSameState();
            assertThat(member(cluster, "n3").machine().counts()).containsOnlyKeys(1L);
        }
    }

    /** The other two steps, each with a node that is a step ahead. */
    @Test
    void shouldStayTogetherWhileNodesAreAStepApart() throws Exception {
        try (TestCluster cluster = new TestCluster(root)) {
            // given
            start(cluster, "n1", TlsMode.ALLOW);
            start(cluster, "n2", TlsMode.PREFER);
            start(cluster, "n3", TlsMode.PREFER);
            cluster.append(CountingMachine.append(1, 1, 100));
            cluster.awaitSameState();

            // when
            AtomicBoolean enough = new AtomicBoolean();
            AtomicInteger appended = new AtomicInteger(1);
            Thread load = new Thread(() -> {
                while (!enough.get()) {
                    cluster.append(CountingMachine.append(1, appended.incrementAndGet(), 100));
                }
            });
            load.start();
            cluster.stop(member(cluster, "n1"));
            start(cluster, "n1", TlsMode.REQUIRE);
            enough.set(true);
            load.join();

            // then
            cluster.awaitSameState();
            assertThat(member(cluster, "n1").machine().counts()).hasSize(appended.get());
            assertThat(cluster.halts).isEmpty();
            assertThatANodeSpeaksForItselfAlone(cluster);
        }
    }

    /** A node with the key of n2, and everything else that a member has. */
    private void assertThatANodeSpeaksForItselfAlone(TestCluster cluster) throws IOException {
        String address = cluster.peers.get("n1");
        try (RaftTls tls = RaftTls.open(files("n2", TlsMode.REQUIRE), cluster.peers)) {
            ManagedChannel channel = NettyChannelBuilder.forTarget(address)
                    .sslContext(tls.connecting().orElseThrow())
                    .build();
            try {
                assertThatThrownBy(() -> RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                                .requestVote(vote(cluster, "n3")))
                        .isInstanceOf(StatusRuntimeException.class)
                        .hasMessageContaining("PERMISSION_DENIED: a request of n3 came with a certificate for [n2]");
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static RequestVoteRequestProto vote(TestCluster cluster, String from) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(id(cluster, from))
                        .setReplyId(id(cluster, "n1")))
                .build();
    }

    private static Member member(TestCluster cluster, String node) {
        return Objects.requireNonNull(cluster.members.get(node));
    }

    private static ByteString id(TestCluster cluster, String node) {
        return ByteString.copyFromUtf8(member(cluster, node).identity.peerId());
    }
}
