package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LeaseClockTest {

    private long nanos = -5;
    private Instant wall = Instant.parse("2026-12-21T18:00:00Z");

    private final LeaseClock clock = new LeaseClock(() -> nanos, () -> wall);

    private void pass(Duration monotonic, Duration onTheWall) {
        nanos += monotonic.toNanos();
        wall = wall.plus(onTheWall);
    }

    private Duration since(long before) {
        return Duration.ofNanos(clock.getAsLong() - before);
    }

    /** Once such a grant was sent: by the monotonic clock it was new. */
    @Test
    void shouldCountThePauseOfAMachineWhoseMonotonicClockStoodStill() {
        long granted = clock.getAsLong();

        pass(Duration.ofMillis(3), Duration.ofSeconds(45));

        assertThat(since(granted)).isBetween(Duration.ofSeconds(45), Duration.ofSeconds(46));
    }

    @Test
    void shouldCountWhatPassesWhenTheWallClockStandsStill() {
        long granted = clock.getAsLong();

        pass(Duration.ofSeconds(20), Duration.ZERO);

        assertThat(since(granted)).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void shouldSeeAPauseAfterTheWallClockWasSetBack() {
        pass(Duration.ofSeconds(1), Duration.ofHours(-2));
        long granted = clock.getAsLong();
        pass(Duration.ofSeconds(1), Duration.ofHours(-1));
        assertThat(since(granted)).isEqualTo(Duration.ofSeconds(1));

        pass(Duration.ZERO, Duration.ofSeconds(45));

        assertThat(since(granted)).isEqualTo(Duration.ofSeconds(46));
    }

    /** A wall clock that is corrected all the time, by little, must not add up. */
    @Test
    void shouldNotRunFasterForAWallClockThatTrembles() {
        long begun = clock.getAsLong();

        for (int i = 0; i < 10_000; i++) {
            pass(Duration.ofMillis(5), Duration.ofMillis(i % 2 == 0 ? 50 : -40));
            clock.getAsLong();
        }

        assertThat(since(begun)).isEqualTo(Duration.ofSeconds(50));
    }
}
