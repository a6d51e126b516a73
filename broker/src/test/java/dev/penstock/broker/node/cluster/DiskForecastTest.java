package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are in seconds. The forecast gets a sample every ten of them. */
class DiskForecastTest {

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long MB = 1_000_000;
    private static final long GB = 1_000 * MB;

    /** The forecast of each sample that has one, by the time of the sample. */
    private static NavigableMap<Long, Long> warnings(long until, LongUnaryOperator room, LongUnaryOperator bounded) {
        DiskForecast forecast = new DiskForecast();
        NavigableMap<Long, Long> warnings = new TreeMap<>();
        for (long now = 0; now <= until; now += 10) {
            long at = now;
            forecast.next(at * 1_000 - 987_654_321, room.applyAsLong(at), bounded.applyAsLong(at))
                    .ifPresent(millis -> warnings.put(at, millis / 1_000));
        }
        return warnings;
    }

    private static NavigableMap<Long, Long> warnings(long until, LongUnaryOperator room) {
        return warnings(until, room, now -> 0);
    }

    private static long sawtooth(long now, long period, long bytes) {
        return now % period * bytes / period;
    }

    private static long during(long now, long from, long length) {
        return Math.max(0, Math.min(length, now - from));
    }

    @Test
    void shouldWarnAWeekAheadOfSteadyGrowthAndNotFallSilent() {
        NavigableMap<Long, Long> warnings =
                warnings(19 * DAY, now -> 200 * GB - now * 10 * GB / DAY - sawtooth(now, 5 * MINUTE, GB));

        assertThat(warnings.firstKey()).isCloseTo(13 * DAY, withinPercentage(2));
        assertThat(warnings.get(18 * DAY)).isCloseTo(2 * DAY, withinPercentage(5));
        assertThat((long) warnings.size()).isEqualTo((19 * DAY - warnings.firstKey()) / 10 + 1);
    }

    @Test
    void shouldWarnWithinHoursOfAStartIfTwoDaysAreLeft() {
        NavigableMap<Long, Long> warnings = warnings(8 * HOUR, now -> 48 * GB - now * GB / HOUR);

        assertThat(warnings.firstKey()).isEqualTo(5 * HOUR);
        assertThat(warnings.get(8 * HOUR)).isCloseTo(40 * HOUR, withinPercentage(1));
    }

    @Test
    void shouldWarnOfGrowthThatComesOnceANight() {
        NavigableMap<Long, Long> warnings = warnings(9 * DAY, now -> 100 * GB - (now + HOUR) / DAY * 10 * GB);

        assertThat(warnings.get(5 * DAY)).isCloseTo(5 * DAY, withinPercentage(1));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3 * HOUR + 30 * MINUTE, 2 * DAY - 30 * MINUTE, 5 * DAY + 7 * MINUTE})
    void shouldStayQuietForAnHourOfFullLoadOnARoomyDisk(long from) {
        assertThat(warnings(8 * DAY, now -> 150 * GB - 20 * MB * during(now, from, HOUR)))
                .isEmpty();
    }

    @Test
    void shouldWarnOfABurstThatIsAboutToFillTheDiskAndEndSoonAfterIt() {
        NavigableMap<Long, Long> warnings = warnings(2 * HOUR, now -> 40 * GB - 20 * MB * during(now, 0, 25 * MINUTE));

        assertThat(warnings.firstKey()).isEqualTo(10 * MINUTE);
        assertThat(warnings.lastKey()).isBetween(25 * MINUTE, 35 * MINUTE);
    }

    @ParameterizedTest
    @ValueSource(longs = {25, 5 * MINUTE, 10 * MINUTE, 47 * MINUTE, 3 * HOUR})
    void shouldStayQuietForASawtooth(long period) {
        assertThat(warnings(5 * DAY, now -> 6 * GB - sawtooth(now, period, GB))).isEmpty();
    }

    @Test
    void shouldStayQuietForGrowthThatARetentionWillEnd() {
        assertThat(warnings(40 * HOUR, now -> 60 * GB - now * GB / HOUR, now -> now * GB / HOUR))
                .isEmpty();
    }

    /** A fifth of the growth is not the stream's. */
    @Test
    void shouldEndAWarningAtOnceWhenTheStreamGetsARetentionAndNotResumeItForABurst() {
        long setAt = 5 * HOUR + MINUTE;

        NavigableMap<Long, Long> warnings = warnings(
                setAt + 30 * MINUTE,
                now -> 48 * GB - now * GB / HOUR - (now > setAt + MINUTE ? 25 * GB : 0),
                now -> now > setAt ? now * GB / HOUR * 4 / 5 : 0);

        assertThat(warnings.lastKey()).isEqualTo(setAt);
    }

    @Test
    void shouldEndAWarningAtOnceWhenSpaceIsFreed() {
        NavigableMap<Long, Long> warnings =
                warnings(12 * HOUR, now -> 48 * GB - now * GB / HOUR + (now > 8 * HOUR ? 500 * GB : 0));

        assertThat(warnings.lastKey()).isEqualTo(8 * HOUR);
    }
}
