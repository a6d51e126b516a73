package dev.penstock.storage.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EqualKeysTest {

    @ParameterizedTest
    @CsvSource({
        "1 day, 86400 s",
        "00:00:00, 0 s",
        "-00:00:01.5, -1.5 s",
        "-1 years -1 mons +1 day 100:00:00, -33249600 s",
        "infinity,",
        "12,",
        "'',"
    })
    void shouldGiveAnIntervalAsItsLength(String text, String length) {
        assertThat(EqualKeys.interval(text)).isEqualTo(Optional.ofNullable(length));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {100,1.00,0.050,NaN}         | {100,1,0.05,NaN}
            [10.0,20.50)                 | [10,20.5)
            {"1.0": 1.0, "$\\"": "2.0"}  | {"1.0": 1, "$\\"": "2.0"}
            """)
    void shouldTakeTheZerosOnlyFromNumbers(String text, String plain) {
        assertThat(EqualKeys.withoutScales(text)).isEqualTo(plain);
    }
}
