package dev.penstock.broker.engine.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Orders that go from one customer to another, in a group that is ordered by customer. */
class MovedRowsTest {

    private final LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(1)));
    private final SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), 1_000, () -> 0);
    private final Map<Long, String> receipts = new HashMap<>();
    private SourcePosition last = SourcePosition.ORIGIN;

    @Test
    void shouldWaitForBothCustomersAndHoldNoOther() {
        raiseLevel();
        create();
        update(1, 10, 10);
        update(2, 20, 20);
        assertThat(receive()).containsExactly(0L, 1L);

        update(3, 10, 20);
        update(4, 30, 40);
        update(5, 10, 10);
        assertThat(receive()).containsExactly(3L);
        update(6, 30, 30);
        ack(1);
        assertThat(receive()).isEmpty();
        ack(0);
        assertThat(receive()).containsExactly(2L, 4L);
        ack(3);
        assertThat(receive()).containsExactly(5L);
    }

    @Test
    void shouldKeepTheRulesOfAReleaseUntilNothingWaitsUnderThem() {
        create();
        update(1, 10, 10);
        update(2, 20, 30);
        assertThat(receive()).containsExactly(0L);

        raiseLevel();
        log.lead(false);
        log.lead(true);
        assertThat(receive()).isEmpty();
        ack(0);
        assertThat(receive()).containsExactly(1L);
        ack(1);

        update(1, 10, 10);
        update(2, 30, 20);
        assertThat(receive()).containsExactly(2L, 3L);
    }

    private void raiseLevel() {
        log.submit(List.of(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL))).join();
    }

    private void create() {
        Events.open(log);
        GroupConfig config = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .keyColumns(Map.of("public.orders", List.of("customer")))
                .build();
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
    }

    private void update(long id, int from, int to) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        last = new SourcePosition(1, new Lsn(last.commitLsn().value() + 0x1000), 0);
        batch.add(new ChangeEvent.Builder(last, Action.UPDATE, Events.ORDERS)
                .keyHash(id)
                .key(("{\"id\":" + id + "}").getBytes(UTF_8))
                .record(("{\"id\":" + id + ",\"customer\":" + to + "}").getBytes(UTF_8))
                .changes(from == to ? ChangeEvent.ABSENT : ("{\"customer\":" + from + "}").getBytes(UTF_8))
                .build());
        log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
    }

    private List<Long> receive() {
        var receive = groups.service().receive(new ReceiveRequest("g", 10, 0, OptionalLong.empty(), 1 << 20));
        for (int i = 0; i < 5; i++) {
            groups.round();
        }
        assertThat(receive).isDone();
        List<DeliveredMessage> messages = receive.join().deliveries();
        messages.forEach(one -> receipts.put(one.lease().lease().offset(), one.receipt()));
        return messages.stream().map(one -> one.lease().lease().offset()).toList();
    }

    private void ack(long offset) {
        groups.service().delivery().ack("g", List.of(receipts.get(offset))).join();
    }
}
