package dev.penstock.base.pacing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.penstock.testkit.Seed;
import java.math.BigInteger;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExponentialBackoffTest {

    private static final int SAMPLES = 200;

    private final Random random = new Random(Seed.VALUE);

    @Test
    void shouldDoubleUpToTheMaximum() {
        ExponentialBackoff backoff = ExponentialBackoff.doubling(100, 5_000);

        assertThat(IntStream.rangeClosed(1, 8).mapToLong(backoff::delayMillis))
                .containsExactly(100L, 200L, 400L, 800L, 1_600L, 3_200L, 5_000L, 5_000L);
    }

    @Test
    void shouldGrowByAnotherMultiplier() {
        ExponentialBackoff backoff = new ExponentialBackoff(20_000, 1.5, 100_000);

        assertThat(IntStream.rangeClosed(1, 5).mapToLong(backoff::delayMillis))
                .containsExactly(20_000L, 30_000L, 45_000L, 67_500L, 100_000L);
    }

    @Test
    void shouldDoubleAsExactArithmeticDoes() {
        for (int sample = 0; sample < SAMPLES; sample++) {
            long initial = anyMillis();
            long max = random.nextBoolean() ? Long.MAX_VALUE : initial + anyMillis();
            ExponentialBackoff backoff = ExponentialBackoff.doubling(initial, max);

            for (int attempts = 1; attempts <= 2 * Long.SIZE; attempts++) {
                BigInteger exact = BigInteger.valueOf(initial).shiftLeft(attempts - 1);
                assertThat(backoff.delayMillis(attempts))
                        .as("%s after %d attempts", backoff, attempts)
                        .isEqualTo(exact.min(BigInteger.valueOf(max)).longValueExact());
            }
        }
    }

    @Test
    void shouldNeverShrinkOrLeaveItsBoundsForAnyNumberOfAttempts() {
        for (int sample = 0; sample < SAMPLES; sample++) {
            ExponentialBackoff backoff = anyBackoff();
            IntStream edges = IntStream.of(Integer.MIN_VALUE, -1, 0, 1, 32, 33, 64, 65, 1_025, Integer.MAX_VALUE);

            long[] delays = IntStream.concat(
                            edges, IntStream.generate(this::anyAttempts).limit(50))
                    .sorted()
                    .mapToLong(backoff::delayMillis)
                    .toArray();

            assertThat(delays)
                    .as("%s", backoff)
                    .isSorted()
                    .startsWith(backoff.initialMillis())
                    .endsWith(backoff.maxMillis());
        }
    }

    @Test
    void shouldSpreadTheJitterFromHalfOfTheDelayToAllOfIt() {
        for (int sample = 0; sample < SAMPLES; sample++) {
            ExponentialBackoff backoff = anyBackoff();
            int attempts = anyAttempts();
            long delay = backoff.delayMillis(attempts);

            long[] jittered = {
                backoff.jitteredDelayMillis(attempts, 0),
                backoff.jitteredDelayMillis(attempts, random.nextDouble()),
                backoff.jitteredDelayMillis(attempts, 1)
            };

            assertThat(jittered)
                    .as("%s after %d attempts", backoff, attempts)
                    .isSorted()
                    .startsWith((delay + 1) / 2)
                    .endsWith(delay);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 10", "11, 2, 10", "1, 1, 10", "1, NaN, 10"})
    void shouldRefuseADelayThatCannotGrow(long initialMillis, double multiplier, long maxMillis) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ExponentialBackoff(initialMillis, multiplier, maxMillis));
    }

    private ExponentialBackoff anyBackoff() {
        long initial = anyMillis();
        return new ExponentialBackoff(initial, random.nextDouble(1.1, 10), initial + anyMillis());
    }

    /** Returns up to 35 years, with each order of magnitude as likely as the others. */
    private long anyMillis() {
        return 1 + random.nextLong(1L << random.nextInt(41));
    }

    private int anyAttempts() {
        return random.nextInt(Integer.MAX_VALUE) >> random.nextInt(Integer.SIZE);
    }
}
