package dev.penstock.broker.features.deadletters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.deadletters.DeadLetterService.Listed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Dead letters from the last failed delivery to their listing, over a real machine. */
class DeadLetterTaskTest {

    private final DeadLetterFixture f = new DeadLetterFixture();

    @AfterEach
    void stop() {
        f.close();
    }

    @Test
    void shouldKeepTheEventAsItWas() {
        // given
        f.create("g", Ordering.NONE, 2);
        f.events.insert(Events.ORDERS, 3);
        f.fail("g", 3);
        ReceiveResult last = f.receive("g", 2);

        // when
        f.groups.nack("g", ServedGroups.receipts(last), 60_000).join();
        f.moveToDeadLetters("g", 2);

        // then
        List<Listed> deadLetters = f.list("g").deadLetters();
        for (int i = 0; i < 2; i++) {
            assertThat(deadLetters.get(i).event().json())
                    .isEqualTo(last.deliveries().get(i).event().json());
            assertThat(deadLetters.get(i).deadLetter().deliveries()).isEqualTo(2);
            assertThat(deadLetters.get(i).deadLetter().reason()).isEqualTo("max_deliveries");
        }
        assertThat(f.state("g").exhausted()).isZero();
        assertThat(f.state("g").ready()).isEqualTo(1);
        assertThat(f.groups.describe("g").oldestDeadLetterWallMillis()).isPresent();
    }

    @Test
    void shouldKeepWhatTheFilterFailsOnIfItsLeaderDidNotRejectIt() {
        // given: only the grant is stored
        createFailing();
        f.events.insert(Events.ORDERS, "{\"n\":\"many\"}");
        GroupState g = f.state("g");
        Command grant = new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                0,
                1,
                new long[] {0},
                new long[0],
                KeyPlan.NONE,
                0,
                DelayPlan.NONE);

        // when
        f.log.submit(List.of(grant), f.log.leadership().term()).join();
        f.moveToDeadLetters("g", 1);

        // then
        assertThat(f.list("g").deadLetters().getFirst().deadLetter().reason()).isEqualTo("filter_failed");
        assertThat(f.state("other").redriven()).isZero();
    }

    private void createFailing() {
        f.create("other", Ordering.NONE, 0);
        f.create("g", Ordering.NONE, 1);
        f.deadLettersGo("g", "other");
        EventFilter failing = new EventFilter(List.of(), List.of(), "record.n > 5");
        f.groups.update("g", new GroupChange.Builder().filter(failing).build()).join();
    }

    @Test
    void shouldTakeAnEventOfAnySize() {
        // given: random digits, which no compression makes small
        f.create("g", Ordering.NONE, 1);
        String digits = new Random(7)
                .ints(6_000_000, 0, 10)
                .collect(StringBuilder::new, StringBuilder::append, StringBuilder::append)
                .toString();
        f.events.insert(Events.ORDERS, "{\"blob\":\"" + digits + "\"}", "{\"id\":2}");

        // when
        f.fail("g", 2);
        f.moveToDeadLetters("g", 2);

        // then
        Page first = f.list("g");
        assertThat(first.deadLetters()).hasSize(1);
        assertThat(first.deadLetters().get(0).event().json().length).isGreaterThan(6_000_000);
        assertThat(first.next()).hasValue(1);
    }

    @Test
    void shouldGoOnInTheNextTermAndStoreNothingTwice() {
        // given: a proposal whose outcome the old leader never learned
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 3);
        f.fail("g", 3);
        f.log.hold();
        try (DeadLetterTask old = f.task()) {
            assertThat(old).isNotNull();
            await().until(() -> f.log.queuedEntries() == 1);
        }

        // when
        f.log.lead(false);
        f.log.lead(true);
        try (DeadLetterTask next = f.task()) {
            assertThat(next).isNotNull();
            await().until(() -> f.log.queuedEntries() == 2);
            f.log.release(false);
            f.log.stopHolding();
            f.awaitDead("g", 3);
        }

        // then
        assertThat(f.list("g").deadLetters())
                .extracting(listed -> listed.deadLetter().offset())
                .containsExactly(0L, 1L, 2L);
        assertThat(f.state("g").unsettledRows()).isZero();
    }

    @Test
    void shouldTryAgainAfterARefusalAndAfterASubmissionThatThrew() {
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 1);
        f.fail("g", 1);
        f.submitter.breakDown();
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            await().until(() -> f.submitter.calls() >= 2);
            f.submitter.refuse(SubmitFailed.Reason.DISK_FULL);
            await().until(() -> f.submitter.calls() >= 4);

            f.submitter.repair();

            f.awaitDead("g", 1);
        }
    }

    @Test
    void shouldServeEveryGroupThoughOneHasGenerationsThatEnded() {
        // given: rows of an ended generation that are not swept
        f.create("first", Ordering.NONE, 1);
        f.create("second", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 4);
        f.fail("first", 4);
        f.groups.seek("first", new StartPosition.Earliest(), false).join();
        f.fail("first", 1);
        f.fail("second", 2);

        // when
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            f.awaitDead("first", 1);
            f.awaitDead("second", 2);
        }

        // then
        assertThat(f.list("first").deadLetters()).hasSize(1);
    }

    @Test
    void shouldLoseNothingWhenTheLimitChangesAtAnyTime() {
        f.create("g", Ordering.NONE, 0);
        f.events.insert(Events.ORDERS, 2);
        f.fail("g", 2);
        f.fail("g", 2);
        f.groups.update("g", new GroupChange.Builder().maxDeliveries(1).build()).join();
        f.fail("g", 1);
        f.groups.update("g", new GroupChange.Builder().maxDeliveries(0).build()).join();
        f.fail("g", 1);

        f.moveToDeadLetters("g", 1);

        assertThat(f.state("g").ready()).isEqualTo(1);
        assertThat(new String(f.list("g").deadLetters().get(0).event().json(), StandardCharsets.UTF_8))
                .contains("\"offset\":\"0000000000000000\"");
    }

    /** The payload moves with the message: it must stay until the response has it. */
    @Test
    void shouldDeliverADeadLetterTheLastTimeThoughItIsNotHidden() {
        // given: g → retries → failed
        f.create("failed", Ordering.NONE, 0);
        f.create("retries", Ordering.NONE, 2);
        f.create("g", Ordering.NONE, 1);
        f.deadLettersGo("retries", "failed");
        f.deadLettersGo("g", "retries");
        f.events.insert(Events.ORDERS, 1);
        for (String other : List.of("failed", "retries")) {
            f.groups.ack(other, ServedGroups.receipts(f.receive(other, 1))).join();
        }
        f.fail("g", 1);
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            await().until(() -> f.state("retries").ready() == 1);
        }

        // when, then
        for (int delivery = 1; delivery <= 2; delivery++) {
            assertThat(f.receiveUnhidden("retries").deliveries()).hasSize(1);
        }
        f.log.advance(1_000);
        assertThat(f.receive("failed", 1).deliveries()).hasSize(1);
    }
}
