package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowMappingTest {

    enum Status {
        NEW,
        ON_HOLD
    }

    record Id(long id) {}

    record Order(
            long id,
            BigDecimal amount,
            Instant createdAt,
            @JsonProperty("State") Status status,
            Optional<String> note) {}

    record Any(
            Column<Integer> count,
            Column<BigDecimal> amount,
            Column<Double> ratio,
            Column<Instant> at,
            Column<LocalDateTime> local,
            Column<Boolean> flag,
            Column<Status> status,
            Column<String> note,
            Column<List<Id>> items,
            Column<Map<String, int[]>> sizes,
            Column<Thread> odd) {}

    record Note(Optional<String> note) {}

    private static Event message(String json) throws IOException {
        return Json.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Event.class);
    }

    private static Event event(String action, String row) throws IOException {
        return message("{'id':'E','offset':'07','action':'" + action + "','record':" + row
                + ",'changes':{'count':1},'unchanged':" + (action.equals("update") ? "['note']" : "[]")
                + ",'metadata':{'schema':'public','table':'orders','key':{'id':7},'commit_lsn':'0/1'}}");
    }

    @Test
    void shouldGiveRowsAsMapsAndAsJsonWithAllDigits() throws IOException {
        record Loose(Map<String, Object> doc, List<?> tags, Object id) {}
        String row = "{'id':7,'tags':['a',null],'doc':{'price':0.10,'big':18446744073709551616,'on':true}}";
        Event event = event("update", row);
        Map<String, Object> doc = Map.of("price", new BigDecimal("0.10"), "big", BigInteger.TWO.pow(64), "on", true);
        List<String> tags = Arrays.asList("a", null);

        assertThat(event.rowAsMap()).isEqualTo(Map.of("id", 7L, "tags", tags, "doc", doc));
        assertThat(event.row(Loose.class)).isEqualTo(new Loose(doc, tags, 7L));
        assertThat(event.rowAsJson()).isEqualTo(row.replace('\'', '"'));
        assertThat(event.changesAsMap()).isEqualTo(Map.of("count", 1L));
        assertThat(event.changesAsJson()).isEqualTo("{\"count\":1}");
        assertThat(event.keyAsMap()).isEqualTo(Map.of("id", 7L));
        assertThat(event("truncate", "null").rowAsMap()).isEmpty();
    }

    @Test
    void shouldGiveADocumentOfAnyDepthAsAMap() throws IOException {
        Event event = event("insert", "{'doc':" + "[".repeat(50_000) + "]".repeat(50_000) + "}");

        assertThat(event.rowAsMap().keySet()).containsExactly("doc");
    }

    @Test
    void shouldMapARowExactly() throws IOException {
        Event event = event("insert", """
                {'id':'9007199254740993','amount':'19.90','created_at':'2026-11-21T10:00:00.123456+00:00','State':'on-hold',
                 'note':null,'other':1}""");

        assertThat(event.row(Order.class))
                .isEqualTo(new Order(
                        9007199254740993L,
                        new BigDecimal("19.90"),
                        Instant.parse("2026-11-21T10:00:00.123456Z"),
                        Status.ON_HOLD,
                        Optional.empty()));
        assertThat(event.key(Id.class)).isEqualTo(new Id(7));
        assertThat(event.changes(Any.class).count().value()).isEqualTo(1);
        assertThat(message("{'id':3}").body(Id.class)).isEqualTo(new Id(3));
    }

    @Test
    void shouldTellNullFromAbsent() throws IOException {
        Any row = event("update", "{'count':null}").row(Any.class);

        assertThat(row.count().orElse(5)).isNull();
        assertThat(row.note().orElse("old")).isEqualTo("old");
        assertThatThrownBy(row.note()::value).isInstanceOf(RowMappingException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'count':4200000000}                  | 'count' does not fit Integer
            {'count':'42.5'}                      | a whole number of 32 bits
            {'count':''}                          | a whole number of 32 bits
            {'amount':'NaN'}                      | a finite number
            {'ratio':9007199254740993}            | BigDecimal holds all
            {'ratio':1e-400}                      | BigDecimal holds all
            {'ratio':1e400}                       | BigDecimal holds all
            {'at':'2042-01-01T10:00:00'}          | a timestamp needs LocalDateTime
            {'at':'infinity'}                     | the years 1 to 9999
            {'local':'2042-01-01T10:00:00+00:00'} | a timestamptz needs Instant
            {'flag':'42'}                         | takes a boolean
            {'status':'42'}                       | one of [NEW, ON_HOLD]
            {'note':{'a':42}}                     | a document needs a record or a Map
            {'items':[{'id':42},{'id':null}]}     | 'items[1].id' is NULL
            {'items':[{}]}                        | Id needs 'items[0].id'
            {'items':[42]}                        | takes an object
            {'sizes':{'42':42}}                   | 'sizes.*' is no array
            {'odd':42}                            | cannot become java.lang.Thread
            """)
    void shouldRefuseWhatDoesNotFitWithoutShowingIt(String row, String reason) {
        assertThatThrownBy(() -> event("insert", row).row(Any.class))
                .isInstanceOf(RowMappingException.class)
                .hasMessageContainingAll("the insert of public.orders at offset 07", reason)
                .hasMessageNotContaining("42")
                .hasNoCause();
    }

    @Test
    void shouldSayWhyAColumnIsAbsent() {
        assertThatThrownBy(() -> event("update", "{'id':1}").row(Note.class)).hasMessageContaining("left unchanged");
        assertThatThrownBy(() -> event("delete", "{'id':1}").row(Note.class)).hasMessageContaining("replica identity");
        assertThatThrownBy(() -> event("insert", "{'notes':1}").row(Note.class)).hasMessageContaining("are [notes]");
        assertThatThrownBy(() -> event("update", "{}").changes(Id.class)).hasMessageContaining("only changed columns");
        assertThatThrownBy(() -> event("truncate", "null").row(Any.class)).hasMessageContaining("no such columns");
        assertThatThrownBy(() -> message("{'id':3}").row(Id.class)).hasMessageContaining("body(Class)");
    }

    @Test
    void shouldGiveTheNumberOfATextThatStaysAText() throws IOException {
        JsonNode row = event("insert", "{'amount':'19.90','id':'9007199254740993','name':'Ann','ratio':'NaN'}")
                .row();

        assertThat(row.path("amount").decimalValue()).isEqualTo(new BigDecimal("19.90"));
        assertThat(row.path("amount").doubleValue()).isEqualTo(19.9);
        assertThat(row.path("id").longValue()).isEqualTo(9007199254740993L);
        assertThat(row.path("ratio").doubleValue()).isNaN();
        assertThat(row.path("name").intValue()).isZero();
        assertThat(row.path("amount")).isEqualTo(new TextNode("19.90")).hasToString("\"19.90\"");
    }
}
