package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.StartAt;
import dev.penstock.client.Transform;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Filters through renames and over partitions. Postgres says which rows the same condition selects. */
@Tag("slow")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FilterNamesClusterIT {
    private static final String PARTITIONED = """
            create table orders (id int primary key, status text) partition by range (id);
            create table low partition of orders for values from (0) to (10)
            """;

    private TestCluster cluster;
    private PenstockClient client;
    private String schema;
    private int schemas;

    @BeforeEach
    void haveSchema(TestCluster shared) throws SQLException {
        cluster = shared;
        client = cluster.client(0);
        schema = "names" + ++schemas;
        MigratedSchema.publish(cluster.postgres(), schema);
    }

    /** Runs each statement in a transaction of its own. */
    private void sql(String statements) throws SQLException {
        cluster.postgres().execute(("set search_path = " + schema + ";" + statements).split(";", -1));
    }

    private GroupSpec paid(String suffix, String table, String column) {
        return GroupSpec.named(schema + suffix)
                .inAnyOrder()
                .on(TestCluster.STREAM)
                .ofTables(List.of(schema + "." + table))
                .ofActions(List.of("insert", "read"))
                .matching("record." + column + " == 'paid'");
    }

    private List<String> paidIn(String table, String column) throws SQLException {
        return cluster.postgres()
                .query("select id from " + schema + "." + table + " where " + column + " = 'paid' order by id");
    }

    private static List<String> ids(String json) {
        return Pattern.compile("\"record\":\\{\"id\":(\\d+)")
                .matcher(json)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Returns the messages as JSON. */
    private String expect(String suffix, List<String> rows) {
        StringBuilder got = new StringBuilder();
        await().atMost(MigratedSchema.TIMEOUT).untilAsserted(() -> {
            client.receive(schema + suffix, ReceiveOptions.upTo(100).visibleAfter(Duration.ofHours(1)))
                    .messages()
                    .forEach(message -> got.append(message.toJson()));
            assertThat(ids(got.toString())).containsAll(rows);
        });
        assertThat(ids(got.toString())).containsExactlyInAnyOrderElementsOf(rows);
        return got.toString();
    }

    @Test
    void shouldFollowRenamesAndReplayWithTheNewNames() throws Exception {
        sql("create table orders (id int primary key, status text)");
        client.createGroup(paid("", "orders", "status"));
        sql("insert into orders values (1, 'new'), (2, 'paid')");
        expect("", List.of("2"));

        sql("""
                alter table orders rename status to state; insert into orders values (3, 'new'), (4, 'paid');
                alter table orders rename to purchases; insert into purchases values (5, 'new'), (6, 'paid')
                """);

        assertThat(expect("", List.of("4", "6"))).doesNotContain("renamed or dropped");
        assertThat(client.createGroup(paid("", "orders", "status")).warnings()).isEmpty();
        client.createGroup(paid("-replay", "purchases", "state").from(StartAt.earliest()));
        expect("-replay", paidIn("purchases", "state"));
    }

    @Test
    void shouldSelectAndBackfillThePartitionsOfANamedTable() throws Exception {
        sql(PARTITIONED + "; insert into orders values (1, 'new'), (2, 'paid')");
        client.createGroup(paid("-low", "low", "status").from(StartAt.earliest()));
        expect("-low", List.of("2"));

        assertThat(client.createGroup(paid("", "orders", "status").withExistingRowsExclusively())
                        .warnings())
                .isEmpty();
        expect("", List.of("2"));
        sql("""
                alter table orders rename status to state; alter table orders rename to purchases;
                create table high partition of purchases for values from (10) to (20);
                insert into purchases values (3, 'paid'), (11, 'new'), (12, 'paid')
                """);

        expect("", List.of("3", "12"));
    }

    @Test
    void shouldGrantThePartitionsOfANamedTableThroughARename() throws Exception {
        sql(PARTITIONED + "; create table other (like orders including all)");
        String token = client.streamTokens()
                .create(TestCluster.STREAM, paid("", "orders", "status"), Transform.none(), Duration.ofHours(1))
                .token();
        sql("""
                insert into other values (9, 'paid'); insert into orders values (1, 'new'), (2, 'paid');
                alter table orders rename status to state; insert into orders values (3, 'new'), (4, 'paid')
                """);

        expectWith(token, paidIn("orders", "state"));
    }

    static IntStream rounds() {
        return IntStream.range(0, Integer.getInteger("names.rounds", 3));
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void shouldSelectWhatPostgresSelectsAndHideTheSecretThroughRandomMigrations(int round) throws Exception {
        Random random = new Random(Seed.VALUE + round);
        sql(PARTITIONED.replace("status text", "status text, pw text")
                + "; insert into orders values (1, 'paid', 's3cret')");
        Transform hiding = Transform.none().exclude(schema + ".orders", "pw");
        client.createGroup(paid("-first", "orders", "status").from(StartAt.earliest()));
        expect("-first", List.of("1"));
        await().atMost(MigratedSchema.TIMEOUT)
                .until(() -> client.testFilter(paid("", "orders", "status"), 1)
                        .warnings()
                        .isEmpty());
        client.createGroup(paid("", "orders", "status").from(StartAt.earliest()).transformedBy(hiding));
        String token = client.streamTokens()
                .create(
                        TestCluster.STREAM,
                        paid("", "orders", "status").from(StartAt.earliest()),
                        hiding,
                        Duration.ofHours(1))
                .token();
        sql(
                "create table shops (id int primary key); insert into shops values (1); alter table orders add shop int default 1");
        sql("grant usage on schema %1$s to %2$s; grant select on shops, orders to %2$s"
                .formatted(schema, TestCluster.ROLE));
        HttpResponse<String> defined = cluster.send(cluster.leader(), "POST", "/v1/documents", """
        {"name":"%1$s","stream":"main","root":"%1$s.shops","with":["%1$s.orders on id = shop (id, status) where status == 'paid'"]}""".formatted(schema));
        assertThat(defined.statusCode()).as(defined.body()).isEqualTo(201);
        client.createGroup(GroupSpec.named(schema + "-shops")
                .inAnyOrder()
                .ofTables(List.of("documents." + schema))
                .inAnyOrder()
                .from(StartAt.earliest()));
        Map<String, String> names = new HashMap<>(Map.of("orders", "orders", "status", "status", "pw", "pw"));

        for (int step = 1; step <= 12; step++) {
            sql(migration(random.nextInt(5), names, step));
            sql("create table part%1$d partition of %2$s for values from (%1$d0) to (%1$d9)"
                    .formatted(step, names.get("orders")));
            // A twin gets the secret as its default.
            sql("insert into %2$s values (%1$d1, 'new', 's3cret'), (%1$d2, 'paid', 's3cret')"
                    .formatted(step, names.get("orders")));
        }

        List<String> selected = paidIn(names.get("orders"), names.get("status"));
        assertThat(expect("", selected) + expectWith(token, selected)).doesNotContain("s3cret");
        expectDocument(selected, names.get("status"));
        client.documents().delete(schema);
    }

    private void expectDocument(List<String> rows, String column) {
        List<Message> got = new ArrayList<>();
        await().atMost(MigratedSchema.TIMEOUT).untilAsserted(() -> {
            got.addAll(
                    client.receive(schema + "-shops", ReceiveOptions.upTo(100).visibleAfter(Duration.ofHours(1)))
                            .messages());
            assertThat(got).isNotEmpty();
            assertThat(got.get(got.size() - 1).event().row().path("orders"))
                    .map(Object::toString)
                    .isEqualTo(rows.stream()
                            .map(id -> "{\"id\":%s,\"%s\":\"paid\"}".formatted(id, column))
                            .toList());
        });
        assertThat(got).map(Message::toJson).noneMatch(json -> json.contains("s3cret"));
    }

    /** @param names the present name for each first one, which a rename changes */
    private String migration(int kind, Map<String, String> names, int step) {
        String alter = "alter table " + names.get("orders");
        String fresh = "n" + step;
        return switch (kind) {
            case 0 -> alter + " rename " + names.put("status", fresh) + " to " + fresh;
            case 1 -> alter + " rename " + names.put("pw", fresh) + " to " + fresh;
            case 2 -> "alter table " + names.put("orders", fresh) + " rename to " + fresh;
            case 3 -> alter + " add if not exists _pgroll_new_" + names.get("pw") + " text default 's3cret'";
            default ->
                "alter publication %1$s drop tables in schema %2$s; alter publication %1$s add tables in schema %2$s"
                        .formatted(TestCluster.PUBLICATION, schema);
        };
    }

    /** Returns the response. */
    private String expectWith(String token, List<String> rows) {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest read = HttpRequest.newBuilder(
                        URI.create(cluster.uri(0, "/v1/streams/").toString() + TestCluster.STREAM + "?token=" + token))
                .build();
        String got = await().atMost(MigratedSchema.TIMEOUT)
                .until(
                        () -> http.send(read, HttpResponse.BodyHandlers.ofString())
                                .body(),
                        body -> ids(body).contains(rows.get(rows.size() - 1)));
        assertThat(ids(got)).isEqualTo(rows);
        return got;
    }
}
