package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OrderedGrantPlannerTest extends OnOrderedGroup {

    @Test
    void shouldCountOnTheAcknowledgementsOfItsEntryAndBeRefusedWithoutThem() {
        log.submit(List.of(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL))).join();
        append(1, 2, 3, 4, 1, 2, 3, 4);
        List<LeaseRef> inRange = receive(3);
        LeaseRef inRow = receive(1).get(0);
        GroupState group = group();
        for (LeaseRef counted : List.of(inRange.get(0), inRow)) {
            assertThat(log.submit(List.of(planAfter(List.of(counted)))).join().replies())
                    .singleElement()
                    .isInstanceOf(Reply.Rejected.class);
        }
        List<LeaseRef> acks = List.of(inRow, inRange.get(0), new LeaseRef(1, 1, 0), inRow);

        List<Reply> replies = log.submit(
                        List.of(new Command.Ack(group.id(), group.generation(), acks), planAfter(acks)))
                .join()
                .replies();

        assertThat(((Reply.Granted) replies.get(1)).offsets()).containsExactly(4, 7);
        assertThat(group().blocked()).isEqualTo(2);
    }

    private Command planAfter(List<LeaseRef> acks) {
        GroupState group = group();
        try (MachineView view = log.openView()) {
            return planner(view, group, BlockedEvents.open(view, group, maxKeys), acks)
                    .next(10, BYTES)
                    .grant(group, 30_000);
        }
    }

    @Test
    void shouldHandOutOtherKeysWhileOneWaitsAndThenTheRestOfItInOrder() {
        append(1, 1, 2, 1, 3);
        List<LeaseRef> first = receive(1);

        assertThat(offsets(first)).containsExactly(0L);
        assertThat(offsets(receive(10))).containsExactly(2L, 4L);
        assertThat(receive(10)).isEmpty();
        assertThat(group().blocked()).isEqualTo(1);
        ack(first);
        assertThat(offsets(receive(10))).containsExactly(1L, 3L);
        assertThat(group().blocked()).isZero();
    }

    @Test
    void shouldFindTheSameUnsettledMessagesBySearchingAndByReadingAll() {
        append(LongStream.range(0, 400).map(i -> 1 + i * i % 7).toArray());
        changeKey(2, 9);
        List<LeaseRef> leases = receive(1_000);
        ack(leases.subList(0, 20));
        ack(leases.subList(100, 120));
        Random random = new Random(1);

        try (MachineView view = log.openView()) {
            UnsettledKeys unsettled = new UnsettledKeys(view, group());
            for (int question = 0; question < 2_000; question++) {
                long key = 1L + random.nextInt(9);
                long from = random.nextInt(410);
                long below = random.nextInt(410);
                int limit = 1 + random.nextInt(100);

                assertThat(unsettled.ofKey(key, from, below, limit))
                        .isEqualTo(view
                                .unsettled(
                                        group(),
                                        from,
                                        limit,
                                        message -> message.offset() < below
                                                && LongStream.of(message.order().keys())
                                                        .anyMatch(own -> own == key))
                                .stream()
                                .map(UnsettledMessage::offset)
                                .toList());
            }
            assertThat(unsettled.ofKey(2, 400, 401, 2)).containsExactly(400L);
            assertThat(unsettled.ofKey(9, 0, 401, 2)).containsExactly(400L);
            assertThat(unsettled.countOfSubject(EventOrders.hash(ORDERS))).isEqualTo(361);
        }
    }

    /** Promise 7: Ordered groups deliver each key in order. */
    @Test
    void shouldKnowWhatWaitsAfterAFailOver() {
        append(1, 1, 2, 1, 3);
        List<LeaseRef> first = receive(1);
        receive(10);
        append(1, 2, 1);
        newLeader();

        assertThat(receive(10)).isEmpty();
        ack(first);
        assertThat(offsets(receive(10))).containsExactly(1L, 3L, 5L, 7L);
    }

    @Test
    void shouldLetATruncatePassAloneAndHoldBackWhatFollows() {
        append(1, 2, TRUNCATE, 1, 0, 3);
        List<LeaseRef> rows = receive(10);

        assertThat(offsets(rows)).containsExactly(0L, 1L);
        ack(rows.subList(0, 1));
        assertThat(receive(10)).isEmpty();
        newLeader();
        ack(rows.subList(1, 2));
        List<LeaseRef> truncate = receive(10);
        assertThat(offsets(truncate)).containsExactly(2L);
        assertThat(receive(10)).isEmpty();
        ack(truncate);
        assertThat(offsets(receive(10))).containsExactly(3L, 4L, 5L);
    }

    /** "A blocked key blocks no other, even with a million events behind it." */
    @Test
    @Tag("slow")
    void shouldServeOtherKeysBehindMoreEventsOfABlockedKeyThanItRemembers() {
        append(1);
        List<LeaseRef> first = receive(1);
        int batchesOfOne = BlockedEvents.MAX_INDEXED / 10_000 + 10;
        for (int i = 0; i < batchesOfOne; i++) {
            long[] keys = new long[10_000];
            Arrays.fill(keys, 1);
            keys[9_999] = 2L + i;
            append(keys);
        }
        List<LeaseRef> others = new ArrayList<>();
        for (List<LeaseRef> some = receive(10); !some.isEmpty(); some = receive(10)) {
            others.addAll(some);
        }

        assertThat(others).hasSize(batchesOfOne);
        assertThat(group().blocked()).isEqualTo(1);
        ack(first);
        long next = 1;
        long handedOut = 0;
        for (List<LeaseRef> some = receive(1_000); !some.isEmpty(); some = receive(1_000)) {
            for (long offset : offsets(some)) {
                assertThat(offset).isGreaterThanOrEqualTo(next);
                next = offset + 1;
            }
            handedOut += some.size();
            ack(some);
        }
        assertThat(handedOut).isEqualTo(batchesOfOne * 9_999L);
        assertThat(group().blocked()).isZero();
        assertThat(Objects.requireNonNull(blocked).keys()).isZero();
    }

    @Test
    void shouldWaitBehindBothKeysOfAChangeOfKey() {
        append(1, 2);
        List<LeaseRef> two = receive(2);
        changeKey(1, 2);
        append(1, 2);

        assertThat(receive(10)).isEmpty();
        ack(two.subList(0, 1));
        assertThat(receive(10)).isEmpty();
        ack(two.subList(1, 2));
        assertThat(offsets(receive(10))).containsExactly(2L, 3L, 4L);
    }

    /** No newer version supersedes the one with the old key. */
    @Test
    void shouldHandOutAChangeOfKeyInModeRowsThoughANewerVersionWaits() {
        // given: a change of key that waits behind both keys, a newer version of its row, a change of the row of the
        // old key
        onlyRows();
        append(1, 2, 9);
        List<LeaseRef> three = receive(3);
        changeKey(1, 2);
        append(2, 1);
        assertThat(receive(10)).isEmpty();

        // when
        ack(three.subList(0, 1));
        assertThat(receive(10)).isEmpty();
        ack(three.subList(1, 2));

        // then
        List<LeaseRef> both = receive(10);
        assertThat(offsets(both)).containsExactly(3L, 4L);
        ack(both);
        assertThat(offsets(receive(10))).containsExactly(5L);
    }

    /** Promise 6: they left the group by no exit. */
    @Test
    void shouldLeaveOutNoRowWithoutAKeyThatWaitedForATruncate() {
        append(TRUNCATE, 0, 0, 0);
        List<LeaseRef> truncate = receive(10);
        append(CUSTOMERS, Action.UPDATE, 50);
        ack(receive(10));
        assertThat(group().blocked()).isEqualTo(1);

        onlyRows();
        ack(truncate);

        assertThat(offsets(receive(10))).containsExactly(1L, 2L, 3L);
    }

    private static long[] times(int count, long key) {
        long[] keys = new long[count];
        Arrays.fill(keys, key);
        return keys;
    }

    /** Keys that came to wait behind what is not remembered of a blocked one. */
    @Test
    void shouldHandOutWhatWaitedOfOtherKeysWhileABlockedKeyHasMoreThanItRemembers() {
        append(1);
        receive(1);
        for (int i = 0; i < BlockedEvents.MAX_INDEXED / 10_000 + 1; i++) {
            append(times(10_000, 1));
        }
        append(2, 2, 2);
        List<LeaseRef> second = receive(1);
        assertThat(receive(10)).isEmpty();
        ack(second);

        assertThat(receive(10)).hasSize(2);
    }

    /** The state has a lower bound for a blocked key: no grant may be refused for it for ever. */
    @Test
    void shouldLetATruncatePassWhenTheFilterNoLongerMatchesWhatWaitedBeforeIt() {
        append(1, 1, TRUNCATE);
        append(ORDERS, Action.DELETE, 1);
        List<LeaseRef> first = receive(1);
        append(CUSTOMERS, Action.UPDATE, 50);
        ack(receive(10));
        assertThat(group().blocked()).isEqualTo(2);

        onlyActions("truncate", "delete");
        ack(first);

        List<LeaseRef> truncate = receive(10);
        assertThat(offsets(truncate)).containsExactly(2L);
        ack(truncate);
        assertThat(offsets(receive(10))).containsExactly(3L);
    }

    /**
     * "It concerns offsets from the read position on": events that a filter excluded are not delivered out of order.
     */
    @Test
    void shouldNotBringBackATruncateThatWasLeftOutBeforeLaterRowsWentOut() {
        append(1, TRUNCATE, 1, 0);
        List<LeaseRef> first = receive(1);
        append(CUSTOMERS, Action.UPDATE, 50);
        ack(receive(10));
        assertThat(group().blocked()).isEqualTo(2);

        onlyActions("update");
        ack(first);
        List<LeaseRef> second = receive(1);
        assertThat(offsets(second)).containsExactly(2L);
        ack(second);
        onlyActions("update", "truncate");

        assertThat(offsets(receive(10))).containsExactly(3L);
    }

    /** As in a FIFO queue of SQS, where a receive returns as many messages of one message group as it can. */
    @Test
    void shouldHandOutWhatWaitsBehindAReleasedMessageTogetherWithIt() {
        append(1, 1, 2, 1);
        List<LeaseRef> first = receive(1);
        ack(receive(10));
        releaseMessages(first);

        assertThat(offsets(receive(10))).containsExactly(0L, 1L, 3L);
    }

    /** "A blocked key blocks no other." */
    @Test
    void shouldFindWhatWasGivenBackBehindManyThatAreHeldBack() {
        for (long key = 1; key <= 3; key++) {
            append(times(1_000, key));
            List<LeaseRef> all = receive(1_000);
            releaseMessages(all.subList(1, 1_000));
        }
        append(4);
        List<LeaseRef> free = receive(10);
        assertThat(free).hasSize(1);
        releaseMessages(free);

        assertThat(offsets(receive(10))).containsExactly(3_000L);
        assertThat(receive(10)).isEmpty();
    }
}
