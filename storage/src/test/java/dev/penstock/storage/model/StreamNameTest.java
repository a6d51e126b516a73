package dev.penstock.storage.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamNameTest {

    @ParameterizedTest
    @CsvSource({
        "main,            main, SOURCE,       true",
        "dead,            dead, SOURCE,       true",
        "main.march,      main, FILLED,       true",
        "main.dead,       main, DEAD_LETTERS, false",
        "main.march.dead, main, DEAD_LETTERS, false",
        "main.a.b,        main, FILLED,       false",
        "main.,           main, FILLED,       false",
        "a b,             a b,  SOURCE,       false"
    })
    void shouldFindOriginAndKind(String text, String origin, StreamKind kind, boolean isValid) {
        StreamName name = StreamName.parse(text);

        assertThat(name.text()).isEqualTo(text);
        assertThat(name.origin()).isEqualTo(origin);
        assertThat(name.kind()).isEqualTo(kind);
        assertThat(name.isValid()).isEqualTo(isValid);
    }
}
