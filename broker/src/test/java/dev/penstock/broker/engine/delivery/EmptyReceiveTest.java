package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A receive comes back empty only when the messages that have failed for the last time are dead letters. */
class EmptyReceiveTest {

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final AtomicLong nanos = new AtomicLong();
    private final SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), 50, nanos::get);

    private void create(Ordering ordering) {
        GroupConfig config =
                new GroupConfig.Builder().ordering(ordering).maxDeliveries(1).build();
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
    }

    private CompletableFuture<ReceiveResult> receive(long visibilityMillis) {
        CompletableFuture<ReceiveResult> response =
                groups.service().receive(new ReceiveRequest("g", 1, 0, OptionalLong.of(visibilityMillis), 1 << 20));
        pass(0);
        return response;
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        for (int i = 0; i < 4; i++) {
            groups.round();
        }
    }

    private GroupState group() {
        return groups.service().state("g").orElseThrow();
    }

    private List<Long> offsetsOnceDeadLettersAreStored(CompletableFuture<ReceiveResult> response) {
        pass(1_000);
        assertThat(response).isNotDone();
        LeaderSteps.makeDeadLetters(log);
        await().pollInSameThread().until(() -> {
            pass(0);
            return response.isDone();
        });
        return ServedGroups.offsets(response.join());
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "KEY"})
    void shouldWaitForAMessageThatWasReceivedWithoutALease(Ordering ordering) {
        create(ordering);
        events.insert(Events.ORDERS, 1);
        receive(0).join();

        assertThat(offsetsOnceDeadLettersAreStored(receive(0))).isEmpty();
    }

    @Test
    void shouldWaitForAMessageWhoseVisibilityTimeoutWasSetToZero() {
        create(Ordering.NONE);
        events.insert(Events.ORDERS, 1);
        List<String> receipts = ServedGroups.receipts(receive(30_000).join());
        groups.service().extend("g", receipts, 0, ReceiptRule.STANDARD_QUEUE).join();

        assertThat(offsetsOnceDeadLettersAreStored(receive(0))).isEmpty();
    }

    @Test
    void shouldDeliverTheChangeThatTheFailedMessageHeldBack() {
        create(Ordering.KEY);
        RowChanges changes = new RowChanges(log);
        changes.table("users", Relation.Identity.DEFAULT).insert(1, "0", "").update(1, "5", "");
        changes.commit();
        receive(0).join();

        assertThat(offsetsOnceDeadLettersAreStored(receive(30_000))).containsExactly(1L);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "KEY"})
    void shouldMakeADeadLetterOfARedrivenMessageBeforeTheResponse(Ordering ordering) {
        create(ordering);
        events.insert(Events.ORDERS, 1);
        receive(0).join();
        LeaderSteps.makeDeadLetters(log);
        log.submit(List.of(new DeadLetterCommand.Redrive(
                        group().id(), DeadLetterCommand.Redrive.TO_ORIGIN, new long[] {0})))
                .join();

        assertThat(receive(0).join().deliveries()).hasSize(1);

        assertThat(group().deadLetters()).isOne();
    }

    @Test
    void shouldRefuseTheReceiveIfTheDeadLetterIsNotStored() {
        create(Ordering.NONE);
        events.insert(Events.ORDERS, 1);
        receive(0).join();
        CompletableFuture<ReceiveResult> response = receive(0);

        pass(1_500);

        assertThatThrownBy(() -> response.getNow(null)).hasMessageContaining("dead letters");
    }
}
