package dev.penstock.expressions.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.expressions.lineage.Lineage;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.EventSubject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fragments of a body are written with semicolons between them: record, changes, unchanged, key, unparsed. */
class ColumnRewriterTest {

    private static final EventSubject TABLE = EventSubject.table("a", "t", List.of("k"));

    private static EventBody body(String... fragments) {
        ByteWriter out = new ByteWriter(64).u8(7);
        for (String fragment : fragments) {
            byte[] bytes = fragment.getBytes(StandardCharsets.UTF_8);
            out.i32(bytes.length).raw(bytes);
        }
        int to = out.size();
        return new EventBody(out.u8('"').toBytes(), 1, to, false);
    }

    private static List<String> fragments(EventBody body) {
        ByteReader in = new ByteReader("body", body.bytes(), body.from(), body.to());
        List<String> fragments = new ArrayList<>();
        while (in.remaining() > 0) {
            fragments.add(new String(in.raw(in.i32()), StandardCharsets.UTF_8));
        }
        return fragments;
    }

    private static EventBody rewrite(ColumnRewriter rewriter, String fragments) {
        return rewriter.rewrite(TABLE, body(fragments.replace('\'', '"').split(";", -1)));
    }

    private static ColumnRewriter rewriter(String transform) {
        return rewriter(Transforms.of(transform));
    }

    private static ColumnRewriter rewriter(Transform transform) {
        return new ColumnRewriter(List.of(new StreamRules(transform.columns(), Lineage.NONE, StreamRules.NOW)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'exclude':{'a.t':['x']}} | {'x':1,'k':2};{'x':0};['x'];{'k':2};['x']     | {'k':2};{};;{'k':2}
            {'exclude':{'a.t':['x']}} | {'k':2,'x':1,'xx':{'x':3}};;['y','x','z'];    | {'k':2,'xx':{'x':3}};;['y','z'];
            {'exclude':{'a.t':['x']}} | {};;;                                         | {};;;
            {'exclude':{'a.t':['x']}} | ;;;                                           | ;;;
            {'exclude':{'a.u':['x']}} | {'x':1};;;                                    | {'x':1};;;
            {'exclude':{'a.t':['x']}} | {'n':1.10e+400,'j': null ,'x': [ '}' ] };;;   | {'n':1.10e+400,'j': null };;;
            {'exclude':{'*.*':['k']}} | {'k':1};;;{'k':1}                             | {};;;
            {'exclude':{'a.t':['x']}} | {};;;;['x'],'changes_omitted':['x','y']       | {};;;;[],'changes_omitted':['y']
            {'exclude':{'a.t':['x']}} | {};;;;['y'],'changes_omitted':['x']           | {};;;;['y']
            {'exclude':{'a.t':['x']}} | {};;;;[],'changes_omitted':['x']              | {};;;
            {'exclude':{'a.t':['x']}} | {};;;;[],'omitted':{'record':{'x':9},'changes':{}} | {};;;
            {'mask':{'a.t':['x']}}    | {'k':1};;;;[],'omitted':{'record':{'x':9},'changes':{}} | {'k':1,'x':'***'};;;
            {'rename':{'a.t':{'x':'y'}}} | {};;;;[],'changes_omitted':['x'],'omitted':{'record':{'x':9},'changes':{'x':8}} | {};;;;[],'changes_omitted':['y'],'omitted':{'record':{'y':9},'changes':{'y':8}}
            {'exclude':{'a.t':['x']}} | {};;;;[],'unread':['x','y'],'superseded_by':{'action':'delete','commit_lsn':'0/10'},'old_row':'key' | {};;;;[],'unread':['y'],'superseded_by':{'action':'delete','commit_lsn':'0/10'},'old_row':'key'
            {'mask':{'a.t':['x']}}    | {};;;;[],'unread':['x'],'superseded_by':{'action':'update','commit_lsn':'0/10'} | {};;;
            {'exclude':{'a.t':['x']}} | {};;;;['x'],'old_row':'full'                  | {};;;;[],'old_row':'full'
            {'include':{'a.t':['k']}} | {'k':1,'new':2};{'new':1};['big'];{'k':1}     | {'k':1};{};;{'k':1}
            {'include':{'a.*':[]}}    | {'k':1,'x':2};;['y'];{'k':1}                  | {};;;
            {'mask':{'a.t':['x','y']}}| {'x':null,'k':1};{'x':[1]};['y'];{'k':1};['x']| {'x':'***','k':1};{'x':'***'};['y'];{'k':1}
            {'rename':{'a.t':{'k':'x','x':'k'}}} | {'k':1,'x':2};{'x':3};;{'k':1};['k'] | {'x':1,'k':2};{'k':3};;{'x':1};['x']
            {'rename':{'a.t':{'x':'y'}}}         | {'y':1};;;                           | {'y':1};;;
            {'rename':{'a.t':{'x':'y'}},'exclude':{'a.t':['y']}} | {'x':1,'y':2};;;     | {'y':1};;;
            {'rename':{'a.t':{'x':'y'}},'mask':{'a.t':['x']}}    | {'x':1};;;           | {'y':'***'};;;
            {'rename':{'*.*':{'x':'p','y':'p2'},'a.*':{'y':'q'},'a.t':{'x':'r'}}}      | {'x':1,'y':2};;; | {'r':1,'q':2};;;
            {'include':{'*.*':['k'],'a.t':['x','y']},'exclude':{'a.*':['y']}} | {'k':1,'x':2,'y':3,'z':4};;; | {'k':1,'x':2};;;
            """)
    void shouldApplyTheRulesToEveryFragment(String transform, String stored, String expected) {
        assertThat(String.join(";", fragments(rewrite(rewriter(transform), stored))))
                .isEqualTo(expected.replace('\'', '"'));
    }

    @Test
    void shouldSayWhetherTheKeyStillIdentifiesItsRow() {
        String stored = "{'k':1,'x':2};;;{'k':1}";

        assertThat(rewrite(rewriter("{'include':{'a.t':['k']}}"), "{};;;{'k':1,'x':2}")
                        .hidesKey())
                .isTrue();
        assertThat(rewrite(rewriter("{'mask':{'a.t':['k']}}"), stored).hidesKey())
                .isTrue();
        assertThat(rewrite(rewriter("{'include':{'a.t':['x']}}"), stored).hidesKey())
                .isTrue();
        assertThat(rewrite(rewriter("{'mask':{'a.t':['x']},'rename':{'a.t':{'k':'id'}}}"), stored)
                        .hidesKey())
                .isFalse();
    }

    @Test
    void shouldFailOnlyTheEventInWhichTwoColumnsGetOneName() {
        ColumnRewriter rewriter = rewriter("{'rename':{'a.t':{'x':'y'}}}");

        assertThatThrownBy(() -> rewrite(rewriter, "{'x':'secret'};;['z','y'];"))
                .isInstanceOf(TransformFailed.class)
                .hasMessage("the columns x and y of a.t would both be named y; rename or exclude one of them");
        assertThat(fragments(rewrite(rewriter, "{'y':1};;['z'];"))).containsExactly("{\"y\":1}", "", "[\"z\"]", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"{'y':'open};;;", "{'y':[1};;;", "[1];;;", "{};;['y';", "{};;;;[],'later':['x']"})
    void shouldFailRatherThanShowWhatItCannotRead(String stored) {
        assertThatThrownBy(() -> rewrite(rewriter("{'exclude':{'a.t':['x']}}"), stored))
                .isInstanceOf(TransformFailed.class);
    }

    @Test
    void shouldAgreeWithAParserOnRowsWithOddNamesAndValues() {
        Random random = new Random(36);
        for (int round = 0; round < 2_000; round++) {
            ObjectNode row = JsonNodeFactory.instance.objectNode();
            ObjectNode expected = row.objectNode();
            ObjectNode rules = row.objectNode();
            for (int i = random.nextInt(6); i >= 0; i--) {
                String name = text(random) + i;
                JsonNode value = value(random, 3);
                row.set(name, value);
                switch (random.nextInt(4)) {
                    case 0 ->
                        rules.withObjectProperty("exclude")
                                .withArrayProperty("a.t")
                                .add(name);
                    case 1 -> {
                        rules.withObjectProperty("mask")
                                .withArrayProperty("a.t")
                                .add(name);
                        expected.put(name, TableRules.MASK);
                    }
                    case 2 -> {
                        rules.withObjectProperty("rename")
                                .withObjectProperty("a.t")
                                .put(name, name + "\"");
                        expected.set(name + "\"", value);
                    }
                    default -> expected.set(name, value);
                }
            }

            EventBody rewritten = rewriter(TransformJson.read(rules, "transform"))
                    .rewrite(TABLE, body(row.toString(), row.toString(), "", ""));

            assertThat(fragments(rewritten)).containsExactly(expected.toString(), expected.toString(), "", "");
        }
    }

    private static String text(Random random) {
        List<String> pieces = List.of("\"", "\\", ",", "}", "{", "]", "[", ":", "\n", "ä", "😀", "#", "plain");
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(10); i > 0; i--) {
            text.append(pieces.get(random.nextInt(pieces.size())));
        }
        return text.toString();
    }

    private static JsonNode value(Random random, int depth) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (random.nextInt(depth == 0 ? 3 : 5)) {
            case 0 -> nodes.textNode(text(random));
            case 1 -> nodes.numberNode(random.nextLong());
            case 2 -> nodes.nullNode();
            case 3 -> nodes.arrayNode().add(value(random, depth - 1)).add(value(random, depth - 1));
            default -> nodes.objectNode().set(text(random), value(random, depth - 1));
        };
    }
}
