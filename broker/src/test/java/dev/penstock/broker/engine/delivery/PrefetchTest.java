package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Grants for receives that have not come yet. */
class PrefetchTest {
    private static final long VISIBILITY_MILLIS = 1_000;
    private static final ReceiveRequest USUAL = request(2);

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final AtomicLong nanos = new AtomicLong();
    private SteppedGroups stepped = stepped(DeliveryPolicies.ALL);
    private GroupService groups = stepped.service();
    private int readerTasks;
    private boolean withoutMemory;

    /** Throws at a release while there is no memory. */
    private final class FailingLog implements CommandSubmitter {
        @Override
        public CompletableFuture<SubmitResult> submit(List<Command> commands) {
            if (withoutMemory) {
                throw new OutOfMemoryError("Java heap space");
            }
            return log.submit(commands);
        }

        @Override
        public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
            return log.submit(commands, plannedTerm);
        }

        @Override
        public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
            return log.append(commands, plannedTerm);
        }
    }

    @Test
    void shouldAnswerTheReceivesAfterAcknowledgementsWithoutAnEntry() {
        prefetchForThree();
        long index = log.appliedIndex();

        assertThat(Stream.generate(() -> ask(USUAL).getNow(null)).limit(3))
                .flatMap(ReceiveResult::deliveries)
                .allMatch(message -> message.deliveryCount() == 1)
                .map(message -> message.event().offset())
                .containsExactly(6L, 7L, 8L, 9L, 10L, 11L);
        assertThat(groups.delivery().policyCounts().prefetchedDelivered()).hasValue(6);
        assertThat(ask(USUAL)).isNotDone();
        assertThat(log.appliedIndex()).isEqualTo(index);
    }

    @Test
    void shouldCountTheVisibilityTimeoutFromTheReceive() {
        prefetchForThree();
        pass(97);

        ReceiveResult late = ask(USUAL).getNow(null);

        assertThat(late.deadlineMillis()).isGreaterThanOrEqualTo(log.logTimeMillis() + VISIBILITY_MILLIS);
    }

    @Test
    void shouldNotHandOutAnOldGrantThoughTheThreadHasNotReleasedIt() {
        prefetchForThree();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(98));

        assertThat(ask(USUAL)).isNotDone();
    }

    @Test
    void shouldReleaseUncountedWhatNobodyComesForAndThenPause() {
        prefetchForThree();
        pass(98);
        commit();
        assertThat(group().leased()).isZero();

        long releasedMillis = log.logTimeMillis();
        List<DeliveredMessage> again = receiveAndAcknowledge(USUAL);

        assertThat(again).map(message -> message.event().offset()).containsExactly(6L, 7L, 8L, 9L, 10L, 11L);
        assertThat(again).allMatch(message -> message.deliveryCount() == 1);
        assertThat(again).allMatch(message -> message.firstDeliveredWallMillis() >= releasedMillis);
        assertThat(group().leased()).isZero();
        pass(1_000);
        receiveAndAcknowledge(USUAL);
        assertThat(group().leased()).isEqualTo(6);
    }

    @Test
    void shouldLeaveAGrantToTheKindOfReceiveThatItIsFor() {
        prefetchForThree();

        assertThat(ask(request(1))).isNotDone();
        assertThat(ask(new ReceiveRequest("g", 2, 0, OptionalLong.of(60_000), 4 << 20)))
                .isNotDone();
        assertThat(ask(USUAL)).isCompleted();
    }

    @Test
    void shouldGiveThemToAnotherKindOfReceiveThatFindsNothingElse() {
        prefetchForThree();
        CompletableFuture<ReceiveResult> rest = groups.receive(request(1_000));
        pass(10);
        commit();
        assertThat(rest.getNow(null).deliveries()).hasSize(88);

        CompletableFuture<ReceiveResult> last = groups.receive(request(1_000));
        commit();
        commit();
        commit();

        assertThat(last.getNow(null).deliveries()).hasSize(6).allMatch(message -> message.deliveryCount() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveScatteredEventsToAReader(boolean scattered) {
        create(new GroupConfig.Builder().tables(List.of("public.orders")), 0);
        log.stopHolding();
        for (int i = 0; i < 20; i++) {
            events.insert(Events.ORDERS, 1);
            events.insert(scattered ? Events.CUSTOMERS : Events.ORDERS, 10);
        }
        log.hold();
        receiveAndAcknowledge(USUAL);
        int before = readerTasks;

        assertThat(ask(USUAL).getNow(null).deliveries()).hasSize(2);

        assertThat(readerTasks > before).isEqualTo(scattered);
    }

    enum Change {
        SEEK,
        PAUSE,
        VISIBILITY,
        DELETE,
        LEADER
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotHandOutWhatWasPlannedBeforeAChange(Change change) {
        prefetchForThree();
        log.stopHolding();
        switch (change) {
            case SEEK -> groups.seek("g", new StartPosition.Latest(), false).join();
            case PAUSE ->
                groups.update("g", new GroupChange.Builder().paused(true).build())
                        .join();
            case VISIBILITY ->
                groups.update(
                                "g",
                                new GroupChange.Builder()
                                        .visibilityMillis(60_000)
                                        .build())
                        .join();
            case DELETE -> groups.delete("g").join();
            case LEADER -> log.lead(false);
        }

        log.hold();
        assertThat(ask(USUAL))
                .matches(received -> !received.isDone()
                        || received.isCompletedExceptionally()
                        || received.join().deliveries().isEmpty());
    }

    @Test
    void shouldReleaseBeforeAHandOverAlsoWhatIsNotCommittedYet() {
        create(new GroupConfig.Builder(), 100);
        receive(USUAL)
                .forEach(message ->
                        assertThat(groups.ack("g", List.of(message.receipt()))).isNotDone());
        pass(0);

        CompletableFuture<Void> prepared = groups.prepareHandOver();
        pass(0);
        commit();
        assertThat(prepared).isNotDone();
        commit();

        assertThat(prepared).isCompleted();
        assertThat(group().leased()).isZero();
        assertThat(group().ready()).isEqualTo(6);
        pass(10);
        receiveAndAcknowledge(USUAL);
        assertThat(group().leased()).isZero();
    }

    @Test
    void shouldNotPrefetchAMessageThatSomebodyHasAReceiptFor() {
        create(new GroupConfig.Builder(), 100);
        List<String> receipts =
                receive(USUAL).stream().map(DeliveredMessage::receipt).toList();
        assertThat(groups.nack("g", receipts.subList(0, 1), 0)).isNotDone();
        log.release(true);

        acknowledge(receipts.subList(1, 6));

        assertThat(group().leased()).isZero();
    }

    @Test
    void shouldHandOverAfterAReleaseThatThrew() {
        prefetchForThree();
        withoutMemory = true;
        pass(98);
        withoutMemory = false;

        CompletableFuture<Void> prepared = groups.prepareHandOver();
        pass(0);

        assertThat(prepared).isCompleted();
    }

    @Test
    void shouldNotPrefetchIfThePolicyIsOff() {
        stepped = stepped(new DeliveryPolicies(false, true));
        groups = stepped.service();
        create(new GroupConfig.Builder(), 100);

        assertThat(receiveAndAcknowledge(USUAL)).hasSize(6);

        assertThat(group().leased()).isZero();
    }

    @Test
    void shouldEndWithTheBacklog() {
        create(new GroupConfig.Builder(), 10);

        receiveAndAcknowledge(USUAL);

        assertThat(group().leased()).isEqualTo(2);
    }

    @Test
    void shouldNotPrefetchUnlessTwoConsumersAskAlike() {
        create(new GroupConfig.Builder(), 100);
        List<CompletableFuture<ReceiveResult>> two = List.of(groups.receive(USUAL), groups.receive(request(3)));
        commit();

        acknowledge(two.stream()
                .flatMap(received -> received.join().deliveries().stream())
                .map(DeliveredMessage::receipt)
                .toList());

        assertThat(group().leased()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordered", "rows", "one delivery", "short lease", "long lease"})
    void shouldNotPrefetchWhereItWouldChangeMore(String kind) {
        GroupConfig.Builder config = new GroupConfig.Builder()
                .ordering(kind.equals("ordered") ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE)
                .mode(kind.equals("rows") ? GroupConfig.Mode.ROWS : GroupConfig.Mode.CHANGES)
                .maxDeliveries(kind.equals("one delivery") ? 1 : 2);
        create(config, 100);
        long millis = Map.of("short lease", 999L, "long lease", 3_600_001L).getOrDefault(kind, VISIBILITY_MILLIS);

        assertThat(receiveAndAcknowledge(new ReceiveRequest("g", 2, 0, OptionalLong.of(millis), 4 << 20)))
                .hasSize(6);

        assertThat(group().leased()).isZero();
    }

    /** Promises 4 to 6 by the time of the responses, which the log does not show. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldKeepThePromisesWithRandomConsumers(long seed) {
        int backlog = 10_000;
        create(new GroupConfig.Builder(), backlog);
        Consumers consumers = new Consumers(new Random(seed));

        while (consumers.steps < 200_000 && (group().readPosition() < backlog || group().unsettledRows() > 0)) {
            consumers.step();
        }

        assertThat(consumers.violations).isEmpty();
        assertThat(consumers.invisibleUntilMillis).hasSize(backlog);
        assertThat(group().unsettledRows()).isZero();
        assertThat(groups.delivery().policyCounts().prefetchedDelivered().sum()).isGreaterThan(1_000);
    }

    /** Eight consumers. They mostly acknowledge at once, else late or never. The log fails now and then. */
    private final class Consumers {
        private final Random random;
        private final List<CompletableFuture<?>> busy = new ArrayList<>();
        private final Queue<List<DeliveredMessage>> working = new ArrayDeque<>();
        private final List<DeliveredMessage> forgotten = new ArrayList<>();
        private final Map<Long, Long> invisibleUntilMillis = new HashMap<>();
        private final Map<Long, Integer> settledInStep = new HashMap<>();
        private final List<String> violations = new ArrayList<>();
        private int steps;

        Consumers(Random random) {
            this.random = random;
        }

        void step() {
            steps++;
            busy.removeIf(CompletableFuture::isDone);
            if (!working.isEmpty() && random.nextInt(10) > 0) {
                busy.add(settle(working.remove()));
                return;
            }
            if (busy.size() + working.size() < 8 && random.nextInt(10) > 0) {
                receive();
                return;
            }
            pass(0);
            pass(random.nextInt(500) == 0 ? 90 + random.nextInt(20) : 1 + random.nextInt(3));
            int mishap = random.nextInt(300);
            if (mishap == 0) {
                log.drop();
            }
            log.release(mishap != 1);
            if (mishap % 10 == 2) {
                log.stopHolding();
                log.advance(0);
                log.hold();
            }
            if (mishap % 100 == 3 && !forgotten.isEmpty()) {
                busy.add(settle(List.of(forgotten.remove(random.nextInt(forgotten.size())))));
            }
            pass(0);
        }

        private void receive() {
            int askedInStep = steps;
            long askedMillis = log.logTimeMillis();
            CompletableFuture<ReceiveResult> response = groups.receive(USUAL);
            busy.add(response.thenAccept(received -> {
                for (DeliveredMessage message : received.deliveries()) {
                    long offset = message.event().offset();
                    if (settledInStep.getOrDefault(offset, steps) < askedInStep) {
                        violations.add(offset + " was acknowledged");
                    }
                    if (invisibleUntilMillis.getOrDefault(offset, 0L) > log.logTimeMillis()) {
                        violations.add(offset + " was invisible");
                    }
                    if (received.deadlineMillis() < askedMillis + VISIBILITY_MILLIS) {
                        violations.add(offset + " has a short lease");
                    }
                    invisibleUntilMillis.put(offset, askedMillis + VISIBILITY_MILLIS);
                }
                if (random.nextInt(100) == 0) {
                    forgotten.addAll(received.deliveries());
                } else {
                    working.add(received.deliveries());
                }
            }));
        }

        private CompletableFuture<Void> settle(List<DeliveredMessage> messages) {
            return groups.ack(
                            "g",
                            messages.stream().map(DeliveredMessage::receipt).toList())
                    .thenRun(() -> messages.forEach(
                            message -> settledInStep.putIfAbsent(message.event().offset(), steps)));
        }
    }

    private SteppedGroups stepped(DeliveryPolicies policies) {
        return new SteppedGroups(
                new FailingLog(),
                log,
                log,
                new BatchCache(1 << 20),
                new ReceiptHandles("a secret of this cluster, 32 characters long"),
                this::read,
                Clock.systemUTC(),
                new GroupLimits(1_000, 10, 10, policies),
                nanos::get);
    }

    private void read(Runnable task) {
        readerTasks++;
        task.run();
    }

    private static ReceiveRequest request(int max) {
        return new ReceiveRequest("g", max, 0, OptionalLong.empty(), 4 << 20);
    }

    /** From here on entries wait for {@link #commit}. */
    private void create(GroupConfig.Builder config, int backlog) {
        groups.create(
                        "g",
                        "main",
                        new StartPosition.Earliest(),
                        config.visibilityMillis(VISIBILITY_MILLIS).build())
                .join();
        if (backlog > 0) {
            events.insert(Events.ORDERS, backlog);
        }
        log.hold();
    }

    /** Offsets 6 to 11, planned 2 ms ago. */
    private void prefetchForThree() {
        create(new GroupConfig.Builder(), 100);
        receiveAndAcknowledge(USUAL);
        assertThat(group().leased()).isEqualTo(6);
    }

    private List<DeliveredMessage> receiveAndAcknowledge(ReceiveRequest request) {
        List<DeliveredMessage> messages = receive(request);
        acknowledge(messages.stream().map(DeliveredMessage::receipt).toList());
        return messages;
    }

    /** Three consumers, in one round. */
    private List<DeliveredMessage> receive(ReceiveRequest request) {
        List<CompletableFuture<ReceiveResult>> all =
                Stream.generate(() -> groups.receive(request)).limit(3).toList();
        commit();
        return all.stream()
                .flatMap(received -> received.getNow(null).deliveries().stream())
                .toList();
    }

    /** One by one, in one round. */
    private void acknowledge(List<String> receipts) {
        List<CompletableFuture<ReceiptResults>> all = receipts.stream()
                .map(receipt -> groups.ack("g", List.of(receipt)))
                .toList();
        commit();
        assertThat(all).allMatch(results -> results.getNow(null).results().equals(List.of(ItemOutcome.OK)));
    }

    /** Lets the engine take the receive, but commits nothing. */
    private CompletableFuture<ReceiveResult> ask(ReceiveRequest request) {
        CompletableFuture<ReceiveResult> response = groups.receive(request);
        stepped.round();
        return response;
    }

    private void commit() {
        pass(0);
        pass(2);
        log.release(true);
        pass(0);
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        log.advanceOnly(millis);
        for (int i = 0; i < 3; i++) {
            stepped.round();
        }
    }

    private GroupState group() {
        try (MachineView view = log.openView()) {
            return view.group("g").orElseThrow();
        }
    }
}
