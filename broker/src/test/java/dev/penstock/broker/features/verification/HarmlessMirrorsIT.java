package dev.penstock.broker.features.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a mirror must not do to its source and its destination. Each test has a schema and a sink with the same name. */
@Tag("slow")
@OnSharedCluster
class HarmlessMirrorsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SOURCE = "mirrored";
    private static final String COPY = "mirrors";

    private static InProcessCluster cluster;

    private String name = "";

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        cluster.postgres()
                .execute(
                        "create database " + SOURCE,
                        "create database " + COPY,
                        "create role mirrored login replication password 'secret' in role pg_read_all_data");
        cluster.postgres()
                .executeIn(SOURCE, "create table first (id int primary key); create publication pub for all tables");
        call(
                "POST",
                "/v1/sources",
                "{'name':'mirrored','slot':'mirrored','publication':'pub','url':'%s'}"
                        .formatted(cluster.postgres().url("mirrored:secret", SOURCE)));
        await().atMost(TIMEOUT)
                .until(() -> call("GET", "/v1/sources/mirrored", "")
                        .path("state")
                        .asText()
                        .equals("streaming"));
    }

    @AfterEach
    void deleteSink() throws Exception {
        cluster.send(cluster.leader(), "DELETE", "/v1/sinks/" + name, "");
    }

    @AfterAll
    static void deleteSource() {
        cluster.deleteSource(SOURCE);
    }

    @Test
    void shouldLeaveOtherDataAloneUntilAnOperatorConfirms() throws Exception {
        schema(
                "taken",
                "create table t (id int primary key, v text); create table u (like t including all); insert into t values (1), (2), (3); insert into u table t");
        sql(
                COPY,
                "create schema taken; create table t (id int primary key, v text); create table u (like t including all); insert into t select generate_series(1, 100), 'real'; insert into u values (1), (2), (9)");
        assertThat(call("POST", "/v1/sinks/test", mirror("")).path("warnings").toString())
                .contains(
                        "taken.t at the destination has 100 rows, of which the source does not know 97",
                        "know 1; the mirror deletes these");

        call("POST", "/v1/sinks", mirror(""));
        awaitAlert("does not know 97");
        sql(
                SOURCE,
                "update t set v = 'new'; truncate t; insert into t values (5); alter table t drop v; insert into u values (4)");
        awaitSameRows("u");
        assertThat(sql(COPY, "select count(*) from t where v = 'real'")).containsExactly("100");

        call("POST", "/v1/sinks/taken/verify", "{'repair':true}");
        awaitSameRows("(select id from t)");
    }

    @Test
    void shouldWriteNothingWithAnOutdatedFilter() throws Exception {
        schema("outdated", """
                create type stage as enum ('draft', 'live');
                create table t (id int primary key, status int); insert into t values (1, 1), (2, 0);
                create table u (id int primary key, stage stage); insert into u values (1, 'live'), (2, 'draft');
                create table v (id int primary key, status int)""");
        call(
                "POST",
                "/v1/sinks",
                mirror("").replace("*']", "*'],'where':'record.status == 1 || record.stage == `live`'"));
        cluster.client().waitFor(name, TIMEOUT);

        sql(
                SOURCE,
                "alter table t alter status type text using 'is ' || status; alter type stage rename value 'live' to 'published'");
        awaitAlert("fails on a row", "a label that its enum does not have");
        sql(SOURCE, "update t set id = id; update u set id = id; insert into v values (1, 1)");
        awaitSameRows("v");

        assertThat(sql(COPY, "select id from t union all select id from u")).containsExactly("1", "1");
    }

    @Test
    void shouldLetMigrationsAndOtherTablesPassAFillAndContinueIt() throws Exception {
        schema(
                "long",
                "create table a as select repeat('x', 1000) as v from generate_series(1, 5000); create table b (id int primary key); insert into b select generate_series(1, 5000); create table c (id int primary key); insert into c values (1)");
        call("POST", "/v1/sinks", mirror(",'verify_rate':10"));
        awaitSameRows("c");

        sql(SOURCE, "set lock_timeout = '1min'; alter table b add v text; drop table a");
        // The copy gets a table only with its first rows.
        awaitSameRows("(select * from b where id = 1)");
        await().atMost(TIMEOUT)
                .until(() -> !sql(COPY, "select id from b where id > 60").isEmpty());
        // Only a fill that begins again would bring this row back.
        sql(COPY, "delete from b where id = 1");
        sql(SOURCE, "update b set v = 'taken' where id % 100 = 0; delete from b where id % 200 = 0");
        cluster.client().members().transferLeader("n" + (cluster.follower() + 1));
        call("PATCH", "/v1/sinks/long", "{'verify_rate':0}");
        cluster.client().waitFor(name, TIMEOUT);

        awaitSameRows("(select * from b where id > 1)");
        assertThat(sql(COPY, "select min(id) from b")).containsExactly("2");
    }

    @Test
    void shouldCorrectEveryWrittenTargetInTheBackgroundAndSaySo() throws Exception {
        schema(
                "net",
                "create table t (id int primary key, v text); alter table t replica identity full; insert into t values (1), (20)");
        call(
                "POST",
                "/v1/sinks",
                mirror(
                        ",'background_pause':'1s','accept':['shared_target'],'target_table':'record.id < 10 ? `low` : `t`'"));
        cluster.client().waitFor(name, TIMEOUT);
        sql(SOURCE, "delete from t where id = 1");
        cluster.client().waitFor(name, TIMEOUT);

        sql(COPY, "insert into low values (2); update t set v = 'wrong'");

        awaitAlert("net.t that differed for no known cause");
        awaitSameRows("t");
        await().atMost(TIMEOUT).until(() -> sql(COPY, "table low").isEmpty());
    }

    @Test
    void shouldFollowATableThatIsMadeAgainWithAnotherKey() throws Exception {
        schema(
                "again",
                "create table p (a int primary key, b int); insert into p values (1, 1); create table t (id int primary key, n int); insert into t values (1, 1)");
        call("POST", "/v1/sinks", mirror(""));
        cluster.client().waitFor(name, TIMEOUT);

        sql(
                SOURCE,
                "drop table p; create table p (a int, b int, primary key (a, b)); insert into p values (1, 1), (1, 2); alter table t alter n type int using n * 100");

        cluster.client().waitFor(name, TIMEOUT);
        awaitSameRows("(select * from p, t)");
    }

    @Test
    void shouldFindWhatItHasFilledEqual() throws Exception {
        schema(
                "exact",
                "create table t (id int primary key, j json, a int[]); insert into t values (1, E'{\\n}', '[0:1]={9,17}')");
        call("POST", "/v1/sinks", mirror(""));
        cluster.client().waitFor(name, TIMEOUT);
        sql(SOURCE, "insert into t select 2, j, a from t");

        call("POST", "/v1/sinks/exact/verify", "{}");

        JsonNode last = await().atMost(TIMEOUT)
                .until(() -> call("GET", "/v1/sinks/exact/verification", "").path("last"), JsonNode::isObject);
        assertThat(last.path("state").asText()).as("%s", last).isEqualTo("equal");
        awaitSameRows("t");
    }

    @Test
    void shouldFillATableThatItCreatesAgainWithTheRowsOfAllItsSources() throws Exception {
        schema(
                "shared",
                "create table a (id int primary key); create table b (like a including all); insert into a values (1); insert into b values (2)");
        call("POST", "/v1/sinks", mirror(",'background_rate':0,'accept':['shared_target'],'target_table':'`t`'"));
        cluster.client().waitFor(name, TIMEOUT);

        sql(COPY, "drop table t");
        sql(SOURCE, "insert into a values (3)");
        cluster.client().waitFor(name, TIMEOUT);

        assertThat(sql(COPY, "table t order by 1")).containsExactly("1", "2", "3");
    }

    @Test
    void shouldTellALostTargetOfRowsFromANewOne() throws Exception {
        schema("spread", "create table t (id int primary key); insert into t values (1), (2)");
        call(
                "POST",
                "/v1/sinks",
                mirror(
                        ",'background_rate':0,'accept':['shared_target'],'target_table':'record.id > 10 ? `high` : `low`'"));
        cluster.client().waitFor(name, TIMEOUT);
        // Only a repair would bring this row back.
        sql(COPY, "delete from low where id = 1");
        sql(SOURCE, "insert into t values (20)");
        cluster.client().waitFor(name, TIMEOUT);
        assertThat(sql(COPY, "table low")).containsExactly("2");

        sql(COPY, "drop table high");
        sql(SOURCE, "insert into t values (21)");
        cluster.client().waitFor(name, TIMEOUT);

        assertThat(sql(COPY, "table high order by 1")).containsExactly("20", "21");
    }

    @Test
    void shouldRepairWhatOnlyTheForeignKeysOfTheCopyHaveChanged() throws Exception {
        schema(
                "cascading",
                "create table p (id int primary key); create table c (id int primary key, p int); create table g (id int primary key, c int); insert into p values (1); insert into c values (1, 1); insert into g values (1, 1)");
        call("POST", "/v1/sinks", mirror(",'background_rate':0"));
        cluster.client().waitFor(name, TIMEOUT);
        sql(
                COPY,
                "alter table c add foreign key (p) references p on delete cascade; alter table g add foreign key (c) references c on delete set null");

        sql(SOURCE, "truncate p; insert into p values (1)");
        cluster.client().waitFor(name, TIMEOUT);

        assertThat(sql(COPY, "select p from c union all select c from g")).containsExactly("1", "1");
    }

    @Test
    void shouldNotRepairAfterCascadesThatTheSourceHasToo() throws Exception {
        String keys =
                "alter table c add foreign key (p) references p on delete cascade; alter table g add foreign key (c) references c on delete set null";
        schema(
                "alike",
                "create table p (id int primary key); create table c (id int primary key, p int); create table g (id int primary key, c int); insert into p select generate_series(1, 9); insert into c select n, 1 + n % 9 from generate_series(1, 1500) n; insert into g select id, id from c; "
                        + keys);
        call("POST", "/v1/sinks", mirror(",'background_rate':0"));
        cluster.client().waitFor(name, TIMEOUT);
        // Only a repair would bring these rows back.
        sql(COPY, "delete from g where id = 9; delete from c where id = 9; " + keys);

        sql(SOURCE, "delete from p where id > 1");
        cluster.client().waitFor(name, TIMEOUT);

        assertThat(sql(COPY, "select id from c where id = 9 union select id from g where id = 9"))
                .isEmpty();
        awaitSameRows("(select * from c full join g using (id) where id <> 9)");
    }

    /** Returns when the log has the tables and their rows, so that a new sink begins after them. */
    private void schema(String schema, String tables) throws Exception {
        name = schema;
        call("POST", "/v1/groups", "{'name':'unmirrored','stream':'mirrored','filter':{'tables':['public.first']}}");
        sql(SOURCE, "create schema " + schema + "; " + tables);
        cluster.client().waitFor("unmirrored", TIMEOUT);
    }

    private String mirror(String members) {
        return "{'name':'%1$s','stream':'mirrored','type':'postgres','mirror':true,'database':'%2$s','filter':{'tables':['%1$s.*']}%3$s}"
                .formatted(name, cluster.postgres().url("postgres", COPY), members);
    }

    private static void awaitAlert(String... texts) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(call("GET", "/v1/alerts", "").toString()).contains(texts));
    }

    private void awaitSameRows(String table) {
        String rows = "select cast(whole as text) from " + table + " whole order by 1";
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(sql(COPY, rows)).isEqualTo(sql(SOURCE, rows)));
    }

    private List<String> sql(String database, String statements) throws SQLException {
        try (Connection connection = cluster.postgres().connect(database)) {
            return Queries.script(connection, "set search_path = " + name + "; " + statements);
        }
    }

    private static JsonNode call(String method, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(
                cluster.leader(), method, path, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return new ObjectMapper().readTree(response.body());
    }
}
