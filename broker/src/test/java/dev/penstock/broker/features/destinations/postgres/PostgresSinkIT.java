package dev.penstock.broker.features.destinations.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Postgres sinks on real nodes, from one database to another of the same server. */
@Tag("slow")
@OnSharedCluster
class PostgresSinkIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Both databases have these. */
    private static final String TYPES = """
            create type mood as enum ('sad', 'very "happy"');
            create type pair as (a int, b text, j jsonb, ns numeric[]);
            create extension hstore; create extension citext
            """;

    /** Each line has a type, and after bars its values. */
    private static final String VALUES = """
            bigint | 9223372036854775807 | -9007199254740993 | 0
            numeric | 1.500 | NaN | -Infinity | 123456789012345678901234567890.000000000000000000001
            numeric(7,2) | 19.9
            real | 0.1 | 16777217 | NaN
            float8 | -0 | NaN | -Infinity | 1e-320 | 0.30000000000000004
            boolean | t | f
            char(5) | ab
            varchar(9) | Zo\u00eb \ud83d\ude00 | NULL | "a\\b'
            bytea | \\x00ff10 | \\x
            bit(4) | 1010
            date | 0044-03-15 BC | infinity | 5874897-12-31
            time | 24:00:00
            timetz | 12:34:56.789+05:30
            timestamp | 294276-12-31 23:59:59.999999 | 0044-03-15 12:00:00 BC | -infinity
            timestamptz | 2024-02-29 08:04:56.789123+01 | 0001-01-01 00:00:00+00 BC | infinity
            interval | 1 year 2 mons 3 days 04:05:06.789 | -1 day +02:00 | -1 year -2 days -03:00
            uuid | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
            json | null | {"b" : 1,  "b":1e400, "c":"\\u0000,:]"} | "text" | [ ]
            jsonb | null | "null" | {"a": null, "b": 1.10} | [[1], [2]]
            xml | <a b="1">x</a>
            money | -1234.5
            inet | 192.168.1.5/24
            point | (1.5,-2)
            tsvector | a:1A cat:2
            int4range | [1,5) | empty
            tstzrange | [2024-01-01 00:00:00+00,infinity)
            int4multirange | {[1,3),[5,7)}
            int[] | {1,NULL,3} | {} | {{1,2},{3,4}}
            text[] | {a,"b c","NULL",NULL,"q\\"uote","back\\\\slash",""}
            numeric(5,2)[] | {1.1,NaN}
            bytea[] | {"\\\\xdead"}
            jsonb[] | {"null",NULL,"[1, 2]","{\\"a\\": 1}"}
            box[] | {(1,1),(0,0);(3,3),(2,2)}
            int[] | [0:1]={9,17} | [-2147483648:-2147483647][1:1]={{1},{NULL}} | [2147483646:2147483646]={1}
            jsonb[] | {{1,2},{3,4}} | {"[1, 2]","[3, 4]"} | [0:0][1:2]={{"[1]","null"}}
            json[] | {{" [1] "},{" null "}}
            int2vector[] | {{"1 2"},{""}}
            pair[] | [5:5]={"(1,x,,[0:0]={1.0})"}
            int2vector | 1 2 3
            mood | very "happy"
            mood[] | {sad,NULL}
            pair | (1,"q,""w",null,"{1.0}") | (,"",,) | (,,,)
            pair[] | {"(1,x,,)",NULL}
            hstore | a=>1, b=>NULL, "c d"=>"x\\"y"
            citext | MiXed
            only_at_source | on
            short_code | abc
            """;

    private static InProcessCluster cluster;
    private static int follower;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        cluster.postgres()
                .execute(
                        "create database reports",
                        TYPES,
                        "create type only_at_source as enum ('on'); create domain short_code as varchar(3)",
                        "alter default privileges grant select on tables to " + TestCluster.ROLE,
                        // A role's own settings must not change how values are read.
                        "alter database reports set intervalstyle = 'sql_standard'");
        query("reports", TYPES + "; select 1");
    }

    /** Returns the first column of the last statement's rows. */
    private static List<String> query(String database, String statements) throws SQLException {
        try (Connection connection = cluster.postgres().connect(database);
                Statement sql = connection.createStatement()) {
            boolean hasRows = sql.execute("set intervalstyle = postgres; " + statements);
            while (!hasRows) {
                hasRows = sql.getMoreResults();
            }
            List<String> values = new ArrayList<>();
            for (ResultSet row = sql.getResultSet(); row.next(); ) {
                values.add(row.getString(1));
            }
            return values;
        }
    }

    private static String url(String database) {
        return cluster.postgres().url("postgres:hunter2", database);
    }

    /** @param members further members, in which a single quote stands for a double quote */
    private static ObjectNode sink(String name, String url, String members) throws IOException {
        return ((ObjectNode) JSON.readTree("{" + members.replace('\'', '"') + "}"))
                .put("name", name)
                .put("type", "postgres")
                .put("database", url);
    }

    private static String post(String path, Object body, int status) throws Exception {
        HttpResponse<String> response = cluster.send(follower, "POST", path, body.toString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).doesNotContain("hunter2");
        return response.body();
    }

    private static void publish(String table) throws SQLException {
        cluster.postgres().execute("alter publication penstock add table " + table);
    }

    private static void awaitRows(String sink, String table, List<String> expected) {
        await().atMost(PATIENCE)
                .ignoreException(org.postgresql.util.PSQLException.class)
                .untilAsserted(() -> assertThat(rows("reports", table))
                        .as(cluster.get(follower, "/v1/sinks/" + sink))
                        .isEqualTo(expected));
    }

    private static List<String> rows(String database, String table) throws SQLException {
        return query(database, "select whole::text collate \"C\" from " + table + " whole order by 1");
    }

    @Test
    void shouldCreateATableAndCopyEveryTypeExactly() throws Exception {
        List<String[]> columns =
                VALUES.lines().map(line -> line.split(" \\| ", -1)).toList();
        cluster.postgres()
                .execute(IntStream.range(0, columns.size())
                        .mapToObj(i -> "c" + i + " " + columns.get(i)[0])
                        .collect(Collectors.joining(", ", "create table typed (id int primary key, ", ")")));
        publish("typed");
        post(
                "/v1/sinks",
                sink("typed", url("reports"), "'create_tables':true,'filter':{'tables':['public.typed']}"),
                201);

        for (int id = 1; id <= 6; id++) {
            int row = id;
            cluster.postgres()
                    .execute(columns.stream()
                            .map(values -> row < values.length ? "'" + values[row].replace("'", "''") + "'" : "null")
                            .collect(Collectors.joining(", ", "insert into typed values (" + id + ", ", ")")));
        }

        awaitRows("typed", "typed", rows("postgres", "typed"));
        List<String> types = new ArrayList<>(query("postgres", typesOf("typed")));
        types.replaceAll(type -> type.replace("only_at_source", "text").replace("short_code", "character varying(3)"));
        assertThat(query("reports", typesOf("typed"))).isEqualTo(types);
    }

    @Test
    void shouldWriteCompareAndRepairWhatJsonDoesNotShow() throws Exception {
        cluster.postgres().execute("""
                create table exact (id int primary key, list int[], j json); create table exact_bag (list int[]);
                create table exact_keys (list int[] primary key); alter table exact_bag replica identity full;
                insert into exact values (1, '[0:1]={9,17}', E'[1,\\n2]'); insert into exact_bag values ('[0:0]={1}'), ('{1}')""");
        publish("exact, exact_bag, exact_keys");
        post(
                "/v1/sinks",
                sink(
                        "exact",
                        url("reports"),
                        "'mirror':true,'filter':{'tables':['public.exact','public.exact_bag','public.exact_keys']}"),
                201);
        awaitSameRows("exact", "exact", "exact_bag");

        cluster.postgres().execute("""
                insert into exact select 2, list, j from exact; update exact_bag set list = '[2:2]={1}' where list[0] = 1;
                insert into exact_keys values ('{1}'), ('[0:0]={1}'); update exact_keys set list = '[2:2]={1}' where list[0] = 1""");
        post("/v1/groups/exact/wait", "{\"timeout\":\"2m\"}", 200);
        awaitSameRows("exact", "exact", "exact_bag", "exact_keys");

        query("reports", """
                update exact set list = '{9,17}' where id = 1; update exact set j = '[1, 2]' where id = 2;
                update exact_bag set list = '{1}'; update exact_keys set list = '[3:3]={1}' where list[2] = 1; select 1""");
        post("/v1/sinks/exact/verify", "{\"repair\":true}", 200);
        awaitSameRows("exact", "exact", "exact_bag", "exact_keys");
    }

    @Test
    void shouldDeleteARowFromTheTableThatItLeaves() throws Exception {
        cluster.postgres().execute("""
                create table by_key (n int primary key, large text); alter table by_key alter large set storage external;
                create table by_value (n int, id serial primary key); alter table by_value replica identity full;
                create table by_all (n int); alter table by_all replica identity full""");
        publish("by_key, by_value, by_all");
        post(
                "/v1/sinks",
                sink(
                                "routed",
                                url("reports"),
                                "'create_tables':true,'filter':{'tables':['public.by_key','public.by_value','public.by_all']}")
                        .put("target_table", "metadata.table + (record.n < 10 ? '_low' : '_high')"),
                201);

        cluster.postgres().execute("insert into by_key values (4, repeat('x', 9000))");
        for (String table : List.of("by_key", "by_value", "by_all")) {
            cluster.postgres().execute("""
                    insert into # values (1), (2), (3); update # set n = n + 10 where n > 1;
                    update # set n = 2 where n = 12; update # set n = 5 where n = 1""".replace("#", table));
            post("/v1/groups/routed/wait", "{\"timeout\":\"2m\"}", 200);

            assertThat(rows("reports", table + "_low"))
                    .isEqualTo(rows("postgres", "(select * from " + table + " where n < 10)"));
            assertThat(rows("reports", table + "_high"))
                    .isEqualTo(rows("postgres", "(select * from " + table + " where n >= 10)"));
        }
    }

    @Test
    void shouldRefuseADestinationThatWouldChangeOrMergeRows() throws Exception {
        cluster.postgres().execute("""
                create table stamped (id int primary key, at timestamptz);
                create schema branch; create table branch.stamped (like stamped including all)""");
        publish("stamped, branch.stamped");
        query("reports", """
                create table stamped (id int primary key, at timestamptz);
                create function stamp() returns trigger language plpgsql as $$ begin new.at = now(); return new; end $$;
                create trigger stamp before insert on stamped for each row execute function stamp(); select 1""");
        ObjectNode one = sink("stamped", url("reports"), "'filter':{'tables':['public.stamped']}");
        ObjectNode two = sink(
                "stamped",
                url("reports"),
                "'create_tables':true,'target_schema':'one','filter':{'tables':['*.stamped']}");

        assertThat(post("/v1/sinks", one, 400)).contains("destination_rules", "on public.stamped", "skip_triggers");
        assertThat(post("/v1/sinks", two, 400)).contains("shared_target", "one.stamped");
        assertThat(post("/v1/resources/apply", "{\"resources\":{\"sinks\":[" + one + "]}}", 400))
                .contains("destination_rules");

        post("/v1/sinks", one.deepCopy().put("name", "skipping").put("skip_triggers", true), 201);
        one.putArray("accept").add("destination_rules");
        post("/v1/sinks", one, 201);
    }

    @Test
    void shouldNotCreateASinkWhoseInspectionHasRunOutOfTime() throws Exception {
        cluster.postgres().execute("create table guarded (id int primary key)");
        publish("guarded");
        query("reports", """
                create table guarded (id int primary key check (id > 0));
                create function skip() returns trigger language plpgsql as $$ begin return null; end $$;
                create trigger skip before insert on guarded for each row execute function skip(); select 1""");
        ObjectNode sink = sink("guarded", url("reports"), "'filter':{'tables':['public.guarded']}");

        try (Connection migration = cluster.postgres().connect("reports");
                Statement sql = migration.createStatement()) {
            sql.execute("begin; lock table guarded");

            assertThat(post("/v1/sinks", sink.deepCopy().put("timeout", "4s"), 503))
                    .contains("could not be inspected in time", "holds a lock");
        }

        assertThat(post("/v1/sinks", sink, 400)).contains("destination_rules");
    }

    @Test
    void shouldCreateASinkWhoseDestinationIsDown() throws Exception {
        String down = "postgres://postgres@127.0.0.1:" + FreePorts.one() + "/reports";

        post("/v1/sinks", sink("down", down, "'filter':{'tables':['later.*']}"), 201);
    }

    @Test
    void shouldRefuseACopyWhoseColumnWouldStayEmptyBecauseItIsGeneratedAtTheSource() throws Exception {
        String table = "create table doubled (id int primary key, twice int generated always as (2 * id) stored)";
        cluster.postgres().execute(table);
        // A list leaves the column out, whatever the publication does with generated ones.
        publish("doubled (id)");
        query("reports", "create table doubled (id int primary key, twice int); select 1");
        ObjectNode sink = sink("doubled", url("reports"), "'filter':{'tables':['public.doubled']}");

        assertThat(post("/v1/sinks", sink, 400)).contains("unknown_names", "twice of public.doubled");

        query("reports", "drop table doubled; " + table + "; select 1");
        post("/v1/sinks", sink, 201);
    }

    @Test
    void shouldRefuseCascadesThatTheSinkCannotCount() throws Exception {
        String tables = """
                create table makers (id int primary key);
                create table models (id int primary key, maker int references makers on update cascade on delete cascade);
                create table spares (id int primary key, maker int);""";
        cluster.postgres().execute(tables);
        publish("makers, models, spares");
        query(
                "reports",
                tables + "alter table spares add foreign key (maker) references makers on update cascade; select 1");
        ObjectNode all =
                sink("makers", url("reports"), "'filter':{'tables':['public.makers','public.models','public.spares']}");
        ObjectNode child = sink("models", url("reports"), "'filter':{'tables':['public.models']}");

        assertThat(post("/v1/sinks", all, 400))
                .contains("destination_rules", "spares_maker_fkey")
                .doesNotContain("models_maker_fkey");
        assertThat(post("/v1/sinks", child, 400)).contains("destination_rules", "models_maker_fkey");

        post("/v1/sinks", all.deepCopy().put("name", "all-skipping").put("skip_triggers", true), 201);
        query("reports", "alter table spares drop constraint spares_maker_fkey; select 1");
        post("/v1/sinks", all, 201);
    }

    private static void awaitSameRows(String sink, String... tables) throws SQLException {
        for (String table : tables) {
            awaitRows(sink, table, rows("postgres", table));
        }
    }

    private static String typesOf(String table) {
        return "select format_type(atttypid, atttypmod) from pg_attribute where attrelid = '" + table
                + "'::regclass and attnum > 0 order by attnum";
    }

    @Test
    void shouldFollowATransformAlsoForLargeValuesThatItReadsFromTheSource() throws Exception {
        cluster.postgres().execute("""
                create table users (org text, id int, hash text, pin int, bio text, cv text, n int, primary key (id, org));
                alter table users alter hash set storage external, alter bio set storage external,
                  alter cv set storage external;
                insert into users select 'a', n, repeat('h', 3000), 1, repeat('b', 3000), repeat('c', 3000), 0
                  from generate_series(1, 2) n
                """);
        publish("users");
        post("/v1/sinks", sink("users", url("reports"), """
                'create_tables':true,'target_schema':'crm','filter':{'tables':['public.users']},
                'transform':{'exclude':{'public.users':['hash']},'mask':{'public.users':['pin','cv']},
                  'rename':{'public.users':{'id':'user id','bio':'about'}}}
                """).put("target_table", "'all_' + metadata.table"), 201);

        cluster.postgres().execute("update users set n = 1 where id = 1", "update users set id = 3 where id = 2");

        String about = "b".repeat(3000);
        awaitRows("users", "crm.all_users", List.of("(a,1,***," + about + ",***,1)", "(a,3,***," + about + ",***,0)"));
        assertThat(query(
                        "reports",
                        "select pg_get_constraintdef(oid) from pg_constraint where conname = 'all_users_pkey'"))
                .containsExactly("PRIMARY KEY (\"user id\", org)");
    }

    @Test
    void shouldMakeADeadLetterOfABadRowAndWaitAtANewColumnUntilItExists() throws Exception {
        cluster.postgres().execute("create table stock (id int primary key, amount text)");
        query("reports", "create table stock (id int primary key, amount int); select 1");
        publish("stock");
        post(
                "/v1/sinks",
                sink("stock", url("reports"), "'max_deliveries':3,'filter':{'tables':['public.stock']}"),
                201);

        cluster.postgres().execute("insert into stock values (1, '1'), (2, 'many'), (3, '3')");
        awaitRows("stock", "stock", List.of("(1,1)", "(3,3)"));
        cluster.postgres().execute("alter table stock add shelf text", "insert into stock values (4, '4', 'top')");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.get(follower, "/v1/sinks/stock"))
                        .contains("\"held\":{", "no column \\\"shelf\\\"", "\"dead_letters\":1"));

        query("reports", "alter table stock add shelf text; select 1");

        awaitRows("stock", "stock", List.of("(1,1,)", "(3,3,)", "(4,4,top)"));
    }

    @Test
    void shouldRefuseItsOwnSourceUnderAnotherName() throws Exception {
        String own = url("postgres").replace("127.0.0.1", "localhost");

        assertThat(post("/v1/sinks/test", sink("own", own, ""), 200)).contains("\"ok\":false", "feed back");
        assertThat(post("/v1/sinks/test", sink("own", own, "'target_schema':'copy','create_tables':true"), 200))
                .contains("\"ok\":true");
    }

    @Test
    void shouldVerifyTheServerAndLogInWithThePasswordOfTheUrl() throws Exception {
        cluster.postgres().execute("create role copier login superuser password 'hunter2'");
        String byAddress = url("reports").replace("postgres:", "copier:") + "?channel_binding=require";
        String byName = byAddress.replace("127.0.0.1", "localhost");
        String pem = Files.readString(cluster.postgres().certificate());

        assertThat(test(byName, pem)).contains("\"ok\":true");
        assertThat(test(byAddress + "&sslmode=require", null)).contains("\"ok\":true");
        assertThat(test(byAddress + "&sslmode=require", pem)).contains("\"ok\":true");
        assertThat(test(byAddress, pem)).contains("is for another host");
        assertThat(test(byName + "&sslmode=verify-full", null)).contains("is not trusted", "tls_ca");
        assertThat(test(byName.replace("hunter2", "hunter22"), pem))
                .contains("password authentication failed", "correct the settings");
    }

    private static String test(String url, String authorities) throws Exception {
        ObjectNode sink = sink("tls", url, "'target_schema':'tls','create_tables':true");
        return post("/v1/sinks/test", authorities == null ? sink : sink.put("tls_ca", authorities), 200);
    }
}
