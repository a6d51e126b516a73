package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.StartAt;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.check.Delivery;
import dev.penstock.cluster.check.Settlement;
import dev.penstock.cluster.load.Consumer;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.Ledger;
import dev.penstock.cluster.load.LogReader;
import dev.penstock.cluster.load.Workload;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loses all nodes under load, and restores a backup on other ports. */
@Tag("slow")
class BackupClusterIT extends OnBackedUpCluster {

    private static final String GROUP = "workers";

    private final Ledger ledger = new Ledger(true);
    private final Map<Consumer, Thread> consumers = new HashMap<>();
    private Workload workload;

    private void start(String... settings) throws Exception {
        startCluster(settings);
        workload = new Workload(postgres.jdbcUrl(), ledger, 200, 1);
    }

    @AfterEach
    void stop() throws Exception {
        stopConsumers();
        if (workload != null) {
            workload.close();
        }
    }

    @Test
    void shouldLoseNoChangeWithNoGapWhenAllNodesAreLost() throws Exception {
        // given
        start("backup: { target: '" + target() + "', no_gap: true }");
        client().createGroup(cluster.group(GROUP).from(StartAt.earliest()).visibleAfter(Trial.VISIBILITY));
        OracleSlot oracle = OracleSlot.create(postgres, "oracle");
        workload.start();
        ConsumerRecord before = consume();
        await().atMost(TIMEOUT).until(() -> before.settlements().size() > 500 && isCovered());
        Set<Long> acknowledged = settled(before);
        String slot = slotPosition();
        penstock("backup", "create", target());
        Set<Long> maybeAcknowledged = delivered(before);
        client().members().transferLeader("n" + (cluster.follower() + 1));
        await("the new leader confirms the backup")
                .atMost(TIMEOUT)
                .until(() -> !slotPosition().equals(slot));
        long end = awaitMoreEvents();
        LogReader.Stretch old = read(nodes().get(0), end);

        // when
        loseAllAndRestore(3);
        cluster.awaitReady();
        cluster.leader();
        ConsumerRecord after = consume();
        workload.stop(TIMEOUT);
        cluster.awaitLogEnd(ledger.committedChanges());

        // then
        LogReader.Stretch log = read(nodes().get(0), cluster.logEnd());
        TrialCheck check = new TrialCheck(log, ledger.transactions());
        check.compareWithPostgres(oracle.take());
        for (BrokerApi node : nodes()) {
            check.compareWithNode(node.url(), read(node, cluster.logEnd()));
            assertThat(read(node, end).firstDifference(old)).isEmpty();
        }
        assertThat(check.violations()).isEmpty();
        List<Long> due = LongStream.range(0, cluster.logEnd())
                .boxed()
                .filter(offset -> !maybeAcknowledged.contains(offset))
                .toList();
        await().atMost(TIMEOUT).until(() -> settled(after).containsAll(due));
        assertThat(delivered(after)).doesNotContainAnyElementsOf(acknowledged);
        replaceTheLeader();
    }

    /** The Raft log of a restored cluster does not begin at 0, so a new node needs a snapshot. */
    private void replaceTheLeader() throws Exception {
        int lost = cluster.leader();
        LogReader.Stretch log = read(nodes().get(lost), cluster.logEnd());
        cluster.rejoinEmpty(lost);
        cluster.awaitReady();
        cluster.leader();
        assertThat(read(nodes().get(lost), cluster.logEnd()).firstDifference(log))
                .isEmpty();
    }

    @Test
    void shouldRecordAGapOnASingleNodeAndResync() throws Exception {
        // given
        start();
        workload.start();
        long end = awaitMoreEvents();
        LogReader.Stretch old = read(nodes().get(0), end);
        penstock("backup", "create", target());
        awaitMoreEvents();

        // when
        loseAllAndRestore(1);

        // then
        awaitAlerts(alerts -> alerts.contains("slot_advanced") && alerts.contains("sources resync main"));
        assertThat(read(nodes().get(0), end).firstDifference(old)).isEmpty();
        assertThat(client().json("/v1/streams/main/events?offset=" + (cluster.logEnd() - 1)))
                .contains("\"action\":\"gap\"");
        penstock("sources", "resync", "main", "--yes", "--accept", "shared_backfill");
        cluster.crash(0);
        cluster.startStopped();
        awaitMoreEvents();
    }

    @Test
    void shouldLetPostgresStopAndBoundTheHeldWalWhileBackupsFail() throws Exception {
        // given
        start("backup: { target: '" + target() + "', no_gap: true, interval: 5s, max_wal: 16MiB }");
        await().atMost(TIMEOUT).until(this::isCovered);
        Path locks = Path.of(target(), "locks");
        await("no backup runs")
                .atMost(TIMEOUT)
                .until(() -> locks.toFile().delete() && locks.toFile().createNewFile());
        awaitAlerts(alerts -> alerts.contains("backup_failed"));
        String held = slotPosition();
        postgres.query("select pg_logical_emit_message(true, 'app', 'held')");
        cluster.awaitLogEnd(1);
        assertThat(slotPosition()).isEqualTo(held);

        // when
        postgres.stop();
        assertThat(postgres.log())
                .content()
                .contains("fast shutdown")
                .doesNotContain("immediate shutdown", "replication timeout");
        postgres.start();
        postgres.execute("create table unpublished as select repeat('x', 1000) from generate_series(1, 10000)");

        // then
        awaitAlerts(alerts -> alerts.contains("backup_gap"));
        assertThat(slotPosition()).isNotEqualTo(held);
        Files.delete(locks);
        awaitAlerts(alerts -> !alerts.contains("backup_"));
        assertThat(penstock("backup", "status")).contains("no gap");
        assertThat(cluster.logEnd()).isEqualTo(1);
    }

    private void loseAllAndRestore(int nodes) throws Exception {
        cluster.loseAll();
        stopConsumers();
        restore(nodes);
        client().sources().takeSlot(TestCluster.STREAM);
    }

    private long awaitMoreEvents() throws InterruptedException {
        long end = cluster.logEnd() + 500;
        cluster.awaitLogEnd(end);
        return end;
    }

    private List<BrokerApi> nodes() {
        return cluster.urls().stream()
                .<BrokerApi>map(url -> new ClientBrokerApi(url.toString(), cluster.token()))
                .toList();
    }

    private LogReader.Stretch read(BrokerApi node, long end) throws Exception {
        return LogReader.read(node, TestCluster.STREAM, 0, end, workload::owns);
    }

    private ConsumerRecord consume() {
        ConsumerRecord record = new ConsumerRecord(true);
        List<BrokerApi> nodes = nodes();
        for (int node = 0; node < 2; node++) {
            Consumer consumer =
                    new Consumer(() -> nodes, node, GROUP, 100, Duration.ofSeconds(1), new Ledger(false), record);
            consumers.put(consumer, new Thread(consumer, "backup-consumer-" + node));
            consumers.get(consumer).start();
        }
        return record;
    }

    private void stopConsumers() throws InterruptedException {
        consumers.keySet().forEach(Consumer::stop);
        for (Thread thread : consumers.values()) {
            thread.join(TIMEOUT.toMillis());
        }
    }

    private static Set<Long> settled(ConsumerRecord record) {
        return record.settlements().stream().map(Settlement::offset).collect(Collectors.toSet());
    }

    private static Set<Long> delivered(ConsumerRecord record) {
        return record.deliveries().stream().map(Delivery::offset).collect(Collectors.toSet());
    }
}
