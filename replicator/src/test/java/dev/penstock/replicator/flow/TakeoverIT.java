package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceState;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restored or new cluster meets the slot of another one. All have the same name, and the newcomer has the higher term. */
@Tag("slow")
class TakeoverIT extends PostgresTestBase {

    private static final String CLUSTER = "c1u5ter-of-tests";

    private final FakeReplicatedLog newcomer = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);

    @BeforeEach
    void haveATable() throws SQLException {
        source.sql("create table t(id int primary key)");
    }

    private static Optional<ClusterHistory> history(ClusterHistory.Kind kind, ClusterHistory.Ancestor... ancestors) {
        return Optional.of(new ClusterHistory(UUID.randomUUID(), CLUSTER, kind, 1, 1, List.of(ancestors)));
    }

    private Replicator restore() {
        SourceState old = source.log.state().orElseThrow();
        newcomer.recordIntent(old.database(), old.slot(), old.publication()).join();
        newcomer.recordReady(old.systemId(), old.timeline(), old.bound()).join();
        newcomer.history = history(
                ClusterHistory.Kind.RESTORED,
                new ClusterHistory.Ancestor(source.log.history.map(ClusterHistory::id), CLUSTER, 0));
        newcomer.claim = SlotClaim.UNCHECKED;
        return source.launch(source.config(), newcomer, 9);
    }

    /** As with no_gap, the slot stays where a restored source can continue. */
    private Replicator production() throws SQLException {
        source.log.hold = Optional.of(new SourceLog.BackupHold(Lsn.ZERO, Long.MAX_VALUE));
        return source.stream("t");
    }

    private void stop(Replicator replicator) {
        replicator.close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> source.ask(
                                "select count(*) from pg_stat_activity where datname = current_database() and application_name like 'penstock:%:n1:1%'")
                        .equals("0"));
    }

    @Test
    void shouldLeaveTheSlotOfAReleaseAloneEvenWhenItBecomesFree() throws SQLException {
        Replicator production = production();
        Replicator drill = restore();
        assertThat(SourceHarness.awaitCode(drill, "slot_contested").detail().whole())
                .contains("take-slot main");

        stop(production);
        drill.close();
        Replicator nextLeader = source.launch(source.config(), newcomer, 10);

        SourceHarness.awaitCode(nextLeader, "slot_contested");
        newcomer.claim = SlotClaim.GRANTED;
        SourceHarness.awaitState(nextLeader, SourceStatus.State.STREAMING);
        assertThat(newcomer.claim).isEqualTo(SlotClaim.NONE);
    }

    @Test
    void shouldNotTakeTheSlotWhileItsClusterChangesTheLeader() throws SQLException {
        source.log.history = history(ClusterHistory.Kind.FOUNDED);
        stop(production());
        Replicator drill = restore();
        SourceHarness.awaitCode(drill, "slot_watched");

        source.start(source.config(), source.log, 2);

        SourceHarness.awaitCode(drill, "slot_contested");
        newcomer.claim = SlotClaim.GRANTED;
        await("not even an operator takes a slot that is read")
                .atMost(Duration.ofMinutes(1))
                .until(() -> newcomer.claim == SlotClaim.CONTESTED);
    }

    @Test
    void shouldNotTakeTheSlotOfAPausedSource() throws SQLException {
        source.log.history = history(ClusterHistory.Kind.FOUNDED);
        stop(production());

        try (PausedSlot paused = new PausedSlot(source.config(), Lsn.ZERO, 1, source.log.history)) {
            SourceHarness.awaitCode(restore(), "slot_contested");
            assertThat(paused.status().code()).isEqualTo("paused");
        }
    }

    @Test
    void shouldAdoptASlotThatWasReadOnlyForAnOperator() throws SQLException {
        Replicator lost = source.stream("t");
        source.sql("insert into t values (1)");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> source.ask("select total_txns > 0 from pg_stat_replication_slots where slot_name = '"
                                + source.slot + "'")
                        .equals("t"));
        stop(lost);

        Replicator empty = source.launch(source.config().withAdoption(true), newcomer, 1);

        assertThat(SourceHarness.awaitCode(empty, "slot_contested").detail().whole())
                .contains("backup restore", "take-slot main");
        assertThat(newcomer.state()).isEmpty();
        newcomer.claim = SlotClaim.GRANTED;
        SourceHarness.awaitState(empty, SourceStatus.State.STREAMING);
    }
}
