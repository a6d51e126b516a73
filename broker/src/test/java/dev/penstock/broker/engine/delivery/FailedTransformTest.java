package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A grant with two changes of one row, of which the first cannot be transformed. */
class FailedTransformTest {

    private final LocalLog log = new LocalLog();
    private final SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), 1_000, () -> 0);

    private CompletableFuture<ReceiveResult> response;

    /** Ends when the grant is applied and the rejection is queued. */
    @BeforeEach
    void grantBoth() {
        Events.open(log);
        GroupConfig ordered =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();
        GroupConfig config = Transforms.in(ordered, "{'body':'10 / int(record.status)'}");
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
        RowChanges changes = new RowChanges(log);
        changes.table("users", Relation.Identity.DEFAULT).insert(1, "0", "").update(1, "5", "");
        changes.commit();
        response = groups.service().receive(new ReceiveRequest("g", 10, 0, OptionalLong.empty(), 1 << 20));
        groups.round();
        log.hold();
        groups.round();
        assertThat(log.queuedEntries()).isOne();
    }

    private GroupState group() {
        return groups.service().state("g").orElseThrow();
    }

    @Test
    void shouldDeliverTheLaterChangeOnlyWhenTheEarlierOneCannotComeAgain() {
        assertThat(response).isNotDone();

        log.stopHolding();

        assertThat(response.join().deliveries())
                .extracting(message -> message.event().offset())
                .containsExactly(1L);
        assertThat(group().exhausted()).isOne();
    }

    @Test
    void shouldDeliverNeitherIfTheRejectionIsLost() {
        log.drop();
        log.stopHolding();

        assertThatThrownBy(response::join).hasMessageContaining("repeat the receive");
        assertThat(group().ready()).isEqualTo(2);
    }
}
