package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowHashesTest extends OnOrderedGroup {

    private EventSubject users(int number, String... leftOut) {
        List<String> key = List.of("shop", "name");
        TableOrigin.Terms terms = new TableOrigin.Terms(1, Map.of(), 0, 0).leavingOutOfOrder(List.of(leftOut));
        TableVersion version = new TableVersion(
                number,
                1,
                TableVersion.State.LIVE,
                new TableName("public", "users"),
                List.of(),
                List.of(new TableColumn(1, "shop", ColumnType.TEXT), new TableColumn(2, "name", ColumnType.TEXT)),
                key,
                TableVersion.ReplicaIdentity.DEFAULT,
                key,
                0,
                List.of(),
                new TableOrigin(
                        Lsn.ZERO, 0, 0, 0, 0, List.of(), 0, false, 0, 0, 0, TableOrigin.Partitions.NONE, terms));
        describe(version);
        return EventSubject.of(version);
    }

    @Test
    void shouldOrderTwoSpellingsByTheOtherColumns() {
        EventSubject users = users(1, "name");
        appendRow(users, Action.DELETE, "{'shop':'a','name':'Ann'}", "");
        List<LeaseRef> delete = receive(10);
        appendRow(users, Action.INSERT, "{'shop':'a','name':'ann'}", "");
        appendRow(users, Action.INSERT, "{'shop':'b','name':'ann'}", "");
        appendRow(users, Action.UPDATE, "{'shop':'c','name':'Bob'}", "{'shop':'a'}");

        assertThat(offsets(receive(10))).containsExactly(2L);
        newLeader();
        ack(delete);
        assertThat(offsets(receive(10))).containsExactly(1L, 3L);
    }

    @Test
    void shouldGiveATableOneOrderIfNoColumnRemains() {
        EventSubject users = users(1, "shop", "name");
        appendRow(users, Action.DELETE, "{'shop':'A','name':'Ann'}", "");
        List<LeaseRef> delete = receive(10);
        appendRow(users, Action.INSERT, "{'shop':'a','name':'ann'}", "");
        appendRow(users, Action.INSERT, "{'shop':'b','name':'Bob'}", "");

        assertThat(receive(10)).isEmpty();
        ack(delete);
        assertThat(offsets(receive(10))).containsExactly(1L, 2L);
    }

    @Test
    void shouldKeepTheOrderWhereATableBeginsToLeaveAColumnOut() {
        appendRow(users(1), Action.INSERT, "{'shop':'a','name':'Ann'}", "");
        List<LeaseRef> insert = receive(10);
        appendRow(users(2, "name"), Action.DELETE, "{'shop':'a','name':'Ann'}", "");

        assertThat(receive(10)).isEmpty();
        ack(insert);
        assertThat(offsets(receive(10))).containsExactly(1L);
    }
}
