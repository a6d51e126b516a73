package dev.penstock.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource({
        "2026-11-21T10:00:00Z, 2026-11-21T10:00:00Z, true",
        "2026-11-21t10:00z, 2026-11-21T10:00:00Z, true",
        "2026-11-21 10:00:00.123456+00, 2026-11-21T10:00:00.123456Z, true",
        "2026-11-21 10:00:00+05:30, 2026-11-21T04:30:00Z, true",
        "2026-11-21 10:00:00 -0800, 2026-11-21T18:00:00Z, true",
        "2026-11-21 10:00:00.12 UTC, 2026-11-21T10:00:00.120Z, true",
        "2026-11-21 10:00 America/New_York, 2026-11-21T15:00:00Z, true",
        "2026-11-21 UTC, 2026-11-21T00:00:00Z, true",
        "2026-11-21 10:00, 2026-11-21T09:00:00Z, false",
        "2026-07-21T10:00:01, 2026-07-21T08:00:01Z, false",
        "2026-11-21, 2026-11-20T23:00:00Z, false"
    })
    void shouldReadATimeAndSayWhetherItHasAZone(String text, Instant time, boolean hasZone) {
        assertThat(TimeText.parse(text, BERLIN)).isEqualTo(time);
        assertThat(TimeText.withZone(text)).isEqualTo(hasZone ? Optional.of(time) : Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "soon",
                "2026-02-30",
                "2026-11-21-10",
                "2026-11-21 25:00",
                "2026-11-21 10:00 IST",
                "2026-11-21 10:00:00 01",
                "2026-11-21 10:00 No/Where",
                "21.11.2026"
            })
    void shouldRefuseWhatItCannotReadForCertain(String text) {
        assertThatThrownBy(() -> TimeText.parse(text, BERLIN)).isInstanceOf(DateTimeException.class);
    }

    @Test
    void shouldAskForTheOffsetWhenTheClocksChange() {
        assertThatThrownBy(() -> TimeText.parse("2026-10-25 02:30", BERLIN))
                .hasMessageContainingAll("comes twice", "+02:00");
        assertThatThrownBy(() -> TimeText.parse("2026-03-29 02:30", BERLIN)).hasMessageContaining("does not exist");
    }
}
