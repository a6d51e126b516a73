package dev.penstock.broker.features.sources.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Table;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterWarningsTest {

    private static final List<String> ID = List.of("id");

    private static final Published PUBLISHED = new Published(
            true,
            Map.of(
                    "public.orders", List.of("id", "status"),
                    "public.users", List.of("id", "name"),
                    "tenant_1.bills", List.of("id", "total"),
                    "tenant_2.bills", List.of("id", "total")),
            Map.of("public.orders", ID, "tenant_2.bills", ID),
            Map.of(),
            new PublicationFacts(
                    "pub",
                    false,
                    List.of("truncate"),
                    Map.of(
                            "public.users",
                            new Table(ID, List.of("email"), List.of("initial"), true, "", false, List.of(), Map.of())),
                    Map.of(
                            "public.notes", new Unpublished(Kind.TABLE, ""),
                            "public.links", new Unpublished(Kind.TABLE, ""),
                            "public.recent", new Unpublished(Kind.NO_TABLE, ""),
                            "public.orders_1", new Unpublished(Kind.BY_ROOT, "public.orders"))),
            List.of(),
            false);

    private static List<String> warnings(String tables, String actions, String where) {
        return warnings(new EventFilter(words(tables), words(actions), where), Map.of(), PUBLISHED);
    }

    private static List<String> warnings(EventFilter filter, Map<String, List<String>> keys, Published published) {
        GroupConfig config = new GroupConfig.Builder()
                .filter(filter)
                .keyColumns(new TreeMap<>(keys))
                .build();
        return Warning.texts(
                FilterWarnings.of(config, GroupFilter.compile(filter), Transform.NONE, Map.of(), published));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            public.ordres   | `` | ``                          | did you mean public.orders?
            pubilc.orders   | `` | ``                          | did you mean public.orders?
            public.Orders   | `` | record.status == 'paid'     | did you mean public.orders?
            pubilc.*        | `` | ``                          | did you mean public.*?
            tenant_*.bils   | `` | ``                          | did you mean tenant_*.bills?
            shop_*.bills    | `` | ``                          | shop_*.bills matches no published table
            public."ord*"   | `` | ``                          | "ord*" is not published
            *.notes         | `` | ``                          | add-table SOURCE public.notes
            public.notes    | `` | ``                          | add-table SOURCE public.notes
            public.links    | `` | ``                          | add-table SOURCE public.links
            public.recent   | `` | ``                          | is a view
            public.orders_1 | `` | ``                          | did you mean public.orders?
            ``              | `` | metadata.table == 'ordres'  | did you mean 'orders'?
            ``              | `` | metadata.table == 'public.orders' | did you mean 'orders'?
            ``              | `` | metadata.schema in ['pubic'] | did you mean 'public'?
            ``              | `` | record.stauts == 'paid'     | did you mean status?
            public.orders   | `` | has(record.stauts)          | did you mean status?
            public.orders   | `` | has(changes.stauts)         | did you mean status?
            public.users    | `` | metadata.key.di == 1        | did you mean id?
            public.users    | `` | record.email != ''          | ADD TABLE ONLY "public"."users" ("id", "name", "email")
            public.users    | `` | record.initial == 'a'       | generated column
            public.orders public.users | `` | record.name == 'a' | no column name in public.orders
            public.orders   | `` | has(changes.status)         | replica-identity --table public.orders
            ``              | `` | changes.status == 'new'     | replica-identity --table public.orders
            tenant_*.bills  | `` | has(changes.total)          | replica-identity --table tenant_2.bills
            public.orders   | `` | record.status == 'paid'     | decide the deletes of public.orders
            ``              | `` | record.status == 'paid'     | decide the deletes of public.orders
            *.bills         | `` | record.total > 1            | decide the deletes of tenant_2.bills,
            public.orders   | `` | record.status == 'paid' or record.id == 1 | the deletes of public.orders lack
            public.orders   | `` | coalesce(record.status, '') == 'paid' | so it cannot decide them
            public.orders   | `` | record.status == null | so it cannot decide them
            public.orders   | update | record.status.code == 1 | reads record.status, which an update of public.orders lacks
            public.orders   | update | 'a' in record.status    | if the value is large
            public.orders   | update | lower(record.status) like '%a%' | if the value is large
            public.orders   | insert delete | record.status == 'paid' | decide the deletes of public.orders
            public.orders   | `` | action == 'delete' and record.status == 'paid' | replica identity (id)
            public.orders   | delete | record.stauts == 'paid' | did you mean status?
            public.users    | insert update | has(changes.name) | only an update has changes
            public.users    | truncate | ``                    | ALTER PUBLICATION "pub" SET (publish =
            public.users    | `` | "name" != 'a'               | write record["name"]
            public.users    | `` | "name" LIKE 'a%'            | write record["name"]
            public.users    | `` | "name" not in ['a']         | write record["name"]
            public.users    | `` | record.id = 1 OR "createdAt" > '2026-01-01' | write record["createdAt"]
            public.users    | insert | action == 'update'      | can never match
            """)
    void shouldWarnOnce(String tables, String actions, String where, String expected) {
        assertThat(warnings(tables, actions, where)).singleElement().asString().contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            has(record.initial) or record.id > 1 | {}                                                   | true
            ``                                   | {"include":{"public.users":["id","initial"]}}        | true
            ``                                   | {"rename":{"public.users":{"initial":"letter"}}}     | true
            ``                                   | {"body":"[record.id, record.initial]"}               | true
            ``                                   | {"exclude":{"public.users":["initial"]}}             | false
            record.id > 1                        | {}                                                   | false
            """)
    void shouldRefuseOnlyAReaderThatNamesAGeneratedColumnWhichIsNotSent(String where, String json, boolean isRefused) {
        EventFilter filter = new EventFilter(List.of("public.users"), List.of("insert"), where);
        GroupConfig config = new GroupConfig.Builder().filter(filter).build();

        List<Warning> warnings =
                FilterWarnings.of(config, GroupFilter.compile(filter), Transforms.of(json), Map.of(), PUBLISHED);

        assertThat(warnings.stream().flatMap(warning -> warning.hazard().stream()))
                .hasSize(isRefused ? 1 : 0)
                .allSatisfy(hazard -> assertThat(hazard.toString()).contains("generated column of public.users"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``             | ``      | ``
            public.*       | delete  | ``
            ``             | insert  | record.status == 'paid'
            public.orders  | insert  | record.status == 'paid'
            public.orders  | delete  | record.id > 5 and metadata.key.id < 9
            public.orders  | ``      | action == 'delete' or record.status == 'paid'
            public.orders  | ``      | has(changes.id)
            public.orders  | ``      | not has(record.deleted_at) or record.deleted_at == null
            public.users   | ``      | "a" == record.name or record.name != "b" or "c" in record.name
            public.users   | delete  | record.name == 'a'
            public.users   | ``      | has(changes.name)
            public.users   | insert update | action == 'insert' or has(changes.name)
            *.bills        | insert  | record.total > 1
            ``             | ``      | metadata.table != 'gone'
            ``             | ``      | metadata.schema == 'tenant_1' and has(changes.total)
            ``             | message | record.prefix == 'outbox'
            ``             | ``      | record.prefix == 'outbox'
            public.orders public.users | insert | record.status == 'paid' or record.name == 'a'
            """)
    void shouldNotWarnOfAGoodFilter(String tables, String actions, String where) {
        assertThat(warnings(tables, actions, where)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            public.ordres   | ``                 | ``                      | unknown_names
            public.Orders   | ``                 | ``                      | unknown_names
            public.order    | ``                 | ``                      | unknown_names
            pubilc.orders   | ``                 | ``                      | unknown_names
            public.bills    | ``                 | ``                      | unknown_names
            public.offers   | ``                 | ``                      | ``
            public.borders  | ``                 | ``                      | ``
            archive.orders  | ``                 | ``                      | ``
            public.notes    | ``                 | ``                      | unknown_names
            public.payments | ``                 | ``                      | ``
            tenant_3.bills  | ``                 | ``                      | ``
            shop_*.bills    | ``                 | ``                      | ``
            public.users    | ``                 | record.future == 1      | unknown_names
            public.orders   | ``                 | record.status == 'paid' | missing_old_values
            public.orders   | insert update read | record.status == 'paid' | ``
            public.users    | insert update read | has(changes.name)       | ``
            public.users    | insert             | action == 'update'      | missed_events
            public.users    | ``                 | false                   | ``
            """)
    void shouldRefuseAllButATableThatMayComeLater(String tables, String actions, String where, String risks) {
        EventFilter filter = new EventFilter(words(tables), words(actions), where);
        GroupConfig config = new GroupConfig.Builder().filter(filter).build();

        List<Warning> found =
                FilterWarnings.of(config, GroupFilter.compile(filter), Transform.NONE, Map.of(), PUBLISHED);

        assertThat(Warning.hazards(found)).map(hazard -> hazard.risk().word()).isEqualTo(words(risks));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            public.orders | ``            | record.status == 'paid'                         | YES             | --action insert,update
            public.orders | insert delete read | record.status == 'paid'                    | YES             | --action insert,read
            public.orders | ``            | action == 'insert' or has(changes.status)       | YES             | ``
            public.users  | insert update | has(changes.name)                               | YES             | --action update
            public.orders | ``            | record.status == 'paid' and has(changes.status) | NO              | ``
            public.orders | delete        | record.status == 'paid'                         | NO              | ``
            public.users  | truncate      | ``                                              | NO              | ``
            public.users  | insert        | action == 'update'                              | NO              | ``
            public.users  | ``            | "name" != 'a'                                   | NO              | ``
            public.users  | ``            | record.nmae == 'a' or record.id == 1            | UNTIL_MIGRATION | --where "record.name == 'a' or record.id == 1"
            public.users public.ordres | `` | ``                                            | UNTIL_MIGRATION | --table public.users --table public.orders
            """)
    void shouldSayWhatCanBeAcceptedAndWhichOptionsHelp(
            String tables, String actions, String where, Hazard.Acceptable acceptable, String options) {
        EventFilter filter = new EventFilter(words(tables), words(actions), where);
        GroupConfig config = new GroupConfig.Builder().filter(filter).build();

        List<Hazard> found = Warning.hazards(
                FilterWarnings.of(config, GroupFilter.compile(filter), Transform.NONE, Map.of(), PUBLISHED));

        assertThat(found).singleElement().satisfies(hazard -> {
            assertThat(hazard.acceptable()).isEqualTo(acceptable);
            assertThat(hazard.fix().options()).isEqualTo(options);
        });
        assertThat(Acceptance.ofCreation(List.of()).refusal(found).getMessage().contains("--accept"))
                .isEqualTo(acceptable == Hazard.Acceptable.YES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            public.users | record.email != ''                       | Take email out of the filter.
            public.users | has(changes.name)                        | Name the action update: `--action update`
            public.users | record.nmae == 'a' or record.nam == 'b'  | `--where "record.name == 'a' or record.name == 'b'"`
            """)
    void shouldBeginWithTheSafeAndWholeFix(String tables, String where, String first) {
        EventFilter filter = new EventFilter(words(tables), List.of("insert"), where);
        GroupConfig config = new GroupConfig.Builder().filter(filter).build();

        String refusal = Acceptance.ofCreation(List.of())
                .refusal(Warning.hazards(
                        FilterWarnings.of(config, GroupFilter.compile(filter), Transform.NONE, Map.of(), PUBLISHED)))
                .getMessage();

        assertThat(refusal.lines().takeWhile(line -> !line.startsWith("Reason")))
                .singleElement()
                .asString()
                .endsWith(first);
        assertThat(refusal.contains("migration")).isEqualTo(where.contains("nmae"));
    }

    /** Their digests are stored. */
    @Test
    void shouldKeepTheIdsOfCauses() {
        EventFilter filter = new EventFilter(
                words("public.orders tenant_*.bills"),
                List.of(),
                "record.status == 'a' or record.total > 1 or has(changes.status)");
        GroupConfig config = new GroupConfig.Builder().filter(filter).build();

        assertThat(Warning.hazards(
                        FilterWarnings.of(config, GroupFilter.compile(filter), Transform.NONE, Map.of(), PUBLISHED)))
                .flatMap(Hazard::ids)
                .containsExactlyInAnyOrder(
                        new Hazard.Id("old value", "public.orders", "status"),
                        new Hazard.Id("dropped deletes", "public.orders", ""),
                        new Hazard.Id("dropped deletes", "tenant_*.bills", ""));
    }

    @Test
    void shouldCheckKeyColumns() {
        assertThat(warnings(EventFilter.ALL, Map.of(".*.bills", List.of("totl", "id")), PUBLISHED))
                .singleElement()
                .asString()
                .contains("key_columns", "did you mean total?");
        assertThat(warnings(EventFilter.ALL, Map.of("public.ordres", ID), PUBLISHED))
                .singleElement()
                .asString()
                .contains("key_columns", "did you mean public.orders?");
        assertThat(warnings(EventFilter.ALL, Map.of("public.orders", ID, ".*.bills", ID), PUBLISHED))
                .singleElement()
                .asString()
                .contains("orders each table by itself");
    }

    @Test
    void shouldLimitTheWarningsAndHaveNoneWhileThePublicationIsUnknown() {
        EventFilter many = new EventFilter(
                IntStream.range(0, 1_000).mapToObj(i -> "public.t" + i).toList(), List.of(), "");

        assertThat(warnings(many, Map.of(), PUBLISHED)).hasSize(FilterWarnings.MAX_WARNINGS);
        assertThat(warnings(many, Map.of(), Published.UNKNOWN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            record.status                                   | public.orders
            changes.total                                   | tenant_2.bills
            changes                                         | public.orders tenant_2.bills
            record                                          | ``
            [record.id, record.name, changes.id]            | ``
            action == 'delete' ? record.id : record.status  | ``
            has(record.status.code) ? 1 : 0                 | public.orders
            has(record.status) ? record.status : 'unknown'  | ``
            """)
    void shouldNameTheTablesWhoseOldValuesABodyNeeds(String body, String tables) {
        assertThat(Warning.tables(ofGroup(new GroupConfig.Builder(), MessageShape.ofBody(body))))
                .isEqualTo(words(tables));
    }

    @Test
    void shouldWarnOfKeyColumnsButNotOfTheModeRows() {
        GroupConfig.Builder byStatus =
                new GroupConfig.Builder().keyColumns(new TreeMap<>(Map.of("public.orders", List.of("status"))));

        assertThat(Warning.tables(ofGroup(byStatus, Format.NATIVE))).containsExactly("public.orders");
        assertThat(Warning.texts(ofGroup(new GroupConfig.Builder().mode(GroupConfig.Mode.ROWS), Format.ROW)))
                .isEmpty();
    }

    private static List<Warning> ofGroup(GroupConfig.Builder group, MessageShape shape) {
        return FilterWarnings.of(
                group.build(),
                GroupFilter.compile(group.build()),
                new Transform(ColumnRules.NONE, shape, false),
                Map.of(),
                PUBLISHED);
    }
}
