package dev.penstock.broker.features.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants damage in Postgres copies of real nodes. Each test has a schema and a sink with the same name. */
@Tag("slow")
@OnSharedCluster
class VerifiedCopiesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SOURCE = "postgres";
    private static final String COPY = "reports";

    private static InProcessCluster cluster;

    @TempDir
    private Path home;

    private String name = "";
    private final List<String> sinks = new ArrayList<>();

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        cluster.postgres()
                .execute(
                        "create database " + COPY,
                        "alter default privileges grant select on tables to " + TestCluster.ROLE,
                        "alter default privileges grant usage on schemas to " + TestCluster.ROLE,
                        "alter publication penstock set (publish_via_partition_root = true)");
    }

    @AfterEach
    void deleteSinks() throws Exception {
        for (String sink : sinks) {
            cluster.send(cluster.leader(), "DELETE", "/v1/sinks/" + sink, "");
        }
    }

    @Test
    void shouldNameOnlyThePlantedDamageUnderLoadAndRepairIt() throws Exception {
        schema(
                "busy",
                "create table t (id int primary key, n int, large text); alter table t alter large set storage external;"
                        + "create table history (n int); alter table history replica identity full");
        sink("busy", "");
        sql(
                SOURCE,
                "insert into t select g, 0, case when g < 3 then repeat('x', 9000) end from generate_series(1, 3000) g; insert into history values (-1), (-1), (-2)");
        assertEqual(verify());
        sql(
                COPY,
                "update t set large = 'wrong' where id = 1; delete from t where id = 5; update t set n = null where id = 6; insert into t values (-1);"
                        + "insert into history values (-1); delete from history where n = -2");

        AtomicBoolean runs = new AtomicBoolean(true);
        FutureTask<Void> load = new FutureTask<>(() -> write(runs));
        new Thread(load).start();
        try {
            assertThat(named(verify()))
                    .containsExactlyInAnyOrder(
                            "different t {id:1} [large]",
                            "missing t {id:5}",
                            "different t {id:6} [n]",
                            "surplus t {id: -1}",
                            "surplus history (-1)",
                            "missing history {n:-2}");
            assertThat(verify("--repair").path("state").asText()).isEqualTo("equal");
        } finally {
            runs.set(false);
            load.get();
        }

        assertEqual(verify());
        assertSameRows("t", "history");
    }

    /** Updates two rows all the time, and moves, deletes and inserts others. */
    private Void write(AtomicBoolean runs) throws SQLException {
        try (Connection connection = cluster.postgres().connect(SOURCE);
                Statement statement = connection.createStatement()) {
            for (int i = 0; runs.get(); i++) {
                statement.execute("""
                        set search_path = busy; update t set n = n + 1 where id in (1, 2); insert into history values (#);
                        update history set n = n + 100000 where n = # - 3; delete from history where n = 100000 + # - 9;
                        update t set id = -id where id = 3000 - # % 1000; delete from t where id = 100 + (# + 5) % 500;
                        insert into t values (100 + # % 500, #) on conflict do nothing; select pg_sleep(0.01)""".replace("#", "" + (i + 10)));
            }
        }
        return null;
    }

    @Test
    void shouldCompareAllKindsOfValuesAndKeys() throws Exception {
        schema("kinds", """
                create type mood as enum ('ok'); create type pair as (a int, b text); create domain price as numeric(8,2);
                create table t (k text collate "C", at timestamptz, raw bytea, j json, jb jsonb, f float4, d float8, m money, p price, c char(4),
                    i interval, pt point, x xml, e mood, two pair, list text[], r int4range, b bit(3), ip inet, ok bool, v tsvector, "it's ?" uuid, n numeric,
                    g int generated always as (length(k)) stored, primary key (k, at, raw));
                create table parts (id int generated always as identity primary key) partition by hash (id);
                create table p0 partition of parts for values with (modulus 2, remainder 0); create table p1 partition of parts for values with (modulus 2, remainder 1);
                create table coded (id int primary key, code text not null unique); alter table coded replica identity using index coded_code_key""");
        sql(COPY, "alter table t drop g, alter k type varchar(50) collate \"POSIX\", alter n type numeric(10,2)");
        sink("kinds", "");
        sql(SOURCE, """
                insert into t select k, '2026-01-02 03:04:05.678+02', '\\x00ff', E'{"a":  1,\\n "a": 2}', 'null', 0.1, 'NaN', 1.5, 2, 'ab', '1 mon -2 sec', '(1,2)', '<a/>', 'ok',
                    (1, 'x"y')::pair, '{a,NULL,"b c"}', '[1,5)', '101', '10.0.0.1', true, 'a b', gen_random_uuid(), 1.5 from unnest('{a,B,ä,"q\\"\\\\"}'::text[]) k;
                insert into parts select from generate_series(1, 300); insert into coded values (1, 'one'), (2, 'two')""");
        assertEqual(verify());

        sql(
                COPY,
                "update t set jb = null, pt = '(1,3)' where k = 'ä'; update t set k = k || '!' where k like 'q%'; delete from parts where id = 250; update coded set id = 9 where id = 1");
        JsonNode repaired = verify("--repair");

        assertThat(repaired.path("state").asText()).as("%s", repaired).isEqualTo("equal");
        assertThat(named(repaired))
                .hasSize(5)
                .contains("missing parts {id:250}", "different coded {code:one} [id]")
                .anyMatch(row -> row.endsWith("[jb,pt]"));
        assertSameRows("parts", "coded", "(select k, jb, pt, two from t)");

        sql(SOURCE, "update t set n = 1.25 where k = 'a'");
        assertEqual(verify());
        sql(COPY, "alter table t alter n type numeric(10,1)");
        assertThat(named(verify())).singleElement().asString().endsWith("[n]");
    }

    @Test
    void shouldRepairAcrossForeignKeysAndUniqueValues() throws Exception {
        schema("linked", """
                create table stores (id int primary key, boss int not null); create table staff (id int primary key, store int not null references stores, mail text unique);
                alter table stores add foreign key (boss) references staff; create table absences (id int primary key, staff int references staff)""");
        String rows =
                "with s as (insert into stores values (1, 1), (@, @)) insert into staff values (1, 1, '%s'), (2, 1, '%s'), (@, @, 'c'); insert into absences values (@, @)";
        sql(SOURCE, rows.replace("@", "3").formatted("a", "b"));
        sql(
                COPY,
                rows.replace("@", "4").formatted("b", "a")
                        + "; alter table staff add own text; update staff set own = 'kept'");
        sinkAfterExistingRows("");

        JsonNode repaired = verify("--repair");

        assertThat(repaired.path("state").asText()).as("%s", repaired).isEqualTo("equal");
        assertThat(named(repaired)).hasSize(8);
        assertSameRows("stores", "absences", "(select id, store, mail from staff)");
        assertThat(rows(COPY, "(select id from staff where own = 'kept')")).containsExactly("(1)", "(2)");
    }

    @Test
    void shouldFollowFilterTransformAndRoutingAndKeepTheRowsOfAnotherSink() throws Exception {
        schema(
                "routed",
                "create table a (id int primary key, secret text, shown bool); create table b (like a including all)");
        sql(
                SOURCE,
                "insert into a select g, 's', g < 4 from generate_series(1, 6) g; insert into b values (10, 's', true)");
        String members =
                ",'create_tables':true,'transform':{'mask':{'routed.*':['secret']}},'accept':['shared_target'],'target_table':'record.id < 2 ? `low` : `high`'";
        sinkAfterExistingRows(members + ",'filter':{'tables':['routed.*'],'where':'record.shown == true'}");
        assertThat(named(verify())).hasSize(4);
        assertThat(verify("--repair").path("repaired").asInt()).isEqualTo(4);
        sink("second", members + ",'filter':{'tables':['routed.a'],'where':'record.id == 5'}");
        sql(COPY, "insert into high values (5, '***', false), (6, '***', false)");

        assertThat(named(verify("--repair"))).containsExactly("surplus high {id: 6}");
        assertThat(rows(COPY, "high")).containsExactly("(10,***,t)", "(2,***,t)", "(3,***,t)", "(5,***,f)");
    }

    @Test
    void shouldKeepTheChildrenOfARowThatLeavesTheFilter() throws Exception {
        schema(
                "family",
                "create table parents (id int primary key, shown bool); create table children (id int primary key, shown bool, parent int references parents on delete cascade)");
        sink("family", "");
        assertThat(cli("sinks", "update", name, "--table", "family.*", "--where", "record.shown == true")
                        .exitCode())
                .isZero();
        sql(SOURCE, "insert into parents values (1, true); insert into children values (1, true, 1)");
        assertThat(cli("wait", "--group", name).exitCode()).isZero();

        sql(SOURCE, "update parents set shown = false");

        assertThat(cli("wait", "--group", name).exitCode()).isZero();
        assertThat(rows(COPY, "parents")).isEmpty();
        assertSameRows("children");
    }

    @Test
    void shouldGiveAMovedRowItsOwnLargeValueThoughTheCopyLackedIt() throws Exception {
        schema(
                "moved",
                "create table t (id int primary key, n int, large text); alter table t alter large set storage external");
        sink("moved", "");
        sql(SOURCE, "insert into t values (1, 0, repeat('a', 9000)), (2, 0, null)");
        assertThat(cli("wait", "--group", name).exitCode()).isZero();
        sql(COPY, "delete from t where id = 1");

        // The second round finds in the stored state that values were read.
        for (int id : List.of(1, 201)) {
            assertThat(cli("sinks", "pause", name).exitCode()).isZero();
            sql(SOURCE, """
        update t set n = 1 where id = %1$d; update t set id = id + 100 where id = %1$d; update t set id = id + 100 where id = %1$d + 100;
        insert into t values (%1$d, 0, repeat('b', 9000)), (%1$d + 100, 0, repeat('c', 9000))""".formatted(id));
            assertThat(cli("sinks", "resume", name).exitCode()).isZero();
            assertThat(cli("wait", "--group", name).exitCode()).isZero();
            assertSameRows("t");
            sql(COPY, "update t set large = 'of another row' where id = 201");
        }
    }

    @Test
    void shouldWarnOfPartitionsThatAloneHaveKeys() throws Exception {
        String viaRoot = "alter publication penstock set (publish_via_partition_root = %b)";
        cluster.postgres().execute(viaRoot.formatted(false));
        try {
            schema(
                    "loose",
                    "create table t (id int, day int) partition by list (day); create table t1 partition of t (primary key (id)) default");
            sink("loose", "");
            sql(SOURCE, "insert into t values (1, 1)");
            assertThat(cli("wait", "--group", name).exitCode()).isZero();

            assertSameRows("t1");
            assertThat(cluster.get(cluster.leader(), "/v1/sinks/loose"))
                    .contains("each partition of loose.t has a copy of its own");
        } finally {
            cluster.postgres().execute(viaRoot.formatted(true));
        }
    }

    @Test
    void shouldNeitherCallEqualNorDeleteWhatItCannotCompare() throws Exception {
        schema("closed", "create table t (id int primary key); create table u (id int primary key)");
        sink("closed", "");
        sink(
                "archive",
                ",'target_schema':'archive','create_tables':true,'filter':{'tables':['closed.u'],'actions':['insert','update']}");
        sql(SOURCE, "insert into t values (1); revoke select on t from " + TestCluster.ROLE);

        JsonNode result = verify("--repair");

        assertThat(result.path("state").asText()).isEqualTo("failed");
        assertThat(result.path("problems").toString()).contains("closed.t", "GRANT SELECT");
        assertSameRows("t");
        assertThat(cli("sinks", "verify", "archive", "--repair").err()).contains("no events with the action delete");

        send("POST", "/v1/sinks/closed/pause", "{}");
        sql(SOURCE, "insert into u values (1)");
        assertThat(cli("sinks", "verify", "closed").out()).contains("paused", "closed is not verified");
    }

    @Test
    void shouldAlertOnAScheduleAndEndTheAlertsByARepair() throws Exception {
        schema(
                "watched",
                "create table t (id int primary key) partition by list (id); create table p1 partition of t for values in (1); create table p2 partition of t default");
        sink("watched", "");
        sql(SOURCE, "insert into t values (1), (4711)");
        assertEqual(verify());
        sql(SOURCE, "drop table p2");

        send("PATCH", "/v1/sinks/watched", "{'verify_every':'1s'}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/v1/alerts")).contains("sink_differs", "sink_stale"));
        send("PATCH", "/v1/sinks/watched", "{'verify_every':null}");

        assertThat(cli("sinks", "verify", "watched", "--repair").out())
                .contains("surplus", "4711", "watched is equal to its source");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/v1/alerts")).doesNotContain("sink_differs", "sink_stale"));
    }

    @Test
    void shouldKeepItsRateAndGoOnUnderTheNextLeader() throws Exception {
        schema("slow", "create table t (id int primary key)");
        sink("slow", "");
        sql(SOURCE, "insert into t select generate_series(1, 1000)");
        send("POST", "/v1/sinks/slow/verify", "{'rate':1}");
        Callable<Integer> read = () -> JSON.readTree(get("/v1/sinks/slow/verification"))
                .at("/running/rows")
                .asInt();
        await().atMost(TIMEOUT).until(read, rows -> rows > 0);

        int former = cluster.leader();
        cluster.stop(former);
        try {
            await().atMost(TIMEOUT).until(read, rows -> rows > 0);
        } finally {
            cluster.startStopped();
        }

        assertThat(cli("sinks", "verify", "slow", "--cancel").exitCode()).isZero();
        assertThat(verify("--last").path("state").asText()).isEqualTo("canceled");
        assertEqual(verify());
    }

    @Test
    void shouldKeepTheRowsOfASecondSourceAndShowNoKeysToAViewer() throws Exception {
        schema("merged", "create table t (id text primary key)");
        cluster.postgres().execute("create database crm");
        sql(
                "crm",
                "create schema merged; create table t (id text primary key); insert into t values ('of crm'); create publication crm for table t;"
                        + " grant usage on schema merged to public; grant select on t to public");
        send(
                "POST",
                "/v1/sources",
                "{'name':'crm','publication':'crm','url':'" + cluster.postgres().url(TestCluster.ROLE, "crm")
                        + "','password':'" + TestCluster.PASSWORD + "'}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/v1/streams/crm/tables")).contains("merged"));
        sink("merged", "");
        sink("crm", ",'stream':'crm'");
        sql(SOURCE, "insert into t values ('of main')");
        sql(COPY, "insert into t values ('of crm'), ('private')");

        assertThat(named(verify("--repair"))).containsExactly("surplus t {id: private}");

        assertThat(rows(COPY, "t")).hasSize(2);
        String viewer = JSON.readTree(send("POST", "/v1/keys", "{'scopes':['view']}"))
                .path("token")
                .asText();
        assertThat(cli("sinks", "verify", "merged", "--last", "--json", "--token", viewer)
                        .out())
                .contains("\"surplus\":1")
                .doesNotContain("private");
        assertThat(cli("sinks", "verify", "merged", "--token", viewer).exitCode())
                .isEqualTo(5);
    }

    @Test
    void shouldCloseTheConnectionOnWhichAFillAsksTheSourceForAKey() throws Exception {
        schema("closing", "create table t (id int primary key); alter table t replica identity full");
        sql(COPY, "drop table t");
        String begun = cluster.postgres().query("select now()").get(0);
        // Those of the stream have the leader's term in place of the 0.
        String ofSinks = "select query from pg_stat_activity where split_part(application_name, ':', 4) = '0'"
                + " and backend_start > '" + begun + "'";

        sink(name, ",'mirror':true,'background_rate':0");
        assertThat(cli("wait", "--group", name, "--timeout", "2m").exitCode()).isZero();

        assertSameRows("t");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cluster.postgres().query(ofSinks)).isEmpty());
    }

    private void schema(String schema, String tables) throws SQLException {
        name = schema;
        sql(COPY, "create schema " + schema + "; " + tables);
        sql(SOURCE, "create schema " + schema + "; " + tables);
        for (String table : rows(
                SOURCE,
                "(select relname from pg_class where relnamespace = current_schema::regnamespace and relkind in ('r', 'p') and not relispartition)")) {
            sql(SOURCE, "alter publication penstock add table " + table.replaceAll("[()]", ""));
        }
    }

    private void sink(String sink, String members) throws Exception {
        String url = cluster.postgres().url("postgres", COPY);
        String stream = members.contains("'stream'") ? "" : ",'stream':'main'";
        String filter = members.contains("'filter'") ? "" : ",'filter':{'tables':['" + name + ".*']}";
        send(
                "POST",
                "/v1/sinks",
                "{'name':'" + sink + "','type':'postgres','database':'" + url + "'" + stream + filter + members + "}");
        sinks.add(sink);
    }

    /** Waits until the log has the rows, with a group that wants none of them, so that the sink begins after their events. */
    private void sinkAfterExistingRows(String members) throws Exception {
        send("POST", "/v1/groups", "{'name':'idle','stream':'main','filter':{'tables':['public.notes']}}");
        assertThat(cli("wait", "--group", "idle", "--timeout", "2m").exitCode()).isZero();
        sink(name, members);
    }

    private JsonNode verify(String... options) throws IOException {
        CliRun run = cli(Stream.concat(Stream.of("sinks", "verify", name, "--json"), Stream.of(options))
                .toArray(String[]::new));
        JsonNode result = JSON.readTree(run.out());
        assertThat(run.exitCode())
                .as("%s", run)
                .isEqualTo(result.path("state").asText().equals("equal") ? 0 : 1);
        return result;
    }

    private CliRun cli(String... arguments) {
        return CliRun.of(
                new CliEnvironment(
                        Map.of(
                                "PENSTOCK_URL",
                                cluster.uri(cluster.leader(), "").toString(),
                                "PENSTOCK_TOKEN",
                                InProcessCluster.TOKEN),
                        home),
                arguments);
    }

    private static void assertEqual(JsonNode result) {
        assertThat(result.path("state").asText()).as("%s", result).isEqualTo("equal");
    }

    private List<String> named(JsonNode result) {
        assertThat(result.path("problems")).isEmpty();
        return result.path("differences")
                .valueStream()
                .map(row -> row.path("kind").asText() + " "
                        + row.path("target").asText().replace(name + ".", "") + " "
                        + row.path("key").asText().replaceFirst("\\) -?\\d+$", ")") + " " + row.path("columns"))
                .map(line -> line.replace("\"", "").replace(" []", ""))
                .toList();
    }

    private void assertSameRows(String... tables) throws SQLException {
        for (String table : tables) {
            assertThat(rows(COPY, table)).isEqualTo(rows(SOURCE, table));
        }
    }

    private List<String> rows(String database, String table) throws SQLException {
        try (Connection connection = cluster.postgres().connect(database);
                Statement statement = connection.createStatement()) {
            connection.setSchema(name);
            List<String> rows = new ArrayList<>();
            for (ResultSet row = statement.executeQuery(
                            "select cast(whole as text) collate \"C\" from " + table + " whole order by 1");
                    row.next(); ) {
                rows.add(row.getString(1));
            }
            return rows;
        }
    }

    private void sql(String database, String statements) throws SQLException {
        try (Connection connection = cluster.postgres().connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("set search_path = " + name + "; " + statements);
        }
    }

    private static String get(String path) throws Exception {
        return cluster.get(cluster.leader(), path);
    }

    private static String send(String method, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(
                cluster.leader(), method, path, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return response.body();
    }
}
