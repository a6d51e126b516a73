package dev.penstock.broker.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationOptionTest {

    @ParameterizedTest
    @CsvSource({
        "30, PT30S",
        "0.5, PT0.5S",
        "1.5d, PT36H",
        "0.9ms, PT0S",
        "999999999d, PT23999999976H",
        "pt1h, PT1H",
        "PT0.0005S, PT0.0005S",
        "-PT1H, PT-1H"
    })
    void shouldParseWhatReleasesParse(String text, Duration expected) {
        assertThat(DurationOption.parse(text)).isEqualTo(expected);
    }
}
