package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Many groups side by side, round by round. */
class ManyGroupsTest {

    private static final int MANY = 100;
    private static final int MAX_IN_FLIGHT = 50;

    private final LocalLog log = new LocalLog();
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private final AtomicLong nanos = new AtomicLong();
    /** Each look at the clock takes so long. */
    private long lookNanos;

    private final AtomicInteger plans = new AtomicInteger();
    private final SteppedGroups stepped = new SteppedGroups(
            submitter,
            log,
            new CountedState(),
            new BatchCache(16 << 20),
            new ReceiptHandles("a secret of this cluster, 32 characters long"),
            Runnable::run,
            Clock.systemUTC(),
            MAX_IN_FLIGHT,
            () -> nanos.addAndGet(lookNanos));

    private Events events;

    /** A plan asks for the log time once. */
    private final class CountedState implements AppliedState {
        @Override
        public MachineView openView() {
            return log.openView();
        }

        @Override
        public long appliedIndex() {
            return log.appliedIndex();
        }

        @Override
        public boolean isCaughtUp() {
            return true;
        }

        @Override
        public long logTimeMillis() {
            plans.incrementAndGet();
            return log.logTimeMillis();
        }

        @Override
        public void onApplied(Listener listener) {
            log.onApplied(listener);
        }
    }

    @BeforeEach
    void openSource() {
        events = Events.open(log);
    }

    private void create(String name, GroupConfig config) {
        stepped.service()
                .create(name, "main", new StartPosition.Earliest(), config)
                .join();
    }

    private static GroupConfig.Builder of(String... tables) {
        return new GroupConfig.Builder().tables(List.of(tables));
    }

    private CompletableFuture<ReceiveResult> receive(String group) {
        return stepped.service().receive(new ReceiveRequest(group, 10, 60_000, OptionalLong.empty(), 4 << 20));
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            stepped.round();
        }
    }

    private long readPosition(String group) {
        return stepped.service().state(group).orElseThrow().readPosition();
    }

    @Test
    void shouldServeOthersWhileManyFiltersSearchTheLog() {
        // given: more to evaluate than one plan may
        for (int i = 0; i < 20; i++) {
            events.insert(Events.ORDERS, 1_000);
        }
        create("live", of("public.customers").build());
        CompletableFuture<ReceiveResult> live = receive("live");
        rounds(2);
        List<CompletableFuture<ReceiveResult>> searching = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            create("searching-" + i, of().where("record.note == 'never'").build());
            searching.add(receive("searching-" + i));
        }
        lookNanos = TimeUnit.MILLISECONDS.toNanos(1);
        rounds(MANY);

        // when
        events.insert(Events.CUSTOMERS, 1);
        plans.set(0);
        rounds(3);

        // then
        assertThat(live).isCompleted();
        assertThat(plans).hasValueLessThan(20);
        assertThat(searching).noneMatch(CompletableFuture::isDone);

        // and they get on, one as far as the other
        lookNanos = 0;
        rounds(10 * MANY);
        for (int i = 0; i < MANY; i++) {
            assertThat(readPosition("searching-" + i)).isGreaterThan(15_000);
        }
    }

    @Test
    void shouldPlanNoGroupForWhatItsTablesDoNotHave() {
        // given
        for (int i = 0; i < MANY; i++) {
            create("waiting-" + i, of("public.orders").build());
            var unused = receive("waiting-" + i);
        }
        create("live", of("public.customers").build());
        CompletableFuture<ReceiveResult> live = receive("live");
        rounds(3);
        plans.set(0);

        // when
        events.insert(Events.CUSTOMERS, 1);
        rounds(3);

        // then
        assertThat(live).isCompleted();
        assertThat(plans).hasValue(1);

        // and when it is for them
        events.insert(Events.ORDERS, 1);
        rounds(3);
        assertThat(plans).hasValueGreaterThan(MANY);
        assertThat(readPosition("waiting-7")).isEqualTo(2);
    }

    @Test
    void shouldPlanNoGroupForRowsThatItsFilterDoesNotWant() {
        // given
        for (int i = 0; i < MANY; i++) {
            create("of-" + i, of().where("record.customer == " + i).build());
        }
        List<CompletableFuture<ReceiveResult>> waiting = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            waiting.add(receive("of-" + i));
        }
        rounds(3);
        plans.set(0);

        // when
        events.insert(Events.ORDERS, "{\"customer\":7}", "{\"customer\":9}");
        rounds(3);

        // then
        assertThat(plans).hasValue(2);
        assertThat(waiting).filteredOn(CompletableFuture::isDone).containsExactly(waiting.get(7), waiting.get(9));
    }

    @Test
    void shouldWriteReadPositionsRarely() {
        // given
        create("waiting", of("public.orders").build());
        create("ordered", of("public.orders").ordering(GroupConfig.Ordering.KEY).build());
        var unused = receive("waiting");
        var unusedToo = receive("ordered");
        rounds(3);
        int before = submitter.calls();

        // when
        for (int i = 0; i < 10; i++) {
            events.insert(Events.CUSTOMERS, 1_000);
            rounds(1);
        }

        // then
        assertThat(submitter.calls()).isEqualTo(before);

        // and when it is time
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(11));
        rounds(3);
        assertThat(readPosition("waiting")).isEqualTo(10_000);
        assertThat(readPosition("ordered")).isEqualTo(10_000);

        // and they still wait
        events.insert(Events.ORDERS, 1);
        rounds(3);
        assertThat(unused).isCompleted();
        assertThat(unusedToo).isCompleted();
    }

    @Test
    void shouldServeReceivesAtALimitOfThisNodeOnceSomethingIsSettled() {
        // given
        create("g", of().build());
        events.insert(Events.ORDERS, MAX_IN_FLIGHT + 1);
        List<String> receipts = new ArrayList<>();
        for (int i = 0; i < MAX_IN_FLIGHT / 10; i++) {
            CompletableFuture<ReceiveResult> some = receive("g");
            rounds(3);
            receipts.addAll(ServedGroups.receipts(some.join()));
        }
        CompletableFuture<ReceiveResult> next = stepped.service()
                .receive(new ReceiveRequest("g", 10, 60_000, OptionalLong.empty(), 4 << 20, true, Optional.empty()));
        rounds(3);
        assertThat(next).isNotDone();

        // when
        stepped.service().ack("g", receipts).join();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(200));
        rounds(3);

        // then
        assertThat(next.join().deliveries()).hasSize(1);
    }
}
