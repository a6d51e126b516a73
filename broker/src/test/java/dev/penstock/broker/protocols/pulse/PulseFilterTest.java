package dev.penstock.broker.protocols.pulse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PulseFilterTest {

    private static final String ROW = """
            {"id":5,"full_name":"50% off","role":null,"price":"$1,234.50","at":"2026-11-21T10:00:00+00:00",
             "bin":"\\\\x00ff","ok":true,"tags":["a","b"],"doc":{"n":"1","t":["a",1.0]}}""";

    private static boolean selects(String where) {
        return Subscriptions.filter("{\"create\":" + where + "}")
                        .test(
                                Action.INSERT,
                                JsonSlice.of(ROW.getBytes(StandardCharsets.UTF_8))
                                        .members())
                == Truth.TRUE;
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "{'id':{'gt':1,'lte':5}} | true",
                "{'id':{'notIn':[1,5]}} | false",
                "{'fullName':{'startsWith':'5_%f'}} | true",
                "{'NOT':{'role':'ADMIN'}} | false",
                "{'role':null,'ok':true} | true",
                "{'price':{'gt':{'$type':'Decimal','value':'1234.5'}}} | false",
                "{'at':{'lt':{'$type':'DateTime','value':'2026-11-21T10:00:00.000Z'}}} | false",
                "{'bin':{'$type':'Bytes','value':'AP8='}} | true",
                "{'tags':{'hasEvery':['a','c']}} | false",
                "{'tags':{'equals':['a','b']}} | true",
                "{'OR':[{},{'id':1}]} | false",
                "{'NOT':{}} | true",
            })
    void shouldSelectAsPostgresDoes(String where, boolean selected) {
        assertThat(selects(where.replace('\'', '"'))).isEqualTo(selected);
    }

    @Test
    void shouldCompareJsonByType() {
        assertThat(selects("{\"doc\":" + sentAsJson("{'path':['n'],'equals':1}") + "}"))
                .isFalse();
        assertThat(selects("{\"doc\":" + sentAsJson("{'path':['t'],'array_contains':[1]}") + "}"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "{'equals':{'t':['a',1],'n':'1'}} | true",
                "{'equals':{'n':'1'}} | false",
                "{'path':['t'],'equals':['a']} | false",
                "{'path':['t','-1'],'gte':1} | true",
                "{'path':['t','-3'],'not':1} | false",
                "{'path':['t'],'array_ends_with':1} | true",
                "{'path':['t'],'array_contains':[{'a':1}]} | false",
            })
    void shouldCompareWithinDocuments(String filter, boolean selected) {
        assertThat(selects("{\"doc\":" + sentAsJson(filter) + "}")).isEqualTo(selected);
    }

    /** The client sends the whole filter as a value of the column. */
    private static String sentAsJson(String filter) {
        String json = filter.replace("''", "\u0000").replace('\'', '"').replace('\u0000', '\'');
        return "{\"$type\":\"Json\",\"value\":" + Json.text(json) + "}";
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "{'string_contains':'a','mode':'insensitive'} | 'mode' on 'doc'",
                "{'path':'$.a','equals':1} | list of names as the path in 'doc'",
                "{'string_contains':1} | expected text for 'string_contains'",
                "{} | for 'doc', of type Json",
                "5 | for 'doc', of type Json",
            })
    void shouldNameWhatItCannotTranslateOfFiltersOnJson(String filter, String named) {
        assertThatThrownBy(() -> Subscriptions.filter("{\"create\":{\"doc\":" + sentAsJson(filter) + "}}"))
                .isInstanceOf(HttpFailure.class)
                .hasMessageContaining(named);
    }

    @Test
    void shouldSelectKinds() {
        assertThat(Subscriptions.filter("{\"name\":\"x\"}").events().actions()).hasSize(3);
        assertThat(Subscriptions.filter("{\"create\":{},\"delete\":{}}")
                        .events()
                        .actions())
                .containsExactly("insert", "delete");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "{'fullName':{'contains':'a','mode':'insensitive'}} | mode: insensitive",
                "{'fullName':{'search':'a'}} | 'search' on 'fullName'",
                "{'doc':{'equals':1}} | 'doc'",
                "{'posts':{'some':{}}} | 'posts'; relations",
                "{'nothing':1} | 'nothing'",
                "{'id':'five'} | type Int for 'id'",
                "{'id':{'in':5}} | list of values for 'id'",
                "{'bin':'%'} | type Bytes",
                "[] | an object",
            })
    void shouldNameWhatItCannotTranslate(String where, String named) {
        assertThatThrownBy(() -> Subscriptions.filter("{\"create\":" + where.replace('\'', '"') + "}"))
                .isInstanceOf(HttpFailure.class)
                .hasMessageContaining(named);
    }

    @Test
    void shouldRefuseOldRowsOfUpdates() {
        assertThatThrownBy(() -> Subscriptions.filter("{\"update\":{\"before\":{\"id\":1}}}"))
                .hasMessageContaining("'before'");
    }
}
