package dev.penstock.storage.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonBytesTest {

    /** Bytes of a text, and what they are in JSON. */
    private record Part(byte[] text, String json) {

        Part(String text, String json) {
            this(text.getBytes(UTF_8), json);
        }
    }

    private static final Part NO_UTF8 = new Part(new byte[] {(byte) 0xff}, "\ufffd");

    private static final List<Part> PARTS = List.of(
            new Part("a", "a"),
            new Part(" !#[]/\u007f", " !#[]/\u007f"),
            new Part("longer than eight", "longer than eight"),
            new Part("\"", "\\\""),
            new Part("\\", "\\\\"),
            new Part("\b\f\n\r\t", "\\b\\f\\n\\r\\t"),
            new Part("\0", "\\u0000"),
            new Part("\u001f", "\\u001f"),
            // Their bytes differ from a quotation mark and a backslash in the high bit only.
            new Part("¢ܐ", "¢ܐ"),
            new Part("€😀", "€😀"),
            NO_UTF8);

    @Test
    void shouldWriteEveryMixOfCharacters() throws EventTooLargeException {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            List<Part> parts = random.ints(random.nextInt(round % 10 == 0 ? 900 : 12), 0, PARTS.size())
                    .mapToObj(PARTS::get)
                    .toList();
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            StringBuilder json = new StringBuilder("\"");
            text.write('"');
            for (Part part : parts) {
                text.writeBytes(part.text());
                json.append(part.json());
            }
            text.writeBytes("\"behind the end".getBytes(UTF_8));
            JsonBytes out = new JsonBytes(1 << 20);

            out.string(text.toByteArray(), 1, text.size() - 15);

            assertThat(out.copy(0, out.length())).as("round %d", round).isEqualTo((json + "\"").getBytes(UTF_8));
            assertThat(out.valuesAsText()).isEqualTo(parts.contains(NO_UTF8) ? 1 : 0);
        }
    }

    @Test
    void shouldRefuseEscapesThatExceedTheLimit() throws EventTooLargeException {
        byte[] quotes = "\"".repeat(1_000).getBytes(UTF_8);
        JsonBytes roomy = new JsonBytes(2_010);

        roomy.string(quotes, 0, quotes.length);

        assertThat(roomy.length()).isEqualTo(2_002);
        assertThatThrownBy(() -> new JsonBytes(2_001).string(quotes, 0, quotes.length))
                .isInstanceOf(EventTooLargeException.class);
    }
}
