package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateFieldTest {

    @ParameterizedTest
    @CsvSource({"0,08:49:37", "999,08:49:37", "1000,08:49:38", "-1,08:49:36"})
    void shouldFollowTheClockInBothDirections(long laterMillis, String time) {
        Instant before = Instant.parse("1994-11-06T08:49:37Z");
        assertThat(DateField.of(before).toString()).isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");

        assertThat(DateField.of(before.plusMillis(laterMillis)).toString())
                .isEqualTo("Sun, 06 Nov 1994 " + time + " GMT");
    }
}
