package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnorderedGrantPlannerTest {

    private static final long BYTES = 4 << 20;

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final BatchCache batches = new BatchCache(1 << 20);

    @Test
    void shouldChainThePlansOfOneRound() {
        // given
        create(GroupConfig.defaults());
        events.insert(Events.ORDERS, 5);

        try (MachineView view = log.openView()) {
            UnorderedGrantPlanner planner = planner(view, 0, 100);

            // when
            GrantPlan first = planner.next(2, BYTES);
            planner.accept(first);
            GrantPlan second = planner.next(10, BYTES);
            planner.accept(second);
            GrantPlan third = planner.next(10, BYTES);

            // then
            assertThat(first.fresh()).containsExactly(0, 1);
            assertThat(second.previousReadPosition()).isEqualTo(first.newReadPosition());
            assertThat(second.fresh()).containsExactly(2, 3, 4);
            assertThat(third.messages()).isZero();
            assertThat(third.more()).isFalse();
        }
    }

    @Test
    void shouldHandOutReadyMessagesBeforeFreshOnes() {
        // given
        create(GroupConfig.defaults());
        events.insert(Events.ORDERS, 4);
        grant(2, 30_000);
        releaseMessages(1);

        try (MachineView view = log.openView()) {
            // when
            GrantPlan plan = planner(view, 0, 100).next(10, BYTES);

            // then
            assertThat(plan.retries()).containsExactly(1);
            assertThat(plan.fresh()).containsExactly(2, 3);
        }
    }

    @Test
    void shouldStopAtTheByteLimitButAlwaysHandOutOne() {
        // given
        create(GroupConfig.defaults());
        events.insert(Events.ORDERS, 3);

        try (MachineView view = log.openView()) {
            // when
            GrantPlan plan = planner(view, 0, 100).next(10, 1);

            // then
            assertThat(plan.fresh()).containsExactly(0);
            assertThat(plan.newReadPosition()).isEqualTo(1);
            assertThat(plan.more()).isTrue();
        }
    }

    @Test
    void shouldKeepToTheInFlightLimitOverTheRound() {
        // given
        create(GroupConfig.defaults());
        events.insert(Events.ORDERS, 10);

        try (MachineView view = log.openView()) {
            UnorderedGrantPlanner planner = planner(view, 0, 3);

            // when
            GrantPlan first = planner.next(2, BYTES);
            GrantPlan second = planner.next(2, BYTES);
            GrantPlan third = planner.next(2, BYTES);

            // then
            assertThat(first.messages() + second.messages()).isEqualTo(3);
            assertThat(third.messages()).isZero();
        }
    }

    @Test
    void shouldNotJudgeAgainWhatWasEvaluatedUnderThisPlanVersion() {
        // given
        create(new GroupConfig.Builder().tables(List.of("public.orders")).build());
        events.insert(Events.CUSTOMERS, 500);
        events.insert(Events.ORDERS, 1);

        try (MachineView view = log.openView()) {
            // when
            GrantPlan plan = planner(view, 500, 100).next(10, BYTES);

            // then
            assertThat(plan.previousReadPosition()).isZero();
            assertThat(plan.fresh()).containsExactly(500);
        }
    }

    @Test
    void shouldHandOutExactlyTheMatchesOfAFilterByValue() {
        // given
        create(where("record.amount > 100 and record.status in ['paid', 'sent']"));
        String[] rows = new String[1_000];
        List<Long> wanted = new ArrayList<>();
        for (int i = 0; i < rows.length; i++) {
            String status = i % 3 == 0 ? "paid" : i % 3 == 1 ? "new" : "sent";
            rows[i] = "{\"id\":" + i + ",\"amount\":\"" + i % 200 + ".50\",\"status\":\"" + status + "\"}";
            if (i % 200 >= 100 && i % 3 != 1) {
                wanted.add((long) i);
            }
        }
        events.insert(Events.ORDERS, rows);

        try (MachineView view = log.openView()) {
            // when
            GrantPlan plan = planner(view, 0, 10_000).next(10_000, BYTES);

            // then
            assertThat(plan.fresh())
                    .containsExactly(wanted.stream().mapToLong(Long::longValue).toArray());
            assertThat(plan.newReadPosition()).isEqualTo(1_000);
            assertThat(plan.more()).isFalse();
        }
    }

    @Test
    void shouldHandOutWhatItsFilterFailsOnAndEveryGap() {
        // given
        create(where("record.amount > 100"));
        events.insert(Events.ORDERS, "{\"amount\":\"5\"}", "{\"amount\":\"five\"}", "{\"amount\":\"500\"}", "{}");

        try (MachineView view = log.openView()) {
            // when
            GrantPlan plan = planner(view, 0, 100).next(10, BYTES);

            // then
            assertThat(plan.fresh()).containsExactly(1, 2);
            assertThat(plan.newReadPosition()).isEqualTo(4);
        }
    }

    @Test
    void shouldAdvanceInSmallStepsOverValuesThatNeverMatch() {
        // given: more bytes than one round may read
        create(where("record.note == 'never'"));
        String row = "{\"note\":\"" + "x".repeat(10_000) + "\"}";
        String[] rows = new String[200];
        Arrays.fill(rows, row);
        for (int i = 0; i < 4; i++) {
            events.insert(Events.ORDERS, rows);
        }

        long readPosition = 0;
        int rounds = 0;
        try (MachineView view = log.openView()) {
            while (readPosition < 800) {
                // when
                GrantPlan plan = planner(view, readPosition, 100).next(10, BYTES);

                // then
                assertThat(plan.messages()).isZero();
                assertThat(plan.newReadPosition()).isGreaterThan(readPosition);
                assertThat(plan.newReadPosition() - readPosition).isLessThan(250);
                assertThat(plan.more()).isEqualTo(plan.newReadPosition() < 800);
                readPosition = plan.newReadPosition();
                rounds++;
            }
        }
        assertThat(rounds).isBetween(4, 20);
    }

    @Test
    void shouldNotEvaluateAgainWhatAGroupWithTheSameExpressionDid() {
        // given
        create(where("record.note == 'never'"));
        String[] rows = new String[20_000];
        Arrays.fill(rows, "{\"note\":\"" + "x".repeat(200) + "\"}");
        events.insert(Events.ORDERS, rows);

        try (MachineView view = log.openView()) {
            // when
            GrantPlan first = planner(view, 0, 100).next(10, BYTES);
            GrantPlan another = planner(view, 0, 100).next(10, BYTES);

            // then: it has the same budget, and gets further
            assertThat(first.newReadPosition()).isLessThan(10_000);
            assertThat(another.newReadPosition()).isGreaterThan(first.newReadPosition() * 3 / 2);
            assertThat(another.messages()).isZero();
        }
    }

    @Test
    void shouldShareOneBudgetAmongThePlansOfARound() {
        // given: a match, then much that does not
        create(where("record.note != 'x'"));
        String[] rows = new String[20_000];
        Arrays.fill(rows, "{\"note\":\"x\",\"more\":\"" + "y".repeat(200) + "\"}");
        rows[0] = "{\"note\":\"match\"}";
        events.insert(Events.ORDERS, rows);

        try (MachineView view = log.openView()) {
            UnorderedGrantPlanner planner = planner(view, 0, 100);

            // when
            GrantPlan first = planner.next(1, BYTES);
            GrantPlan second = planner.next(1, BYTES);

            // then
            assertThat(first.fresh()).containsExactly(0);
            assertThat(second.messages()).isZero();
            assertThat(second.newReadPosition()).isLessThan(20_000);
            assertThat(second.more()).isTrue();
        }
    }

    @Test
    void shouldRenewASmallBudgetForEachReceiveUpToALimit() {
        // given: each receive reads a tenth of the budget
        create(where("record.note == 'match'"));
        String other = "{\"more\":\"" + "y".repeat(2_500) + "\",\"note\":\"x\"}";
        for (int i = 0; i < 100; i++) {
            String[] rows = new String[11];
            Arrays.fill(rows, other);
            rows[10] = "{\"note\":\"match\"}";
            events.insert(Events.ORDERS, rows);
        }

        try (MachineView view = log.openView()) {
            UnorderedGrantPlanner planner = planner(view, 0, 100, GrantPlanner.Effort.LOOK);

            // when
            int served = 0;
            for (GrantPlan plan = planner.next(1, BYTES); plan.messages() > 0; plan = planner.next(1, BYTES)) {
                planner.accept(plan);
                served++;
            }

            // then
            assertThat(served).isBetween(25, 45);
        }
    }

    private static GroupConfig where(String expression) {
        return new GroupConfig.Builder().where(expression).build();
    }

    private UnorderedGrantPlanner planner(MachineView view, long evaluatedTo, int maxInFlight) {
        return planner(view, evaluatedTo, maxInFlight, GrantPlanner.Effort.SEARCH);
    }

    private UnorderedGrantPlanner planner(
            MachineView view, long evaluatedTo, int maxInFlight, GrantPlanner.Effort effort) {
        GroupState group = view.group("g").orElseThrow();
        return new UnorderedGrantPlanner(
                view,
                group,
                GroupFilter.compile(group.config()),
                batches,
                new ReadyMessageCursor(group.config()),
                evaluatedTo,
                maxInFlight,
                view.clockMillis(),
                effort,
                null);
    }

    private void create(GroupConfig config) {
        log.submit(List.of(new GroupCommand.CreateGroup("g", streamId(), new StartPosition.Earliest(), config)))
                .join();
    }

    private int streamId() {
        try (MachineView view = log.openView()) {
            return view.stream("main").orElseThrow().id();
        }
    }

    private void grant(int max, long visibilityMillis) {
        try (MachineView view = log.openView()) {
            GroupState group = view.group("g").orElseThrow();
            Reply reply = log.submit(
                            List.of(planner(view, 0, 100).next(max, BYTES).grant(group, visibilityMillis)))
                    .join()
                    .replies()
                    .get(0);
            assertThat(reply).isInstanceOf(Reply.Granted.class);
        }
    }

    private void releaseMessages(long offset) {
        try (MachineView view = log.openView()) {
            GroupState group = view.group("g").orElseThrow();
            LeaseRef lease = view.unsettled(group, offset).orElseThrow().lease();
            log.submit(List.of(new Command.Nack(group.id(), group.generation(), List.of(lease), 0)))
                    .join();
        }
    }
}
