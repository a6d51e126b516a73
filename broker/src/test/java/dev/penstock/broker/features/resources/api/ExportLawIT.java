package dev.penstock.broker.features.resources.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After a random history of commands and migrations, an export builds resources that deliver the same. It is applied when the source, its
 * stream with all versions of tables, its slot and its publication are gone.
 */
@Tag("slow")
@OnSharedCluster
@ExtendWith(Seed.InFailures.class)
class ExportLawIT {

    private static final int STEPS = 12;
    private static final List<String> TABLES = List.of("a", "b");
    private static final List<String> COLUMNS = List.of("status", "note", "secret", "card");

    /** The letters stand for the names that the tables and their columns have when these consumers are created. */
    private static final String CONSUMERS = """
            groups:
              - {name: excludes#, stream: shop, accept: [missing_old_values], ordering: key, key_columns: {public.<a>: [<a.note>]},
                 filter: {tables: [public.<a>], where: "record.<a.status> == 'status2'"},
                 transform: {exclude: {public.<a>: [<a.secret>]}, rename: {public.<a>: {<a.note>: remark}}}}
              - {name: includes#, stream: shop, accept: [missing_old_values],
                 filter: {tables: [public.<b>], where: "record['<b.status>'] != 'status1'"},
                 transform: {include: {public.<b>: [id, <b.note>, <b.secret>]}, mask: {public.<b>: [<b.secret>]}}}
              - {name: both#, stream: shop, accept: [missing_old_values],
                 filter: {where: "record.<a.status> == 'status2' or record.<b.status> == 'status2'"},
                 transform: {mask: {'*.*': [<a.secret>, <b.secret>]}, rename: {'*.*': {<a.note>: remark}}}}
              - {name: documents#, stream: shop, filter: {tables: [documents.joined#]}}
            webhooks:
              - {name: hook#, stream: shop, url: '%s', filter: {tables: [public.<a>], where: record.id == 2},
                 path: "'/hook#/' + record.<a.note>", event_headers: {x-status: record.<a.status>},
                 transform: {body: "{'text': record.<a.note>}"}}
            documents:
              - {name: joined#, stream: shop, root: public.<a>, columns: [<a.note>],
                 with: ["<b> on id = id (<b.note>) where <b.status> = 'status2'"]}
            """;

    private final TestCluster cluster;
    private final YAMLMapper yaml = new YAMLMapper();
    private final List<String> history = new ArrayList<>();

    /** The present name of each table and column, by keys such as {@code a} and {@code a.note}. */
    private final Map<String, String> names = new TreeMap<>();

    ExportLawIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    static LongStream seeds() {
        return Seed.draw(2).map(seed -> new SplittableRandom(seed).nextLong());
    }

    @BeforeEach
    void addSource() throws Exception {
        cluster.postgres().execute("grant create on database postgres to " + TestCluster.ROLE);
        for (String table : TABLES) {
            names.put(table, table);
            COLUMNS.forEach(column -> names.put(table + "." + column, column));
            sql("create table " + table + " (id int primary key, status text, note text, secret text, card text)");
            sql("alter table " + table + " owner to " + TestCluster.ROLE);
        }
        apply(yaml.readTree("""
                sources: [{name: shop, url: '%s', password: %s, publication: shop, tables: [public.a, public.b]}]
                streams: [{name: shop, retention: {}}]
                """.formatted(cluster.sourceUrl(), TestCluster.PASSWORD)));
    }

    @AfterEach
    void dropAll() throws Exception {
        sql("drop table <a>, <b>");
        dropSource();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverTheSameAfterAnyHistory(long seed) throws Exception {
        Random random = new Random(seed);
        try (TestEndpoint endpoint = new TestEndpoint()) {
            JsonNode first = addConsumers(1, endpoint);
            int second = random.nextInt(STEPS);
            for (int step = 0; step < STEPS; step++) {
                change(random, step);
                if (step == second) {
                    addConsumers(2, endpoint);
                }
            }
            Map<String, Object> before = deliveries(endpoint);
            ObjectNode exported = export();
            assertThat(apply(exported)).as("the export after %s", history).isEmpty();
            assertThat(apply(first)).as("the first file after %s", history).isEmpty();

            dropSource();
            sql("truncate <a>, <b>");
            apply(exported);

            assertThat(deliveries(endpoint))
                    .as("%s after %s", exported, history)
                    .isEqualTo(before);
            assertThat(before.toString()).doesNotContain("secret2");
            assertThat(exported.findValues("key_columns"))
                    .containsOnly(yaml.readTree(named("{public.<a>: [<a.note>]}")));
        }
    }

    @Test
    void shouldNameALaterColumnUntilItIsExcludedToo() throws Exception {
        sql("alter publication shop drop table a; alter publication shop add table a (id, status, note, secret)");
        sql("alter table a add opted_out bool");

        await().atMost(TestCluster.TIMEOUT).until(() -> alerts().contains("public.a.opted_out"));
        assertThat(alerts()).contains("columns_unpublished").doesNotContain("public.a.card");

        exclude("a", "opted_out");
        await().atMost(TestCluster.TIMEOUT).until(() -> !alerts().contains("columns_unpublished"));
    }

    @Test
    void shouldStoreNothingUnlessTheColumnsOfAPausedSourceStayOut() throws Exception {
        exclude("a", "card");
        post("/v1/sources/shop/pause", "{}");
        sql("alter table a rename card to iban");
        String exported = export().toString();
        String excluded = "{\"public.a\":[\"iban\"]}";
        assertThat(exported).contains(excluded);
        dropSource();

        Map.of(
                        "{\"public.a\":[\"card\"]}", "has no column card",
                        "{\"public.a\":[\"id\"]}", "belongs to the key",
                        "{\"public.z\":[\"iban\"]}", "no such table",
                        "[\"iban\"]", "columns by table",
                        "\"unknown\"", "did not respond")
                .forEach((value, cause) -> assertThatThrownBy(
                                () -> apply(yaml.readTree(exported.replace(excluded, value))))
                        .hasMessageContaining(cause));
        cluster.client().resources().plan((ObjectNode) yaml.readTree(exported), false);
        String published = "select attnames from pg_publication_tables where pubname = 'shop' order by tablename";
        assertThat(cluster.postgres().query(published)).isEmpty();

        apply(yaml.readTree(exported));
        assertThat(apply(yaml.readTree(exported.replace(excluded, "{}")))).isEmpty();
        sql("insert into a (id, iban) values (77, 'DE02')");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client().json("/v1/streams/shop/events").contains("\"id\":77"));
        assertThat(cluster.client().json("/v1/streams/shop/events")).doesNotContain("iban", "DE02");
    }

    private void change(Random random, int step) throws Exception {
        String table = TABLES.get(random.nextInt(TABLES.size()));
        String column = table + "." + COLUMNS.get(random.nextInt(COLUMNS.size()));
        String alter = "alter table <" + table + "> ";
        switch (random.nextInt(7)) {
            case 0 -> exclude(table, named("<" + table + ".card>"));
            case 1 -> sql(alter + "add more" + step + " text default 'more'");
            case 2 -> {
                sql(alter + "rename to t" + step);
                names.put(table, "t" + step);
            }
            default -> {
                sql(alter + "rename <" + column + "> to c" + step);
                names.put(column, "c" + step);
            }
        }
    }

    private JsonNode addConsumers(int number, TestEndpoint endpoint) throws Exception {
        history.add("consumers " + number);
        JsonNode file = yaml.readTree(named(CONSUMERS).replace("#", "" + number).formatted(endpoint.url("")));
        apply(file);
        return file;
    }

    /** Each filter selects only the second row of a table, so a row too many comes before the awaited ones. */
    private Map<String, Object> deliveries(TestEndpoint endpoint) throws Exception {
        int earlier = endpoint.requests().size();
        for (String table : TABLES) {
            sql("insert into <" + table + "> select n, 'status' || n, 'note' || n, 'secret' || n, 'card' || n"
                    + " from generate_series(1, 2) n");
        }
        Map<String, Object> all = new TreeMap<>();
        for (int number = 1; number <= 2; number++) {
            for (String group : List.of("excludes", "includes", "both")) {
                all.put(group + number, rows(group + number, group.equals("both") ? 2 : 1));
            }
            // The first document after a migration brings a new version of its table, and so changes the export.
            rows("documents" + number, 1);
            for (int key = 1; key <= 2; key++) {
                all.put(
                        "joined" + number + " " + key,
                        post("/v1/documents/joined" + number + "/preview", "{\"key\":[\"" + key + "\"]}")
                                .required("document"));
            }
        }
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> requests(endpoint, earlier).size() >= 2);
        all.put("hooks", requests(endpoint, earlier));
        return all;
    }

    private static Set<String> requests(TestEndpoint endpoint, int earlier) {
        return endpoint.requests().stream()
                .skip(earlier)
                .map(request -> request.path() + " " + request.header("x-status") + " " + request.body())
                .collect(Collectors.toSet());
    }

    private List<JsonNode> rows(String group, int count) {
        List<JsonNode> rows = new ArrayList<>();
        await(group + " after " + history)
                .atMost(TestCluster.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    post(
                                    "/v1/groups/" + group + "/receive",
                                    "{\"max\":10,\"wait\":\"1s\",\"visibility_timeout\":\"1h\"}")
                            .path("messages")
                            .forEach(message -> rows.add(message.requiredAt("/event/record")));
                    return rows.size() >= count;
                });
        return rows;
    }

    private ObjectNode export() {
        ObjectNode exported = cluster.client().resources().export();
        exported.path("sources").forEach(source -> ((ObjectNode) source).put("password", TestCluster.PASSWORD));
        exported.path("webhooks").forEach(webhook -> ((ObjectNode) webhook).remove("secret"));
        return exported;
    }

    private JsonNode apply(JsonNode file) {
        return cluster.client()
                .resources()
                .apply((ObjectNode) file, false, false)
                .path("changes");
    }

    private void dropSource() throws Exception {
        cluster.deleteSource("shop");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.postgres()
                        .query("select 1 from pg_replication_slots where slot_name = 'penstock_shop' and active")
                        .isEmpty());
        sql("select pg_drop_replication_slot('penstock_shop'); drop publication shop");
    }

    private void exclude(String table, String column) {
        history.add("exclude " + table + "." + column);
        cluster.client()
                .sources()
                .databases()
                .excludeColumns("shop", named("public.<" + table + ">"), List.of(column), null, false);
    }

    private String alerts() throws Exception {
        return cluster.get(cluster.leader(), "/v1/alerts");
    }

    private JsonNode post(String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(0, "POST", path, body);
        assertThat(response.statusCode())
                .as("%s after %s", response.body(), history)
                .isEqualTo(200);
        return yaml.readTree(response.body());
    }

    private void sql(String statement) throws SQLException {
        history.add(named(statement));
        cluster.postgres().execute(named(statement));
    }

    private String named(String template) {
        return Pattern.compile("<([a-z.]+)>")
                .matcher(template)
                .replaceAll(key -> Objects.requireNonNull(names.get(key.group(1))));
    }
}
