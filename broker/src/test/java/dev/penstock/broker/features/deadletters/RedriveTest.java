package dev.penstock.broker.features.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.deadletters.DeadLetterService.Changed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Selection;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lists, redrives and drops dead letters, over a real machine. */
class RedriveTest {

    private final DeadLetterFixture f = new DeadLetterFixture();

    @AfterEach
    void stop() {
        f.close();
    }

    private static Selection all(String group, int max) {
        return new Selection(group, EventFilter.ALL, List.of(), 0, max);
    }

    @Test
    void shouldDeliverRedrivenMessagesAsItWasAndCountAgain() {
        // given
        f.create("g", Ordering.NONE, 2);
        f.events.insert(Events.ORDERS, 2);
        ReceiveResult first = f.receive("g", 1);
        f.groups.nack("g", ServedGroups.receipts(first), 0).join();
        try (DeadLetterTask task = f.task()) {
            assertThat(task).isNotNull();
            f.fail("g", 1);
            f.awaitDead("g", 1);
        }

        // when
        Changed changed = f.groups.deadLetters().redrive(all("g", 10)).join();

        // then
        assertThat(changed.changed()).isEqualTo(1);
        assertThat(changed.next()).isEmpty();
        ReceiveResult again = f.receive("g", 10);
        assertThat(ServedGroups.offsets(again)).containsExactly(1L, 0L);
        assertThat(again.deliveries().get(1).event().json())
                .isEqualTo(first.deliveries().get(0).event().json());
        assertThat(again.deliveries().get(1).event().id())
                .isEqualTo(first.deliveries().get(0).event().id());
        assertThat(again.deliveries().get(1).deliveryCount()).isEqualTo(1);
        assertThat(f.groups.ack("g", ServedGroups.receipts(again)).join().results())
                .containsExactly(ItemOutcome.OK, ItemOutcome.OK);
        assertThat(f.state("g").unsettledRows()).isZero();
        assertThat(f.list("g").deadLetters()).isEmpty();
    }

    /** Unordered groups: any authentic receipt acknowledges. Ordered ones need the newest, and a redrive makes a new one. */
    @ParameterizedTest
    @EnumSource(Ordering.class)
    void shouldSettleRedrivenMessagesByAReceiptFromBeforeTheDeadLetter(Ordering ordering) {
        // given
        f.create("g", ordering, 1);
        f.events.insert(Events.ORDERS, 2);
        List<String> before = ServedGroups.receipts(f.receive("g", 2));
        f.groups.nack("g", before, 0).join();
        f.moveToDeadLetters("g", 2);
        f.groups.deadLetters().redrive(all("g", 10)).join();

        // when
        ItemOutcome acked =
                f.groups.ack("g", before.subList(1, 2)).join().results().get(0);

        // then
        boolean fenced = ordering == Ordering.KEY;
        assertThat(acked).isEqualTo(fenced ? ItemOutcome.LEASE_LOST : ItemOutcome.OK);
        assertThat(ServedGroups.offsets(f.receive("g", 10))).isEqualTo(fenced ? List.of(0L, 1L) : List.of(0L));
    }

    /** A consumer that was late, but did its work: the message must not be delivered again. */
    @ParameterizedTest
    @EnumSource(Ordering.class)
    void shouldDropADeadLetterByALateAck(Ordering ordering) {
        // given: more than are read together
        int count = 1_100;
        f.create("g", ordering, 1);
        f.events.insert(Events.ORDERS, count);
        List<String> first = ServedGroups.receipts(f.receive("g", 1_000));
        f.groups.nack("g", first, 0).join();
        List<String> late = ServedGroups.receipts(f.receive("g", count));
        f.groups.nack("g", late, 0).join();
        f.moveToDeadLetters("g", count);
        List<String> two = List.of(first.get(3), late.get(late.size() - 1));

        // when
        List<ItemOutcome> nacked = f.groups.nack("g", two, 0).join().results();
        List<ItemOutcome> acked = f.groups.ack("g", two).join().results();

        // then
        assertThat(nacked).containsExactly(ItemOutcome.SETTLED, ItemOutcome.SETTLED);
        assertThat(acked).containsExactly(ItemOutcome.OK, ItemOutcome.OK);
        assertThat(f.groups.ack("g", two).join().results()).containsExactly(ItemOutcome.OK, ItemOutcome.OK);
        assertThat(f.state("g").deadLetters()).isEqualTo(count - 2);
    }

    @Test
    void shouldDropARepeatedDeadLetterByALateAck() {
        // given
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 2);
        List<String> before = ServedGroups.receipts(f.receive("g", 2));
        f.groups.nack("g", before, 0).join();
        f.moveToDeadLetters("g", 2);
        f.groups.deadLetters().redrive(all("g", 10)).join();
        List<String> again = ServedGroups.receipts(f.receive("g", 2));
        f.groups.nack("g", again, 0).join();
        assertThat(f.state("g").deadLetters()).isEqualTo(2);

        // when
        f.groups.ack("g", List.of(before.get(0), again.get(1))).join();

        // then
        assertThat(f.state("g").deadLetters()).isZero();
    }

    /** After a seek the same event is another message. */
    @Test
    void shouldNotSettleRedrivenMessagesByAReceiptOfItsEventAfterASeek() {
        // given
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 1);
        f.fail("g", 1);
        f.moveToDeadLetters("g", 1);
        f.groups.seek("g", new StartPosition.Earliest(), false).join();
        List<String> anew = ServedGroups.receipts(f.receive("g", 1));
        assertThat(f.state("g").deadLetters()).isEqualTo(1);
        f.groups.deadLetters().redrive(all("g", 10)).join();
        f.groups.ack("g", anew).join();

        // when
        assertThat(f.groups.ack("g", anew).join().results()).containsExactly(ItemOutcome.OK);

        // then
        assertThat(ServedGroups.offsets(f.receive("g", 10))).containsExactly(0L);
    }

    @Test
    void shouldPutBackWhatAFilterSelectsAPieceAtATime() {
        // given
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 3);
        f.events.insert(Events.CUSTOMERS, 3);
        f.events.insert(Events.ORDERS, "{\"id\":\"no number\"}");
        f.fail("g", 10);
        f.moveToDeadLetters("g", 7);
        EventFilter filter = new EventFilter(List.of("public.orders"), List.of("insert"), "record.id > 1");

        // when
        Changed one = f.groups
                .deadLetters()
                .redrive(new Selection("g", filter, List.of(), 0, 1))
                .join();
        Changed rest = f.groups
                .deadLetters()
                .redrive(new Selection("g", filter, List.of(), one.next().orElseThrow(), 100))
                .join();

        // then: an event on which the filter fails stays
        assertThat(one.changed()).isEqualTo(1);
        assertThat(rest.changed()).isEqualTo(1);
        assertThat(rest.next()).isEmpty();
        assertThat(ServedGroups.offsets(f.receive("g", 10))).containsExactly(1L, 2L);
        assertThat(f.list("g").deadLetters())
                .extracting(listed -> listed.deadLetter().offset())
                .containsExactly(0L, 3L, 4L, 5L, 6L);
    }

    @Test
    void shouldPutBackAndDropByNumber() {
        f.create("g", Ordering.NONE, 1);
        f.events.insert(Events.ORDERS, 4);
        f.fail("g", 4);
        f.moveToDeadLetters("g", 4);

        Changed back = f.groups
                .deadLetters()
                .redrive(new Selection("g", EventFilter.ALL, List.of(3L, 1L, 99L, 3L), 0, 10))
                .join();
        Changed dropped = f.groups
                .deadLetters()
                .drop(new Selection("g", EventFilter.ALL, List.of(0L, 1L), 0, 10))
                .join();
        Changed purged = f.groups.deadLetters().drop(all("g", 10)).join();

        assertThat(back.changed()).isEqualTo(2);
        assertThat(dropped.changed()).isEqualTo(1);
        assertThat(purged.changed()).isEqualTo(1);
        assertThat(f.state("g").deadLetters()).isZero();
        assertThat(ServedGroups.offsets(f.receive("g", 10))).containsExactly(1L, 3L);
    }

    @Test
    void shouldHoldBackLaterEventsOfItsKeyWhenItIsPutBackInAnOrderedGroup() {
        // given: the key of an event is its number here
        f.create("k", Ordering.KEY, 1);
        f.events.insert(Events.ORDERS, 2);
        f.fail("k", 1);
        f.moveToDeadLetters("k", 1);
        f.groups.deadLetters().redrive(all("k", 10)).join();

        // when
        ReceiveResult received = f.receive("k", 10);

        // then: other keys go, and it goes
        assertThat(ServedGroups.offsets(received)).containsExactlyInAnyOrder(0L, 1L);
        f.groups.ack("k", ServedGroups.receipts(received)).join();
        assertThat(f.state("k").unsettledRows()).isZero();
    }
}
