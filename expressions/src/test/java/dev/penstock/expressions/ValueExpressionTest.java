package dev.penstock.expressions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.penstock.storage.json.JsonOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueExpressionTest {

    private static final Pattern EXAMPLE = Pattern.compile("\\| `(\\{.*?})` \\| `(.+?)` \\| (?:`(.+)`|fails) \\|");

    private static final byte[] UPDATE = NativeJson.of(
            "update",
            "{\"id\":1,\"name\":\"secret\",\"none\":null,\"doc\":{ \"a\" : [1, {\"b\":2}] }}",
            "{\"name\":\"old\"}",
            "[\"large\"]",
            "{\"id\":1}");

    private static String json(String expression, byte[] event) {
        return NativeJson.text(ValueExpression.compile(expression).json(event));
    }

    private static String path(String expression, String value) {
        byte[] event = NativeJson.insert("{\"v\":" + JsonOutput.quoted(value).written() + "}");
        return ValueExpression.compileText(expression).path(event);
    }

    @Test
    void shouldDoWhatTheManualShows() throws IOException {
        String manual = Files.readString(ManualExamples.PAGE);
        List<String> examples = ManualExamples.ofValues();
        List<Matcher> rows =
                examples.stream().map(EXAMPLE::matcher).filter(Matcher::matches).toList();

        assertThat(rows).isNotEmpty().hasSameSizeAs(examples);
        for (Matcher row : rows) {
            byte[] event = NativeJson.insert(row.group(1));
            if (row.group(3) == null) {
                assertThatThrownBy(() -> json(row.group(2), event), row.group(2).replace("%", "%%"))
                        .isInstanceOf(ExpressionFailed.class);
            } else {
                assertThat(json(row.group(2), event)).isEqualTo(row.group(3));
            }
        }
        assertThat(BuiltIn.words()).allMatch(word -> manual.contains("`" + word + "("));
        assertThat(manual).contains(refused("{\"data\": recrod}").getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "id + '/' + offset + '/' + action | \"01J5BCFR8F8DBJDXAQ5YJPZ6VY/0000000000004711/update\"",
                "[metadata.key, changes, unchanged, metadata.key.id] | [{\"id\":1},{\"name\":\"old\"},[\"large\"],1]",
                "[metadata.table, metadata.xid, metadata.commit_ordinal + 1] | [\"orders\",565,8]",
                "metadata.commit_timestamp | \"2026-11-21T10:00:00.120000Z\"",
                "[record.doc.a[1], record.doc.a, 1 in record.doc.a] | [{\"b\":2},[1, {\"b\":2}],true]",
                "[.5, 007, -0.0, 1e3, double('+1'), double('NaN')] | [0.5,7,-0.0,1e3,1,\"NaN\"]",
                "[1 + 2 * 3, (1 + 2) * 3, 10 - 2 - 3, 2 - -2, 12 / 2 / 3, -7 % 2] | [7,9,5,4,2,-1]",
                "1 / 3 | 0.3333333333333333333333333333333333",
                "{a: {}, 'b\"': [], c: [1,],} | {\"a\":{},\"b\\\"\":[],\"c\":[1]}",
                "record.none ? 1 : false ? 2 : true ? false ? 3 : 4 : 5 | 4",
                "true ? 1 : 1 / 0 | 1",
                "coalesce(record.none, 'a') + record.name | \"asecret\"",
                "{a: record.large, b: true ? record.large : 1, c: record.large.x, d: 1} | {\"d\":1}",
                "[has(record.large), record.large != null, 'large' in unchanged] | [false,true,true]",
                "has(record.large) ? upper(record.large) : 'as before' | \"as before\""
            })
    void shouldMakeValues(String expression, String expected) {
        assertThat(json(expression, UPDATE)).isEqualTo(expected);
    }

    @Test
    void shouldCopyTheEventAndItsMetadataAsTheyAre() {
        assertThat(json("event", UPDATE)).isEqualTo(NativeJson.text(UPDATE));
        assertThat(NativeJson.text(UPDATE)).endsWith("\"metadata\":" + json("metadata", UPDATE) + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{a: 1 + record.name} | column 9 (record.name): expected a number, but this is text that reads as none; to join",
                "[1 % (record.id - 1)] | column 6 ((record.id - 1)): division by zero",
                "'a' + record.doc | but this is an object; toJson() makes it text",
                "record.name ? 1 : 2 | expected a boolean, but this is text",
                "unixMillis(record.name) | expected a date or time, but this is other text",
                "left(record.name, -1) | expected a count of 0 or more",
                "left(record.name, 1.5) | expected a whole number",
                "round(1, 99999999999) | at most 1000 digits",
                "1e600 * 1e600 | at most 1000 digits",
                "1e999999999999 + 1 | at most 1000 digits",
                "0e-999999999 + 1 | at most 1000 digits",
                "record.large | did not change this large value",
                "[record.large] | did not change this large value",
                "{a: 'x' + record.large} | did not change this large value",
                "{a: coalesce(record.large, '')} | did not change this large value",
                "{a: record.large == 'x' ? 1 : 2} | did not change this large value",
                "{a: record.large.x == null} | did not change this large value"
            })
    void shouldFailWithThePlaceAndWithoutTheValue(String expression, String reason) {
        assertThatThrownBy(() -> json(expression, UPDATE))
                .isInstanceOf(ExpressionFailed.class)
                .hasMessageStartingWith("line 1, column ")
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
    }

    private static ExpressionRefused refused(String text) {
        return catchThrowableOfType(ExpressionRefused.class, () -> ValueExpression.compile(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | 1 | expected a value such as",
                "{a: 1, a: 2} | 8 | each name once",
                "{a 1} | 4 | expected : and a value",
                "{1: 1} | 2 | expected the name of a member",
                "{a: 1 b: 2} | 7 | expected , or } for the { at column 1",
                "[1, 2 | 6 | expected , or ] for the [",
                "true ? 1 | 9 | expected : and the other value for the ? at column 6",
                "1 ? 2 : 3 | 1 | expected a condition, but this is a number",
                "'a' * 2 | 1 | double() makes it a number",
                "'a' + 1 - 2 | 1 | expected a number, but this is text",
                "metadata.commit_timestamp + 1 | 1 | unixSeconds() makes it a number",
                "'a' + record | 7 | toJson() makes it text",
                "'a' 'b' | 5 | expected an operator such as +",
                "uper(record.a) | 1 | did you mean 'upper'?",
                "left(record.a) | 1 | expected arguments as in left(text, count)",
                "string([1]) | 8 | but this is a list",
                "id.x | 1 | expected 'id' alone",
                "formatTime(record.a, 'YYYY-MM') | 22 | expected yyyy for the year",
                "formatTime(record.a, 'yyyyTHH') | 22 | expected a pattern such as",
                "formatTime(record.a, record.b) | 22 | expected a pattern in quotes",
                "formatTime(record.a, 'yyyy', 'Paris') | 30 | expected a time zone"
            })
    void shouldSayWhereAndWhatWasExpected(String text, int column, String expected) {
        assertThat(refused(text)).hasMessageContaining(expected);
        assertThat(refused(text).column()).isEqualTo(column);
    }

    @Test
    void shouldMarkAnUnknownColumn() {
        ValueExpression body =
                ValueExpression.compile("[metadata.key.id, has(record.x) ? record.x : changes.stauts, id]");

        assertThat(body.columns()).containsExactly("id", "stauts");
        assertThat(body.unknownColumn(List.of("id", "stauts"))).isEmpty();
        assertThat(body.unknownColumn(List.of("id", "status")).orElseThrow())
                .hasMessageStartingWith("line 1, column 46: unknown column 'stauts', did you mean 'status'?");
    }

    @Test
    void shouldMakeTextOfSingleValuesOnly() {
        assertThat(ValueExpression.compileText("record.id").text(UPDATE)).isEqualTo("1");
        assertThat(ValueExpression.compileText("toJson(metadata.key)").text(UPDATE))
                .isEqualTo("{\"id\":1}");
        for (String text : List.of("record.none", "record.missing", "record.doc", "'a' + record.none")) {
            assertThatThrownBy(() -> ValueExpression.compileText(text).text(UPDATE))
                    .isInstanceOf(ExpressionFailed.class);
        }
        for (String text : List.of("null", "{}", "record", "metadata.key")) {
            assertThatThrownBy(() -> ValueExpression.compileText(text)).hasMessageContaining("expected text");
        }
    }

    @Test
    void shouldKeepValuesOutOfTheStructureOfAPath() {
        assertThat(path("'/a b/' + record.v + '?q=' + record.v + '&r=1%20%#'", "x/y?z=é#%2e@"))
                .isEqualTo("/a%20b/x%2Fy%3Fz%3D%C3%A9%23%252e%40?q=x%2Fy%3Fz%3D%C3%A9%23%252e%40&r=1%20%25%23");
        assertThat(path("(action == 'insert' ? '/new/' : '/old/') + upper(record.v)", "a/..b"))
                .isEqualTo("/new/A%2F..B");
        assertThat(path("'/a?q=' + record.v", "")).isEqualTo("/a?q=");
        assertThat(path("'/a?q=' + record.v", "/../")).isEqualTo("/a?q=%2F..%2F");
        for (String value : List.of("..", ".", "../b", "b/../..", "..\\b", "..;x", "", "x".repeat(5_000))) {
            assertThatThrownBy(() -> path("'/a/' + record.v + '/b'", value)).isInstanceOf(ExpressionFailed.class);
        }
        assertThatThrownBy(() -> path("'/a/%2e' + record.v", ".")).isInstanceOf(ExpressionFailed.class);
    }

    @Test
    void shouldBoundItsOutputAndItsWork() {
        byte[] large =
                NativeJson.insert("{\"v\":\"" + "a".repeat(100_000) + "\",\"n\":\"" + "9".repeat(100_000) + "\"}");

        assertThat(json("[record, record, record, record]", large)).hasSizeGreaterThan(800_000);
        for (String text : List.of(
                "[record, record, record, record, record]",
                "'' " + "+ record.v".repeat(9),
                "replace(record.v, 'a', record.v)")) {
            assertThatThrownBy(() -> json(text, large)).hasMessageContaining("expected a result of at most");
        }
        assertThatThrownBy(() -> json("record.n + 1", large)).hasMessageContaining("at most 1000 digits");
        assertThatThrownBy(() -> json("0" + "+length(record.v)".repeat(201), large))
                .hasMessage("the evaluation took more than 20000000 steps");
    }

    @Test
    void shouldNeedNoStackForLongChains() {
        assertThat(json("0" + "+1".repeat(8_000), UPDATE)).isEqualTo("8000");
        assertThat(json("false?0:".repeat(2_000) + "1", UPDATE)).isEqualTo("1");
        for (String opening : List.of("[", "{a:", "-", "abs(", "true?")) {
            assertThat(refused(opening.repeat(2_000) + "1")).hasMessageContaining("at most 32 levels");
        }
        assertThat(refused("1" + "+1".repeat(8_192))).hasMessageContaining("at most 16384 characters");
    }
}
