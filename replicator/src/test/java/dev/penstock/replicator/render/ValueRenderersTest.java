package dev.penstock.replicator.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.pgoutput.TypeDefinition.Attribute;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonSyntax;
import dev.penstock.testkit.Seed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueRenderersTest {

    private static final NumberForms NUMERIC_AS_NUMBER = new NumberForms(NumberForm.NUMBER, NumberForm.NUMBER);

    private final JsonBytes out = new JsonBytes(1 << 20);

    private String render(int type, String text) throws EventTooLargeException {
        return render(type, text.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private String render(int type, byte[] text, Map<Integer, TypeDefinition> types) throws EventTooLargeException {
        return render(type, text, types, NumberForms.USUAL);
    }

    private String render(int type, byte[] text, Map<Integer, TypeDefinition> types, NumberForms forms)
            throws EventTooLargeException {
        out.clear();
        byte[] framed = new byte[text.length + 2];
        framed[0] = '!';
        framed[framed.length - 1] = '!';
        System.arraycopy(text, 0, framed, 1, text.length);
        TypeRenderers.of(type, types, forms, xid -> xid > 100).render(framed, 1, framed.length - 1, out);
        return new String(out.copy(0, out.length()), StandardCharsets.UTF_8);
    }

    /** Type oid | text of Postgres | as JavaScript reads it | always text. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "20 | 42 | 42 | \"42\"",
                "20 | -9007199254740991 | -9007199254740991 | \"-9007199254740991\"",
                "20 | 9007199254740992 | \"9007199254740992\" | \"9007199254740992\"",
                "20 | -653247040368672769 | \"-653247040368672769\" | \"-653247040368672769\"",
                "1016 | {1,9007199254740993} | [1,\"9007199254740993\"] | [\"1\",\"9007199254740993\"]",
                "5069 | 18446744073709551615 | \"18446744073709551615\" | \"18446744073709551615\"",
                "23 | 2147483647 | 2147483647 | 2147483647"
            })
    void shouldWriteBigintsAsTheSourceSays(int type, String text, String safe, String always) throws Exception {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        assertThat(render(type, utf8, Map.of(), new NumberForms(NumberForm.TEXT, NumberForm.SAFE)))
                .isEqualTo(safe);
        assertThat(render(type, utf8, Map.of(), new NumberForms(NumberForm.TEXT, NumberForm.TEXT)))
                .isEqualTo(always);
    }

    /** Type oid | text of Postgres | JSON. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "16 | t | true",
                "16 | f | false",
                "21 | -32768 | -32768",
                "20 | 9223372036854775807 | 9223372036854775807",
                "5069 | 18446744073709551615 | 18446744073709551615",
                "1700 | 1.50 | \"1.50\"",
                "1700 | NaN | \"NaN\"",
                "700 | 1.6777216e+07 | 1.6777216e+07",
                "701 | -0 | -0",
                "701 | 1e-07 | 1e-07",
                "701 | Infinity | \"Infinity\"",
                "25 | ~~ | \"\"",
                "25 | NULL | \"NULL\"",
                "17 | \\x00ff10 | \"\\\\x00ff10\"",
                "1082 | 0044-03-15 BC | \"0044-03-15 BC\"",
                "1114 | 2024-02-29 12:34:56 | \"2024-02-29T12:34:56\"",
                "1114 | 0044-03-15 12:00:00 BC | \"0044-03-15T12:00:00 BC\"",
                "1114 | -infinity | \"-infinity\"",
                "1184 | 2024-02-29 07:04:56.789123+00 | \"2024-02-29T07:04:56.789123+00:00\"",
                "1184 | 0001-01-01 00:00:00+00 BC | \"0001-01-01T00:00:00+00:00 BC\"",
                "1184 | 1850-01-01 00:00:00+05:53:28 | \"1850-01-01T00:00:00+05:53:28\"",
                "1184 | infinity | \"infinity\"",
                "114 | { \"a\" :1, \"a\":1e400 } | { \"a\" :1, \"a\":1e400 }",
                "3802 | null | ~ null~",
                "3807 | {\"null\",NULL} | [ null,null]",
                "1007 | {1,NULL,3} | [1,null,3]",
                "1007 | {} | []",
                "1007 | [0:1][2:2]={{7},{8}} | [[7],[8]]",
                "1009 | {{a,b},{c,NULL}} | [[\"a\",\"b\"],[\"c\",null]]",
                "1009 | {a,\"b c\",\"NULL\",NULL,\"q\\\"u\",\"\\\\\",\"\"} | [\"a\",\"b c\",\"NULL\",null,\"q\\\"u\",\"\\\\\",\"\"]",
                "1001 | {\"\\\\xdead\"} | [\"\\\\xdead\"]",
                "3807 | {\"{\\\"a\\\": 1}\",NULL} | [{\"a\": 1},null]",
                "1185 | {\"2024-01-01 00:00:00+00\",infinity} | [\"2024-01-01T00:00:00+00:00\",\"infinity\"]",
                "1020 | {(1,1),(0,0);(3,3),(2,2)} | [\"(1,1),(0,0)\",\"(3,3),(2,2)\"]",
                "22 | 1 2 3 | [1,2,3]",
                "30 | ~~ | []",
            })
    void shouldRenderTheTable(int type, String text, String json) throws EventTooLargeException {
        assertThat(render(type, text)).isEqualTo(json);
        assertThat(out.valuesAsText()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "16 | yes | \"yes\"",
                "23 | 12a | \"12a\"",
                "23 | - | \"-\"",
                "23 | ~~ | \"\"",
                "114 | {\"a\" | \"{\\\"a\\\"\"",
                "1007 | {1,2 | \"{1,2\"",
                "1007 | {1,2}x | \"{1,2}x\"",
                "1007 | {,} | \"{,}\"",
                "1007 | {{{{{{{1}}}}}}} | \"{{{{{{{1}}}}}}}\"",
                "1009 | {\"a | \"{\\\"a\"",
                "99999 | (1,\"q,\"\"w\") | \"(1,\\\"q,\\\"\\\"w\\\")\"",
            })
    void shouldWriteWhatDoesNotParseAsItsText(int type, String text, String json) throws EventTooLargeException {
        assertThat(render(type, text)).isEqualTo(json);
        assertThat(out.valuesAsText()).isEqualTo(1);
    }

    @Test
    void shouldUnfoldDomainsAndArraysOfThem() throws EventTooLargeException {
        // given: 20001 = domain over int4, 20002 = its array, 20003 = domain over 20002, 20004 = enum, 20005 = its
        // array
        Map<Integer, TypeDefinition> types = Map.of(
                20_001, new TypeDefinition("d", 23, 0, ',', List.of()),
                20_002, new TypeDefinition("_d", 0, 20_001, ',', List.of()),
                20_003, new TypeDefinition("da", 20_002, 0, ',', List.of()),
                20_004, new TypeDefinition("mood", 0, 0, ',', List.of()),
                20_005, new TypeDefinition("_mood", 0, 20_004, ';', List.of()),
                20_006, new TypeDefinition("loop", 20_006, 0, ',', List.of()));

        // then
        assertThat(render(20_001, new byte[] {'7'}, types)).isEqualTo("7");
        assertThat(render(20_003, "{1,2}".getBytes(StandardCharsets.UTF_8), types))
                .isEqualTo("[1,2]");
        assertThat(render(20_005, "{sad;\"very happy\"}".getBytes(StandardCharsets.UTF_8), types))
                .isEqualTo("[\"sad\",\"very happy\"]");
        assertThat(render(20_006, new byte[] {'x'}, types)).as("a circle ends").isEqualTo("\"x\"");
    }

    @Test
    void shouldUnfoldCompositesAndArraysOfThem() throws EventTooLargeException {
        // given: 20001 = (n numeric, name text, at timestamp), 20002 = its array, 20003 = (of 20001, ok boolean)
        Map<Integer, TypeDefinition> types = Map.of(
                20_001,
                new TypeDefinition(
                        "point",
                        0,
                        0,
                        ',',
                        List.of(
                                new Attribute("n", 1700, 0),
                                new Attribute("na\"me", 25, 0),
                                new Attribute("at", 1114, 0))),
                20_002,
                new TypeDefinition("_point", 0, 20_001, ',', List.of()),
                20_003,
                new TypeDefinition(
                        "outer", 0, 0, ',', List.of(new Attribute("of", 20_001, 0), new Attribute("ok", 16, 0))));

        // then
        assertThat(render(20_001, utf8("(1.50,\"q, \"\"w\"\" \\\\\",\"2024-01-02 03:04:05\")"), types))
                .isEqualTo("{\"n\":\"1.50\",\"na\\\"me\":\"q, \\\"w\\\" \\\\\",\"at\":\"2024-01-02T03:04:05\"}");
        assertThat(render(20_001, utf8("(,\"\",)"), types)).isEqualTo("{\"n\":null,\"na\\\"me\":\"\",\"at\":null}");
        assertThat(render(20_002, utf8("{\"(1,x,)\",NULL}"), types))
                .isEqualTo("[{\"n\":\"1\",\"na\\\"me\":\"x\",\"at\":null},null]");
        assertThat(render(20_003, utf8("(\"(2,\"\"a,b\"\",)\",t)"), types))
                .isEqualTo("{\"of\":{\"n\":\"2\",\"na\\\"me\":\"a,b\",\"at\":null},\"ok\":true}");
        assertThat(out.valuesAsText()).isZero();

        // and: text of another shape is text, and counted
        for (String other : List.of("(1,x)", "(1,x,,)", "1,x,", "(1,\"x,)", "")) {
            assertThat(render(20_001, utf8(other), types)).startsWith("\"");
        }
        assertThat(out.valuesAsText()).isEqualTo(5);
    }

    /** Attributes, dropped ones as -, with * if altered after the value's transaction | text | JSON, ? = text. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "a - c | (1,2) | {\"a\":\"1\",\"c\":\"2\"}",
                "a b | (1) | ?",
                "a b* | (1) | {\"a\":\"1\"}",
                "a b* | (1,2) | {\"a\":\"1\",\"b\":\"2\"}",
                "a* b | (1,2) | {\"a\":\"1\",\"b\":\"2\"}",
                "a* b | (1) | ?",
                "a -* c | (1,2) | {\"a\":\"1\",\"c\":\"2\"}",
                "a -* c | (1,2,3) | ?",
                "a -* c* | (1) | {\"a\":\"1\"}",
                "a -* c* | (1,2) | ?",
                "a -* c* | (1,2,3,4) | ?",
                "a* | 1 | ?",
            })
    void shouldNameNoAttributeThatIsNotCertain(String attributes, String text, String json) throws Exception {
        // given
        List<Attribute> all = Arrays.stream(attributes.split(" ", -1))
                .map(name -> new Attribute(name.replaceAll("[-*]", ""), 25, name.endsWith("*") ? 101 : 100))
                .toList();
        Map<Integer, TypeDefinition> types = Map.of(20_001, new TypeDefinition("pair", 0, 0, ',', all));

        // when, then
        assertThat(render(20_001, utf8(text), types)).isEqualTo(json.equals("?") ? '"' + text + '"' : json);
        assertThat(out.valuesAsText()).isEqualTo(json.equals("?") ? 1 : 0);
    }

    @Test
    void shouldReadTypesOfExtensionsByTheirNames() throws EventTooLargeException {
        Map<Integer, TypeDefinition> types = Map.of(
                20_001, new TypeDefinition("hstore", 0, 0, ',', List.of()),
                20_002, new TypeDefinition("vector", 0, 0, ',', List.of()),
                20_003, new TypeDefinition("geometry", 0, 0, ',', List.of()),
                20_004, new TypeDefinition("_hstore", 0, 20_001, ',', List.of()));

        assertThat(render(20_001, utf8("\"a\"=>\"1\", \"b\"=>NULL, \"c d\"=>\"x\\\"y\\\\\""), types))
                .isEqualTo("{\"a\":\"1\",\"b\":null,\"c d\":\"x\\\"y\\\\\"}");
        assertThat(render(20_001, new byte[0], types)).isEqualTo("{}");
        assertThat(render(20_004, utf8("{\"\\\"a\\\"=>\\\"1\\\"\"}"), types)).isEqualTo("[{\"a\":\"1\"}]");
        assertThat(render(20_002, utf8("[1,2.5,-3e-05]"), types)).isEqualTo("[1,2.5,-3e-05]");
        assertThat(render(20_003, utf8("0101"), types)).isEqualTo("\"0101\"");
        assertThat(out.valuesAsText()).isZero();
        for (String wrong : List.of("a=>1", "\"a\"=>", "\"a\"=>\"1\",\"b\"=>\"2\"", "\"a\"=>\"1", "\"a\"")) {
            assertThat(render(20_001, utf8(wrong), types)).startsWith("\"");
        }
        assertThat(out.valuesAsText()).isEqualTo(5);
    }

    @Test
    void shouldWriteNumericsAsNumbersIfWanted() throws EventTooLargeException {
        assertThat(render(1700, utf8("1.50"), Map.of(), NUMERIC_AS_NUMBER)).isEqualTo("1.50");
        assertThat(render(1700, utf8("NaN"), Map.of(), NUMERIC_AS_NUMBER)).isEqualTo("\"NaN\"");
        assertThat(render(1231, utf8("{1.10,NULL,-Infinity}"), Map.of(), NUMERIC_AS_NUMBER))
                .isEqualTo("[1.10,null,\"-Infinity\"]");
        assertThat(render(1700, utf8("1.50"), Map.of(), NumberForms.USUAL)).isEqualTo("\"1.50\"");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void shouldEscapeAsPostgresDoes() throws EventTooLargeException {
        assertThat(render(25, "\b\f\n\r\t\"\\/\u0001\u001f\u007fé😀"))
                .isEqualTo("\"\\b\\f\\n\\r\\t\\\"\\\\/\\u0001\\u001f\u007fé😀\"");
    }

    @Test
    void shouldReplaceBytesThatAreNoText() throws EventTooLargeException {
        assertThat(render(25, new byte[] {'a', (byte) 0xe9, 'b', (byte) 0xc3}, Map.of()))
                .isEqualTo("\"a\ufffdb\ufffd\"");
        assertThat(out.valuesAsText()).isEqualTo(1);
        assertThat(render(114, new byte[] {'"', (byte) 0xe9, '"'}, Map.of())).isEqualTo("\"\\\"\ufffd\\\"\"");
    }

    @Test
    void shouldRefuseToGrowBeyondAnEvent() {
        JsonBytes small = new JsonBytes(2_000);
        byte[] text = new byte[3_000];
        assertThatThrownBy(() -> small.string(text, 0, text.length)).isInstanceOf(EventTooLargeException.class);
        assertThatThrownBy(() -> new JsonBytes(4_000).string(text, 0, text.length))
                .as("each zero byte takes six")
                .isInstanceOf(EventTooLargeException.class);
    }

    @Test
    void shouldAlwaysGiveOneJsonValue() throws EventTooLargeException {
        // given
        long seed = Seed.VALUE;
        SplittableRandom random = new SplittableRandom(seed);
        int[] types = {16, 20, 25, 700, 114, 1114, 1184, 1007, 1009, 3807, 1020, 22, 1700};
        byte[] deadLetters = "{}[],;\"\\:= +-.0123456789eEtfNULnulrasT\n\u0001é".getBytes(StandardCharsets.UTF_8);

        // then
        for (int i = 0; i < 100_000; i++) {
            byte[] text = new byte[random.nextInt(24)];
            for (int k = 0; k < text.length; k++) {
                text[k] = deadLetters[random.nextInt(deadLetters.length)];
            }
            int type = types[random.nextInt(types.length)];
            String json = render(type, text, Map.of());
            byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
            assertThat(JsonSyntax.isValue(bytes, 0, bytes.length))
                    .as("seed " + seed + ", type " + type + ": " + json)
                    .isTrue();
        }
    }
}
