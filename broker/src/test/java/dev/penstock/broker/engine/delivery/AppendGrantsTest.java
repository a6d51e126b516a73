package dev.penstock.broker.engine.delivery;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Grants that share the entry of the batch that they are for. */
class AppendGrantsTest {

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private GroupConfig.Ordering ordering = GroupConfig.Ordering.NONE;
    private long nanos;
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
                () -> nanos);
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
        assertThat(waiting.get(0).join().deliveries().get(0).event())
                .isSameAs(waiting.get(1).join().deliveries().get(0).event());
    }

    @Test
    void shouldServeThemInTheNextEntryIfThePolicyIsOff() {
        stepped = stepped(new DeliveryPolicies(false));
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
        Command.Append other = Events.open(new LocalLog()).next(Events.CUSTOMERS, "{}");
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

    @ParameterizedTest
    @CsvSource({"NONE, true", "NONE, false", "KEY, true", "KEY, false"})
    void shouldTakeOneEntryForEachBatchOfABusyStream(GroupConfig.Ordering order, boolean acksWithReceive) {
        ordering = order;
        CompletableFuture<ReceiveResult> waiting = waitIn("a");
        List<Long> indexes = new ArrayList<>();
        for (long offset = 0; offset < 10; offset++) {
            indexes.add(append(events.next(Events.ORDERS, "{}")).getNow(null).index());
            assertThat(offsets(waiting)).containsExactly(offset);
            List<String> receipts = List.of(waiting.join().deliveries().get(0).receipt());
            waiting = stepped.service().receive(request("a"), acksWithReceive ? receipts : List.of());
            turns();
            if (!acksWithReceive) {
                var unused = stepped.service().ack("a", receipts);
                turns();
            }
        }

        // Only the second batch shows that the stream is busy.
        assertThat(indexes.get(9) - indexes.get(1)).isEqualTo(8);
        assertThat(stepped.service().describe("a").group().leased()).isOne();
        nanos += 50_000_000;
        turns();
        assertThat(stepped.service().describe("a").group().leased()).isEqualTo(acksWithReceive ? 1 : 0);
        nanos += 51_000_000;
        turns();
        assertThat(stepped.service().describe("a").group().leased()).isZero();
    }

    @Test
    void shouldAcknowledgeAtOnceIfNoReceiveWaits() {
        CompletableFuture<ReceiveResult> waiting = waitIn("a");
        assertThat(append(events.next(Events.ORDERS, "{}"))).isCompleted();
        var unused = stepped.service().receive(request("a"));
        turns();
        assertThat(append(events.next(Events.ORDERS, "{}"))).isCompleted();

        var ack = stepped.service()
                .ack("a", List.of(waiting.join().deliveries().get(0).receipt()));
        turns();

        assertThat(ack).isCompleted();
    }

    /** The plan has passed over the first event of the refused batch, and stopped at the second. */
    @Test
    void shouldLetAnOrderedGroupReadTheBatchThatTakesThePlaceOfARefusedOne() {
        ordering = GroupConfig.Ordering.KEY;
        CompletableFuture<ReceiveResult> first = waitIn("a");
        Command.Append stored = events.next(Events.ORDERS, "{}");
        assertThat(append(stored)).isCompleted();
        assertThat(offsets(first)).containsExactly(0L);
        CompletableFuture<ReceiveResult> waiting = stepped.service().receive(request("a"));
        turns();
        EventBatch.Builder refused = new EventBatch.Builder(
                "main", "shop", BatchCodec.header(stored.batch()).last());
        for (var table : List.of(Events.CUSTOMERS, Events.ORDERS)) {
            SourcePosition position = new SourcePosition(1, new Lsn(1L << 40), refused.count());
            refused.add(new ChangeEvent.Builder(position, Action.UPDATE, table)
                    .keyHash(1)
                    .build());
        }
        submitter.refuse(SubmitFailed.Reason.DISK_FULL);
        assertThat(append(new Command.Append(stored.streamId(), BatchCodec.encode(refused.build()))))
                .isCompletedExceptionally();
        submitter.repair();

        assertThat(append(events.next(Events.ORDERS, "{}", "{}"))).isCompleted();

        assertThat(offsets(waiting)).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "20, false"})
    void shouldHaveTheSourceWaitOnlyForAGroupThatReturnsQuickly(long millis, boolean isExpected) {
        var source = stepped.service().delivery().sourceLog();
        assertThat(waitIn("a")).isNotDone();
        for (int i = 0; i < 3; i++) {
            Command.Append batch = events.next(Events.ORDERS, "{}");
            assertThat(append(batch)).isCompleted();
            assertThat(source.expectsGroups(batch.streamId())).isEqualTo(isExpected && i > 0);
            assertThat(source.expectsGroups(batch.streamId() + 1)).isFalse();
            if (i < 2) {
                nanos += millis * 1_000_000;
                assertThat(stepped.service().receive(request("a"))).isNotDone();
            } else {
                // It stays away.
                nanos += 10_000_000;
            }
            turns();
            assertThat(source.expectsGroups(batch.streamId())).isFalse();
        }
    }

    /** Such a group returns quickly, but never waits for the batch, so each batch would wait as long as it may. */
    @Test
    void shouldNotHaveTheSourceWaitForAGroupWithAReplay() {
        var source = stepped.service().delivery().sourceLog();
        assertThat(waitIn("a")).isNotDone();
        assertThat(append(events.next(Events.ORDERS, "{}", "{}", "{}"))).isCompleted();
        GroupState group = stepped.service().describe("a").group();
        StartPosition any = new StartPosition.AtOffset(0);
        apply(new ReplayCommand.BeginReplay(
                group.id(), group.generation(), new Replay.Request(any, any, "", Replay.Way.RANGE_ONLY, false), 0, 3));
        long id = log.appliedIndex();
        apply(new ReplayCommand.PlanReplay(group.id(), id, 0, 3, 0, 3, 0));
        long version = stepped.service().describe("a").group().planVersion();
        apply(new ReplayCommand.FeedReplay(
                group.id(), id, version, 0, 3, new long[] {0, 1, 2}, nCopies(3, KeyOrder.NONE), false));

        CompletableFuture<ReceiveResult> replayed = stepped.service().receive(request("a"));
        turns();

        assertThat(offsets(replayed)).containsExactly(0L, 1L, 2L);
        assertThat(source.expectsGroups(group.streamId())).isFalse();
    }

    private void apply(Command command) {
        assertThat(log.submit(List.of(command)).join().replies()).hasOnlyElementsOfType(Reply.ReplayChanged.class);
    }

    private static ReceiveRequest request(String group) {
        return new ReceiveRequest(group, 10, 60_000, OptionalLong.empty(), 4 << 20);
    }

    private CompletableFuture<ReceiveResult> waitIn(String group) {
        GroupConfig config = new GroupConfig.Builder()
                .ordering(ordering)
                .tables(List.of("public.orders"))
                .build();
        stepped.service()
                .create(group, "main", new StartPosition.Earliest(), config)
                .join();
        CompletableFuture<ReceiveResult> receive = stepped.service().receive(request(group));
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
