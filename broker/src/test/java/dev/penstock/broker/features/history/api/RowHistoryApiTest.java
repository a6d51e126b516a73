package dev.penstock.broker.features.history.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.history.Differences;
import dev.penstock.broker.features.history.RowHistory;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.command.Command;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a row, over the wire. */
class RowHistoryApiTest extends OnTestNode {

    private RowChanges changes;
    private RowChanges.Table orders;

    @BeforeEach
    void haveTable() {
        changes = new RowChanges(node.stored);
        orders = changes.table("orders", Relation.Identity.DEFAULT);
    }

    private JsonNode get(String target) throws IOException {
        RawClient.RawResponse response = client.call("GET", "/v1/streams/main" + target, TestNode.READER, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return Json.trustedObject(response.body());
    }

    private JsonNode history(String table, String key, String more) throws IOException {
        return get("/rows?table=" + table + "&key=" + URLEncoder.encode(key, StandardCharsets.UTF_8) + more);
    }

    /** Returns the offsets of all pages, and checks that small pages have the same as one large page. */
    private List<Integer> offsets(String table, String key) throws IOException {
        JsonNode page = history(table, key, "&limit=1");
        List<Integer> paged = new ArrayList<>(offsets(page));
        while (page.get("next").isTextual()) {
            page = history(table, key, "&limit=1&cursor=" + page.get("next").asText());
            paged.addAll(offsets(page));
        }
        assertThat(paged).isEqualTo(offsets(history(table, key, "")));
        return paged;
    }

    private static List<Integer> offsets(JsonNode page) {
        return page.get("versions")
                .valueStream()
                .map(version -> version.at("/event/offset").asInt())
                .toList();
    }

    @Test
    void shouldListTheEventsOfOneRowWithWhatEachUpdateChanged() throws IOException {
        orders.insert(42, "new", "long").insert(43, "new", "");
        changes.table("customers", Relation.Identity.DEFAULT).insert(42, "new", "");
        changes.commit();
        orders.update(42, "paid", RowChanges.UNCHANGED).update(42, "paid", "longer");
        changes.commit();
        orders.delete(row(42, null, null)).truncate();
        changes.commit();

        JsonNode page = history("orders", "42", "");

        assertThat(offsets("public.orders", "42")).containsExactly(6, 5, 4, 3, 0);
        assertThat(page.get("key_columns")).hasToString("[\"id\"]");
        assertThat(page.at("/versions/2/differences"))
                .hasToString("[{\"column\":\"note\",\"old\":\"long\",\"new\":\"longer\"}]");
        assertThat(page.at("/versions/3/differences"))
                .hasToString("[{\"column\":\"status\",\"old\":\"new\",\"new\":\"paid\"}]");
        assertThat(page.at("/versions/3/compared_with").asText()).isEqualTo("previous_version");
        assertThat(page.at("/scan/complete").asBoolean()).isTrue();
    }

    @Test
    void shouldTakeOldValuesFromTheEventIfItHasThem() throws IOException {
        changes.table("full", Relation.Identity.FULL).update(row(1, "new", "a"), row(1, "paid", "a"));
        orders.update(1, "paid", "a");
        changes.commit();

        assertThat(history("full", "1", "").at("/versions/0").toString())
                .endsWith(
                        "\"differences\":[{\"column\":\"status\",\"old\":\"new\",\"new\":\"paid\"}],\"compared_with\":\"event\"}");
        assertThat(history("orders", "1", "").at("/versions/0/compared_with").asText())
                .isEqualTo("nothing");
    }

    @Test
    void shouldFollowARowThroughChangesOfItsKey() throws IOException {
        orders.insert(1, "new", "").update(row(1, null, null), row(2, "new", ""));
        changes.commit();
        orders.insert(1, "another row", "")
                .update(row(2, null, null), row(3, "new", ""))
                .update(3, "paid", "");
        changes.commit();

        assertThat(offsets("orders", "3")).containsExactly(4, 3, 1, 0);
        assertThat(offsets("orders", "2")).containsExactly(4, 3, 1, 0);
        assertThat(offsets("orders", "1")).as("both rows that had this key").containsExactly(2, 1, 0);
        assertThat(history("orders", "3", "").at("/versions/1/previous_key")).hasToString("{\"id\":2}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "20 | 9007199254740993 | 9007199254740992 | 9007199254740993",
                "25 | 42 | 042 | 42",
                "20 | 42 | 420 | `  42 `",
                "20 | 42 | 420 | DETAIL:  Key (k)=(42) already exists.",
                "25 | ` a` | a | ` a`",
                "25 | a | ` a` | a",
                "1042 | `ab  ` | `abc ` | ` ab   `",
                "1082 | 2026-11-21 | 2026-11-22 | ` 2026-11-21`",
                "2950 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a12 | ` a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 `",
                "25 | Zoë \"a=b, c\\ 😀 | Zoë | Zoë \"a=b, c\\ 😀",
                "25 | alice | Alice | alice",
                "1042 | `ab  ` | `abc ` | ab",
                "1700 | 1.50 | 15.00 | 1.5",
                "1186 | 1 day | 2 days | 24:00:00",
                "3802 | [1.50] | [15.0] | [1.5]",
                "1231 | {1.50} | {15.0} | [\"1.5\"]",
                "3906 | [1.0,2.0) | [1.0,20) | [1,2)",
                "16 | t | f | true",
                "2950 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a12 | A0EEBC999C0B4EF8BB6D6BB9BD380A11",
                "1082 | 2026-11-21 | 2026-11-22 | 2026-11-21",
                "1184 | 2026-11-21 10:00:00.5+00 | 2026-11-21 11:00:00.5+00 | 2026-11-21 11:00:00.500+01"
            })
    void shouldFindAKeyAsAPersonTypesIt(int type, String stored, String other, String typed) throws IOException {
        changes.table("t", Relation.Identity.DEFAULT, List.of("k"), new Relation.Column("k", true, type))
                .insert(stored)
                .insert(other);
        changes.commit();

        assertThat(offsets("t", typed)).containsExactly(0);
        assertThat(offsets("t", get("/events/0").at("/metadata/key").toString()))
                .containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "      7 | a,b ",
                " (7,\"a,b\") ",
                "Key (tenant, code)=(7, a,b)",
                "7,\"a,b\"",
                "(7, \"a,b\")",
                "code=\"a,b\",tenant=7",
                "{\"tenant\":7,\"code\":\"a,b\"}"
            })
    void shouldFindAKeyOfSeveralColumns(String typed) throws IOException {
        changes.table(
                        "items",
                        Relation.Identity.DEFAULT,
                        List.of("tenant", "code"),
                        new Relation.Column("code", true, RowChanges.TEXT),
                        new Relation.Column("tenant", true, RowChanges.INT8))
                .insert("a,b", 8)
                .insert("a,b", 7)
                .insert("a", 7);
        changes.commit();

        assertThat(offsets("items", typed)).containsExactly(1);
    }

    @Test
    void shouldSuggestAKeyThatDiffersOnlyInCase() throws IOException {
        changes.table(
                        "users",
                        Relation.Identity.DEFAULT,
                        List.of("name"),
                        new Relation.Column("name", true, RowChanges.TEXT))
                .insert("alice");
        changes.commit();

        JsonNode page = history("users", "Alice", "");

        assertThat(offsets(page)).isEmpty();
        assertThat(page.get("similar_keys")).hasToString("[{\"name\":\"alice\"}]");
    }

    @Test
    void shouldSuggestATextWithoutTheSpacesAroundIt() throws IOException {
        changes.table(
                        "users",
                        Relation.Identity.DEFAULT,
                        List.of("name"),
                        new Relation.Column("name", true, RowChanges.TEXT))
                .insert("alice");
        changes.commit();

        JsonNode page = history("users", " alice ", "");

        assertThat(offsets(page)).isEmpty();
        assertThat(page.get("similar_keys")).hasToString("[{\"name\":\"alice\"}]");
    }

    @Test
    void shouldCompleteTypedTablesForAFilter() throws IOException {
        String typed = URLEncoder.encode(" orders , \"a,b\", sales.*, log_*,", StandardCharsets.UTF_8);

        assertThat(get("/table-names?text=" + typed).get("tables").valueStream().map(JsonNode::asText))
                .containsExactly("public.orders", "\"public\".\"a,b\"", "sales.*", "public.log_*");
    }

    @Test
    void shouldFindARowWhoseReplicaIdentityIsAnotherIndex() throws IOException {
        changes.table("indexed", Relation.Identity.INDEX)
                .insert(1, "new", "a")
                .insert(2, "new", "b")
                .update(1, "paid", "a")
                .delete(row(null, null, "a"))
                .delete(row(null, null, "b"));
        changes.commit();

        assertThat(offsets("indexed", "1")).containsExactly(3, 2, 0);
    }

    @Test
    void shouldReviseAnUpdateWhenALaterRequestFindsItsPreviousVersion() {
        orders.insert(42, "new", "");
        changes.commit();
        for (int id = 100; id < 700; id++) {
            orders.insert(id, "new", "");
            changes.commit();
        }
        orders.update(42, "paid", "");
        changes.commit();
        List<RowHistory> pages = new ArrayList<>();

        Optional<String> cursor = Optional.empty();
        do {
            try (StreamScan scan = StreamScan.open(node.stored, "main", () -> true)) {
                pages.add(RowHistory.read(scan, new RowHistory.Query("orders", "42", cursor, 100)));
            }
            cursor = pages.get(pages.size() - 1).next();
        } while (cursor.isPresent());

        assertThat(pages).extracting(page -> page.versions().size()).containsExactly(1, 0, 1);
        assertThat(pages.get(0).versions().get(0).differences().orElseThrow().basis())
                .isEqualTo(Differences.Basis.NOTHING);
        assertThat(pages.get(2).revised()).singleElement().satisfies(update -> {
            assertThat(update.offset()).isEqualTo(601);
            assertThat(update.columns()).extracting(Differences.Column::name).containsExactly("status");
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "table=orders | 400 | 'key' is missing",
                "table=ordrs&key=1 | 404 | did you mean public.orders?",
                "table=log&key=1 | 400 | 2 schemas have a table 'log'",
                "table=a.log&key=1 | 400 | has no primary key",
                "table=b.log&key=1 | 400 | as in x=…,y=…",
                "table=orders&key=1&cursor=abc | 400 | the member 'next' of an earlier response"
            })
    void shouldSayWhatIsWrong(String query, int status, String detail) throws IOException {
        node.stored
                .submit(List.of(new Command.SourceTables(1, List.of("a.log", "b.log", "public.orders"))))
                .join();
        changes.table("a.log", Relation.Identity.DEFAULT, List.of(), new Relation.Column("x", false, RowChanges.TEXT))
                .insert("1");
        changes.table(
                        "b.log",
                        Relation.Identity.DEFAULT,
                        List.of("x", "y"),
                        new Relation.Column("x", true, RowChanges.TEXT),
                        new Relation.Column("y", true, RowChanges.TEXT))
                .insert("1", "2");
        changes.commit();

        RawClient.RawResponse response = client.call("GET", "/v1/streams/main/rows?" + query, TestNode.READER, "");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(detail);
    }
}
