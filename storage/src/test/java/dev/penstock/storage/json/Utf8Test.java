package dev.penstock.storage.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class Utf8Test {

    @Test
    void shouldEndPlainAsciiAtEveryOtherByteInEveryPlace() {
        for (int value = 0; value < 256; value++) {
            for (int place = 1; place < 21; place++) {
                byte[] text = new byte[22];
                Arrays.fill(text, 1, 21, (byte) ' ');
                text[place] = (byte) value;

                assertThat(Utf8.endOfPlainAscii(text, 1, 21))
                        .as("byte %d at %d", value, place)
                        .isEqualTo(isPlain(value) ? 21 : place);
            }
        }
    }

    @Test
    void shouldEndPlainAsciiAtTheFirstOfTwoNeighbours() {
        for (int pair = 0; pair < 1 << 16; pair++) {
            byte[] text = {'a', 'a', (byte) (pair >> 8), (byte) pair, 'a', 'a', 'a', 'a'};

            assertThat(Utf8.endOfPlainAscii(text, 0, 8))
                    .as("bytes %x", pair)
                    .isEqualTo(!isPlain(pair >> 8) ? 2 : !isPlain(pair & 0xff) ? 3 : 8);
        }
    }

    private static boolean isPlain(int value) {
        return value >= ' ' && value < 0x80 && value != '"' && value != '\\';
    }
}
