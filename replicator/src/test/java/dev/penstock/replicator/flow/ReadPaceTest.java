package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ReadPaceTest {
    private static final long MILLI = 1_000_000;

    private final ReadPace pace = new ReadPace();

    /** The clock of a JVM may be negative. */
    private long nowNanos = -7_000 * MILLI;

    @Test
    void shouldLetASourceWithABacklogWorkForAFifthOfTheTime() {
        long paused = pausesOf(1_000, MILLI, 0, true);

        assertThat(paused).isCloseTo(4_000 * MILLI, within(5 * MILLI));
    }

    @Test
    void shouldNotPauseWhileConsumersAreServedInTime() {
        assertThat(pausesOf(1_000, MILLI, 0, false)).isZero();
    }

    @Test
    void shouldNotPauseASourceThatMostlyWaitsForChanges() {
        assertThat(pausesOf(1_000, MILLI, 4 * MILLI, true)).isZero();
    }

    @Test
    void shouldPauseBrieflyAfterAStepThatWaitedForPostgres() {
        assertThat(pausesOf(1, 30_000 * MILLI, 0, true)).isEqualTo(20 * MILLI);
        assertThat(pausesOf(1, MILLI, 0, true)).isZero();
    }

    @Test
    void shouldHaveNoTimeForPausesFiveMinutesBehind() {
        assertThat(ReadPace.hasTime(1_000_000, 300_999)).isTrue();
        assertThat(ReadPace.hasTime(1_000_000, 301_000)).isFalse();
    }

    @Test
    void shouldNotYieldWhenTheSlotIsCloseToItsLimit() {
        long gib = 1L << 30;

        assertThat(ReadPace.hasWalToSpare(-1, 500 * gib)).as("no limit").isTrue();
        assertThat(ReadPace.hasWalToSpare(6 * gib, 4 * gib)).isTrue();
        assertThat(ReadPace.hasWalToSpare(5 * gib, 5 * gib)).as("half is used").isFalse();
        assertThat(ReadPace.hasWalToSpare(gib / 8, 0)).as("a small limit").isFalse();
        assertThat(ReadPace.hasWalToSpare(0, gib)).isFalse();
    }

    /** The sum of the pauses. */
    private long pausesOf(int steps, long workNanos, long waitNanos, boolean delaysConsumers) {
        long sum = 0;
        for (int i = 0; i < steps; i++) {
            long pause = pace.pauseNanos(nowNanos, nowNanos + workNanos, delaysConsumers);
            nowNanos += workNanos + pause + waitNanos;
            sum += pause;
        }
        return sum;
    }
}
