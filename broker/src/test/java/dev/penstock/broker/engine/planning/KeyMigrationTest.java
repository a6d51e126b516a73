package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The hashes 1 and 2 stand for the same row before and after a migration. */
class KeyMigrationTest extends OnOrderedGroup {

    private static final ColumnType INT = ColumnType.builtIn(23, "int4", "integer", -1);
    private static final TableColumn ID = new TableColumn(1, "id", INT);
    private static final TableColumn CODE = new TableColumn(2, "code", INT);
    private static final TableVersion FIRST = version(1, "orders", "id", ID, CODE);
    private static final TableVersion RENAMED = version(2, "sales", "id", ID, CODE);

    private static TableVersion version(int number, String name, String key, TableColumn... columns) {
        return new TableVersion(number, 1, new TableName("public", name), List.of(columns), List.of(key));
    }

    static Stream<TableVersion> migrations() {
        return Stream.of(
                RENAMED,
                version(2, "orders", "no", new TableColumn(1, "no", INT), CODE),
                version(2, "orders", "id", new TableColumn(1, "id", ColumnType.TEXT), CODE),
                version(2, "orders", "code", ID, CODE));
    }

    private void append(TableVersion version, long... keys) {
        describe(version);
        append(EventSubject.of(version), Action.UPDATE, keys);
    }

    @ParameterizedTest
    @MethodSource("migrations")
    void shouldHoldOnlyItsTableUntilTheEarlierChangesAreSettled(TableVersion after) {
        append(FIRST, 1, 1);
        List<LeaseRef> first = receive(1);
        append(after, 2, 3);
        append(CUSTOMERS, Action.UPDATE, 4);

        assertThat(offsets(receive(10))).containsExactly(4L);
        releaseMessages(first);
        newLeader();
        List<LeaseRef> retried = receive(1);
        assertThat(offsets(retried)).containsExactly(0L);
        assertThat(receive(10)).isEmpty();
        ack(retried);
        List<LeaseRef> second = receive(10);
        assertThat(offsets(second)).containsExactly(1L);
        ack(second);
        assertThat(offsets(receive(10))).containsExactly(2L, 3L);
    }

    @Test
    void shouldNotPutBothSidesIntoOneResponse() {
        append(FIRST, 1);
        append(RENAMED, 2);

        List<LeaseRef> first = receive(10);
        assertThat(offsets(first)).containsExactly(0L);
        ack(first);
        assertThat(offsets(receive(10))).containsExactly(1L);
    }

    @Test
    void shouldWaitAcrossAVersionWithoutEvents() {
        append(FIRST, 1);
        describe(RENAMED);
        append(version(3, "purchases", "id", ID, CODE), 2);

        assertThat(offsets(receive(10))).containsExactly(0L);
    }

    @Test
    void shouldNotWaitForALaterTableWithTheOldName() {
        append(FIRST, 1);
        append(RENAMED, 2);
        List<LeaseRef> first = receive(10);
        append(new TableVersion(3, 3, FIRST.name(), FIRST.columns(), FIRST.key()), 3);

        assertThat(offsets(receive(10))).containsExactly(2L);
        ack(first);
        assertThat(offsets(receive(10))).containsExactly(1L);
    }

    @Test
    void shouldNotWaitAtAMigrationOfAnotherColumn() {
        append(FIRST, 1);
        append(version(2, "orders", "id", ID), 3);

        assertThat(offsets(receive(10))).containsExactly(0L, 1L);
    }
}
