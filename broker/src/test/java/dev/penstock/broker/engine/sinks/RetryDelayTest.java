package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryDelayTest {

    @ParameterizedTest
    @CsvSource({
        "1, 500, 1000",
        "2, 1000, 2000",
        "5, 8000, 16000",
        "12, 1024000, 2048000",
        "13, 1800000, 3600000",
        "2147483647, 1800000, 3600000"
    })
    void shouldDoubleUpToAnHour(int deliveries, long least, long most) {
        assertThat(RetryDelay.millis(deliveries, 0, 0)).isEqualTo(least);
        assertThat(RetryDelay.millis(deliveries, 0, 1)).isEqualTo(most);
    }

    @Test
    void shouldWaitAsLongAsTheEndpointAsks() {
        assertThat(RetryDelay.millis(1, 120_000, 0)).isEqualTo(120_000);
        assertThat(RetryDelay.millis(5, 120, 0)).isEqualTo(8_000);
        assertThat(RetryDelay.millis(1, Long.MAX_VALUE, 0)).isEqualTo(12 * 3_600_000L);
    }
}
