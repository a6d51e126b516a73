package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tables that are blocked as a whole, over the real planner and machine. */
class BlockedTablesTest extends OnOrderedGroup {

    private static final int LEVEL = Feature.BLOCKED_TABLES.level();
    private static final TableColumn ID = new TableColumn(1, "id", ColumnType.builtIn(23, "int4", "integer", -1));

    private static TableVersion version(int number, String name, TableColumn key) {
        return new TableVersion(number, 1, new TableName("public", name), List.of(key), List.of(key.name()));
    }

    /** Appends this many rows, with keys from 10 on. */
    private void load(EventSubject table, int rows) {
        for (int from = 0; from < rows; from += 10_000) {
            append(
                    table,
                    Action.INSERT,
                    LongStream.range(from, Math.min(rows, from + 10_000))
                            .map(i -> 10 + i)
                            .toArray());
        }
    }

    /** Acknowledges all that comes, and returns the offsets of each receive. */
    private List<List<Long>> drain(int max) {
        List<List<Long>> receives = new ArrayList<>();
        for (List<LeaseRef> leases = receive(max); !leases.isEmpty(); leases = receive(max)) {
            receives.add(offsets(leases));
            ack(leases);
        }
        return receives;
    }

    private List<Long> all() {
        return drain(1_000).stream().flatMap(List::stream).toList();
    }

    private static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    private long lowWatermark() {
        try (MachineView view = log.openView()) {
            return view.lowWatermark(group());
        }
    }

    @Test
    void shouldStoreOneOffsetBehindATruncateAndCatchUpWithFullReceives() {
        raiseLevel(LEVEL);
        append(1);
        List<LeaseRef> failing = receive(1);
        append(TRUNCATE);
        load(ORDERS, 120_000);
        append(CUSTOMERS, Action.INSERT, 2, 3);

        assertThat(all()).containsExactly(120_002L, 120_003L);
        assertThat(group().blocked()).isEqualTo(1);

        ack(failing);
        assertThat(lowWatermark()).isEqualTo(1);
        newLeader();
        List<List<Long>> receives = drain(1_000);
        assertThat(receives).hasSize(121);
        assertThat(receives.stream().flatMap(List::stream).toList()).isEqualTo(range(1, 120_002));
        assertThat(group().blocked()).isZero();
        assertThat(lowWatermark()).isEqualTo(120_004);
    }

    static Stream<TableVersion> migrations() {
        return Stream.of(version(2, "sales", ID), version(2, "orders", new TableColumn(1, "id", ColumnType.TEXT)));
    }

    @ParameterizedTest
    @MethodSource("migrations")
    void shouldStoreOneOffsetBehindAMigrationThatFollowsABlockedTable(TableVersion after) {
        raiseLevel(LEVEL);
        TableVersion before = version(1, "orders", ID);
        describe(before);
        append(EventSubject.of(before), Action.UPDATE, 1, TRUNCATE, 1);
        List<LeaseRef> failing = receive(1);
        describe(after);
        load(EventSubject.of(after), 50);
        append(CUSTOMERS, Action.INSERT, 2);

        assertThat(all()).containsExactly(53L);
        assertThat(group().blocked()).isEqualTo(after.name().equals(before.name()) ? 1 : 2);

        ack(failing);
        assertThat(drain(100)).containsExactly(List.of(1L), List.of(2L), range(3, 53));
        assertThat(group().blocked()).isZero();
    }

    @Test
    void shouldKeepKeysForOtherTablesWhenOneHasUsedUpTheCommonOnes() {
        raiseLevel(LEVEL);
        maxKeys = 100;
        load(ORDERS, 300);
        append(CUSTOMERS, Action.UPDATE, 1);
        List<LeaseRef> failing = receive(1_000);
        load(ORDERS, 300);
        append(CUSTOMERS, Action.UPDATE, 1, 2);

        assertThat(all()).containsExactly(602L);
        assertThat(group().blocked())
                .as("100 orders, their table, and one customer")
                .isEqualTo(102);

        // The table goes on as far as its keys reach, although its first event stays blocked.
        ack(failing.subList(0, 100));
        ack(failing.subList(101, 301));
        assertThat(all()).hasSize(300).doesNotContain(401L);
        assertThat(group().blocked()).isEqualTo(1);
        ack(failing.subList(100, 101));
        assertThat(all()).containsExactly(401L);
    }

    @Test
    void shouldBlockNoTableBeforeTheUpgradeIsFinishedAndGoOnFromTheStoredKeysAfterIt() {
        raiseLevel(LEVEL - 1);
        maxKeys = 20;
        append(1);
        List<LeaseRef> failing = receive(1);
        append(CUSTOMERS, Action.INSERT, 2);
        append(TRUNCATE);
        load(ORDERS, 50);
        append(CUSTOMERS, Action.INSERT, 3);

        assertThat(all()).containsExactly(1L);
        assertThat(group().blocked()).isEqualTo(20);

        raiseLevel(LEVEL);
        newLeader();
        assertThat(all()).containsExactly(53L);
        assertThat(group().blocked()).isEqualTo(21);

        ack(failing);
        assertThat(all()).isEqualTo(range(2, 53));
        assertThat(group().blocked()).isZero();
    }

    @Test
    void shouldApplyAChangedFilterAndTheModeRowsToABlockedTable() {
        raiseLevel(LEVEL);
        append(1);
        receive(1);
        append(TRUNCATE, 2, 2, 1, 3);
        assertThat(all()).isEmpty();

        onlyRows();

        assertThat(all()).containsExactly(3L, 5L);
        assertThat(group().blocked()).isEqualTo(1);
    }

    @Test
    void shouldHoldTheInsertOfARowThatHasLeftABlockedPartition() {
        raiseLevel(LEVEL);
        EventSubject old = partition(1, "orders_2026");
        EventSubject recent = partition(2, "orders_2027");
        // The group is older than the level, so it orders moves from its first acknowledgement on.
        append(old, Action.UPDATE, 1);
        assertThat(all()).containsExactly(0L);
        append(old, Action.UPDATE, 1, TRUNCATE);
        List<LeaseRef> failing = receive(1);
        append(recent, Action.UPDATE, 2);
        move(old, 3, recent, 4);

        assertThat(all()).containsExactly(3L);
        newLeader();
        assertThat(all()).isEmpty();

        ack(failing);
        assertThat(drain(1)).containsExactly(List.of(2L), List.of(4L), List.of(5L));
        assertThat(group().blocked()).isZero();
    }

    private EventSubject partition(int number, String name) {
        TableVersion version = new TableVersion(
                number,
                number,
                TableVersion.State.LIVE,
                new TableName("public", name),
                List.of(new TableVersion.Ancestor(9, new TableName("public", "orders"))),
                List.of(ID),
                List.of("id"),
                TableVersion.ReplicaIdentity.DEFAULT,
                List.of("id"),
                0,
                List.of(),
                TableOrigin.NONE);
        describe(version);
        return EventSubject.of(version);
    }

    @Test
    void shouldRefuseAGrantThatLeavesItsTableBlockedAtTheEvent() {
        raiseLevel(LEVEL);
        append(1, TRUNCATE, 2);
        ack(receive(10));
        long subject = EventOrders.hash(ORDERS);
        KeyOrder truncate = new KeyOrder(subject, 0, subject);

        assertThat(grant(truncate, List.of())).isInstanceOf(Reply.Rejected.class);
        assertThat(grant(truncate, List.of(BlockedKey.ofTable(subject, 2), new BlockedKey(7, 0, 8))))
                .isInstanceOf(Reply.Rejected.class);
        assertThat(grant(truncate, List.of(BlockedKey.ofTable(subject, 2)))).isInstanceOf(Reply.Granted.class);
    }

    /** Grants the offset 1 as one that was blocked. */
    private Reply grant(KeyOrder order, List<BlockedKey> blocks) {
        GroupState group = group();
        KeyPlan keys = new KeyPlan(List.of(), new long[] {1}, List.of(order), blocks);
        GrantPlan plan = new GrantPlan(3, 3, new long[0], new long[0], keys, DelayPlan.NONE, GrantPlan.NOW, false);
        return log.submit(List.of(plan.grant(group, 30_000))).join().replies().getFirst();
    }
}
