package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.backfill.BackfillScheduler;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.OnlyBatches;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.watch.HealthWatch;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FlowPartsTest {

    private static final long MILLI = 1_000_000;

    private final List<EventBatch> batches = new ArrayList<>();

    private BatchAssembler assembler(int targetBytes, int maxEvents) {
        SourceConfig.Limits limits =
                new SourceConfig.Limits(1 << 20, targetBytes, maxEvents, 10, 1 << 20, 15_000, true);
        return new BatchAssembler("main", "shop", limits, SourcePosition.ORIGIN, new OnlyBatches(batches::add));
    }

    private static ChangeEvent event(long lsn, long ordinal, int bytes) {
        return new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(lsn), ordinal),
                        Action.INSERT,
                        EventSubject.table("s", "t", List.of()))
                .commitMicros(1)
                .xid(2)
                .record(new byte[bytes])
                .build();
    }

    @Test
    void shouldHoldBackTheLastEventUntilItsTransactionEnds() {
        // given
        BatchAssembler assembler = assembler(1 << 20, 100);
        assembler.add(event(10, 0, 5), 0);
        assembler.add(event(10, 1, 5), 0);

        // when: nothing follows for a while
        assembler.closeIfDue(true, true, 0);

        // then
        assertThat(batches).hasSize(1);
        assertThat(batches.get(0).size()).isEqualTo(1);
        assertThat(batches.get(0).header().endsTransaction()).isFalse();
        assertThat(assembler.isEmpty()).isFalse();

        // when
        assembler.endTransaction(new Lsn(20), 0);
        assembler.closeIfDue(true, true, 0);

        // then
        assertThat(batches.get(1).header().previous()).isEqualTo(new SourcePosition(1, new Lsn(10), 0));
        assertThat(batches.get(1).header().endsTransaction()).isTrue();
        assertThat(batches.get(1).header().endLsn()).isEqualTo(new Lsn(20));
        assertThat(assembler.isEmpty()).isTrue();
    }

    @Test
    void shouldSendALargerEventAlone() {
        // given
        BatchAssembler assembler = assembler(100, 100);

        // when
        assembler.add(event(10, 0, 5), 0);
        assembler.add(event(10, 1, 500), 0);
        assembler.add(event(10, 2, 5), 0);
        assembler.endTransaction(new Lsn(20), 0);
        assembler.closeIfDue(true, true, 0);

        // then
        assertThat(batches).extracting(EventBatch::size).containsExactly(1, 1, 1);
    }

    @Test
    void shouldCloseByEventsAndByAge() {
        // given
        BatchAssembler assembler = assembler(1 << 20, 3);

        // when
        for (int i = 0; i < 4; i++) {
            assembler.add(event(10, i, 5), 0);
        }

        // then
        assertThat(batches).extracting(EventBatch::size).containsExactly(3);

        // when: another batch is being stored, so that this one waits a moment
        assembler.endTransaction(new Lsn(20), 0);
        assembler.closeIfDue(true, false, 9 * MILLI);
        assertThat(batches).hasSize(1);
        assembler.closeIfDue(true, false, 10 * MILLI);
        assertThat(batches).hasSize(2);

        // when: the stream never pauses
        assembler.add(event(30, 0, 5), 11 * MILLI);
        assembler.endTransaction(new Lsn(40), 11 * MILLI);
        assembler.closeIfDue(false, false, 30 * MILLI);
        assertThat(batches).hasSize(2);
        assembler.closeIfDue(false, false, 31 * MILLI);
        assertThat(batches).hasSize(3);
    }

    @Test
    void shouldNeverConfirmBackwardsOrTooMuch() {
        FlushTracker tracker = new FlushTracker(new Lsn(50));
        tracker.stored(new Lsn(70));
        tracker.stored(Lsn.ZERO);
        tracker.confirmed(new Lsn(70));
        tracker.stored(new Lsn(60));
        assertThat(tracker.durable()).isEqualTo(new Lsn(70));
        assertThat(tracker.confirmed()).isEqualTo(new Lsn(70));
        assertThat(tracker.moved()).isFalse();
        assertThatThrownBy(() -> tracker.confirmed(new Lsn(71))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldEndPredecessorsOnly() {
        ReaderName ours = ReaderName.of("0a1b2c3d-4e5f", "n2", 7);
        assertThat(ours.toString()).isEqualTo("penstock:0a1b2c3d:n2:7");
        assertThat(ours.evaluate("penstock:0a1b2c3d:n1:6", Optional.empty())).isEqualTo(ReaderName.Verdict.PREDECESSOR);
        assertThat(ours.evaluate("penstock:0a1b2c3d:n2:7", Optional.empty())).isEqualTo(ReaderName.Verdict.PREDECESSOR);
        assertThat(ours.evaluate("penstock:0a1b2c3d:n1:7", Optional.empty())).isEqualTo(ReaderName.Verdict.SUCCESSOR);
        assertThat(ours.evaluate("penstock:0a1b2c3d:n1:8", Optional.empty())).isEqualTo(ReaderName.Verdict.SUCCESSOR);
        for (String foreign :
                List.of("", "psql", "penstock:99999999:n1:1", "penstock:0a1b2c3d:n1:x", "penstock:0a1b2c3d:n1")) {
            assertThat(ours.evaluate(foreign, Optional.empty())).as(foreign).isEqualTo(ReaderName.Verdict.FOREIGN);
        }
    }

    @Test
    void shouldFitItsNameIntoWhatPostgresKeeps() {
        ReaderName name = ReaderName.of("clüster:id", "node-".repeat(30), Long.MAX_VALUE - 1);
        assertThat(name.toString().getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(63);
        assertThat(name.evaluate(name.toString(), Optional.empty())).isEqualTo(ReaderName.Verdict.PREDECESSOR);
    }

    private static BackfillState backfill(long id, int rowsPerSecond) {
        Phase running = Phase.RUNNING;
        return new BackfillState(1, id, "x", "t", "", rowsPerSecond, running, 0, new byte[0], 0, 0, 0, 0, "");
    }

    @Test
    void shouldNotLetABackfillWithARateSlowTheOthersDown() {
        // given
        BackfillState careful = backfill(1, 100);
        BackfillState fast = backfill(2, 0);
        List<BackfillState> both = List.of(careful, fast);
        BackfillScheduler turns = new BackfillScheduler(any -> Integer.MAX_VALUE);
        assertThat(turns.next(both, 0)).contains(careful);

        // when
        turns.took(careful, 50, 0);

        // then
        assertThat(turns.next(both, MILLI)).contains(fast);
        assertThat(turns.next(both, 2 * MILLI)).contains(fast);
        assertThat(turns.next(List.of(careful), 3 * MILLI)).isEmpty();
        assertThat(turns.waitNanos(List.of(careful), 3 * MILLI)).isEqualTo(497 * MILLI);
        assertThat(turns.next(both, 500 * MILLI)).contains(careful);
        assertThat(turns.next(both, 501 * MILLI)).contains(fast);
    }

    @Test
    void shouldHoldNothingWhileTheSlotRetainsMoreThanHalfOfItsLimit() {
        FlushTracker tracker = new FlushTracker(new Lsn(100));
        SourceLog.BackupHold hold = new SourceLog.BackupHold(Lsn.ZERO, Long.MAX_VALUE);
        tracker.holdFor(hold, new Lsn(50), slotAt(100, 100, 900));

        tracker.stored(new Lsn(500));
        assertThat(tracker.toReport()).isEqualTo(Lsn.ZERO);
        tracker.stored(new Lsn(501));
        assertThat(tracker.toReport()).isEqualTo(new Lsn(501));
        tracker.confirmed(new Lsn(501));
        tracker.stored(new Lsn(502));
        assertThat(tracker.toReport()).as("one confirmation frees nothing").isEqualTo(new Lsn(502));

        tracker.holdFor(hold, new Lsn(50), slotAt(502, 10, 990));
        assertThat(tracker.toReport()).isEqualTo(Lsn.ZERO);
    }

    private static HealthWatch.Seen slotAt(long walEnd, long retainedBytes, long safeBytes) {
        SourceProbe.WalSender sender = new SourceProbe.WalSender(1, "", List.of());
        return new HealthWatch.Seen(
                new SourceProbe.Health(
                        OptionalLong.empty(),
                        new Lsn(walEnd),
                        false,
                        Optional.empty(),
                        retainedBytes,
                        safeBytes,
                        sender),
                0);
    }

    @Test
    void shouldConfirmOnlyWhatABackupHasUntilTooMuchIsHeld() {
        FlushTracker tracker = new FlushTracker(new Lsn(100));
        Lsn slot = new Lsn(50);

        tracker.holdFor(new SourceLog.BackupHold(new Lsn(40), 1_000), slot, null);
        assertThat(tracker.toReport()).as("never back").isEqualTo(Lsn.ZERO);
        assertThat(tracker.moved()).isFalse();

        tracker.holdFor(new SourceLog.BackupHold(new Lsn(200), 1_000), slot, null);
        assertThat(tracker.toReport()).as("never beyond the log").isEqualTo(new Lsn(100));
        tracker.stored(new Lsn(300));
        assertThat(tracker.toReport()).isEqualTo(new Lsn(200));
        tracker.confirmed(new Lsn(200));

        tracker.stored(new Lsn(1_200));
        assertThat(tracker.toReport()).isEqualTo(Lsn.ZERO);
        tracker.stored(new Lsn(1_201));
        assertThat(tracker.toReport()).isEqualTo(new Lsn(1_201));
        tracker.confirmed(new Lsn(1_201));
        tracker.stored(new Lsn(1_300));
        assertThat(tracker.toReport()).as("held again").isEqualTo(Lsn.ZERO);
    }
}
