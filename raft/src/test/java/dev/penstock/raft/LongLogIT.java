package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.propose.ProposerLimits;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.raft.state.LogFiles;
import dev.penstock.raft.state.LogSegments;
import dev.penstock.raft.state.LogTailRecovery;
import dev.penstock.raft.state.MachineFactory;
import dev.penstock.raft.state.SnapshotLimits;
import dev.penstock.storage.command.Command;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log of very many very small entries, on one real node. */
@Tag("slow")
class LongLogIT {
    private static final int MIB = 1 << 20;
    private static final int SEGMENTS = 8;
    private static final int ENTRIES = 5_000;

    @TempDir
    Path root;

    private final Map<String, UUID> founders = Map.of("n1", UUID.randomUUID());
    private final Queue<String> halts = new ConcurrentLinkedQueue<>();

    private RaftNode start(DataDirectory directory) throws Exception {
        String address = "127.0.0.1:" + FreePorts.one();
        RaftConfig config = new RaftConfig(
                "c1",
                "n1",
                "127.0.0.1",
                Integer.parseInt(address.substring(address.indexOf(':') + 1)),
                Map.of("n1", address),
                RaftConfig.Timeouts.defaults(),
                new SnapshotLimits(64 * MIB, 2_000, 600_000, 64 * MIB, 10_000),
                ProposerLimits.defaults());
        RaftNode node = new RaftNode(
                config,
                new NodeIdentity("c1", "n1", founders.values().iterator().next(), founders),
                directory,
                new MachineFactory(new CountingMachine.Disk(), CountingMachine.CODEC),
                new MemberPeers(List.of()),
                () -> CompletableFuture.completedFuture(true),
                new DiskGuard(() -> Long.MAX_VALUE, 0),
                (reason, cause) -> halts.add(reason + " " + cause));
        node.start();
        await().atMost(TestCluster.PATIENCE)
                .until(() -> node.leaderView().leadership().leads());
        return node;
    }

    /** Fakes so many entries since the last snapshot. Returns the last index. */
    private static long extend(Path current, long term) throws IOException {
        LogSegments.Segment open = LogSegments.list(current).get(0);
        long last = LogTailRecovery.lastIndex(current);
        Files.move(open.file(), current.resolve("log_" + open.first() + "-" + last));
        byte[] entry =
                CountingMachine.CODEC.envelope(term, 0, 0, List.of(CountingMachine.CODEC.encode(new Command.Mark())));
        for (int i = 0; i < SEGMENTS; i++) {
            long first = last + 1;
            last += ENTRIES;
            Files.write(current.resolve("log_" + first + "-" + last), LogFiles.segment(term, first, ENTRIES, entry));
        }
        return last;
    }

    @Test
    void shouldKeepFewOfManySmallEntries() throws Exception {
        try (DataDirectory directory = DataDirectory.open(root)) {
            // given
            long term;
            try (RaftNode node = start(directory)) {
                term = node.leaderView().leadership().term();
            }
            Path current = directory
                    .raft()
                    .resolve(NodeIdentity.groupId("c1").toString())
                    .resolve("current");
            long last = extend(current, term);
            // when: all of it is applied, as it would have been one by one
            try (RaftNode node = start(directory)) {
                assertThat(node.appliedIndex()).isGreaterThan(last);
                // then: 10,000 stay, in whole segments
                await().atMost(TestCluster.PATIENCE).until(() -> {
                    node.submitter().append(CountingMachine.append(1, 1, 8)).join();
                    return LogTailRecovery.firstIndex(current) > last - 10_000 - 2 * ENTRIES;
                });
                assertThat(LogTailRecovery.firstIndex(current)).isLessThan(last - 9_000);
            }
            try (RaftNode node = start(directory)) {
                assertThat(node.appliedIndex()).isGreaterThan(last);
            }
            assertThat(halts).isEmpty();
        }
    }
}
