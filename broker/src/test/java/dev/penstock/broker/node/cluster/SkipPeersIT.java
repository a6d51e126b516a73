package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.TestNode;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.skip.EntryId;
import dev.penstock.raft.skip.FailedEntries;
import dev.penstock.raft.skip.SkipReport;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nodes ask each other of skipped entries, over a real server. */
@Tag("slow")
class SkipPeersIT {

    @TempDir
    Path directory;

    private TestNode node;
    private Map<String, URI> others = Map.of();

    @BeforeEach
    void start() throws Exception {
        node = TestNode.start();
        others = Map.of("n2", node.uri());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void shouldReportWhatIsSkippedBeforeAndAfterRaftStarts() throws Exception {
        SkipPeers peers = new SkipPeers(node.peerClient, others);
        assertThat(peers.reports()).isEmpty();

        Map<String, String> status = new LinkedHashMap<>();
        try (DataDirectory data = DataDirectory.open(directory)) {
            FailedEntries failed = new FailedEntries(data, "c1");
            SkipPeers.serve(node.peerHandlers, failed, () -> CompletableFuture.completedFuture(status));
            failed.skip(new EntryId(7, 4711), false);
            failed.skip(new EntryId(5, 12), true);
            assertThat(peers.reports())
                    .isEqualTo(
                            Map.of("n2", new SkipReport(Set.of(new EntryId(7, 4711)), Set.of(new EntryId(5, 12)), -1)));

            status.put("applied", "5000");
            status.put("skipped.3", "2");
            assertThat(peers.reports())
                    .isEqualTo(Map.of(
                            "n2",
                            new SkipReport(
                                    Set.of(new EntryId(7, 4711)),
                                    Set.of(new EntryId(5, 12), new EntryId(2, 3)),
                                    5000)));
        }
    }
}
