package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Filters of groups, and events on which they fail. */
class FilteredGroupsTest {

    private LocalLog log;
    private Events events;
    private GroupService groups;

    @BeforeEach
    void open() {
        log = new LocalLog();
        events = Events.open(log);
        groups = ServedGroups.over(log, 50);
    }

    @AfterEach
    void close() {
        groups.close();
    }

    private void create(String name, GroupConfig config) throws Exception {
        groups.create(name, "main", new StartPosition.Earliest(), config).get();
    }

    private ReceiveResult receive(String group, int max) throws Exception {
        return groups.receive(request(group, max, 0)).get(40, TimeUnit.SECONDS);
    }

    private static ReceiveRequest request(String group, int max, long waitMillis) {
        return new ReceiveRequest(group, max, waitMillis, OptionalLong.empty(), 4 << 20);
    }

    @Test
    void shouldWithholdAndCountWhatItsFilterFailsOn() throws Exception {
        // given
        create("g", where("record.amount > 100"));
        events.insert(Events.ORDERS, "{\"amount\":\"500\"}", "{\"amount\":\"5\"}", "{\"amount\":\"five\"}");

        // when
        ReceiveResult received = receive("g", 10);
        groups.nack("g", ServedGroups.receipts(received), 0).get();
        ReceiveResult again = receive("g", 10);

        // then
        assertThat(ServedGroups.offsets(received)).containsExactly(0L);
        assertThat(ServedGroups.offsets(again)).containsExactly(0L);
        assertThat(groups.describe("g").filterFailures()).isEqualTo(1);
    }

    @Test
    void shouldRefuseAGroupWhoseFilterIsNoExpression() {
        assertThatThrownBy(() -> create("g", where("recrod.amount > 100")))
                .hasMessageContaining("line 1, column 1: unknown name 'recrod', did you mean 'record'?")
                .hasMessageContaining("\nrecrod.amount > 100\n^^^^^^");
    }

    @Test
    void shouldServeOtherGroupsWhenItCannotReadTheFilterOfOne() throws Exception {
        // given: a group that a newer version made
        create("g", GroupConfig.defaults());
        int stream = groups.describe("g").group().streamId();
        log.submit(List.of(new GroupCommand.CreateGroup(
                        "newer", stream, new StartPosition.Earliest(), where("record.a ~= 1"))))
                .get();
        events.insert(Events.ORDERS, 1);

        // when
        CompletableFuture<ReceiveResult> refused = groups.receive(request("newer", 1, 20_000));

        // then
        assertThatThrownBy(refused::get)
                .cause()
                .hasMessageContaining("this node cannot read the filter of group 'newer': line 1, column 10");
        assertThat(ServedGroups.offsets(receive("g", 1))).containsExactly(0L);
    }

    @Test
    void shouldMoveTheScanOverValuesThatNeverMatch() throws Exception {
        // given
        create("g", where("record.note == 'never'"));
        for (int i = 0; i < 6; i++) {
            events.insert(Events.ORDERS, 1_000);
        }

        // when
        ReceiveResult received = groups.receive(request("g", 10, 50)).get(40, TimeUnit.SECONDS);

        // then: replicated, so that another leader need not begin again
        assertThat(received.deliveries()).isEmpty();
        assertThat(groups.describe("g").group().readPosition()).isGreaterThan(4_000);
    }

    @Test
    void shouldOnlyDeliverWhatTheFilterWantsAndMoveItsScanPastTheRest() throws Exception {
        // given
        create("g", new GroupConfig.Builder().tables(List.of("public.orders")).build());
        events.insert(Events.CUSTOMERS, 10_000);
        events.insert(Events.ORDERS, 1);
        events.insert(Events.CUSTOMERS, 5_000);

        // when
        ReceiveResult received = receive("g", 10);
        groups.receive(request("g", 1, 100)).get(40, TimeUnit.SECONDS);

        // then
        assertThat(ServedGroups.offsets(received)).containsExactly(10_000L);
        assertThat(groups.describe("g").group().readPosition()).isEqualTo(15_001L);
    }

    private static GroupConfig where(String expression) {
        return new GroupConfig.Builder().where(expression).build();
    }
}
