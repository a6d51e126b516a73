package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.FileTrees;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single node with {@code no_gap} that loses its volume or its target. */
@Tag("slow")
class BackupGuardsClusterIT extends OnBackedUpCluster {
    private Path target;
    private PenstockClient client;

    @BeforeEach
    void backUpAndCrashANode() throws Exception {
        target = Path.of(target());
        startCluster(
                1,
                TestPostgres.started("max_slot_wal_keep_size=128MB"),
                "backup: { target: '" + target + "', no_gap: true, keep: 1 }");
        client = client();
        await().atMost(TIMEOUT).until(this::isCovered);
        cluster.crash(0);
        // A prune follows each backup. The lock of a killed one keeps another history out until an operator deletes it.
        FileTrees.delete(target.resolve("locks"));
    }

    @Test
    void shouldTouchNeitherBackupsNorSlotAfterAnEmptyStart() throws Exception {
        // given
        await().atMost(TIMEOUT).until(() -> slot("active::text").equals("false"));
        String held = slot("confirmed_flush_lsn");
        String[] backups = backups();
        cluster.loseAll();

        // when
        cluster.startStopped();
        cluster.awaitReady();

        // then
        awaitAlert("is not read (backup_foreign)");
        assertThat(slot("confirmed_flush_lsn")).isEqualTo(held);
        assertThat(backups()).containsExactlyInAnyOrder(backups);
        assertThat(client.backups().startOver()).isTrue();
        await().atMost(TIMEOUT).until(() -> client.backups().status().newest() != null);
        assertThat(backups()).contains(backups);
    }

    @Test
    void shouldMissItsBackupsAndGiveUpTheHoldBeforePostgresGivesUpTheSlot() throws Exception {
        // given
        Path unmounted = Files.move(target, target.resolveSibling("unmounted"));
        cluster.startStopped();
        cluster.leader();
        awaitAlert("backup_missing");
        String held = slot("confirmed_flush_lsn");

        // when
        postgres.execute("create table unpublished as select repeat('x', 1000) from generate_series(1, 85000)");

        // then
        await().atMost(TIMEOUT).until(() -> !slot("confirmed_flush_lsn").equals(held));
        awaitAlert("backup_gap");
        assertThat(slot("wal_status")).isNotEqualTo("lost");
        Files.move(unmounted, target);
        await().atMost(TIMEOUT).until(() -> client.backups().status().newest() != null);
    }

    private String[] backups() {
        return target.resolve("backups").toFile().list();
    }

    private void awaitAlert(String words) {
        awaitAlerts(alerts -> alerts.contains(words));
    }
}
