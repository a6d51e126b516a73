package dev.penstock.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteReaderTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "orders", "Köln 😀", "a\ufffdb"})
    void shouldReadText(String text) {
        ByteReader in =
                new ByteReader("row", new ByteWriter(16).text(text).u8(7).toBytes());

        assertThat(in.text()).isEqualTo(text);
        assertThat(in.u8()).isEqualTo(7);
    }

    /** A stray byte, a cut character, too long a form, a surrogate, and a cut one as long as the replacement character. */
    @ParameterizedTest
    @ValueSource(strings = {"61ff", "61c3", "c0af", "eda080", "f09f98", "efbfbd80"})
    void shouldRefuseTextThatIsNoUtf8(String hex) {
        ByteReader in = new ByteReader(
                "row", new ByteWriter(16).sized(HexFormat.of().parseHex(hex)).toBytes());

        assertThatThrownBy(in::text).isInstanceOf(CorruptDataException.class).hasMessageContaining("expected UTF-8");
    }
}
