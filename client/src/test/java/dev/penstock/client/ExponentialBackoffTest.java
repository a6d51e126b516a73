package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExponentialBackoffTest {

    private final ExponentialBackoff backoff = new ExponentialBackoff(100, 5_000);

    @ParameterizedTest
    @CsvSource({"0, 100", "1, 100", "2, 200", "6, 3200", "7, 5000", "64, 5000", "65, 5000", "2147483647, 5000"})
    void shouldDoubleUpToTheMaximum(int attempts, long millis) {
        assertThat(backoff.delayMillis(attempts)).isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 0", "3, 0.25, 100", "3, 1, 400", "2147483647, 1, 5000"})
    void shouldSpreadTheJitterOverAllOfTheDelay(int attempts, double random, long millis) {
        assertThat(backoff.jitteredDelayMillis(attempts, random)).isEqualTo(millis);
    }
}
