package dev.penstock.broker.features.streams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.kinds.PulseMark;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A new cluster with a disk share of 50 percent. Each batch has one event. */
class DiskShareTaskTest {

    private static final long ROOMY = 1L << 40;

    private final LocalLog log = new LocalLog();
    private final Events main = Events.open(log);
    private long diskBytes = ROOMY;
    private DiskShareTask task = new DiskShareTask(new DiskShareInputs(50, 5, () -> OptionalLong.of(diskBytes)));

    private <T> T read(Function<MachineView, T> reader) {
        try (MachineView view = log.openView()) {
            return reader.apply(view);
        }
    }

    private StreamState stream(String name) {
        return read(view -> view.stream(name).orElseThrow());
    }

    private GroupState group(String name) {
        return read(view -> view.group(name).orElseThrow());
    }

    private void apply(Command command) {
        log.submit(List.of(command)).join();
    }

    /** Runs the task at feature level 5 until it has nothing to do, and returns the number of its entries. */
    private int settle() {
        int entries = 0;
        for (List<Command> due = due(); !due.isEmpty(); due = due()) {
            assertThat(log.submit(due).join().replies()).noneMatch(Reply.Rejected.class::isInstance);
            assertThat(++entries).isLessThan(20);
        }
        return entries;
    }

    private List<Command> due() {
        return read(view -> task.due(view, log.logTimeMillis()));
    }

    private static void insert(Events events, int batches) {
        for (int i = 0; i < batches; i++) {
            events.insert(Events.ORDERS, 1);
        }
    }

    private static GroupCommand.CreateGroup create(String name, GroupConfig.Builder config) {
        return new GroupCommand.CreateGroup(name, 1, new StartPosition.Earliest(), config.build());
    }

    private static GroupConfig.Builder ofCustomers() {
        return new GroupConfig.Builder().filter(new EventFilter(List.of("public.customers"), List.of(), ""));
    }

    @Test
    void shouldLeaveTheStreamsOfAnUpgradedClusterAndGiveLaterOnesTheShare() {
        task = new DiskShareTask(new DiskShareInputs(50, 4, () -> OptionalLong.of(diskBytes)));
        insert(main, 10);
        diskBytes = 0;

        settle();
        Events.open(log, "crm");

        assertThat(stream("main").earliest()).isZero();
        List<Integer> shares =
                read(view -> List.of(view.trims().diskShare(1), view.trims().diskShare(2)));
        assertThat(shares).containsExactly(0, 50);
    }

    @Test
    void shouldKeepEverythingWhileThereIsRoomAndThenOnlyWhatFitsTheSmallestDisk() {
        insert(main, 1_200);
        settle();
        long bytes = stream("main").bytes();
        diskBytes = 2 * bytes;
        assertThat(settle()).isZero();

        diskBytes = bytes / 5;
        settle();

        assertThat(stream("main").bytes()).isBetween(bytes / 10 - bytes / 1_000, bytes / 10);
    }

    @Test
    void shouldDeleteTheOldestEventsOfAllStreamsFirst() {
        Events crm = Events.open(log, "crm");
        for (int round = 0; round < 4; round++) {
            insert(round % 2 == 0 ? crm : main, 10);
            log.advanceOnly(1_000);
        }
        diskBytes = (stream("main").bytes() + stream("crm").bytes()) * 2 * 5 / 8;

        settle();

        assertThat(stream("crm").earliest()).isEqualTo(10);
        assertThat(stream("main").earliest()).isBetween(5L, 6L);
    }

    @Test
    void shouldPassIdleGroupsUpToTheirFirstEventAndTrimOtherStreamsMeanwhile() {
        Events crm = Events.open(log, "crm");
        apply(create("unused", new GroupConfig.Builder().queue(QueueConfig.defaults())));
        apply(create("customers", ofCustomers()));
        insert(main, 7);
        main.insert(Events.CUSTOMERS, 1);
        insert(main, 5);
        log.advanceOnly(1_000);
        insert(crm, 3);
        diskBytes = 0;

        settle();

        assertThat(stream("main").earliest()).isEqualTo(7);
        assertThat(stream("crm").earliest()).isEqualTo(3);
        assertThat(List.of(group("unused").losses(), group("customers").losses()))
                .containsOnly(Losses.NONE);
    }

    @Test
    void shouldKeepAMessageToAQueueThatIsMissing() {
        apply(new Command.RaiseFeatureLevel(Feature.KEPT_JOBS.level()));
        insert(main, 2);
        main.message("penstock:q:jobs", "work", 7, 1, SendOptions.NONE);
        insert(main, 2);
        diskBytes = 0;

        settle();

        assertThat(stream("main").earliest()).isEqualTo(2);
    }

    @Test
    void shouldNotPassTheCursorOfPrismaPulse() {
        settle();
        apply(new GroupCommand.CreateGroupWithParts(
                create("named", ofCustomers()),
                new TreeMap<>(Map.of(PulseMark.TAG, PulseMark.VALUE)),
                GroupParts.NONE));
        insert(main, 5);
        diskBytes = 0;

        settle();

        assertThat(stream("main").earliest()).isZero();
    }

    @Test
    void shouldKeepAMessageToAQueueUntilTheQueuesOwnRetentionIsOver() {
        apply(create("jobs", new GroupConfig.Builder().queue(QueueConfig.defaults())));
        insert(main, 2);
        main.message("penstock:q:jobs", "work", 7, 1, SendOptions.NONE);
        log.advanceOnly(1_000);
        insert(main, 2);
        diskBytes = 0;
        settle();
        assertThat(stream("main").earliest()).isEqualTo(2);

        log.advanceOnly(QueueConfig.defaults().keptMillis());
        settle();

        assertThat(stream("main").earliest()).isEqualTo(5);
    }
}
