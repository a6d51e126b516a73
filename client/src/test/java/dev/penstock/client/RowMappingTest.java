package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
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
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Each rule holds for the client's own mapper, and for those of applications, whose settings suit their requests and not rows. */
@ParameterizedClass
@MethodSource("mappers")
class RowMappingTest {

    private final EventMapper mapper;

    RowMappingTest(EventMapper mapper) {
        this.mapper = mapper;
    }

    static List<Named<EventMapper>> mappers() {
        ObjectMapper second = new ObjectMapper() {}.setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                .enable(
                        DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
                        DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT,
                        DeserializationFeature.UNWRAP_ROOT_VALUE)
                .activateDefaultTyping(BasicPolymorphicTypeValidator.builder().build());
        JsonMapper third = JsonMapper.builder()
                .propertyNamingStrategy(tools.jackson.databind.PropertyNamingStrategies.KEBAB_CASE)
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .enable(tools.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        return List.of(
                Named.of("standard", EventMapper.standard()),
                Named.of("Jackson 2", EventMapper.using(second)),
                Named.of("Jackson 3", EventMapper.using(third)));
    }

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
            Column<Map<String, int[]>> sizes) {}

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
        assertThat(mapper.row(event, Loose.class)).isEqualTo(new Loose(doc, tags, 7L));
        assertThat(event.rowAsJson()).isEqualTo(row.replace('\'', '"'));
        assertThat(event.changesAsMap()).isEqualTo(Map.of("count", 1L));
        assertThat(event.changesAsJson()).isEqualTo("{\"count\":1}");
        assertThat(event.keyAsMap()).isEqualTo(Map.of("id", 7L));
        assertThat(event("truncate", "null").rowAsMap()).isEmpty();
    }

    @Test
    void shouldGiveADocumentOfAnyDepthAsAMap() throws IOException {
        record Document(Object doc) {}
        Event event = event("insert", "{'doc':" + "[".repeat(50_000) + "]".repeat(50_000) + "}");

        assertThat(event.rowAsMap().keySet()).containsExactly("doc");
        assertThat(mapper.row(event, Document.class).doc() instanceof List).isTrue();
    }

    @Test
    void shouldMapARowExactly() throws IOException {
        Event event = event("insert", """
                {'id':'9007199254740993','amount':'19.90','created_at':'2026-11-21T10:00:00.123456+00:00','State':'on-hold',
                 'note':null,'other':1}""");

        assertThat(mapper.row(event, Order.class))
                .isEqualTo(new Order(
                        9007199254740993L,
                        new BigDecimal("19.90"),
                        Instant.parse("2026-11-21T10:00:00.123456Z"),
                        Status.ON_HOLD,
                        Optional.empty()));
        assertThat(mapper.key(event, Id.class)).isEqualTo(new Id(7));
        assertThat(mapper.changes(event, Any.class).count().value()).isEqualTo(1);
        assertThat(mapper.body(message("{'id':3}"), Id.class)).isEqualTo(new Id(3));
    }

    @Test
    void shouldTellNullFromAbsent() throws IOException {
        Any row = mapper.row(event("update", "{'count':null}"), Any.class);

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
            {'sizes':{'42':[1,42.5]}}             | 'sizes.*[1]' does not fit int
            {'sizes':{'42':[null]}}               | 'sizes.*[0]' is NULL
            {'status':0}                          | one of [NEW, ON_HOLD]
            {'status':'0'}                        | one of [NEW, ON_HOLD]
            {'status':''}                         | 'status' does not fit Status
            {'items':''}                          | 'items' is no array
            """)
    void shouldRefuseWhatDoesNotFitWithoutShowingIt(String row, String reason) {
        assertThatThrownBy(() -> mapper.row(event("insert", row), Any.class))
                .isInstanceOf(RowMappingException.class)
                .hasMessageContainingAll("the insert of public.orders at offset 07", reason)
                .hasMessageNotContaining("42")
                .hasNoCause();
    }

    @Test
    void shouldSayWhyAColumnIsAbsent() {
        assertThatThrownBy(() -> mapper.row(event("update", "{'id':1}"), Note.class))
                .hasMessageContaining("left unchanged");
        assertThatThrownBy(() -> mapper.row(event("delete", "{'id':1}"), Note.class))
                .hasMessageContaining("replica identity");
        assertThatThrownBy(() -> mapper.row(event("insert", "{'notes':1}"), Note.class))
                .hasMessageContaining("are [notes]");
        assertThatThrownBy(() -> mapper.changes(event("update", "{}"), Id.class))
                .hasMessageContaining("only changed columns");
        assertThatThrownBy(() -> mapper.row(event("truncate", "null"), Any.class))
                .hasMessageContaining("no such columns");
        assertThatThrownBy(() -> mapper.row(message("{'id':3}"), Id.class)).hasMessageContaining("body(Class)");
    }

    @Test
    void shouldFollowTheAnnotationsOfJackson() throws IOException {
        enum Stage {
            @JsonProperty("open")
            NEW,
            @JsonProperty("new")
            DRAFT
        }
        @JsonIgnoreProperties("label")
        record Ticket(
                @JsonProperty(access = JsonProperty.Access.READ_ONLY)
                long id,

                @JsonIgnore int cachedTotal,
                @JsonIgnore String secret,
                String label,
                @JsonAlias("state") Stage stage) {}

        assertThat(mapper.row(event("insert", "{'id':7,'secret':'s','state':'new'}"), Ticket.class))
                .isEqualTo(new Ticket(7, 0, null, null, Stage.DRAFT));
    }

    @Test
    void shouldTellSimilarNamesApart() throws IOException {
        record Similar(
                @JsonProperty("a_b") int aB,
                @JsonProperty("aB") int aB2,
                @JsonProperty("y") int x,
                @JsonProperty("x") int y,
                boolean active,
                boolean isActive,
                int getSize,
                int xRay) {
            Similar() {
                this(0, 0, 0, 0, false, false, 0, 0);
            }
        }
        String row = "{'a_b':1,'aB':2,'y':3,'x':4,'active':false,'is_active':true,'get_size':5,'x_ray':6}";

        assertThat(mapper.row(event("insert", row), Similar.class))
                .isEqualTo(new Similar(1, 2, 3, 4, false, true, 5, 6))
                .isNotEqualTo(new Similar());
    }

    record Keyed<T>(T id, Column<List<T>> others) {}

    @Test
    void shouldMapAGenericRecord() throws IOException {
        Event event = event("insert", "{'id':'9007199254740993','others':[1]}");

        assertThat(mapper.row(event, Keyed.class, Long.class))
                .isEqualTo(new Keyed<>(9007199254740993L, new Column<>(true, List.of(1L))));
    }

    static class Address {
        public String zipCode = "";
    }

    static class Customer {
        private long id;
        public Instant createdAt = Instant.EPOCH;
        public Column<String> note = new Column<>(true, "unset");

        @JsonUnwrapped(prefix = "home_")
        public Address home = new Address();

        public long getId() {
            return id;
        }

        public List<String> getNames() {
            return List.of();
        }
    }

    @Test
    void shouldMapAPlainClassAndGuardItsFields() throws IOException {
        Event event = event("insert", "{'id':7,'created_at':'2026-11-21T10:00:00+00:00','home_zip_code':'01'}");

        for (Customer customer : List.of(mapper.row(event, Customer.class), event.row(Customer.class))) {
            assertThat(List.of(customer.getId(), customer.createdAt, customer.note.isPresent(), customer.home.zipCode))
                    .containsExactly(7L, Instant.parse("2026-11-21T10:00:00Z"), false, "01");
        }
        assertThatThrownBy(() -> mapper.row(event("delete", "{'id':7}"), Customer.class))
                .hasMessageContainingAll("Customer needs", "'created_at'", "replica identity");
        assertThatThrownBy(() -> mapper.row(event("insert", "{'id':7,'created_at':null}"), Customer.class))
                .hasMessageContainingAll("Address needs", "'home_zip_code'");
        assertThatThrownBy(() -> mapper.row(event("insert", "{'id':7,'created_at':1}"), Customer.class))
                .hasMessageContaining("'created_at' does not fit Instant");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
    sealed interface Payment {}

    record Card(String lastDigits) implements Payment {}

    record Cash() implements Payment {}

    @Test
    void shouldGuardSubtypesAndRecursiveTypes() throws IOException {
        record Paid(Payment payment, Column<Paid> before) {}
        Event event =
                event("insert", "{'payment':{'last_digits':'1','kind':'Card'},'before':{'payment':{'kind':'Cash'}}}");

        assertThat(mapper.row(event, Paid.class))
                .isEqualTo(new Paid(
                        new Card("1"), new Column<>(true, new Paid(new Cash(), new Column<>(false, null)))));
        assertThatThrownBy(() -> mapper.row(event("insert", "{'payment':{'kind':'Card'}}"), Paid.class))
                .hasMessageContaining("'payment.last_digits'");
    }

    @Test
    void shouldGiveTheTreesOfBothJacksons() throws IOException {
        record Trees(JsonNode second, tools.jackson.databind.JsonNode third) {}
        Event event = event("insert", "{'second':{'a':[0.10,null,'19.90']},'third':{'a':[0.10,null,true]}}");

        Trees trees = mapper.row(event, Trees.class);

        assertThat(trees.second()).hasToString("{\"a\":[0.10,null,\"19.90\"]}");
        assertThat(trees.second().at("/a/2").decimalValue()).isEqualTo("19.90");
        assertThat(trees.third()).hasToString("{\"a\":[0.10,null,true]}");
    }

    @Test
    void shouldThrowWhatAConstructorThrows() {
        record Positive(long id) {
            @SuppressWarnings("UnusedMethod") // Jackson calls it
            Positive {
                throw new ArithmeticException("refused");
            }
        }
        record Outer(List<Positive> all) {}

        assertThatThrownBy(() -> mapper.row(event("insert", "{'all':[{'id':0}]}"), Outer.class))
                .isInstanceOf(ArithmeticException.class);
    }

    static class Hidden {
        long id;
    }

    record Nested(Column<List<Runnable>> tasks) {}

    record Twice(
            @JsonProperty("id") long first,
            @JsonProperty("id") long second) {}

    class Inner {
        public EventMapper outer = mapper;
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                String.class,
                List.class,
                Status.class,
                Runnable.class,
                Hidden.class,
                Nested.class,
                Twice.class,
                Inner.class
            })
    void shouldRefuseATypeThatCannotWorkBeforeAnyRow(Class<?> type) {
        assertThatThrownBy(() -> mapper.rows(type))
                .isInstanceOf(RowMappingException.class)
                .hasMessageStartingWith("no row can become a " + type.getName());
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
