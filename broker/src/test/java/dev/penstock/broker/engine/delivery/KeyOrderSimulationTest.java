package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.testkit.Seed;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * "A later change of a row is delivered only after, or in the same response behind, the earlier ones; none is newly
 * delivered while an earlier one is unsettled." Random consumers of an ordered group, over leader changes and lost
 * responses, checked against the log alone. One seed, one run.
 */
class KeyOrderSimulationTest extends KeyOrderSimulation {
    @ParameterizedTest
    @ValueSource(longs = {31, 33, 34})
    void shouldFreeKeysByDeathAndHoldThemForWhatIsPutBack(long seed) {
        mortal = true;
        run(seed);
        for (int offset = 0; offset < seen.size(); offset++) {
            assertThat(checker.isSettled(offset))
                    .as("seed %d: event %d settled", seed, offset)
                    .isEqualTo(checker.matches(offset));
        }
        assertThat(deaths).as("messages that died").isGreaterThan(10);
        assertThat(putBack).as("dead letters put back").isGreaterThan(10);
        try (MachineView view = machine.openView()) {
            GroupState group = view.group("g").orElseThrow();
            assertThat(group.blocked() + group.unsettledRows() + group.deadLetters())
                    .isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {21, 22})
    void shouldKeepTheOrderOverChangesOfTheGroup(long seed) {
        changes = true;
        run(seed);
        for (int offset = 0; offset < seen.size(); offset++) {
            assertThat(checker.isSettled(offset) || !checker.isAlwaysWanted(offset))
                    .as("seed %d: event %d settled", seed, offset)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {41, 42})
    @Tag("slow")
    void shouldKeepTheOrderOfTheNewestVersionsOfRows(long seed) {
        rows = true;
        run(seed);
        int superseded = 0;
        for (int offset = 0; offset < seen.size(); offset++) {
            boolean mayBeLeftOut = !checker.matches(offset) || checker.hasNewer(offset);
            assertThat(checker.isSettled(offset) || mayBeLeftOut)
                    .as("seed %d: event %d settled", seed, offset)
                    .isTrue();
            superseded += checker.matches(offset) && !checker.isSettled(offset) ? 1 : 0;
        }
        assertThat(superseded).as("versions left out").isGreaterThan(150);
        try (MachineView view = machine.openView()) {
            assertThat(view.group("g").orElseThrow().blocked()).isZero();
        }
    }

    /** A truncate may wait for a row version that is skipped. */
    @ParameterizedTest
    @ValueSource(longs = {61, 62, 63})
    @Tag("slow")
    void shouldKeepTheOrderOfTheNewestVersionsByChosenColumns(long seed) {
        byCustomer = true;
        shouldKeepTheOrderOfTheNewestVersionsOfRows(seed);
    }

    /** Retention trims unsettled messages, and counts them: the rest comes in order, and nothing stays blocked. */
    @ParameterizedTest
    @ValueSource(longs = {32, 33, 35})
    @Tag("slow")
    void shouldKeepTheOrderWhenTheLogIsTrimmed(long seed) {
        trims = true;
        run(seed);
        for (int offset = checker.earliest(); offset < seen.size(); offset++) {
            assertThat(checker.isSettled(offset))
                    .as("seed %d: event %d settled", seed, offset)
                    .isEqualTo(checker.matches(offset));
        }
        assertThat(checker.lost()).as("lost events").isGreaterThan(20);
        try (MachineView view = machine.openView()) {
            GroupState group = view.group("g").orElseThrow();
            assertThat(group.blocked()).isZero();
            assertThat(group.unsettledRows()).isZero();
            assertThat(group.losses().atMost()).as("lost at most").isGreaterThanOrEqualTo(checker.lost());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldNeverDeliverALaterChangeOfAKeyBeforeAnEarlierOneIsSettled(long seed) {
        run(seed);
        for (int offset = 0; offset < seen.size(); offset++) {
            assertThat(checker.isSettled(offset))
                    .as("seed %d: event %d settled", seed, offset)
                    .isEqualTo(checker.matches(offset));
        }
        assertThat(checker.overtaken()).as("events that were overtaken").isGreaterThan(50);
        assertThat(checker.redelivered()).as("redeliveries").isGreaterThan(20);
        try (MachineView view = machine.openView()) {
            assertThat(view.group("g").orElseThrow().blocked()).isZero();
        }
    }

    /** Promise 10: Healthy messages go on. */
    @ParameterizedTest
    @ValueSource(longs = {81, 82, 83, 85})
    void shouldNeverStopATableForTheFailingMessagesOfAnother(long seed) {
        maxKeys = 3;
        failsOrders = true;
        byCustomer = seed > 82;
        shouldNeverDeliverALaterChangeOfAKeyBeforeAnEarlierOneIsSettled(seed);
        assertThat(stoppedByOrders)
                .as("seed %d: unsettled events of customers", seed)
                .isEmpty();
        assertThat(mostBlocked).as("rows of blocked keys and tables").isBetween(1L, 4L * maxKeys);
    }

    @Test
    @Tag("slow")
    void shouldKeepTheOrderWhileTablesHaveNoRoomForTheirKeys() {
        Seed.forEach(Seed.draw(6), seed -> {
            KeyOrderSimulation one = new KeyOrderSimulation();
            int kind = Math.floorMod(seed, 7);
            one.maxKeys = 1 + Math.floorMod(seed, 5);
            one.byCustomer = Math.floorMod(seed, 11) < 3;
            one.live = kind == 0;
            one.mortal = kind == 1;
            one.rows = kind == 2;
            one.trims = kind == 3;
            one.changes = kind == 4;
            one.carries = kind <= 2 || kind == 5;

            one.run(seed);

            assertThat(IntStream.range(one.checker.earliest(), one.seen.size())
                            .filter(offset -> one.checker.isAlwaysWanted(offset) && !one.checker.isSettled(offset)))
                    .as("unsettled with seed %d", seed)
                    .isEmpty();
        });
    }

    /** Rows move from one customer to another, and some events lack the customer. */
    @ParameterizedTest
    @ValueSource(longs = {51, 52, 53})
    @Tag("slow")
    void shouldKeepTheOrderByChosenColumns(long seed) {
        byCustomer = true;
        shouldNeverDeliverALaterChangeOfAKeyBeforeAnEarlierOneIsSettled(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {70, 71, 73, 77})
    void shouldKeepTheOrderOfGrantsThatShareTheEntryOfTheirBatch(long seed) {
        live = true;
        byCustomer = seed > 72;
        shouldNeverDeliverALaterChangeOfAKeyBeforeAnEarlierOneIsSettled(seed);
        assertThat(grantedWithAppend).isGreaterThan(10);
    }

    @Test
    @Tag("slow")
    void shouldKeepTheOrderWhenReceivesCarryAcknowledgements() {
        Seed.forEach(Seed.draw(3), seed -> {
            KeyOrderSimulation one = new KeyOrderSimulation();
            one.carries = true;
            one.live = seed % 7 == 0;
            one.mortal = seed % 7 == 1;
            one.rows = seed % 7 == 2;
            one.byCustomer = seed % 11 < 3;

            one.run(seed);

            assertThat(IntStream.range(0, one.seen.size())
                            .filter(offset -> one.checker.matches(offset)
                                    && !one.checker.isSettled(offset)
                                    && !(one.rows && one.checker.hasNewer(offset))))
                    .as("unsettled with seed %d", seed)
                    .isEmpty();
        });
    }
}
