package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Queues that are sent to, from the log to the receiver, on one thread. */
class QueueDeliveryTest {

    private static final SendOptions PLAIN = SendOptions.NONE;

    private final LocalLog log = new LocalLog();
    private final AtomicLong nanos = new AtomicLong();
    private final BatchCache batches = new BatchCache(1 << 20);
    private SteppedGroups stepped = stepped();
    private Events events;

    private SteppedGroups stepped() {
        return new SteppedGroups(log, batches, 120_000, nanos::get);
    }

    @BeforeEach
    void openSource() {
        events = Events.open(log);
    }

    private void queue(String name, Ordering ordering, long delayMillis) {
        queue(name, ordering, delayMillis, QueueConfig.defaults());
    }

    private void queue(String name, Ordering ordering, long delayMillis, QueueConfig queue) {
        GroupConfig config = new GroupConfig.Builder()
                .ordering(ordering)
                .delayMillis(delayMillis)
                .queue(queue)
                .build();
        stepped.service()
                .create(name, "main", new StartPosition.Latest(), config)
                .join();
    }

    private static SendOptions delay(int seconds) {
        return new SendOptions(seconds, 0, 0);
    }

    private void send(String queue, String content, SendOptions options) {
        events.message("penstock:m:" + queue, content, 7, 77, options);
    }

    private CompletableFuture<ReceiveResult> waiting(String queue) {
        return stepped.service().receive(new ReceiveRequest(queue, 10, 60_000, OptionalLong.empty(), 4 << 20));
    }

    /** Receives without waiting, and acknowledges. */
    private List<String> receive(String queue) {
        CompletableFuture<ReceiveResult> response =
                stepped.service().receive(new ReceiveRequest(queue, 10, 0, OptionalLong.empty(), 4 << 20));
        for (int i = 0; i < 20 && !response.isDone(); i++) {
            stepped.round();
        }
        stepped.service()
                .ack(
                        queue,
                        response.join().deliveries().stream()
                                .map(DeliveredMessage::receipt)
                                .toList())
                .join();
        return contents(response);
    }

    private void rounds() {
        for (int i = 0; i < 20; i++) {
            stepped.round();
        }
    }

    private static List<String> contents(CompletableFuture<ReceiveResult> response) {
        assertThat(response).isDone();
        return response.join().deliveries().stream()
                .map(delivery -> new String(delivery.event().json(), StandardCharsets.UTF_8)
                        .replaceAll(".*\"content\":\"([^\"]*)\".*", "$1"))
                .toList();
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        log.advance(millis);
        stepped.round();
    }

    private long backlog(String queue) {
        return stepped.service().describe(queue).backlog();
    }

    private long delayedBacklog(String queue) {
        return stepped.service().describe(queue).delayedBacklog();
    }

    /** Returns how many messages were granted in the entry of the append. */
    private long sendToWaiting(SendOptions options) {
        rounds();
        MessageDelivery delivery = stepped.service().delivery();
        long before = delivery.policyCounts().grantedWithAppend().sum();
        CompletableFuture<?> append = delivery.sourceLog()
                .append(
                        events.nextMessage("penstock:m:jobs", "a", 7, 77, options),
                        log.leadership().term());
        rounds();
        assertThat(append).isCompleted();
        return delivery.policyCounts().grantedWithAppend().sum() - before;
    }

    @Test
    void shouldGrantAMessageBehindItsAppend() {
        queue("jobs", Ordering.NONE, 0);
        CompletableFuture<ReceiveResult> waiting = waiting("jobs");

        assertThat(sendToWaiting(delay(0))).isEqualTo(1);
        assertThat(contents(waiting)).containsExactly("a");
    }

    @Test
    void shouldNotGrantADelayedMessageOrADuplicateBehindItsAppend() {
        queue("jobs", Ordering.NONE, 0);
        SendOptions once = new SendOptions(SendOptions.NO_DELAY, 1, 2);
        send("jobs", "a", once);
        assertThat(receive("jobs")).containsExactly("a");
        pass(5_000);
        CompletableFuture<ReceiveResult> waiting = waiting("jobs");

        assertThat(sendToWaiting(once)).isZero();
        assertThat(sendToWaiting(delay(1))).isZero();
        assertThat(waiting).isNotDone();
    }

    @Test
    void shouldReceiveWhatIsSentToItAndNothingElse() {
        queue("jobs", Ordering.NONE, 0);
        events.insert(Events.ORDERS, 100);
        send("jobs", "one", PLAIN);
        send("other", "not mine", PLAIN);
        events.message("penstock:q:jobs", "two", 8, 77, PLAIN);
        events.message("jobs", "not a queue's", 8, 0, PLAIN);
        events.insert(Events.ORDERS, 100);

        assertThat(backlog("jobs")).isEqualTo(2);
        assertThat(receive("jobs")).containsExactly("one", "two");
        assertThat(backlog("jobs")).isZero();
        send("jobs", "three", PLAIN);
        assertThat(backlog("jobs")).isEqualTo(1);
        assertThat(receive("jobs")).containsExactly("three");
    }

    @Test
    void shouldHideEachMessageForItsOwnDelay() {
        queue("jobs", Ordering.NONE, 10_000);
        send("jobs", "five", delay(5));
        send("jobs", "usual", PLAIN);
        send("jobs", "at once", delay(0));
        send("jobs", "hour", delay(900));

        assertThat(receive("jobs")).containsExactly("at once");
        pass(4_999);
        assertThat(receive("jobs")).isEmpty();
        CompletableFuture<ReceiveResult> waits = waiting("jobs");
        pass(1);
        stepped.round();
        assertThat(contents(waits)).containsExactly("five");
        stepped.service()
                .ack("jobs", List.of(waits.join().deliveries().get(0).receipt()))
                .join();
        // A new leader knows it from the state alone.
        stepped = stepped();
        pass(5_000);
        assertThat(receive("jobs")).containsExactly("usual");
        pass(890_000);
        assertThat(receive("jobs")).containsExactly("hour");
    }

    /** The next leader has found that log time has stood still for this long. */
    private void outage(long millis) {
        log.submit(List.of(new Command.RecordClocks(millis, new TreeMap<>()))).join();
        stepped = stepped();
        pass(0);
    }

    @ParameterizedTest
    @EnumSource(
            value = Ordering.class,
            names = {"NONE", "KEY"})
    void shouldCountAnOutageOnlyForTheDelaysThatHadBegun(Ordering ordering) {
        queue("jobs", ordering, 70_000);
        send("jobs", "before", PLAIN);
        outage(59_000);
        pass(1_000);
        send("jobs", "after", PLAIN);

        pass(9_999);
        assertThat(receive("jobs")).isEmpty();
        pass(1);
        assertThat(delayedBacklog("jobs")
                        + stepped.service().describe("jobs").group().delayed())
                .isEqualTo(1);
        assertThat(receive("jobs")).containsExactly("before");
        pass(59_999);
        assertThat(receive("jobs")).isEmpty();
        pass(1);
        assertThat(receive("jobs")).containsExactly("after");
    }

    @Test
    void shouldCountEachOutageOnceForADelayThatAReceiveHasStored() {
        queue("jobs", Ordering.NONE, 0);
        send("jobs", "early", delay(70));
        assertThat(receive("jobs")).isEmpty();
        send("jobs", "late", delay(900));
        outage(70_000);
        assertThat(receive("jobs")).containsExactly("early");

        outage(829_999);
        assertThat(receive("jobs")).isEmpty();
        pass(1);
        assertThat(receive("jobs")).containsExactly("late");
    }

    @Test
    void shouldLoseNoJobToAnOutageThatIsLongerThanTheRetention() {
        queue("jobs", Ordering.NONE, 0);
        send("jobs", "kept", delay(5));
        outage(TimeUnit.DAYS.toMillis(400));

        assertThat(receive("jobs")).containsExactly("kept");
    }

    @Test
    void shouldCountDelayedMessagesThatNoReceiveHasReached() {
        queue("jobs", Ordering.NONE, 10_000);
        send("jobs", "usual", PLAIN);
        send("jobs", "five", delay(5));
        send("jobs", "at once", delay(0));
        send("jobs", "hour", delay(900));

        assertThat(backlog("jobs")).isEqualTo(4);
        assertThat(delayedBacklog("jobs")).isEqualTo(3);
        pass(5_000);
        assertThat(delayedBacklog("jobs")).isEqualTo(2);
        pass(5_000);
        assertThat(delayedBacklog("jobs")).isEqualTo(1);
        assertThat(receive("jobs")).containsExactly("usual", "five", "at once");
        assertThat(delayedBacklog("jobs")).isZero();
        assertThat(stepped.service().describe("jobs").group().delayed()).isEqualTo(1);
        send("jobs", "later", delay(900));
        pass(900_000);
        assertThat(delayedBacklog("jobs")).isZero();
        assertThat(backlog("jobs")).isEqualTo(1);
    }

    @Test
    void shouldReachMoreDelayedMessagesThanOnePlanTells() {
        queue("jobs", Ordering.NONE, 0);
        for (int i = 0; i < 2_500; i++) {
            send("jobs", "later", delay(60));
        }
        send("jobs", "now", PLAIN);

        CompletableFuture<ReceiveResult> waits = waiting("jobs");
        for (int i = 0; i < 20 && !waits.isDone(); i++) {
            stepped.round();
        }
        assertThat(contents(waits)).containsExactly("now");
        assertThat(stepped.service().describe("jobs").group().delayed()).isEqualTo(2_500);
    }

    @Test
    void shouldDelayAnOrderedQueueAsAWholeAndWakeItsReceives() {
        queue("line", Ordering.KEY, 10_000);
        send("line", "first", delay(0));
        pass(1_000);
        send("line", "second", PLAIN);
        CompletableFuture<ReceiveResult> waits = waiting("line");
        stepped.round();
        pass(8_999);
        assertThat(waits).isNotDone();
        assertThat(delayedBacklog("line")).isEqualTo(2);
        pass(1);
        stepped.round();
        assertThat(contents(waits)).containsExactly("first");
        assertThat(delayedBacklog("line")).isEqualTo(1);
        stepped.service()
                .ack("line", List.of(waits.join().deliveries().get(0).receipt()))
                .join();
        CompletableFuture<ReceiveResult> next = waiting("line");
        stepped.round();
        assertThat(next).isNotDone();

        stepped.service()
                .update("line", new GroupChange.Builder().delayMillis(0).build())
                .join();
        stepped.round();
        stepped.round();
        assertThat(contents(next)).containsExactly("second");
    }

    @ParameterizedTest
    @EnumSource(Ordering.class)
    void shouldHideEveryChangeForTheDelayOfItsGroup(Ordering ordering) {
        GroupConfig config =
                new GroupConfig.Builder().ordering(ordering).delayMillis(10_000).build();
        stepped.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
        events.insert(Events.ORDERS, 1);
        pass(1_000);
        events.insert(Events.ORDERS, 1);
        CompletableFuture<ReceiveResult> waits = waiting("g");
        stepped.round();
        pass(8_999);
        stepped.round();
        assertThat(waits).isNotDone();

        pass(1);
        stepped.round();
        assertThat(ServedGroups.offsets(waits.join())).containsExactly(0L);
        assertThat(receive("g")).isEmpty();
        assertThat(stepped.service().describe("g").group().delayed())
                .as("no rows of the state for what comes to its time by itself")
                .isZero();

        CompletableFuture<ReceiveResult> next = waiting("g");
        stepped.round();
        stepped.service()
                .update("g", new GroupChange.Builder().delayMillis(0).build())
                .join();
        planAndRespond();
        assertThat(ServedGroups.offsets(next.join())).containsExactly(1L);
    }

    @Test
    void shouldWakeALongPollWhenALeaseEndsOrIsGivenUpAndWhenAKeyIsFree() {
        queue("line", Ordering.KEY, 0);
        send("line", "first", PLAIN);
        send("line", "second", PLAIN);
        CompletableFuture<ReceiveResult> held = receiveOne("line");

        CompletableFuture<ReceiveResult> expired = receiveOne("line");
        pass(GroupConfig.DEFAULT_VISIBILITY_MILLIS);
        planAndRespond();
        assertThat(contents(held)).isEqualTo(contents(expired)).containsExactly("first");

        CompletableFuture<ReceiveResult> givenUp = receiveOne("line");
        stepped.service()
                .extend("line", ServedGroups.receipts(expired.join()), 0, ReceiptRule.FIFO_QUEUE)
                .join();
        planAndRespond();
        assertThat(contents(givenUp)).containsExactly("first");

        CompletableFuture<ReceiveResult> freed = receiveOne("line");
        stepped.service().ack("line", ServedGroups.receipts(givenUp.join())).join();
        planAndRespond();
        assertThat(contents(freed)).containsExactly("second");
    }

    private CompletableFuture<ReceiveResult> receiveOne(String queue) {
        CompletableFuture<ReceiveResult> response =
                stepped.service().receive(new ReceiveRequest(queue, 1, 60_000, OptionalLong.empty(), 4 << 20));
        planAndRespond();
        return response;
    }

    private void planAndRespond() {
        stepped.round();
        stepped.round();
    }

    /** One key under several prefixes, blocked and freed again and again. */
    @Test
    void shouldKeepTheOrderOfAGroupWhateverPrefixItsMessagesHave() {
        queue("line", Ordering.KEY, 0);
        String[] prefixes = {"penstock:m:line", "penstock:q:line.fifo", "penstock:q:line", "penstock:m:line.fifo"};
        for (int i = 0; i < 40; i++) {
            events.message(prefixes[i % 3], Integer.toString(i), 7, 77, PLAIN);
        }
        List<String> received = new ArrayList<>();
        for (int i = 0; received.size() < 80 && i < 200; i++) {
            CompletableFuture<ReceiveResult> response =
                    stepped.service().receive(new ReceiveRequest("line", 1 + i % 3, 0, OptionalLong.empty(), 4 << 20));
            for (int round = 0; round < 20 && !response.isDone(); round++) {
                stepped.round();
            }
            assertThat(receive("line")).as("the group is out").isEmpty();
            if (i < 40) {
                events.message(prefixes[(i * 7) % 4], Integer.toString(40 + i), 7, 77, PLAIN);
            }
            received.addAll(contents(response));
            stepped.service()
                    .ack(
                            "line",
                            response.join().deliveries().stream()
                                    .map(DeliveredMessage::receipt)
                                    .toList())
                    .join();
            if (i % 5 == 0) {
                stepped = stepped();
            }
        }
        assertThat(received)
                .containsExactlyElementsOf(
                        IntStream.range(0, 80).mapToObj(Integer::toString).toList());
    }

    @ParameterizedTest
    @EnumSource(Ordering.class)
    void shouldDeliverNothingThatIsOverTheRetention(Ordering ordering) {
        // given: one in flight, one blocked behind it, and many events that are not the queue's
        queue("jobs", ordering, 0, new QueueConfig(QueueConfig.MAX_MESSAGE_BYTES, 600_000, false));
        send("jobs", "held", PLAIN);
        CompletableFuture<ReceiveResult> held = waiting("jobs");
        stepped.round();
        stepped.round();
        send("jobs", "old", PLAIN);
        assertThat(held.join().deliveries()).hasSize(1);
        events.insert(Events.ORDERS, 100);
        if (ordering == Ordering.KEY) {
            assertThat(receive("jobs")).isEmpty();
        }
        pass(300_000);
        send("jobs", "young", PLAIN);

        // when
        pass(300_000);

        // then
        assertThat(backlog("jobs")).isEqualTo(1);
        stepped = stepped();
        CompletableFuture<ReceiveResult> later = waiting("jobs");
        rounds();
        ExhaustedMessages.moveToDeadLetters(log, "jobs");
        rounds();
        assertThat(contents(later)).containsExactly("young");
        assertThat(stepped.service().describe("jobs").group())
                .satisfies(group -> assertThat(group.losses().atMost()).isOne())
                .satisfies(group -> assertThat(group.deadLetters()).isOne())
                .satisfies(group -> assertThat(group.unsettledRows()).isOne());
    }

    private void sendToTenGroups() {
        queue("line", Ordering.KEY, 0);
        for (int i = 0; i < 100; i++) {
            events.message("penstock:m:line", "g" + i % 10, 7, 1_000 + i % 10, PLAIN);
        }
    }

    /** Like SQS: ten message groups with ten messages each are enough for ten consumers. */
    @Test
    void shouldGiveOneConsumerTheMessagesOfFewGroups() {
        sendToTenGroups();

        for (int consumer = 0; consumer < 10; consumer++) {
            CompletableFuture<ReceiveResult> response = waiting("line");
            rounds();
            assertThat(contents(response)).hasSize(10).containsOnly("g" + consumer);
        }
        assertThat(backlog("line")).isZero();
    }

    @Test
    void shouldGiveMessagesOfFewGroupsAfterAnAnswerWithRoomForOne() {
        sendToTenGroups();
        CompletableFuture<ReceiveResult> small =
                stepped.service().receive(new ReceiveRequest("line", 10, 0, OptionalLong.empty(), 1));
        rounds();
        assertThat(contents(small)).containsExactly("g0");

        CompletableFuture<ReceiveResult> next = waiting("line");
        rounds();

        assertThat(contents(next)).hasSize(10).containsOnly("g1");
    }

    @Test
    void shouldDeliverARepetitionOnce() {
        queue("line", Ordering.KEY, 0);
        queue("jobs", Ordering.NONE, 0);
        for (String queue : new String[] {"line", "jobs"}) {
            SendOptions same = new SendOptions(SendOptions.NO_DELAY, queue.hashCode(), 5);
            send(queue, "first", same);
            send(queue, "again", same);
            send(queue, "other", PLAIN);
            assertThat(backlog(queue)).isEqualTo(2);
            stepped = stepped();
            assertThat(receive(queue)).containsExactly("first", "other");
        }
    }
}
