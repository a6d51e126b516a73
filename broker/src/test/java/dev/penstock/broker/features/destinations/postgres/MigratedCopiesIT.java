package dev.penstock.broker.features.destinations.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real migrations on real nodes. Each test has a schema and a sink with the same name. */
@Tag("slow")
@OnSharedCluster
class MigratedCopiesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Each line migrates a table of its own, for which @ stands. */
    private static final List<String> MIGRATIONS = """
        alter table @ rename v to name
        alter table @ rename v to x; alter table @ rename n to v; alter table @ rename x to n
        alter table @ rename id to number
        alter table @ add state text not null default 'it''s \\ {new}?'
        alter table @ add token uuid default gen_random_uuid()
        alter table @ drop v; alter table @ add v text
        alter table @ alter n type numeric(12,4); update @ set n = 0.0049 where id = 1
        alter table @ alter v type text using upper(v)
        alter table @ alter v type int using length(v)
        alter table @ alter id type bigint
        alter table @ alter id type bigint using id + 2
        alter table @ alter id type uuid using cast(md5(cast(id as text)) as uuid)
        alter table @ drop constraint @_pkey, add primary key (v, id); insert into @ values (1, 'other')
        alter table @ drop id, add serial_id serial primary key
        alter table @ alter v set not null; create unique index @_v on @ (v, id); alter table @ replica identity using index @_v
        alter table @ rename to @_later; update @_later set v = 'later' where id = 2
        alter table @ add r float8 default random(); alter table @ rename to @_later
        drop table @; create table @ (id int primary key, w text); insert into @ values (9, 'new'); alter publication penstock add table @
        """.lines().toList();

    private static InProcessCluster cluster;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        cluster.postgres()
                .execute(
                        "create database reports",
                        "alter default privileges grant select on tables to " + TestCluster.ROLE,
                        "alter default privileges grant usage on schemas to " + TestCluster.ROLE);
    }

    @Test
    void shouldEqualItsSourceAfterEachKindOfMigrationAndAfterAReplay() throws Exception {
        start("shop", "");
        for (int i = 0; i < MIGRATIONS.size(); i++) {
            create("shop", "t" + i, "primary key");
        }
        create("shop", "blue", "primary key");
        create("shop", "green", "primary key");
        awaitEqual("shop");

        for (int i = 0; i < MIGRATIONS.size(); i++) {
            run("shop", MIGRATIONS.get(i).replace("@", "t" + i));
        }
        run(
                "shop",
                "delete from blue where id = 1; alter table blue rename to x; alter table green rename to blue; alter table x rename to green");
        awaitEqual("shop");
        post("/v1/groups/shop/seek", "{'to':'earliest'}");
        run("shop", "update t0 set name = 'last'");

        awaitEqual("shop");
        assertThat(cluster.get(cluster.leader(), "/v1/sinks/shop"))
                .contains("\"dead_letters\":0")
                .doesNotContain("may have changed");
    }

    @Test
    void shouldKeepItsCopyWhenAKeyIsWidenedAndRemoveRowsWhoseKeysWereRewritten() throws Exception {
        start("keys", "");
        create("keys", "widened", "primary key");
        create("keys", "large", "primary key");
        run("keys", "insert into large select generate_series(6, 11000)");
        awaitEqual("keys");

        run(
                "keys",
                "alter table widened alter id type bigint; delete from widened where id = 1;"
                        + " alter table large alter id type bigint using case id when 5500 then -id else id end");

        awaitEqual("keys");
        assertThat(selects("reports", "keys")).hasSize(2);
        assertThat(cluster.get(cluster.leader(), "/v1/sinks/keys")).doesNotContain("may have changed");
    }

    @Test
    void shouldKeepTheChangesOfARowInOrderAcrossARename() throws Exception {
        start("ordered", ",'batch_size':2");
        create("ordered", "former", "primary key");
        awaitEqual("ordered");

        run(
                "ordered",
                "update former set n = n + 1 where id = 1;".repeat(40)
                        + "alter table former rename to later; delete from later where id = 1");

        awaitEqual("ordered");
    }

    @Test
    void shouldGiveRowsWithoutAKeyTheirDefaultAndSayWhenItCannotRepairThem() throws Exception {
        start("loose", "");
        create("loose", "t", "");
        awaitEqual("loose");
        run("loose", "alter table t add active boolean default true");
        awaitEqual("loose");

        run("loose", "alter table t alter v type text using upper(v)");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(alerts()).contains("sink_stale", "loose.t", "5 surplus rows"));
        run("loose", "alter table t add primary key (id)");
        awaitEqual("loose");
        post("/v1/sinks/loose/accept-gap", "");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(alerts()).doesNotContain("sink_stale"));
    }

    @Test
    void shouldFetchTheRowsOfAnAttachedPartitionAndSayWhenOneHasGone() throws Exception {
        start("parts", "");
        run(
                "parts",
                "create table t (id int primary key) partition by list (id); create table public.one partition of t for values in (1); create table public.two (like t); insert into public.two values (2);"
                        + " alter publication penstock set (publish_via_partition_root); alter publication penstock add table t; insert into t values (1)");
        awaitEqual("parts");

        run("parts", "alter table t attach partition public.two for values in (2)");
        awaitEqual("parts");
        run("parts", "drop table public.one");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(alerts()).contains("sink_stale", "a partition of parts.t"));
        post("/v1/sinks/parts/accept-gap", "");
    }

    @Test
    void shouldSayThatItKeepsTheRowsOfATruncatedPartition() throws Exception {
        start("halves", "");
        run("halves", """
                create table t (id int primary key) partition by list (id);
                create table public.first_half partition of t for values in (1);
                create table public.second_half partition of t default;
                alter publication penstock set (publish_via_partition_root);
                alter publication penstock add table t;
                insert into t values (1), (2)""");
        awaitEqual("halves");

        run("halves", "truncate public.first_half");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(alerts()).contains("sink_stale", "a partition of halves.t"));
        post("/v1/sinks/halves/verify", "{\"repair\":true}");
        awaitEqual("halves");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(alerts()).doesNotContain("halves.t"));
    }

    @Test
    void shouldSayThatItKeepsTheRowsOfATruncatedTable() throws Exception {
        start("emptied", "");
        run(
                "emptied",
                "create table t (id int primary key); alter publication penstock add table t; insert into t values (1)");
        awaitEqual("emptied");

        run("emptied", "truncate t; insert into t values (2)");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(alerts()).contains("sink_stale", "emptied.t was truncated"));
        post("/v1/sinks/emptied/verify", "{\"repair\":true}");
        awaitEqual("emptied");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(alerts()).doesNotContain("emptied.t"));
    }

    @Test
    void shouldDropWhatTheSourceHasDroppedOnRequest() throws Exception {
        // A sink that exists already begins to get the changes of tables, as it does after an upgrade.
        start("tidy", ",'apply_drops':true,'write_mode':'audit','accept':['missing_old_values']");
        assertThat(cluster.send(cluster.leader(), "PATCH", "/v1/sinks/tidy", "{\"write_mode\":\"copy\"}")
                        .statusCode())
                .isEqualTo(200);
        create("tidy", "kept", "primary key");
        create("tidy", "gone", "primary key");
        awaitEqual("tidy");

        run("tidy", "drop table gone; alter table kept drop v");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(selects("reports", "tidy")).isEqualTo(selects("postgres", "tidy")));
    }

    private static String alerts() throws Exception {
        return cluster.get(cluster.leader(), "/v1/alerts");
    }

    private static void start(String name, String members) throws Exception {
        cluster.postgres().execute("create schema " + name);
        String url = cluster.postgres().url("postgres", "reports");
        post(
                "/v1/sinks",
                "{'name':'" + name + "','type':'postgres','database':'" + url
                        + "','create_tables':true,'filter':{'tables':['" + name + ".*']}" + members + "}");
    }

    private static void create(String schema, String table, String key) throws SQLException {
        run(
                schema,
                "create table " + table + " (id int " + key
                        + ", v text, n numeric(10,2)); alter publication penstock add table " + table);
        run(schema, "insert into " + table + " select g, '" + table + "-' || g, g from generate_series(1, 5) g");
    }

    private static void run(String schema, String statements) throws SQLException {
        cluster.postgres().execute("begin; set local search_path = " + schema + "; " + statements + "; commit");
    }

    private static void post(String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(cluster.leader(), "POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    }

    /** Waits until the sink has nothing to do, and each copy has the rows and the types of its source. */
    private static void awaitEqual(String schema) throws SQLException {
        String all = String.join(" union all ", selects("postgres", schema)) + " order by 1";
        List<String> expected = cluster.postgres().queryIn("postgres", all);
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            String sink = cluster.get(cluster.leader(), "/v1/sinks/" + schema);
            assertThat(sink).contains("\"backlog\":0", "\"in_flight\":0");
            try {
                assertThat(cluster.postgres().queryIn("reports", all)).as(sink).isEqualTo(expected);
            } catch (SQLException missing) {
                throw new AssertionError(missing.getMessage() + sink, missing);
            }
        });
    }

    /** Returns a query for each table of the schema. */
    private static List<String> selects(String database, String schema) throws SQLException {
        return cluster.postgres()
                .queryIn(
                        database,
                        "select format('select cast((%L, %s) as text) from %I.%I', table_name, string_agg(format('%1$I, pg_typeof(%1$I)', column_name), ', ' order by column_name), table_schema, table_name)"
                                + " from information_schema.columns where table_schema = '" + schema
                                + "' group by table_schema, table_name order by 1");
    }
}
