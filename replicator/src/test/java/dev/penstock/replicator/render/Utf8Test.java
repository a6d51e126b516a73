package dev.penstock.replicator.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class Utf8Test {

    @Test
    void shouldEndPlainAsciiAtEveryOtherByteInEveryPlace() {
        for (int value = 0; value < 256; value++) {
            boolean isPlain = value >= ' ' && value < 0x80 && value != '"' && value != '\\';
            for (int place = 1; place < 21; place++) {
                byte[] text = new byte[22];
                Arrays.fill(text, 1, 21, (byte) ' ');
                text[place] = (byte) value;

                assertThat(Utf8.endOfPlainAscii(text, 1, 21))
                        .as("byte %d at %d", value, place)
                        .isEqualTo(isPlain ? 21 : place);
            }
        }
    }
}
