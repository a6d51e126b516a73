package dev.penstock.broker.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.local.process.FileTrees;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of this version meets a member that introduces itself as the first release does. */
@Tag("slow")
class OldPeerIT {
    private static final String INTRODUCTION = """
            state=FORMED
            cluster=c-queues
            node=n2
            peer=00000000-0000-0001-0000-000000000002
            process=00000000-0000-0005-0000-000000000006
            """;

    private TestNode old;
    private InProcessCluster cluster;

    @BeforeEach
    void prepare() throws Exception {
        old = TestNode.start("n2", new InMemoryGroups());
        old.peerHandlers.add(
                "/internal/identity", call -> CompletableFuture.completedFuture(INTRODUCTION.getBytes(UTF_8)));
        cluster = InProcessCluster.stopped(3, TestPostgres.started(), new Schema.Notes());
        Path config = cluster.configuration(0);
        Files.writeString(
                config,
                Files.readString(config)
                        .replace(cluster.urls().get(1).getAuthority(), old.uri().getAuthority())
                        .replaceFirst("a-secret-of-[\\w-]+", TestNode.CLUSTER_SECRET));
    }

    @AfterEach
    void close() throws Exception {
        old.close();
        cluster.close();
    }

    @Test
    void shouldRefuseToStartAndSayWhatToDo() throws Exception {
        StoppedCluster.unpack(StoppedCluster.file("0ae78f2"), cluster);
        Path state = cluster.dataDirectory(0).resolve("machine/db/CURRENT");
        String manifest = Files.readString(state);

        assertThatThrownBy(() -> cluster.start(0))
                .cause()
                .isInstanceOf(StartRefused.class)
                .hasMessageContainingAll("n1 cannot run beside n2", "install 0.8.0", "stop all nodes");
        assertThat(state).as("the state, which RocksDB has not written").hasContent(manifest);
    }

    @Test
    void shouldRefuseToStartWithoutAState() throws Exception {
        StoppedCluster.unpack(StoppedCluster.file("0ae78f2"), cluster);
        FileTrees.delete(cluster.dataDirectory(0).resolve("machine"));

        assertThatThrownBy(() -> cluster.start(0)).cause().hasMessageContaining("n1 cannot run beside n2");
    }

    @Test
    void shouldStartIfItsStateIsRaisedAlready() throws Exception {
        StoppedCluster.unpack(
                StoppedCluster.file(ReleasedDirectoriesIT.commits().get(0)), cluster);

        cluster.start(0);

        assertThat(cluster.send(0, "GET", "/health/live", "").statusCode()).isEqualTo(200);
    }
}
