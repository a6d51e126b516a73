package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mode rows: of several pending versions of a row only the newest, by the full key. */
class RowVersionsTest {

    private static final long BYTES = 1 << 20;

    private final LocalLog log = new LocalLog();
    private final BatchCache batches = new BatchCache(1 << 20);
    private SourcePosition last = SourcePosition.ORIGIN;
    private long lsn = 0x100;

    @BeforeEach
    void open() {
        Events.open(log);
    }

    /** One batch of one event. */
    private void change(Action action, EventSubject table, long hash, String key, String record) {
        change(action, table, hash, key, record, 0, "");
    }

    private void change(
            Action action,
            EventSubject table,
            long hash,
            String key,
            String record,
            long oldKeyHash,
            String unchanged) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        lsn += 0x10;
        last = new SourcePosition(1, new Lsn(lsn), 0);
        batch.add(new ChangeEvent.Builder(last, action, table)
                .commitMicros(1_700_000_000_000_000L + lsn)
                .xid(7)
                .keyHash(hash)
                .oldKeyHash(oldKeyHash)
                .unchanged(unchanged.getBytes(StandardCharsets.UTF_8))
                .barrier(action == Action.TRUNCATE)
                .record(record.getBytes(StandardCharsets.UTF_8))
                .key(key.getBytes(StandardCharsets.UTF_8))
                .build());
        batch.endTransaction(new Lsn(lsn + 8));
        log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
    }

    private void update(long key) {
        change(Action.UPDATE, Events.ORDERS, key, "{\"id\":" + key + "}", "{\"id\":" + key + ",\"at\":" + lsn + "}");
    }

    private void create(String where) {
        create(where, 0);
    }

    private void create(String where, long delayMillis) {
        log.submit(List.of(new GroupCommand.CreateGroup(
                        "g",
                        1,
                        new StartPosition.Earliest(),
                        new GroupConfig.Builder()
                                .mode(GroupConfig.Mode.ROWS)
                                .where(where)
                                .delayMillis(delayMillis)
                                .build())))
                .join();
    }

    private GrantPlan plan(int max) {
        return plan(max, Long.MAX_VALUE);
    }

    private GrantPlan plan(int max, long nowMillis) {
        try (MachineView view = log.openView()) {
            GroupState group = view.group("g").orElseThrow();
            return new UnorderedGrantPlanner(
                            view,
                            group,
                            GroupFilter.of(group),
                            batches,
                            new ReadyMessageCursor(group.config()),
                            0,
                            1_000,
                            nowMillis,
                            GrantPlanner.Effort.SEARCH,
                            null)
                    .next(max, BYTES);
        }
    }

    @Test
    void shouldHandOutTheNewestOfSeveralPendingVersions() {
        create("");
        update(1);
        update(2);
        update(1);
        update(1);
        update(3);

        GrantPlan plan = plan(10);

        assertThat(plan.fresh()).containsExactly(1, 3, 4);
        assertThat(plan.newReadPosition()).isEqualTo(5);
    }

    @Test
    void shouldSupersedeByWhatThisPlanDoesNotReachToo() {
        create("");
        update(1);
        update(2);
        update(1);

        assertThat(plan(1).fresh()).containsExactly(1);
        assertThat(plan(1).newReadPosition()).isEqualTo(2);
    }

    @Test
    void shouldTellRowsApartByTableAndFullKeyNotByHash() {
        create("");
        change(Action.INSERT, Events.ORDERS, 7, "{\"id\":1}", "{}");
        change(Action.INSERT, Events.CUSTOMERS, 7, "{\"id\":1}", "{}");
        change(Action.INSERT, Events.ORDERS, 7, "{\"id\":2}", "{}");

        assertThat(plan(10).fresh()).containsExactly(0, 1, 2);
    }

    @Test
    void shouldKeepTheVersionThatHasALargeValueWhichLaterOnesLeaveOut() {
        create("");
        change(Action.READ, Events.ORDERS, 1, "{\"id\":1}", "{\"id\":1,\"note\":\"long\"}");
        for (int i = 0; i < 3; i++) {
            change(Action.UPDATE, Events.ORDERS, 1, "{\"id\":1}", "{\"id\":1}", 0, "[\"note\"]");
        }

        assertThat(plan(10).fresh()).containsExactly(0, 3);
    }

    @Test
    void shouldKeepTheVersionThatTellsTheOldKey() {
        create("");
        change(Action.UPDATE, Events.ORDERS, 2, "{\"id\":2}", "{\"id\":2}", 1, "");
        update(2);
        update(2);

        assertThat(plan(10).fresh()).containsExactly(0, 2);
    }

    /** Its second hash is that of the key as it is written, where equal keys can be written differently. */
    @Test
    void shouldHandOutTheNewestVersionAlsoWhereTheKeyHasTwoHashes() {
        create("");
        byte[] key = "{\"id\":\"Bob\"}".getBytes(StandardCharsets.UTF_8);
        long written = new KeyHash(Events.ORDERS.schema(), Events.ORDERS.name()).of(key, 0, key.length);
        for (int i = 0; i < 3; i++) {
            change(Action.UPDATE, Events.ORDERS, 9, "{\"id\":\"Bob\"}", "{\"id\":\"Bob\"}", written, "");
        }

        assertThat(plan(10).fresh()).containsExactly(2);
    }

    @Test
    void shouldDeliverEveryRowWithoutAKey() {
        create("");
        change(Action.INSERT, Events.ORDERS, 0, "null", "{}");
        change(Action.INSERT, Events.ORDERS, 0, "null", "{}");

        assertThat(plan(10).fresh()).containsExactly(0, 1);
    }

    @Test
    void shouldDeliverNeitherDeletionsNorTruncatesAndLetThemSupersedeNothing() {
        create("");
        update(1);
        change(Action.DELETE, Events.ORDERS, 1, "{\"id\":1}", "{\"id\":1}");
        change(Action.TRUNCATE, Events.ORDERS, 0, "null", "null");
        change(Action.READ, Events.ORDERS, 2, "{\"id\":2}", "{\"id\":2}");

        GrantPlan plan = plan(10);

        assertThat(plan.fresh()).containsExactly(0, 3);
        assertThat(plan.newReadPosition()).isEqualTo(4);
    }

    @Test
    void shouldNotLetAVersionThatTheFilterLeavesOutSupersedeOneThatItWants() {
        create("record.status == 'paid'");
        change(Action.UPDATE, Events.ORDERS, 1, "{\"id\":1}", "{\"status\":\"paid\"}");
        change(Action.UPDATE, Events.ORDERS, 1, "{\"id\":1}", "{\"status\":\"sent\"}");

        assertThat(plan(10).fresh()).containsExactly(0);
    }

    @Test
    void shouldNotLetAVersionThatIsNotDueYetSupersedeOneThatIs() {
        create("", 10_000);
        update(1);
        log.advanceOnly(5_000);
        update(1);
        long now = log.logTimeMillis();

        assertThat(plan(10, now + 5_000).fresh()).containsExactly(0);
        assertThat(plan(10, now + 10_000).fresh()).containsExactly(1);
    }

    @Test
    void shouldLookAheadSoFarAndNoFarther() {
        create("");
        update(1);
        update(5);
        for (int i = 2; i <= RowVersions.LOOK_AHEAD; i++) {
            update(1_000 + i);
        }
        update(5);
        update(1);

        long[] fresh = plan(1_000).fresh();

        assertThat(fresh[0]).as("1,002 events before the newer one").isEqualTo(0);
        assertThat(fresh[1]).as("1 is 1,000 events before the newer one").isEqualTo(2);
    }

    @Test
    void shouldRefuseAFilterThatNamesWhatIsNoRow() {
        GroupConfig config = new GroupConfig.Builder()
                .mode(GroupConfig.Mode.ROWS)
                .actions(List.of("insert", "delete"))
                .build();

        assertThatThrownBy(() -> GroupFilter.compile(config))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("mode changes");
    }
}
