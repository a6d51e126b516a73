package dev.penstock.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedPositionTest {

    /** It is already the 22nd in Berlin. */
    private static TypedPosition read(String text) {
        return TypedPosition.parse(
                text, ZoneId.of("Europe/Berlin"), InstantSource.fixed(Instant.parse("2026-11-21T23:30:00Z")));
    }

    @Test
    void shouldReadOffsetsAndLsnsAsTheyArePrinted() {
        assertThat(read("\u00a0 4711\n")).isEqualTo(new TypedPosition.AtOffset("4711"));
        assertThat(read("1,234,567")).isEqualTo(new TypedPosition.AtOffset("1234567"));
        assertThat(read(" 0/16B3748")).isEqualTo(new TypedPosition.AtLsn("0/16B3748"));
        assertThat(read("@lsn:0/16B3748")).isEqualTo(new TypedPosition.AtLsn("0/16B3748"));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-21 10:00, 2026-11-21T09:00:00Z, true",
        "2026-11-21, 2026-11-20T23:00:00Z, true",
        "2026-11-21  10:00:00.123456+02, 2026-11-21T08:00:00.123456Z, false",
        "0:15, 2026-11-21T23:15:00Z, true",
        "00:15:07.5, 2026-11-21T23:15:07.500Z, true",
        "23:15 UTC, 2026-11-21T23:15:00Z, false"
    })
    void shouldReadATime(String text, Instant time, boolean isLocal) {
        assertThat(read(text)).isEqualTo(new TypedPosition.AtTime(time, isLocal));
    }

    @ParameterizedTest
    @CsvSource({
        "15m, PT15M, false",
        "-15m, PT15M, true",
        "15 min ago, PT15M, true",
        "1.5 h ago, PT90M, true",
        "-PT1H, PT1H, true"
    })
    void shouldReadAnAge(String text, Duration age, boolean saysPast) {
        assertThat(read(text)).isEqualTo(new TypedPosition.Ago(age, saysPast));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-02-30, invalid date 'february 30'",
        "2026-13-01, invalid value for the month",
        "25:00, invalid value for the hour",
        "2026-03-29 02:30, does not exist; add its offset",
        "2026-10-25 02:30, comes twice"
    })
    void shouldSayWhyATimeDoesNotExist(String text, String reason) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(TypedPosition.NoSuchTime.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "soon",
                "1.234",
                "12,34",
                "01/02/2026",
                "21.11.2026",
                "9:30 PM",
                "9:30 CET",
                "--5m",
                "-99999999999d"
            })
    void shouldGuessNothing(String text) {
        assertThatThrownBy(() -> read(text)).isExactlyInstanceOf(IllegalArgumentException.class);
    }
}
