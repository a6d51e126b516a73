package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which requests of a group share an entry of the log, and how long they wait for that. */
class SharedEntriesTest {

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final AtomicLong nanos = new AtomicLong();
    /** Runs after each look at the leadership. */
    private Runnable afterLook = () -> {};

    private final LeaderView leader = new LeaderView() {
        @Override
        public Leadership leadership() {
            Leadership seen = log.leadership();
            afterLook.run();
            return seen;
        }

        @Override
        public void onChange(Runnable listener) {
            log.onChange(listener);
        }
    };
    private final SteppedGroups stepped = new SteppedGroups(
            log,
            leader,
            log,
            new BatchCache(1 << 20),
            new ReceiptHandles("a secret of this cluster, 32 characters long"),
            Runnable::run,
            Clock.systemUTC(),
            1_000,
            nanos::get);
    private final GroupService groups = stepped.service();

    private void create(GroupConfig.Ordering ordering, int backlog) {
        GroupConfig config = new GroupConfig.Builder().ordering(ordering).build();
        groups.create("g", "main", new StartPosition.Earliest(), config).join();
        events.insert(Events.ORDERS, backlog);
    }

    private static ReceiveRequest request(long waitMillis) {
        return new ReceiveRequest("g", 1, waitMillis, OptionalLong.empty(), 4 << 20);
    }

    private void after(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        for (int i = 0; i < 3; i++) {
            stepped.round();
        }
    }

    /** One round with so many receives, whose commit takes so long; returns the receipts. */
    private List<String> serve(int receives, long commitMillis) {
        return serve(request(0), receives, commitMillis);
    }

    private List<String> serve(ReceiveRequest request, int receives, long commitMillis) {
        log.hold();
        List<CompletableFuture<ReceiveResult>> all =
                Stream.generate(() -> groups.receive(request)).limit(receives).toList();
        after(0);
        after(commitMillis);
        log.stopHolding();
        log.release(true);
        after(0);
        return all.stream()
                .flatMap(received -> received.join().deliveries().stream())
                .map(DeliveredMessage::receipt)
                .toList();
    }

    @Test
    void shouldWaitForAsManyRequestsAsTheLastRoundServed() {
        create(GroupConfig.Ordering.NONE, 100);
        List<String> receipts = serve(3, 2);
        long index = log.appliedIndex();

        CompletableFuture<ReceiptResults> first = groups.ack("g", receipts.subList(0, 1));
        after(1);
        CompletableFuture<ReceiveResult> second = groups.receive(request(0));
        after(1);
        assertThat(log.appliedIndex()).isEqualTo(index);
        CompletableFuture<ReceiptResults> third = groups.ack("g", List.of(receipts.get(1), "no receipt"));
        after(0);

        assertThat(log.appliedIndex()).isEqualTo(index + 1);
        assertThat(first).isCompletedWithValue(new ReceiptResults(index + 1, List.of(ItemOutcome.OK)));
        assertThat(third)
                .isCompletedWithValue(new ReceiptResults(index + 1, List.of(ItemOutcome.OK, ItemOutcome.INVALID)));
        assertThat(second.getNow(null).deliveries()).hasSize(1);
    }

    @Test
    void shouldWaitNoLongerThanThreeCommits() {
        create(GroupConfig.Ordering.NONE, 100);
        CompletableFuture<ReceiptResults> ack = groups.ack("g", serve(3, 2));

        after(5);
        assertThat(ack).isNotDone();
        after(1);

        assertThat(ack).isCompleted();
    }

    @Test
    void shouldWaitTenMillisecondsAtMost() {
        create(GroupConfig.Ordering.NONE, 100);
        serve(3, 400);
        CompletableFuture<ReceiveResult> next = groups.receive(request(0));

        after(9);
        assertThat(next).isNotDone();
        after(1);

        assertThat(next.getNow(null).deliveries()).hasSize(1);
    }

    @Test
    void shouldNotLetASingleConsumerWait() {
        create(GroupConfig.Ordering.NONE, 100);

        assertThat(groups.ack("g", serve(1, 2))).isCompleted();
    }

    @Test
    void shouldNotLetConsumersOfHundredsWaitForEachOther() {
        create(GroupConfig.Ordering.NONE, 1_000);
        serve(new ReceiveRequest("g", 300, 0, OptionalLong.empty(), 4 << 20), 3, 2);

        CompletableFuture<ReceiveResult> next = groups.receive(request(0));
        after(0);

        assertThat(next).isCompleted();
    }

    @Test
    void shouldNotLetANewEventWaitAtTheEndOfTheStream() {
        create(GroupConfig.Ordering.NONE, 3);
        CompletableFuture<ReceiptResults> ack = groups.ack("g", serve(3, 2));
        CompletableFuture<ReceiveResult> next = groups.receive(request(20_000));
        after(0);
        assertThat(ack).isNotDone();

        events.insert(Events.ORDERS, 1);
        after(0);

        assertThat(next.getNow(null).deliveries()).hasSize(1);
        assertThat(ack.getNow(null).logIndex()).isEqualTo(next.join().logIndex());
    }

    @Test
    void shouldRefuseHeldAcknowledgementsWhenTheLeadershipIsLost() {
        create(GroupConfig.Ordering.NONE, 100);
        CompletableFuture<ReceiptResults> ack = groups.ack("g", serve(3, 2));
        after(0);

        log.lead(false);
        after(0);

        assertThat(ack).isCompletedExceptionally();
    }

    @Test
    void shouldRefuseAReceiveThatTheLossOfTheLeadershipOvertakes() {
        create(GroupConfig.Ordering.NONE, 1);
        serve(1, 2);
        afterLook = () -> {
            afterLook = () -> {};
            log.lead(false);
        };

        CompletableFuture<ReceiveResult> waiting = groups.receive(request(20_000));
        after(0);

        assertThat(waiting).isCompletedExceptionally();
    }

    @Test
    void shouldPutAcknowledgementsOfAWaitingReceiveIntoTheEntryOfItsGrant() {
        create(GroupConfig.Ordering.NONE, 1);
        List<String> receipts = serve(1, 2);
        long index = log.appliedIndex();
        CompletableFuture<ReceiveResult> waiting = groups.receive(request(20_000), receipts);
        after(0);
        after(9);

        events.insert(Events.ORDERS, 1);
        after(0);

        assertThat(log.appliedIndex()).isEqualTo(index + 2);
        assertThat(waiting.getNow(null).ackResults()).containsExactly(ItemOutcome.OK);
    }

    @Test
    void shouldSubmitThemAloneIfNoEventComesThoughTheClientIsGone() {
        create(GroupConfig.Ordering.NONE, 1);
        CompletableFuture<ReceiveResult> waiting = groups.receive(request(20_000), serve(1, 2));
        after(0);

        waiting.cancel(false);
        after(10);

        assertThat(groups.state("g").orElseThrow().leased()).isZero();
    }

    @Test
    void shouldSubmitThemAtOnceIfALaterChangeWaitsForThem() {
        create(GroupConfig.Ordering.KEY, 1);
        List<String> receipts = serve(1, 2);
        events.again(Events.ORDERS);

        CompletableFuture<ReceiveResult> waiting = groups.receive(request(20_000), receipts);
        after(0);
        after(0);

        assertThat(waiting.getNow(null).deliveries()).hasSize(1);
    }
}
