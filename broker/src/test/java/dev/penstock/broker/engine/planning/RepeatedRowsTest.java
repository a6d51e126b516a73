package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.KeyOrder;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RepeatedRowsTest {

    private final LocalLog log = new LocalLog();
    private final KeyedEvents events = new KeyedEvents(log, new Random(1), 1);
    private RepeatedRows rows = new RepeatedRows(RepeatedRows.MAX_KEYS);

    @Test
    void shouldCountARowOnceThroughAllItsKeys() {
        inRange(1, 0);
        inRange(2, 1);
        inRange(3, 0);

        assertThat(follows(Action.UPDATE, 9, 0)).isFalse();
        assertThat(follows(Action.UPDATE, 4, 2)).isTrue();
        assertThat(follows(Action.DELETE, 4, 0)).isTrue();

        assertThat(rows.changed()).isEqualTo(1);
    }

    @Test
    void shouldCountAllRowsAtATruncateAndRepeatWhatFollowsIt() {
        for (int key = 1; key <= 100; key++) {
            inRange(key, 0);
        }
        follows(Action.UPDATE, 1, 0);

        assertThat(follows(Action.TRUNCATE, 0, 0)).isTrue();

        assertThat(rows.changed()).isEqualTo(100);
        assertThat(follows(Action.INSERT, 500, 0)).isTrue();
    }

    @Test
    void shouldRepeatTheWholeTableBeyondItsLimit() {
        rows = new RepeatedRows(1);
        inRange(1, 0);
        inRange(2, 0);

        assertThat(follows(Action.UPDATE, 2, 0)).isTrue();
        assertThat(rows.changed()).isEqualTo(1);
    }

    @Test
    void shouldRepeatATableWithoutHashesOnceOneOfItsRowsIsDeleted() {
        LogBatch insert = append(Action.INSERT, 0, 0);
        rows.add(insert, 0, rowOf(insert));

        assertThat(follows(Action.INSERT, 0, 0)).isFalse();
        assertThat(rows.changed()).isZero();
        assertThat(follows(Action.DELETE, 0, 0)).isTrue();
        assertThat(rows.changed()).isEqualTo(1);
        assertThat(follows(Action.INSERT, 0, 0)).isTrue();
    }

    private void inRange(long key, long oldKey) {
        LogBatch batch = append(Action.UPDATE, key, oldKey);
        rows.add(batch, 0, rowOf(batch));
    }

    private boolean follows(Action action, long key, long oldKey) {
        LogBatch batch = append(action, key, oldKey);
        return rows.follow(batch, 0, rowOf(batch));
    }

    private LogBatch append(Action action, long key, long oldKey) {
        events.append(action, key, oldKey);
        try (MachineView view = log.openView()) {
            return LogBatch.read(view, 1, events.seen().size() - 1).orElseThrow();
        }
    }

    private static KeyOrder rowOf(LogBatch batch) {
        return EventOrders.BY_MOVING_ROW.at(batch, 0, EventOrders.subjects(batch));
    }
}
