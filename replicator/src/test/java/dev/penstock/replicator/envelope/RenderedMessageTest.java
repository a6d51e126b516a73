package dev.penstock.replicator.envelope;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class RenderedMessageTest {

    private static RenderedMessage of(String record) {
        return RenderedMessage.of(("{\"id\":\"1\",\"record\":" + record + ",\"changes\":{}}").getBytes(UTF_8));
    }

    @Test
    void shouldReadEveryKindOfCharacter() {
        RenderedMessage message = of("""
                {"prefix":"a\\"b","content":"plain text, \\"\\\\\\/\\n\\u0000 Köln 😀 \\u00f6\\u20ac\\ud83d\\ude00.","transactional":true}""");

        assertThat(message.prefix()).isEqualTo("a\"b");
        assertThat(message.content().orElseThrow().utf8())
                .asString(UTF_8)
                .isEqualTo("plain text, \"\\/\n\0 Köln 😀 ö€😀.");
        assertThat(message.encoding()).isEmpty();
    }

    @Test
    void shouldReadEscapesAtTheLimitsOfEachLengthInUtf8() {
        RenderedMessage message = of("""
                {"content":"\\u007f\\u0080ö\\u07ff\\u0800\\uffff\\\\"}""");

        assertThat(message.content().orElseThrow().utf8())
                .asString(UTF_8)
                .isEqualTo("\u007f\u0080ö\u07ff\u0800\uffff\\");
    }

    @Test
    void shouldNameTheEncodingOfContentThatIsNoText() {
        RenderedMessage message =
                of("{\"prefix\":\"p\",\"content\":\"/w==\",\"transactional\":false,\"encoding\":\"base64\"}");

        assertThat(message.content().orElseThrow().utf8()).asString(UTF_8).isEqualTo("/w==");
        assertThat(message.encoding()).contains("base64");
    }

    @Test
    void shouldRefuseAnEventWithoutARecord() {
        assertThatIllegalStateException().isThrownBy(() -> of("null"));
    }
}
