package dev.penstock.replicator.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pause between small batches. */
class BatchAssemblerTest {
    private final List<EventBatch> closed = new ArrayList<>();
    private BatchAssembler batches = new BatchAssembler(
            "main", "shop", SourceConfig.Limits.defaults(), SourcePosition.ORIGIN, new OnlyBatches(closed::add));
    private long lsn = 100;
    private long nanos = -3_000_000;

    private void commit(Action action) {
        EventSubject subject =
                action == Action.MESSAGE ? EventSubject.message("app") : EventSubject.table("public", "t", List.of());
        lsn += 100;
        batches.add(
                new ChangeEvent.Builder(new SourcePosition(1, new Lsn(lsn), 0), action, subject)
                        .record(new byte[] {'{', '}'})
                        .build(),
                nanos);
        batches.endTransaction(new Lsn(lsn + 8), nanos);
    }

    /** Number of batches after that time, when the log has all earlier ones. */
    private int closedAfter(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        batches.closeIfDue(true, true, nanos);
        return closed.size();
    }

    /** A batch of so many transactions is stored in that time; then comes another transaction. */
    private void store(Action action, int transactions, long commitMillis) {
        for (int i = 0; i < transactions; i++) {
            commit(action);
        }
        assertThat(closedAfter(0)).isOne();
        assertThat(closedAfter(commitMillis)).isOne();
        commit(action);
    }

    @Test
    void shouldPauseAsLongAsTheCommitAfterSeveralTransactions() {
        store(Action.INSERT, 2, 4);

        assertThat(closedAfter(3)).isOne();
        assertThat(batches.restNanos(nanos)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(closedAfter(1)).isEqualTo(2);
    }

    @Test
    void shouldNotAddALongPauseToOneStalledCommit() {
        store(Action.INSERT, 2, 3);
        commit(Action.INSERT);
        assertThat(closedAfter(3)).isEqualTo(2);
        assertThat(closedAfter(30)).isEqualTo(2);
        commit(Action.INSERT);

        assertThat(closedAfter(2)).isEqualTo(2);
        assertThat(closedAfter(1)).isEqualTo(3);
    }

    @Test
    void shouldNotPauseIfThePaceIsSwitchedOff() {
        SourceConfig.Limits unpaced = new SourceConfig.Limits(1 << 20, 1 << 20, 100, 10, 1 << 20, 15_000, false);
        batches = new BatchAssembler("main", "shop", unpaced, SourcePosition.ORIGIN, new OnlyBatches(closed::add));

        store(Action.INSERT, 2, 2);

        assertThat(closedAfter(0)).isEqualTo(2);
    }

    @Test
    void shouldPauseNoLongerThanTheLinger() {
        store(Action.INSERT, 2, 500);

        assertThat(closedAfter(9)).isOne();
        assertThat(closedAfter(1)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"INSERT, 2, 100", "INSERT, 1, 10", "MESSAGE, 2, 10"})
    void shouldWaitForASlowCommitOnlyAfterSeveralTransactionsOfRows(Action action, int transactions, long millis) {
        for (int i = 0; i < transactions; i++) {
            commit(action);
        }
        assertThat(closedAfter(0)).isOne();
        commit(action);
        long dueNanos = nanos + TimeUnit.MILLISECONDS.toNanos(millis);

        assertThat(batches.restNanos(nanos)).isEqualTo(dueNanos - nanos);
        batches.closeIfDue(true, false, dueNanos - 1);
        assertThat(closed).hasSize(1);
        batches.closeIfDue(true, false, dueNanos);
        assertThat(closed).hasSize(2);
    }

    @Test
    void shouldNotPauseAfterASingleTransaction() {
        store(Action.INSERT, 1, 2);

        assertThat(closedAfter(0)).isEqualTo(2);
    }

    @Test
    void shouldNotPauseForSenders() {
        store(Action.MESSAGE, 5, 2);
        batches.expectGroups(true);

        assertThat(closedAfter(0)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 78"})
    void shouldWaitForExpectedGroupsUpToALimit(boolean stayAway, long millis) {
        store(Action.INSERT, 1, 2);
        batches.expectGroups(true);
        assertThat(closedAfter(20)).isOne();

        batches.expectGroups(stayAway);

        assertThat(closedAfter(millis)).isEqualTo(2);
    }
}
