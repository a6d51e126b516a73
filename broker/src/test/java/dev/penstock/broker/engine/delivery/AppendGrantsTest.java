package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.broker.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.base.ports.LocalLog;
import dev.penstock.broker.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Grants that share the entry of the batch that they are for. */
class AppendGrantsTest {

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private final Events events = Events.open(log);
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private SteppedGroups stepped = stepped(DeliveryPolicies.ALL);

    private SteppedGroups stepped(DeliveryPolicies policies) {
        return new SteppedGroups(
                submitter,
                log,
                log,
                new BatchCache(1 << 20),
                new ReceiptHandles("a secret of this cluster, 32 characters long"),
                Runnable::run,
                Clock.systemUTC(),
                new GroupLimits(50, 1_000, 1_000, policies),
                () -> 0);
    }

    @Test
    void shouldServeAllWaitingGroupsInTheEntryOfTheBatch() {
        events.insert(Events.CUSTOMERS, 1);
        List<CompletableFuture<ReceiveResult>> waiting = List.of(waitIn("a"), waitIn("b"));
        long index = log.appliedIndex();

        CompletableFuture<SubmitResult> append = append(events.next(Events.ORDERS, "{}", "{}"));

        assertThat(log.appliedIndex()).isEqualTo(index + 1);
        assertThat(append.getNow(null).replies()).containsExactly(new Reply.Appended(1, 3));
        assertThat(waiting).allSatisfy(receive -> assertThat(offsets(receive)).containsExactly(1L, 2L));
        assertThat(grantedWithAppend()).isEqualTo(4);
    }

    @Test
    void shouldServeThemInTheNextEntryIfThePolicyIsOff() {
        stepped = stepped(new DeliveryPolicies(true, false));
        CompletableFuture<ReceiveResult> waiting = waitIn("a");

        assertThat(append(events.next(Events.ORDERS, "{}"))).isCompleted();

        assertThat(offsets(waiting)).containsExactly(0L);
        assertThat(grantedWithAppend()).isZero();
    }

    @Test
    void shouldNotLetAnAppendWaitForVeryManyGroups() {
        List<CompletableFuture<ReceiveResult>> all =
                IntStream.range(0, 101).mapToObj(i -> waitIn("g" + i)).toList();

        assertThat(append(events.next(Events.ORDERS, "{}"))).isCompleted();

        assertThat(grantedWithAppend()).isZero();
        assertThat(all).allSatisfy(receive -> assertThat(offsets(receive)).containsExactly(0L));
    }

    @Test
    void shouldGrantNothingOfABatchThatIsNotCommitted() {
        CompletableFuture<ReceiveResult> waiting = waitIn("a");
        log.hold();
        CompletableFuture<SubmitResult> append = append(events.next(Events.ORDERS, "{}"));

        log.drop();
        log.stopHolding();
        turns();

        assertThat(append).isCompletedExceptionally();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(stepped.service().describe("a").group().readPosition()).isZero();
    }

    /** The other batch takes the offset. A grant that was planned for this one would deliver an event of the wrong table. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPlanNothingForABatchThatAnotherMayOvertake(boolean hasNoOutcome) {
        CompletableFuture<ReceiveResult> waiting = waitIn("a");
        Command.Append other =
                Events.open(new LocalLog(new Machine(new InMemoryStore()))).next(Events.CUSTOMERS, "{}");
        log.hold();
        if (hasNoOutcome) {
            submitter.refuse(SubmitFailed.Reason.UNKNOWN);
            assertThat(append(other)).isCompletedExceptionally();
            submitter.repair();
            assertThat(log.append(other)).isNotDone();
        } else {
            assertThat(append(other)).isNotDone();
        }

        assertThat(append(events.next(Events.ORDERS, "{}"))).isNotDone();
        log.stopHolding();
        turns();

        assertThat(waiting).isNotDone();
        assertThat(stepped.service().describe("a").group().leased()).isZero();
    }

    @Test
    void shouldLetAReceiveWaitOnIfTheLogRefusesTheBatch() {
        CompletableFuture<ReceiveResult> waiting = waitIn("a");
        Command.Append batch = events.next(Events.ORDERS, "{}");
        submitter.refuse(SubmitFailed.Reason.DISK_FULL);

        assertThat(append(batch)).isCompletedExceptionally();
        assertThat(waiting).isNotDone();

        submitter.repair();
        assertThat(append(batch)).isCompleted();
        assertThat(offsets(waiting)).containsExactly(0L);
    }

    private CompletableFuture<ReceiveResult> waitIn(String group) {
        GroupConfig config =
                new GroupConfig.Builder().tables(List.of("public.orders")).build();
        stepped.service()
                .create(group, "main", new StartPosition.Earliest(), config)
                .join();
        CompletableFuture<ReceiveResult> receive =
                stepped.service().receive(new ReceiveRequest(group, 10, 60_000, OptionalLong.empty(), 4 << 20));
        turns();
        return receive;
    }

    private CompletableFuture<SubmitResult> append(Command.Append batch) {
        CompletableFuture<SubmitResult> result = stepped.service()
                .delivery()
                .sourceLog()
                .append(batch, log.leadership().term());
        turns();
        return result;
    }

    private void turns() {
        for (int i = 0; i < 3; i++) {
            stepped.round();
        }
    }

    private long grantedWithAppend() {
        return stepped.service().delivery().policyCounts().grantedWithAppend().sum();
    }

    private static List<Long> offsets(CompletableFuture<ReceiveResult> receive) {
        return receive.getNow(null).deliveries().stream()
                .map(message -> message.event().offset())
                .toList();
    }
}
