package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.pgoutput.PgOutputBytes;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of messages and commits where a real server cannot show it: after an earlier version, and on a server that is wrong. */
class SourceLoopOrderTest extends SourceLoopFixture {

    private final FakeWal wal = walsender.wal;

    @BeforeEach
    void storeATransaction() {
        stream();
        wal.transaction(2);
        pass(1);
    }

    private void holdTheSlot(boolean isHeld) {
        log.hold = Optional.of(new SourceLog.BackupHold(Lsn.ZERO, isHeld ? Long.MAX_VALUE : 0));
    }

    private void reconnect() {
        walsender.cut();
        pass(30);
    }

    private void storeAMessageAsTheReleasesDo() {
        walsender.cut();
        wal.lonelyMessage();
        SourceState state = log.state().orElseThrow();
        EventBatch.Builder batch = new EventBatch.Builder("main", state.database(), state.last());
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, walsender.end(), 0), Action.MESSAGE, EventSubject.message("q"))
                .build());
        batch.endTransaction(walsender.end());
        log.append(batch.build()).join();
    }

    private void assertComplete() {
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        assertThat(log.events()).hasSameSizeAs(walsender.expected());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldStoreTheCommitWhoseLsnAMessageOfAReleaseHasTaken(boolean isHeld, boolean isTrimmed) {
        holdTheSlot(isHeld);
        log.isTrimmed = isTrimmed;
        storeAMessageAsTheReleasesDo();
        reconnect();
        wal.transaction(5);

        reconnect();
        reconnect();
        wal.transaction(1);
        pass(1);

        assertComplete();
    }

    @Test
    void shouldKnowAMessageOfAReleaseAfterTheBoundHasPassedIt() {
        holdTheSlot(true);
        storeAMessageAsTheReleasesDo();
        wal.advance();
        reconnect();
        assertThat(log.state().orElseThrow().bound()).isEqualTo(walsender.end());

        wal.transaction(1);
        reconnect();

        assertComplete();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void shouldLeaveTheOffsetsOfALostClusterOnlyIfItHadAnotherOrder(int level) {
        long before = log.eventCount();
        log.restoredAtLevel = level;
        log.retraces = true;
        wal.lonelyMessage();
        wal.transaction(2);

        reconnect();

        assertThat(log.divergedAt).isEqualTo(level == 7 ? before : -1);
        assertComplete();
    }

    @Test
    void shouldRecordAGapIfTheServerGoesBackEvenIfTheLogFailsAtFirst() {
        wal.items.add(wal.items.get(0));
        gate.failing = true;
        pass(5);

        gate.failing = false;
        pass(30);

        assertThat(log.state().orElseThrow().stopReason()).startsWith("out_of_order");
        assertThat(log.events()).last().extracting(ChangeEvent::action).isEqualTo(Action.GAP);
    }

    @Test
    void shouldNotTakeAnotherCommitAtTheSameLsnForARepetition() {
        FakeWal.Item known = wal.items.get(0);
        walsender.crash(0);
        wal.items.set(
                0,
                new FakeWal.Item(
                        known.commitLsn(),
                        known.endLsn(),
                        List.of(PgOutputBytes.begin(new Lsn(known.commitLsn()), 4711, 700))));

        reconnect();

        assertThat(log.state().orElseThrow().stopReason()).startsWith("wal_regressed");
    }

    @Test
    void shouldConfirmNothingToAnOlderCopyThatLacksTheLastMessage() {
        wal.lonelyMessage();
        pass(1);
        walsender.crash(0);
        Lsn slot = walsender.confirmed();
        wal.items.remove(1);
        walsender.silent = true;
        pass(5);

        walsender.silent = false;
        reconnect();

        assertThat(log.state().orElseThrow().stopReason()).startsWith("wal_regressed");
        assertThat(walsender.confirmed()).isEqualTo(slot);
    }
}
