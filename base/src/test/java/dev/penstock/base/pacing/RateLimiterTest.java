package dev.penstock.base.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.Seed;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimiterTest {

    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final RateLimiter limiter = new RateLimiter().withRate(100);

    @ParameterizedTest
    @ValueSource(longs = {0, -5_000_000_000L, Long.MAX_VALUE - 1_000})
    void shouldWaitForTheRestOfTheTimeOfAChunkWhereverTheClockBegins(long start) {
        assertThat(limiter.waitNanos(start)).isZero();

        limiter.record(20, start);

        assertThat(limiter.waitNanos(start + 50 * MILLI)).isEqualTo(150 * MILLI);
        assertThat(limiter.waitNanos(start + 201 * MILLI)).isZero();
    }

    @Test
    void shouldKeepTheRateWithChunksOfAnySize() {
        Random random = new Random(Seed.VALUE);
        long now = random.nextLong();
        long start = now;
        long units = 0;

        for (int chunk = 0; chunk < 1_000; chunk++) {
            int size = 1 + random.nextInt(50);
            limiter.record(size, now);
            units += size;
            now += random.nextLong(10 * MILLI);
            now += limiter.waitNanos(now);
        }

        assertThat(now - start).isEqualTo(units * 10 * MILLI);
    }

    @Test
    void shouldAllowNoBurstAfterAnIdleTime() {
        limiter.record(20, 0);

        limiter.record(20, 60 * SECOND);

        assertThat(limiter.waitNanos(60 * SECOND)).isEqualTo(200 * MILLI);
    }

    @Test
    void shouldCountAnIdleTimeOnlyTowardsTheWorkThatHasEnded() {
        limiter.record(20, 0);

        limiter.recordEnded(20, 60 * SECOND);
        assertThat(limiter.waitNanos(60 * SECOND)).isZero();

        limiter.recordEnded(20, 60 * SECOND + 50 * MILLI);
        assertThat(limiter.waitNanos(60 * SECOND + 50 * MILLI)).isEqualTo(150 * MILLI);
    }

    @Test
    void shouldCountNoTimeBeforeItsStart() {
        RateLimiter started = new RateLimiter(SECOND).withRate(100);

        started.recordEnded(20, SECOND + 50 * MILLI);

        assertThat(started.waitNanos(SECOND + 50 * MILLI)).isEqualTo(150 * MILLI);
    }

    @Test
    void shouldWaitForTheWorkOfAllThatShareItsTime() {
        RateLimiter slower = limiter.withRate(10);
        RateLimiter unlimited = limiter.withRate(0);

        limiter.record(20, 0);
        slower.record(20, 0);
        unlimited.record(20, 0);

        assertThat(limiter.waitNanos(0)).isEqualTo(2_200 * MILLI);
        assertThat(slower.waitNanos(0)).isEqualTo(2_200 * MILLI);
        assertThat(unlimited.waitNanos(0)).isZero();
    }

    @Test
    void shouldNotMakeUpForWorkFromBeforeALowerRate() {
        limiter.record(20, 0);

        limiter.setRate(1);

        assertThat(limiter.waitNanos(0)).isEqualTo(200 * MILLI);
    }

    @Test
    void shouldEndTheWaitWhenTheLimitIsRemoved() {
        limiter.record(20, 0);

        limiter.setRate(0);

        assertThat(limiter.waitNanos(0)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 2147483647", "1, 1", "100, 20", "100000000000, 2147483647"})
    void shouldDivideASecondIntoChunks(long rate, int size) {
        assertThat(limiter.withRate(rate).chunkSize(5)).isEqualTo(size);
    }
}
