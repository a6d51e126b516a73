package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.load.LogReader;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.FileTrees;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Nodes that were down for long, or lost their data. The cluster keeps little Raft log, so that they need a snapshot. A node runs as a
 * process only where a test needs its own log or its command line.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Order(3)
class RejoinClusterIT {
    /** Ratis purges the log in steps of a thousand entries, which fewer rows would take long to fill. */
    private static final double ROWS_PER_SECOND_TO_PURGE = 100;

    private final List<ManagedProcess> processes = new ArrayList<>();
    private InProcessCluster cluster;
    private List<BrokerApi> nodes;
    private CapturedLog aboutFiles;

    @BeforeAll
    void startCluster() throws Exception {
        cluster = InProcessCluster.own(
                3,
                TestPostgres.started(),
                new SampleTables(),
                "storage: { snapshot_bytes: 1MiB, snapshot_interval: 2s, preserve_log_bytes: 1MiB, min_free: 16MiB }");
        nodes = TrialNodes.of(cluster).apis();
        String directory = directory().toString();
        aboutFiles = CapturedLog.of(
                event -> String.valueOf(event.getFormattedMessage()).contains(directory));
    }

    @AfterAll
    void stopCluster() throws Exception {
        aboutFiles.close();
        cluster.close();
    }

    @BeforeEach
    void healthy() {
        cluster.startStopped();
        cluster.awaitReady();
    }

    @AfterEach
    void stopProcesses() throws InterruptedException {
        for (ManagedProcess process : processes) {
            process.kill();
        }
        processes.clear();
    }

    private Path directory() {
        return cluster.configuration(0).resolveSibling("");
    }

    private ManagedProcess startProcess(int node, String... options) throws IOException {
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.addAll(List.of("start", "--config", cluster.configuration(node).toString()));
        command.addAll(List.of(options));
        ManagedProcess process = ManagedProcess.start(
                "n" + (node + 1), command, directory(), Files.createTempFile(directory(), "node-", ".log"));
        processes.add(process);
        Awaitility.await("the readiness of the process")
                .atMost(TestCluster.TIMEOUT)
                .failFast(
                        () -> assertThat(process.isAlive()).as(process::logTail).isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> cluster.send(node, "GET", "/health/ready", "").statusCode() == 200);
        return process;
    }

    /** Promise 2: Each change is stored exactly once, in commit order. */
    @Test
    void shouldCatchUpAFollowerBeyondThePurgedLogBySnapshot() throws Exception {
        int follower = cluster.follower();
        for (int i = 0; i < 3; i++) {
            Rows.insertLarge(cluster, 4_000);
        }
        new Trial(cluster, ROWS_PER_SECOND_TO_PURGE).run(() -> {
            cluster.stop(follower);
            // No follower's log ends later.
            long end = appliedIndex(cluster.leader());
            // More than a segment, 4 MiB.
            for (int i = 0; i < 2; i++) {
                Rows.insertLarge(cluster, 4_000);
            }
            Awaitility.await("the log begins behind what the follower has")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> firstLogIndex(cluster.leader()) > end + 1);
            startProcess(follower);
        });
        assertSameLogs();
        assertThat(fetchedBytes(processes.getFirst()))
                .as("it got what it lacked, not what it had")
                .isLessThan(tableBytes(follower) * 7 / 10);
    }

    private long appliedIndex(int node) throws Exception {
        return nodes.get(node).cluster().nodes().stream()
                .filter(member -> member.id().equals("n" + (node + 1)))
                .mapToLong(BrokerApi.Node::appliedIndex)
                .findFirst()
                .orElseThrow();
    }

    private static long fetchedBytes(ManagedProcess node) throws Exception {
        return Pattern.compile("Fetched (\\d+) bytes of the state")
                .matcher(Files.readString(node.log()))
                .results()
                .map(found -> Long.parseLong(found.group(1)))
                .reduce((before, last) -> last)
                .orElseThrow(() -> new AssertionError("the node fetched nothing: " + node.logTail()));
    }

    private long tableBytes(int node) throws Exception {
        long bytes = 0;
        try (Stream<Path> files =
                Files.list(cluster.dataDirectory(node).resolve("machine").resolve("db"))) {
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
        int follower = cluster.follower();
        Path mark = cluster.dataDirectory(follower).resolve("repair-needed");
        new Trial(cluster, Trial.FEW_ROWS_PER_SECOND).run(() -> {
            cluster.stop(follower);
            Files.writeString(mark, "format=1\nreason=the digest differs\nindex=7\n");
            cluster.start(follower);
            cluster.awaitReady();
        });
        assertThat(mark).doesNotExist();
        assertSameLogs();
    }

    @Test
    void shouldRefuseAnEmptiedNodeAndTakeItBackByJoinUnderLoad() throws Exception {
        int follower = cluster.follower();
        new Trial(cluster, Trial.FEW_ROWS_PER_SECOND).run(() -> {
            empty(follower);
            assertThatThrownBy(() -> cluster.start(follower))
                    .cause()
                    .isInstanceOf(StartRefused.class)
                    .hasMessageContaining("--join");
            startProcess(follower, "--join");
        });
        assertSameLogs();
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    void shouldTakeAnEmptiedNodeBackOnAnIdleCluster() throws Exception {
        Rows.insert(cluster, 1_000);
        int follower = cluster.follower();

        cluster.rejoinEmpty(follower);

        cluster.awaitReady();
        assertSameLogs();
        // It counts: with another node gone there still is a quorum.
        int leader = cluster.leader();
        cluster.crash(IntStream.range(0, nodes.size())
                .filter(node -> node != leader && node != follower)
                .findFirst()
                .orElseThrow());
        Rows.insert(cluster, 100);
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    private void empty(int node) throws Exception {
        cluster.crash(node);
        FileTrees.delete(cluster.dataDirectory(node));
    }

    /** First index of the oldest segment of the node's Raft log. */
    private long firstLogIndex(int node) throws Exception {
        Path raft = cluster.dataDirectory(node).resolve("raft");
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
        String missingFile = "Failed to Files.newInputStream";
        assertThat(aboutFiles.text()).doesNotContain(missingFile);
        for (ManagedProcess process : processes) {
            assertThat(process.log()).content().doesNotContain(missingFile);
        }
        long end = cluster.logEnd();
        List<LogReader.Stretch> logs = new ArrayList<>();
        for (BrokerApi node : nodes) {
            Awaitility.await(node.url() + " catches up")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> node.cluster().nodes().stream().allMatch(n -> n.logEndOffset() >= end));
            logs.add(LogReader.read(node, cluster.stream(), 0, end, change -> true));
        }
        for (LogReader.Stretch log : logs) {
            assertThat(log.firstDifference(logs.get(0))).isEmpty();
        }
    }
}
