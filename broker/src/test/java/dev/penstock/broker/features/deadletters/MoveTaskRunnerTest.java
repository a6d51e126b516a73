package dev.penstock.broker.features.deadletters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Dead letters that move to another group: at once, or by a task. Over a real machine. */
class MoveTaskRunnerTest {

    private final DeadLetterFixture f = new DeadLetterFixture();

    @AfterEach
    void stop() {
        f.close();
    }

    private RepeatedProposal task() {
        return new RepeatedProposal(
                new MoveTaskRunner(),
                f.submitter,
                f.log,
                f.scheduler,
                f.log.leadership().term());
    }

    /** Moves to the end. */
    private MoveTask move(String from, Optional<String> to) {
        f.groups.deadLetters().startMove(from, to, 0).join();
        try (RepeatedProposal task = task()) {
            assertThat(task).isNotNull();
            await().until(() -> !moveOf(from).isRunning());
        }
        return moveOf(from);
    }

    private MoveTask moveOf(String group) {
        return f.groups.deadLetters().moves(group).get(0);
    }

    @Test
    void shouldGoToTheGroupThatIsNamedAndBack() {
        // given: a group that has nothing of its own
        f.create("g", Ordering.NONE, 2);
        GroupConfig nothing =
                new GroupConfig.Builder().tables(List.of("no.table")).build();
        f.groups.create("dead", "main", new StartPosition.Latest(), nothing).join();
        f.groups
                .update("g", new GroupChange.Builder().deadLetterGroup("dead").build())
                .join();
        f.events.insert(Events.ORDERS, 3);
        f.fail("g", 3);
        ReceiveResult last = f.receive("g", 3);
        f.groups.nack("g", ServedGroups.receipts(last), 0).join();

        // when
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            await().until(() -> f.state("dead").ready() == 3);
        }

        // then
        ReceiveResult dead = f.receive("dead", 2);
        assertThat(dead.deliveries().get(0).event().json())
                .isEqualTo(last.deliveries().get(0).event().json());
        assertThat(dead.deliveries().get(0).deadLetterOrigin()).hasValueSatisfying(origin -> {
            assertThat(origin.group().orElseThrow().name()).isEqualTo("g");
            assertThat(origin.deadLetter().deliveries()).isEqualTo(2);
        });
        assertThat(dead.deliveries().get(0).deliveryCount()).isEqualTo(1);
        f.groups.ack("dead", ServedGroups.receipts(dead).subList(0, 1)).join();

        // when: one is acked, one in flight, one ready
        MoveTask moved = move("dead", Optional.empty());

        // then
        assertThat(moved.moved()).isEqualTo(1);
        assertThat(moved.left()).isEqualTo(1);
        assertThat(ServedGroups.offsets(f.receive("g", 10))).containsExactly(2L);
        f.groups.nack("dead", ServedGroups.receipts(dead).subList(1, 2), 0).join();
        assertThat(move("dead", Optional.of("g")).moved()).isEqualTo(1);
        assertThat(f.receive("g", 10).deliveries().get(0).deadLetterOrigin()).isEmpty();
        assertThat(f.state("dead").unsettledRows()).isZero();
    }

    @Test
    void shouldMoveAllWhereverTheyAre() {
        // given: some kept from before there was a group to go to, some there
        f.create("g", Ordering.NONE, 1);
        f.create("dead", Ordering.NONE, 1);
        f.groups.seek("dead", new StartPosition.Latest(), false).join();
        f.events.insert(Events.ORDERS, 9);
        f.groups.seek("dead", new StartPosition.Latest(), false).join();
        f.groups
                .update("g", new GroupChange.Builder().deadLetterGroup("dead").build())
                .join();
        f.fail("g", 9);
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            await().until(() -> f.state("dead").ready() == 9);
        }
        f.fail("dead", 4);
        assertThat(f.state("dead").deadLetters()).isEqualTo(4);

        // when
        MoveTask moved = move("dead", Optional.of("g"));

        // then
        assertThat(moved.moved()).isEqualTo(9);
        assertThat(moved.left()).isZero();
        assertThat(f.state("g").ready()).isEqualTo(9);
        assertThat(f.state("dead").deadLetters()).isZero();
    }

    @Test
    void shouldGoOnWithAMoveInTheNextTerm() {
        // given: more than one step moves, and a step whose outcome the old leader never learned
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 700);
        f.fail("g", 700);
        f.moveToDeadLetters("g", 700);
        f.groups.deadLetters().startMove("g", Optional.empty(), 0).join();
        f.log.hold();
        try (RepeatedProposal old = task()) {
            assertThat(old).isNotNull();
            await().until(() -> f.log.queuedEntries() == 1);
        }

        // when
        f.log.lead(false);
        f.log.lead(true);
        try (RepeatedProposal next = task()) {
            assertThat(next).isNotNull();
            await().until(() -> f.log.queuedEntries() == 2);
            f.log.release(false);
            f.log.stopHolding();
            await().until(() -> !moveOf("g").isRunning());
        }

        // then
        assertThat(moveOf("g"))
                .extracting(MoveTask::phase, MoveTask::moved, MoveTask::left)
                .containsExactly(MoveTask.Phase.COMPLETED, 700L, 0L);
        assertThat(f.state("g").ready()).isEqualTo(700);
        assertThat(f.state("g").deadLetters()).isZero();
    }

    @Test
    void shouldMoveAtARateByTheClustersTime() {
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 5);
        f.fail("g", 5);
        f.moveToDeadLetters("g", 5);
        f.groups.deadLetters().startMove("g", Optional.empty(), 2).join();

        f.log.advanceOnly(1_000);
        try (RepeatedProposal task = task()) {
            assertThat(task).isNotNull();
            await().during(Duration.ofMillis(300)).until(() -> moveOf("g").moved() == 2);
            f.log.advanceOnly(1_000);
            await().until(() -> moveOf("g").moved() == 4);
        }

        assertThat(f.groups
                        .deadLetters()
                        .cancelMove(f.state("g").id(), moveOf("g").id())
                        .join())
                .hasValueSatisfying(task -> assertThat(task.moved()).isEqualTo(4));
    }
}
