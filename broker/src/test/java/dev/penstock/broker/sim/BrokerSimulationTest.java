package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import dev.penstock.testkit.Seed;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Proposer, planner, services, replicator and machine of three nodes, with every fault that Raft, Postgres, clients and
 * threads can have. What comes out depends on the seed and on nothing else: bounds are counts of steps and seeds. A failing
 * seed is printed with the options that repeat it, and with the last steps before it failed. Groups are of all kinds: without
 * and in order, by rows and by columns, of changes and of rows, queues with delays and repetitions, with dead letters, under
 * retention, while tables are read into the stream. In some worlds {@link AttemptJudge} checks that a lost response costs nothing.
 *
 * <p>{@code -Dpenstock.seeds=500} makes a long run of some 17 million steps. {@code -Dpenstock.sim.steps=N} sets the number of rough steps
 * for each seed, and {@code -Dpenstock.sim.sabotage=NAME} builds a fault in.
 */
@Order(0)
class BrokerSimulationTest {

    /** These few seeds reach the minimum counts together, so they run first. If a change gives them other histories, more seeds follow. */
    private static final long[] RICHEST_SEEDS = {
        3, 11, 66, 72, 0, 58, 59, 4, 41, 44, 22, 57, 9, 29, 5, 74, 51, 17, 48, 84, 97, 65, 95, 13, 10, 98, 20, 94, 73,
        71, 45, 53, 33, 16, 68, 69
    };

    private static final int DEFAULT_STEPS = 14_000;
    private static final int STEPS = Integer.getInteger("penstock.sim.steps", DEFAULT_STEPS);

    /** Each sabotage must be found by a seed below this one. */
    private static final long SABOTAGED_SEEDS = 86;

    /** While another test is the first to log, there are only stand-ins. */
    private final LoggerContext logging =
            (LoggerContext) await().until(LoggerFactory::getILoggerFactory, LoggerContext.class::isInstance);

    private final ReportedErrors errors = new ReportedErrors();
    private final Totals totals = new Totals();

    @BeforeEach
    void silence() {
        errors.start();
        logging.addTurboFilter(errors);
    }

    @AfterEach
    void speak() {
        logging.getTurboFilterList().remove(errors);
    }

    private Simulation simulation(long seed, Sabotage sabotage) {
        errors.forget();
        return new Simulation(seed, STEPS, sabotage, totals, errors::first);
    }

    private void run(long seed, Sabotage sabotage) {
        Simulation simulation = simulation(seed, sabotage);
        try {
            simulation.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e + furtherOptions(sabotage) + "\nThe last steps:\n" + simulation.traceText(), e);
        }
    }

    private static String furtherOptions(Sabotage sabotage) {
        String options = (STEPS == DEFAULT_STEPS ? "" : " -Dpenstock.sim.steps=" + STEPS)
                + (sabotage == Sabotage.NONE ? "" : " -Dpenstock.sim.sabotage=" + sabotage);
        return options.isEmpty() ? "" : "\nTo repeat it, also set" + options;
    }

    @Test
    void shouldKeepEveryPromiseWithOneSeed() {
        Seed.forEach(LongStream.of(0), seed -> run(seed, Sabotage.NONE));

        assertThat(totals.elections).isPositive();
        assertThat(totals.acks).isPositive();
    }

    @Test
    @Tag("slow")
    void shouldKeepEveryPromiseWhateverBreaks() {
        Sabotage sabotage = Sabotage.valueOf(System.getProperty("penstock.sim.sabotage", "NONE"));

        Seed.simulate(3, fixedSeeds(), seed -> run(seed, sabotage), this::assertThatItHappened);

        System.out.println("Simulated: " + totals);
    }

    @Test
    @Tag("slow")
    void shouldKeepEveryPromiseWhileGroupsSwitchOnTheirOrder() {
        Seed.forEach(LongStream.range(100, 108), seed -> run(seed, Sabotage.NONE));

        assertThat(totals.keyedAtSwitch)
                .as("messages that were unsettled at a switch")
                .isGreaterThan(20);
    }

    @Test
    @Tag("slow")
    void shouldEndDelaysOnTimeWhateverTheClocksAndTheOutages() {
        Seed.forEach(LongStream.range(104, 109), seed -> run(seed, Sabotage.NONE));

        assertThat(totals.delaysChecked).as("checks of a delay after an outage").isGreaterThan(20);
    }

    private static LongStream fixedSeeds() {
        // In the worlds from 44 to 49, and from 94 to 99, consumers repeat their receives.
        LongStream all = LongStream.concat(LongStream.range(0, 86), LongStream.range(94, 100));
        return LongStream.concat(LongStream.of(RICHEST_SEEDS), all).distinct();
    }

    /** The faults that it is about did happen, in rough times. All fixed seeds together exceed each count by half or more. */
    private void assertThatItHappened() {
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(totals.entries).as("entries").isGreaterThan(4_000);
        softly.assertThat(totals.elections).as("elections").isGreaterThan(500);
        softly.assertThat(totals.depositionsInFlight).as("deposed in flight").isGreaterThan(140);
        softly.assertThat(totals.lostEntries).as("entries lost").isGreaterThan(100);
        softly.assertThat(totals.survivors).as("entries outliving their leader").isGreaterThan(250);
        softly.assertThat(totals.crashes).as("crashes").isGreaterThan(150);
        softly.assertThat(totals.powerCuts).as("power cuts").isGreaterThan(45);
        softly.assertThat(totals.installs).as("snapshots installed").isGreaterThan(10);
        softly.assertThat(totals.overtakings).as("completions out of order").isGreaterThan(700);
        softly.assertThat(totals.unknownApplied).as("unknown, applied").isGreaterThan(300);
        softly.assertThat(totals.unknownLost).as("unknown, lost").isGreaterThan(60);
        softly.assertThat(totals.midTransactionRestarts)
                .as("restarts in mid-transaction")
                .isGreaterThan(300);
        softly.assertThat(totals.duplicates).as("duplicates recognised").isGreaterThan(90);
        softly.assertThat(totals.partialOverlaps).as("partial overlaps refused").isGreaterThan(4);
        softly.assertThat(totals.holes).as("holes refused").isGreaterThan(100);
        softly.assertThat(totals.repeated).as("receives repeated").isGreaterThan(35);
        softly.assertThat(totals.handledAfterRepetition)
                .as("handled after a repetition")
                .isGreaterThan(40);
        softly.assertThat(totals.abandonedWaits).as("repeated while waiting").isGreaterThan(50);
        softly.assertThat(totals.doubledReceives).as("receives doubled").isGreaterThan(20);
        softly.assertThat(totals.lateOriginals).as("late originals").isGreaterThan(15);
        softly.assertThat(totals.rejected).as("failed filters").isGreaterThan(3);
        softly.assertThat(totals.leasesEnded).as("leases that ended").isGreaterThan(2_000);
        softly.assertThat(totals.samplesWithRanges).as("samples with ranges").isGreaterThan(27);
        softly.assertThat(totals.leasesExtended).as("leases extended").isGreaterThan(170);
        softly.assertThat(totals.acks).as("acks").isGreaterThan(1_300);
        softly.assertThat(totals.refusedPlans).as("plans refused").isGreaterThan(35);
        softly.assertThat(totals.releases).as("releases").isGreaterThan(1_000);
        softly.assertThat(totals.clientsUnknown).as("clients left to guess").isGreaterThan(150);
        softly.assertThat(totals.seeks).as("seeks").isGreaterThan(25);
        softly.assertThat(totals.changes).as("groups changed").isGreaterThan(65);
        softly.assertThat(totals.deaths).as("messages that died").isGreaterThan(100);
        softly.assertThat(totals.putBack).as("dead letters put back").isGreaterThan(15);
        softly.assertThat(totals.doneLate).as("dead letters done late").isGreaterThan(1);
        softly.assertThat(totals.rowsRead).as("rows read into the stream").isGreaterThan(20);
        softly.assertThat(totals.backfills).as("backfills").isGreaterThan(15);
        softly.assertThat(totals.grantedAhead).as("grants behind their append").isGreaterThan(20);
        softly.assertThat(totals.orderedGranted).as("granted in order").isGreaterThan(2_000);
        softly.assertThat(totals.waited).as("came from waiting").isGreaterThan(80);
        softly.assertThat(totals.leftOut).as("left out for newer versions").isGreaterThan(1_000);
        softly.assertThat(totals.delayed).as("reached before their time").isGreaterThan(6);
        softly.assertThat(totals.repetitions).as("repetitions").isGreaterThan(26);
        softly.assertThat(totals.trimmedEvents).as("events trimmed").isGreaterThan(1_000);
        softly.assertThat(totals.lost).as("messages lost to retention").isGreaterThan(2_100);
        softly.assertAll();
    }

    @ParameterizedTest
    @EnumSource(value = Sabotage.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("slow")
    void shouldFindTheSabotage(Sabotage sabotage) {
        Map<Long, String> otherFailures = new LinkedHashMap<>();
        for (long tried = 0; tried < SABOTAGED_SEEDS; tried++) {
            long seed = (sabotage.firstSeed + tried) % SABOTAGED_SEEDS;
            String failure = failureOf(seed, sabotage);
            if (failure.contains(sabotage.sign)) {
                System.out.println(sabotage + " found by seed " + seed);
                return;
            }
            otherFailures.put(seed, failure);
        }
        fail("no seed finds %s and says '%s', but: %s", sabotage, sabotage.sign, otherFailures);
    }

    private String failureOf(long seed, Sabotage sabotage) {
        try {
            simulation(seed, sabotage).run();
            return "";
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Sabotage.class,
            names = {"NONE", "HAND_OUT_EARLY"})
    @Tag("slow")
    void shouldGiveTheSameHistoryForTheSameSeed(Sabotage sabotage) {
        // given: both end in the same way, well or at the same fault
        Simulation one = simulation(7, sabotage);
        String failure = endOf(one);
        Simulation other = simulation(7, sabotage);

        // when
        String again = endOf(other);

        // then
        assertThat(other.digest()).isEqualTo(one.digest());
        assertThat(other.steps()).isEqualTo(one.steps());
        assertThat(again).isEqualTo(failure);
        assertThat(other.traceText()).isEqualTo(one.traceText());
    }

    private static String endOf(Simulation simulation) {
        try {
            simulation.run();
            return "";
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void shouldGiveAnotherHistoryForAnotherSeed() {
        // This fault is found within the first steps, which keeps both runs short.
        Simulation one = simulation(7, Sabotage.CONFIRM_EARLY);
        Simulation other = simulation(8, Sabotage.CONFIRM_EARLY);
        endOf(one);
        endOf(other);

        assertThat(other.digest()).isNotEqualTo(one.digest());
    }

    @Test
    void shouldTellHowToRepeatAFailure() {
        assertThatThrownBy(() -> Seed.forEach(LongStream.of(3), seed -> run(seed, Sabotage.CONFIRM_EARLY)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Postgres was told")
                .hasMessageContaining("-Dpenstock.seed=3")
                .hasMessageContaining("-Dpenstock.sim.sabotage=CONFIRM_EARLY");
    }
}
