package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.testkit.Seed;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Replicator against a fake Postgres and a fake log, with every fault of either. */
class SimulationTest {

    private final Simulation.Totals totals = new Simulation.Totals();

    /** Other loggers are substitutes while another test is the first to log. */
    private static Logger loop() {
        return (Logger) await().until(() -> LoggerFactory.getLogger(SourceLoop.class), Logger.class::isInstance);
    }

    /** The run causes thousands of faults, which would be logged. */
    @BeforeAll
    static void silence() {
        loop().setLevel(Level.OFF);
    }

    @AfterAll
    static void speak() {
        loop().setLevel(null);
    }

    private void run(long seed) {
        new Simulation(seed, Simulation.Sabotage.NONE, totals).run();
    }

    @Test
    void shouldStoreEveryCommitOnceAndInOrderWithAFewSeeds() {
        Seed.forEach(LongStream.range(0, 7), this::run);

        assertThat(totals.reconnects).isPositive();
    }

    @Test
    @Tag("slow")
    void shouldStoreEveryCommitOnceAndInOrderWhateverBreaks() {
        Seed.simulate(30, LongStream.range(0, 200), this::run, this::assertThatTheFaultsOccurred);
    }

    private void assertThatTheFaultsOccurred() {
        assertThat(totals.reconnects).isGreaterThan(1_000);
        assertThat(totals.takeovers).isGreaterThan(100);
        assertThat(totals.unknownOutcomes).isGreaterThan(500);
        assertThat(totals.lateApplications).isGreaterThan(50);
        assertThat(totals.resumedWithinTransaction).isGreaterThan(50);
        assertThat(totals.refusedByCompare).isGreaterThan(50);
        assertThat(totals.idleBounds).isGreaterThan(100);
        assertThat(totals.promotions).isGreaterThan(100);
    }

    @Test
    void shouldFailWhereTheLogDoesNotCompare() {
        assertThatThrownBy(() -> sabotaged(Simulation.Sabotage.NO_COMPARE)).isInstanceOf(AssertionError.class);
    }

    @Test
    void shouldFailWhereTheLogForgets() {
        assertThatThrownBy(() -> sabotaged(Simulation.Sabotage.FORGETS)).isInstanceOf(AssertionError.class);
    }

    private static void sabotaged(Simulation.Sabotage sabotage) {
        for (long seed = 0; seed < 50; seed++) {
            new Simulation(seed, sabotage, new Simulation.Totals()).run();
        }
    }

    @Test
    void shouldGiveTheSameLogForTheSameSeed() {
        // given
        Simulation one = new Simulation(7, Simulation.Sabotage.NONE, new Simulation.Totals());
        Simulation other = new Simulation(7, Simulation.Sabotage.NONE, new Simulation.Totals());

        // when
        one.run();
        other.run();

        // then
        assertThat(one.log().events().stream().map(ChangeEvent::position))
                .isEqualTo(
                        other.log().events().stream().map(ChangeEvent::position).toList());
    }
}
