package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.groups.GroupBacklogs.Backlog;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backlogs and ages, by which autoscalers and alarms act. */
class GroupBacklogsTest {

    private static final long WITHOUT_LIMIT = Long.MAX_VALUE;

    private LocalLog log;
    private Events events;
    private GroupService groups;

    @BeforeEach
    void open() {
        log = new LocalLog();
        events = Events.open(log);
        groups = ServedGroups.over(log, 1_000);
    }

    @AfterEach
    void close() {
        groups.close();
    }

    private void create(String name, String where, String... tables) {
        EventFilter filter = new EventFilter(List.of(tables), List.of(), where);
        groups.create(
                        name,
                        "main",
                        new StartPosition.Earliest(),
                        new GroupConfig.Builder().filter(filter).build())
                .join();
    }

    private ReceiveResult receive(String group, int max) throws Exception {
        return groups.receive(new ReceiveRequest(group, max, 0, OptionalLong.empty(), 4 << 20))
                .get(40, TimeUnit.SECONDS);
    }

    private Backlog counted(GroupBacklogs backlogs, String group, long untilNanos) {
        try (MachineView view = log.openView()) {
            return backlogs.of(view, view.group(group).orElseThrow(), untilNanos, log.logTimeMillis());
        }
    }

    @Test
    void shouldCountOnlyWhatTheFilterWants() throws Exception {
        // given
        create("customers", "", "public.customers");
        create("large", "record.amount > 100");
        create("all", "");

        // when
        events.insert(Events.ORDERS, "{\"amount\":500}", "{\"amount\":5}", "{\"amount\":700}");

        // then
        GroupDescription nothing = groups.describe("customers");
        assertThat(nothing.backlog()).isZero();
        assertThat(nothing.oldestUnsettledMillis()).isZero();
        assertThat(groups.describe("large").backlog()).isEqualTo(2);
        assertThat(groups.describe("large").oldestUnsettledMillis()).isPositive();
        assertThat(groups.describe("all").backlog()).isEqualTo(3);

        // when some of it is received
        receive("large", 1);
        events.insert(Events.CUSTOMERS, 2);

        // then
        assertThat(groups.describe("large").backlog()).isEqualTo(1);
        assertThat(groups.describe("customers").backlog()).isEqualTo(2);
        assertThat(groups.describe("all").backlog()).isEqualTo(5);
    }

    @Test
    void shouldReadNoFurtherBatchForARepeatedEstimate() {
        // given a first batch that is wanted, and three that are not
        create("orders", "", "public.orders");
        events.insert(Events.ORDERS, 10);
        for (int i = 0; i < 3; i++) {
            events.insert(Events.CUSTOMERS, 10);
        }
        GroupBacklogs backlogs = new GroupBacklogs(new BatchCache(0), () -> 0);

        // then only a count improves the estimate
        try (MachineView view = log.openView()) {
            for (int i = 0; i < 3; i++) {
                assertThat(backlogs.estimated(view, view.group("orders").orElseThrow(), log.logTimeMillis())
                                .events())
                        .isEqualTo(40);
            }
        }
        assertThat(counted(backlogs, "orders", WITHOUT_LIMIT).events()).isEqualTo(10);
    }

    @Test
    void shouldCountWhatIsBlockedByItsKey() throws Exception {
        // given
        groups.create(
                        "line",
                        "main",
                        new StartPosition.Earliest(),
                        new GroupConfig.Builder()
                                .ordering(Ordering.KEY)
                                .queue(QueueConfig.defaults())
                                .build())
                .join();
        for (int i = 0; i < 50; i++) {
            events.message("penstock:m:line", "same", 7, 77, SendOptions.NONE);
            events.message("penstock:m:line", "other", 7, 1_000 + i, SendOptions.NONE);
        }
        assertThat(groups.describe("line").backlog()).isEqualTo(100);

        // when: the first of the key 77 stays in flight
        assertThat(receive("line", 51).deliveries()).hasSize(51);

        // then
        assertThat(groups.describe("line").group().readPosition()).isPositive();
        assertThat(groups.describe("line").backlog()).isEqualTo(49);
    }

    @Test
    void shouldShowNoBacklogAsEmptyOrKnownBeforeItIsCounted() {
        create("customers", "", "public.customers");
        create("nothing", "", "public.others");
        create("all", "");
        for (int i = 0; i < 5; i++) {
            events.insert(Events.ORDERS, 10);
        }
        events.insert(Events.CUSTOMERS, 7);
        GroupBacklogs backlogs = new GroupBacklogs(new BatchCache(0), () -> 0);

        assertThat(counted(backlogs, "customers", 0))
                .returns(false, Backlog::isKnown)
                .returns(1L, Backlog::shown);
        assertThat(counted(backlogs, "all", 0)).returns(true, Backlog::isKnown).returns(57L, Backlog::shown);
        assertThat(counted(backlogs, "customers", WITHOUT_LIMIT))
                .returns(true, Backlog::isKnown)
                .returns(7L, Backlog::shown);
        assertThat(counted(backlogs, "nothing", WITHOUT_LIMIT))
                .returns(true, Backlog::isKnown)
                .returns(0L, Backlog::shown);
    }

    @Test
    void shouldEstimateWhatThereWasNoTimeToCount() {
        // given: one of four events is wanted
        create("customers", "", "public.customers");
        for (int i = 0; i < 100; i++) {
            for (int k = 0; k < 2; k++) {
                events.insert(Events.CUSTOMERS, 1);
                events.insert(Events.ORDERS, 3);
            }
        }
        long[] nanos = {0};
        GroupBacklogs backlogs = new GroupBacklogs(new BatchCache(1 << 20), () -> nanos[0]++);

        // when, then: some batches are counted each time, until all are
        assertThat(counted(backlogs, "customers", 40).events()).isBetween(150L, 250L);
        assertThat(counted(backlogs, "customers", nanos[0] + 200).events()).isBetween(190L, 210L);
        assertThat(counted(backlogs, "customers", WITHOUT_LIMIT).events()).isEqualTo(200);
    }

    @Test
    void shouldNotKeepTheTaskInTurnWaitingForACountThatWaitsForTheTurn() {
        create("g", "");
        events.insert(Events.ORDERS, "{\"note\":\"" + "x".repeat(LargeEventTurn.LARGE_BYTES) + "\"}");
        GroupBacklogs backlogs = new GroupBacklogs(new BatchCache(8 << 20), () -> 0);
        LargeEventTurn turn = new LargeEventTurn();
        Runnable count =
                () -> assertThat(counted(backlogs, "g", WITHOUT_LIMIT).events()).isEqualTo(1);
        FutureTask<Void> second = new FutureTask<>(() -> turn.run(() -> {}, count), null);
        Thread other = new Thread(second);

        turn.runUrgent(() -> {
            count.run();
            other.start();
            await().until(() -> other.getState() == Thread.State.TIMED_WAITING);
            count.run();
        });

        assertThat(second).succeedsWithin(Duration.ofSeconds(40));
    }

    @Test
    void shouldForgetWhatItCountedByAnotherFilter() {
        create("g", "", "public.customers");
        events.insert(Events.ORDERS, 3);
        assertThat(groups.describe("g").backlog()).isZero();

        groups.update(
                        "g",
                        new GroupChange.Builder()
                                .filter(new EventFilter(List.of("public.orders"), List.of(), ""))
                                .build())
                .join();

        assertThat(groups.describe("g").backlog()).isEqualTo(3);
    }

    @Test
    void shouldReadDueMessagesOfAQueueAgainOnlyForAnotherDelay() {
        GroupConfig queue = new GroupConfig.Builder()
                .delayMillis(5_000)
                .queue(QueueConfig.defaults())
                .build();
        groups.create("jobs", "main", new StartPosition.Earliest(), queue).join();
        for (int i = 0; i < 50; i++) {
            events.message("penstock:m:jobs", "due", 7, i, SendOptions.NONE);
        }
        log.advanceOnly(10_000);
        events.message("penstock:m:jobs", "delayed", 8, 0, SendOptions.NONE);
        long[] nanos = {0};
        GroupBacklogs backlogs = new GroupBacklogs(new BatchCache(1 << 20), () -> nanos[0]++);
        assertThat(counted(backlogs, "jobs", WITHOUT_LIMIT).delayed()).isEqualTo(1);

        assertThat(counted(backlogs, "jobs", nanos[0] + 10).delayed())
                .as("with time for ten batches")
                .isEqualTo(1);

        groups.update("jobs", new GroupChange.Builder().delayMillis(60_000).build())
                .join();
        assertThat(counted(backlogs, "jobs", WITHOUT_LIMIT).delayed()).isEqualTo(51);
    }
}
