package dev.penstock.replicator.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.TransactionContext;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContextRendererTest {

    private static String rendered(String text) {
        byte[] bytes = ("xx" + text + "yy").getBytes(StandardCharsets.UTF_8);
        return new String(ContextRenderer.render(bytes, 2, bytes.length - 2), StandardCharsets.UTF_8);
    }

    @Test
    void shouldWriteOneLineWithEachNameOnceAndAllDigits() {
        assertThat(
                        rendered(
                                "\n { \"a\" : 1,\r\n \"b\": [ null , 1.10, { }, [ ], \"x \\n y\" ], \"a\": 9007199254740993 }\t"))
                .isEqualTo("{\"a\":9007199254740993,\"b\":[null,1.10,{},[],\"x \\n y\"]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann                   | not_json
            {"a":1}},"record":{   | not_json
            "too_large"           | not_an_object
            null                  | not_an_object
            {"a":["\\u0000"]}     | unsupported_value
            {"\\ud800":1}         | unsupported_value
            {"a":1e400}           | unsupported_value
            {"a":1e-999999}       | unsupported_value
            """)
    void shouldSayWhyItRefusesAText(String text, String reason) {
        assertThat(rendered(text)).isEqualTo('"' + reason + '"');
    }

    @Test
    void shouldTakeAContextUpToTheLimits() {
        String largest = "{\"a\":\"" + "x".repeat(TransactionContext.MAX_BYTES - 8) + "\"}";
        String deepest = "{\"a\":".repeat(16) + 1 + "}".repeat(16);

        assertThat(rendered(largest)).isEqualTo(largest);
        assertThat(rendered(largest + " ")).isEqualTo("\"too_large\"");
        assertThat(rendered(deepest)).isEqualTo(deepest);
        assertThat(rendered("{\"a\":" + deepest + "}")).isEqualTo("\"unsupported_value\"");
    }
}
