package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.load.LogReader;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.FileTrees;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Nodes that were down for long, or lost their data. The cluster keeps little Raft log, so that they need a snapshot. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class RejoinClusterIT {
    private static final Duration CATCH_UP = Duration.ofSeconds(60);

    /** Ratis purges the log in steps of a thousand entries, which fewer rows would take long to fill. */
    private static final double ROWS_PER_SECOND_TO_PURGE = 100;

    private TestPostgres postgres;
    private ProcessCluster cluster;

    @BeforeAll
    void startCluster() throws Exception {
        cluster = ProcessCluster.start(
                "storage:",
                "  snapshot_bytes: 1MiB",
                "  snapshot_interval: 2s",
                "  preserve_log_bytes: 1MiB",
                "  min_free: 16MiB");
        postgres = cluster.postgres();
    }

    @AfterAll
    void stopCluster() throws Exception {
        cluster.close();
    }

    @BeforeEach
    void healthy() throws Exception {
        rig().start();
    }

    private ClusterRig rig() {
        return cluster.rig();
    }

    /** Promise 2: Each change is stored exactly once, in commit order. */
    @Test
    void shouldCatchUpAFollowerBeyondThePurgedLogBySnapshot() throws Exception {
        String follower = rig().followers().get(0);
        NodeSpec spec = rig().cluster().spec(follower);
        for (int i = 0; i < 3; i++) {
            Rows.insertLarge(cluster, 4_000);
        }
        new Trial(rig(), postgres, ROWS_PER_SECOND_TO_PURGE).run(() -> {
            rig().process(follower).stop(Duration.ofSeconds(10));
            // No follower's log ends later.
            String leader = rig().leader();
            long end = rig().node(leader).cluster().nodes().stream()
                    .filter(node -> node.id().equals(leader))
                    .mapToLong(BrokerApi.Node::appliedIndex)
                    .findFirst()
                    .orElseThrow();
            // More than a segment, 4 MiB.
            for (int i = 0; i < 2; i++) {
                Rows.insertLarge(cluster, 4_000);
            }
            Awaitility.await("the log begins behind what the follower has")
                    .atMost(CATCH_UP)
                    .until(() -> firstLogIndex(rig().leader()) > end + 1);
            rig().cluster().start(spec, List.of());
            rig().awaitReady();
        });
        assertSameLogs();
        assertThat(fetchedBytes(spec))
                .as("it got what it lacked, not what it had")
                .isLessThan(tableBytes(spec) * 7 / 10);
    }

    /** At its last start. */
    private static long fetchedBytes(NodeSpec spec) throws Exception {
        return Pattern.compile("Fetched (\\d+) bytes of the state")
                .matcher(Files.readString(spec.log()))
                .results()
                .map(found -> Long.parseLong(found.group(1)))
                .reduce((before, last) -> last)
                .orElseThrow(() -> new AssertionError("the node fetched nothing: see " + spec.log()));
    }

    private static long tableBytes(NodeSpec spec) throws Exception {
        long bytes = 0;
        try (Stream<Path> files =
                Files.list(spec.dataDirectory().resolve("machine").resolve("db"))) {
            for (Path table :
                    files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                bytes += Files.size(table);
            }
        }
        return bytes;
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. Its state differed from the others'; its log and its vote are whole. */
    @Test
    void shouldReplaceADamagedStateByThatOfAPeer() throws Exception {
        String follower = rig().followers().get(0);
        NodeSpec spec = rig().cluster().spec(follower);
        new Trial(rig(), postgres, Trial.FEW_ROWS_PER_SECOND).run(() -> {
            rig().process(follower).stop(Duration.ofSeconds(10));
            Files.writeString(
                    spec.dataDirectory().resolve("repair-needed"), "format=1\nreason=the digest differs\nindex=7\n");
            rig().cluster().start(spec, List.of());
            rig().awaitReady();
        });
        assertThat(spec.dataDirectory().resolve("repair-needed")).doesNotExist();
        assertSameLogs();
    }

    @Test
    void shouldRefuseAnEmptiedNodeAndTakeItBackByJoinUnderLoad() throws Exception {
        String follower = rig().followers().get(0);
        NodeSpec spec = rig().cluster().spec(follower);
        new Trial(rig(), postgres, Trial.FEW_ROWS_PER_SECOND).run(() -> {
            empty(spec);
            assertRefusedWithoutJoin(spec);
            rig().cluster().start(spec, List.of("--join"));
            rig().awaitReady();
        });
        assertSameLogs();
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    void shouldTakeAnEmptiedNodeBackOnAnIdleCluster() throws Exception {
        Rows.insert(cluster, 1_000);
        String follower = rig().followers().get(1);
        NodeSpec spec = rig().cluster().spec(follower);
        empty(spec);

        rig().cluster().start(spec, List.of("--join"));

        rig().awaitReady();
        assertSameLogs();
        // It counts: with another node gone there still is a quorum.
        String leader = rig().leader();
        String other = rig().followers().stream()
                .filter(id -> !id.equals(follower))
                .findFirst()
                .orElseThrow();
        rig().process(other).kill();
        Rows.insert(cluster, 100);
        assertThat(rig().leader()).isEqualTo(leader);
    }

    private void empty(NodeSpec spec) throws Exception {
        rig().process(spec.id()).kill();
        FileTrees.delete(spec.dataDirectory());
    }

    private void assertRefusedWithoutJoin(NodeSpec spec) throws Exception {
        rig().cluster().start(spec, List.of());
        ManagedProcess process = rig().process(spec.id());
        assertThat(process.awaitExit(Duration.ofSeconds(30)))
                .as("it refuses to start")
                .isTrue();
        assertThat(process.exitCode()).isNotZero();
        assertThat(process.logTail()).contains("--join");
    }

    /** First index of the oldest segment of the node's Raft log. */
    private long firstLogIndex(String id) throws Exception {
        Path raft = rig().cluster().spec(id).dataDirectory().resolve("raft");
        Path current;
        try (Stream<Path> groups = Files.list(raft)) {
            current = groups.map(group -> group.resolve("current"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElseThrow();
        }
        Pattern segment = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");
        try (Stream<Path> files = Files.list(current)) {
            return files.map(path -> segment.matcher(path.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1)))
                    .min()
                    .orElse(0);
        }
    }

    /** Every node holds the whole log, the same on each; and no snapshot was taken from under a node that read it. */
    private void assertSameLogs() throws Exception {
        for (NodeSpec spec : rig().cluster().specs()) {
            assertThat(spec.log()).content().doesNotContain("Failed to Files.newInputStream");
        }
        long end = rig().logEnd();
        List<LogReader.Stretch> logs = new ArrayList<>();
        for (BrokerApi node : rig().nodes()) {
            Awaitility.await(node.url() + " catches up")
                    .atMost(CATCH_UP)
                    .until(() -> node.cluster().nodes().stream().allMatch(n -> n.logEndOffset() >= end));
            logs.add(LogReader.read(node, ClusterRig.STREAM, 0, end, change -> true));
        }
        for (LogReader.Stretch log : logs) {
            assertThat(log.firstDifference(logs.get(0))).isEmpty();
        }
    }
}
