package dev.penstock.broker.features.sources;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator asks of a source works, or is refused before it starts. The requests go through a follower. */
@Tag("slow")
@OnSharedCluster
class RefusedActionsIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SOURCE = "/v1/sources/main";
    private static final String OWNER = "'as':{'user':'postgres'}";

    private static TestCluster cluster;
    private static int follower;

    @BeforeAll
    static void start(TestCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        publish("keyless", "(n int)");
        publish("shielded", "(id int primary key)");
        publish("hollow", "(id int primary key) partition by range (id)");
        sql(
                "alter table shielded enable row level security",
                "create table closed (id int primary key)",
                "alter publication penstock add table closed",
                "create table outside (id int primary key)",
                "create view seen as select 1 as id");
    }

    private static void sql(String... statements) throws Exception {
        cluster.postgres().execute(statements);
    }

    private static void publish(String table, String definition) throws Exception {
        sql(
                "create table " + table + " " + definition,
                "grant select on " + table + " to public",
                "alter publication penstock add table " + table);
    }

    /** The ids 1, 11 and 16 are in three partitions of two levels. */
    private static void publishPartitioned(String table) throws Exception {
        publish(table, "(id int primary key) partition by range (id)");
        sql("""
                create table T_a partition of T for values from (0) to (10);
                create table T_b partition of T for values from (10) to (20) partition by range (id);
                create table T_b1 partition of T_b for values from (10) to (15);
                create table T_b2 partition of T_b for values from (15) to (20);
                grant select on T_a, T_b1, T_b2 to public;
                insert into T values (1), (11), (16)""".replace("T", table));
    }

    /** In the body ' stands for a double quote. */
    private static JsonNode send(int status, String method, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(follower, method, path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JSON.readTree(response.body());
    }

    private static List<Integer> ids(String group, int count) throws Exception {
        List<Integer> ids = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> {
            for (var message : cluster.client()
                    .receive(group, ReceiveOptions.upTo(10).waiting(Duration.ofSeconds(1)))
                    .messages()) {
                ids.add(JSON.readTree(message.toJson()).at("/event/record/id").asInt());
            }
            return ids.size() >= count;
        });
        return ids;
    }

    private static List<String> backfills() throws Exception {
        return send(200, "GET", SOURCE + "/backfills", "")
                .path("backfills")
                .valueStream()
                .map(one -> one.path("table").asText())
                .toList();
    }

    private static String alerts() throws Exception {
        return cluster.get(follower, "/v1/alerts");
    }

    @Test
    void shouldBringTheRowsOfAPartitionedTable() throws Exception {
        publishPartitioned("sales");
        send(201, "POST", "/v1/groups", "{'name':'sales','filter':{'tables':['public.sales'],'actions':['read']}}");

        JsonNode started = send(201, "POST", SOURCE + "/backfills", "{'table':'sales','group':'sales'}");

        assertThat(started.path("backfills").findValuesAsText("table"))
                .containsExactly("public.sales_a", "public.sales_b1", "public.sales_b2");
        assertThat(ids("sales", 3)).containsExactlyInAnyOrder(1, 11, 16);
        assertThat(send(200, "POST", "/v1/backfills/preview", "{'table':'sales_b'}")
                        .path("tables"))
                .map(JsonNode::asText)
                .containsExactly("public.sales_b1", "public.sales_b2");
    }

    @Test
    void shouldBringThemToANewGroupAndForAPattern() throws Exception {
        publishPartitioned("visits");
        String filter = "'filter':{'tables':['public.visits'],'actions':['read']}";

        send(201, "POST", "/v1/groups", "{'name':'visits','backfill':true," + filter + "}");

        assertThat(ids("visits", 3)).containsExactlyInAnyOrder(1, 11, 16);
        assertThat(backfills()).doesNotContain("public.visits");
        assertThat(send(200, "POST", "/v1/backfills/preview", "{'table':'pub*.visits'}")
                        .path("tables"))
                .hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keyless  | has no primary key
            keyles*  | has no primary key
            outside  | is not in publication
            nowhere  | does not exist
            seen     | is no table
            hollow   | has no partitions
            closed   | GRANT SELECT ON
            shielded | BYPASSRLS
            """)
    void shouldRefuseABackfillThatWouldFail(String table, String reason) throws Exception {
        String body = "{'table':'" + table + "'}";
        List<String> before = backfills();

        assertThat(List.of(
                        send(409, "POST", SOURCE + "/backfills", body),
                        send(409, "POST", "/v1/backfills/preview", body)))
                .allSatisfy(refusal -> assertThat(refusal.toString()).contains(reason));

        assertThat(backfills()).isEqualTo(before);
    }

    @Test
    void shouldLetOnlyACopyInPostgresHaveTheRowsOfATableWithoutAKey() throws Exception {
        sql(
                "create table lines (n int)",
                "alter table lines replica identity full",
                "insert into lines values (7)",
                "grant select on lines to public",
                "alter publication penstock add table lines",
                "create database copied");
        String filter = "'filter':{'tables':['public.lines']}";
        String database = "'database':'" + cluster.postgres().url("postgres", "copied") + "'";
        send(201, "POST", "/v1/groups", "{'name':'lines'," + filter + "}");
        send(
                201,
                "POST",
                "/v1/sinks",
                "{'name':'copy','type':'postgres','create_tables':true," + database + "," + filter + "}");

        send(200, "POST", "/v1/backfills/preview", "{'table':'lines'}");
        send(409, "POST", SOURCE + "/backfills", "{'table':'lines','group':'lines'}");
        send(409, "POST", SOURCE + "/backfills", "{'table':'lines','accept':['shared_backfill']}");
        send(409, "POST", SOURCE + "/backfills", "{'table':'lines','group':'copy','where':'n > 0'}");
        assertThat(send(201, "POST", SOURCE + "/backfills", "{'table':'lines'}")
                        .path("group")
                        .asText())
                .isEqualTo("copy");

        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> cluster.postgres().queryIn("copied", "select n from lines"), List.of("7")::equals);
    }

    @Test
    void shouldEndTheAlertOfAFailedBackfillWithItsTable() throws Exception {
        publish("fleeting", "(id int primary key)");
        sql("insert into fleeting values (0)");
        send(201, "POST", "/v1/groups", "{'name':'fleeting','filter':{'tables':['public.fleeting']}}");
        send(201, "POST", SOURCE + "/backfills", "{'table':'fleeting','group':'fleeting','where':'1 / id > 0'}");
        await().atMost(TIMEOUT).until(() -> alerts().contains("backfill of public.fleeting has failed"));

        sql("drop table fleeting");

        await().atMost(TIMEOUT).until(() -> !alerts().contains("backfill of public.fleeting"));
    }

    private static List<String> excluded(String table) throws Exception {
        return send(200, "GET", SOURCE + "/tables", "")
                .path("tables")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(table))
                .flatMap(one -> one.path("columns").valueStream())
                .filter(column -> column.path("excluded").asBoolean())
                .map(column -> column.path("name").asText())
                .toList();
    }

    private static JsonNode include(int status, String members) throws Exception {
        return send(status, "POST", SOURCE + "/include-columns", "{'table':'users'," + OWNER + "," + members + "}");
    }

    @Test
    void shouldMarkExcludedColumnsAndIncludeThemAgain() throws Exception {
        sql(
                "create table users (id int primary key, pin int, tan int)",
                "alter publication penstock add table users (id, pin) where (id > 0)");
        send(200, "POST", SOURCE + "/exclude-columns", "{'table':'users','columns':['pin']}");
        assertThat(excluded("public.users")).containsExactly("pin", "tan");

        assertThat(include(409, "'columns':['pni']").toString()).contains("has no column pni");
        assertThat(include(200, "'columns':['id']").path("statements")).isEmpty();
        include(200, "'columns':['pin'],'dry_run':true");
        assertThat(excluded("public.users")).containsExactly("pin", "tan");
        include(200, "'columns':['pin']");
        assertThat(excluded("public.users")).containsExactly("tan");

        assertThat(include(200, "'columns':['tan']").at("/statements/1").asText())
                .as("the list goes with the last excluded column, and the row filter stays")
                .endsWith("\"users\" WHERE ((id > 0))");
        assertThat(excluded("public.users")).isEmpty();
    }

    @Test
    void shouldNameTheReadersOfATimerAndOfDocuments() throws Exception {
        publish("bills", "(id int primary key, due timestamptz)");
        send(201, "POST", "/v1/timers", "{'name':'late','table':'public.bills','due':'due'}");
        send(201, "POST", "/v1/documents", "{'name':'whole','root':'public.bills'}");

        send(201, "POST", "/v1/groups", "{'name':'mails','filter':{'tables':['timers.late'],'actions':['insert']}}");
        send(201, "POST", "/v1/groups", "{'name':'index','filter':{'tables':['documents.whole']}}");

        assertThat(send(200, "GET", "/v1/timers/late", "").path("readers")).hasToString("[\"mails\"]");
        assertThat(send(200, "GET", "/v1/documents/whole", "").path("readers")).hasToString("[\"index\"]");
    }
}
