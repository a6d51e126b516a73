package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.DeadLetters;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Waited;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filtered copies and waits on real nodes, through a follower. No comparison polls, so a wait that ends too early fails it. */
@Tag("slow")
@OnSharedCluster
class FilteredCopiesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> TABLES = List.of("by_key", "by_all", "by_index");
    private static final String LARGE = "repeat('x', 3000)";

    private static InProcessCluster cluster;
    private static int follower;
    private static PenstockClient client;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        client = cluster.client(follower);
        cluster.postgres()
                .execute(
                        "create database reports",
                        "alter database postgres set synchronous_commit = off",
                        "alter default privileges grant select on tables to " + TestCluster.ROLE,
                        "alter default privileges grant usage on schemas to " + TestCluster.ROLE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldHoldTheRowsThatMatchAfterRandomChanges(int seed) throws Exception {
        // given
        String schema = "random" + seed;
        createTables(schema, TABLES);
        cluster.postgres()
                .execute(
                        "alter table " + schema + ".by_all replica identity full",
                        "alter table " + schema + ".by_index replica identity using index by_index_code_key");
        createCopy(schema, "record.shown");
        createCopy(schema + "_large", schema, "record.shown or record.body like `1%`");
        send(
                "POST",
                "/v1/groups",
                "{'name':'cache" + seed + "','ordering':'key','remove_unmatched':true," + filter(schema, "record.shown")
                        + "}");
        Random random = new Random(seed);
        Map<String, JsonNode> cache = new HashMap<>();

        for (int round = 0; round < 4; round++) {
            // when
            cluster.postgres()
                    .execute(Stream.generate(() -> change(schema, random))
                            .limit(120)
                            .toArray(String[]::new));

            // then
            assertCopy(schema, schema, TABLES, "shown");
            assertCopy(schema + "_large", schema, TABLES, "shown or body like '1%'");
            replay("cache" + seed, cache);
            assertThat(cache.entrySet())
                    .map(row -> row.getKey() + " " + row.getValue().get("n"))
                    .containsExactlyInAnyOrderElementsOf(rows("postgres", schema, TABLES, "id || ' ' || n", "shown"));
        }
        send("PATCH", "/v1/sinks/" + schema, "{" + filter(schema, "record.n < 50") + "}");
        cluster.postgres()
                .execute(Stream.generate(() -> change(schema, random)).limit(20).toArray(String[]::new));

        assertCopy(schema, schema, TABLES, "n < 50");
    }

    /** Postgres does not tell the old primary key if an index is the replica identity, so that table changes the index instead. */
    private static String change(String schema, Random random) {
        String name = TABLES.get(random.nextInt(TABLES.size()));
        String table = schema + "." + name;
        int id = random.nextInt(12);
        int other = random.nextInt(12);
        String shown = List.of("true", "true", "false", "null").get(random.nextInt(4));
        String body = random.nextInt(3) + " || " + LARGE;
        String update = "update " + table + " set n = " + random.nextInt(100);
        String row = " where id = " + id;
        return switch (random.nextInt(10)) {
            case 0, 1, 2 ->
                "insert into " + table + " values (" + id + ", default, " + shown + ", 0, " + body
                        + ") on conflict do nothing";
            case 3, 4 -> update + ", shown = " + shown + row;
            case 5 -> update + row;
            case 6 -> update + ", body = " + body + row;
            case 7, 8 ->
                update + ", shown = " + shown
                        + (name.equals("by_index")
                                ? ", code = default" + row
                                : ", id = " + other + row + " and not exists (select from " + table + " where id = "
                                        + other + ")");
            default -> random.nextInt(12) == 0 ? "truncate " + table : "delete from " + table + row;
        };
    }

    private static void replay(String group, Map<String, JsonNode> cache) {
        List<Message> messages;
        do {
            messages = client.receive(group, ReceiveOptions.upTo(1_000)).messages();
            for (Message message : messages) {
                apply(message.event().json(), cache);
            }
            if (!messages.isEmpty()) {
                client.ack(group, messages.stream().map(Message::receipt).toList());
            }
        } while (!messages.isEmpty() || client.group(group).backlog() > 0);
        client.waitFor(group, TIMEOUT);
    }

    private static void apply(JsonNode event, Map<String, JsonNode> cache) {
        String table = event.at("/metadata/table").asText() + " ";
        JsonNode record = event.get("record");
        if (record.isNull() || event.get("action").asText().equals("delete")) {
            boolean wasHeld = cache.entrySet()
                    .removeIf(row -> row.getKey().startsWith(table)
                            && record.propertyStream()
                                    .allMatch(column -> column.getValue()
                                            .equals(row.getValue().get(column.getKey()))));
            assertThat(wasHeld || record.isNull() || !table.equals("by_all "))
                    .as("with all old values, no delete of a row that was not held")
                    .isTrue();
        } else {
            cache.remove(table + event.at("/changes/id"));
            cache.put(table + record.get("id"), record);
        }
    }

    @Test
    void shouldNeverWriteALargeValueThatTheRowHadOnlyOutsideTheFilter() throws Exception {
        createTables("owners", List.of("t"));
        cluster.postgres()
                .execute("insert into owners.t (id, shown, body) select id, false, 'own' || " + LARGE
                        + " from generate_series(1, 2) id");
        String url = cluster.postgres().url("postgres", "reports");
        send(
                "POST",
                "/v1/sinks",
                "{'name':'owners','type':'postgres','database':'" + url + "','create_tables':true,'mirror':false,"
                        + "'target_schema':'owners','filter':{'tables':['owners.t'],'actions':['insert','update'],'where':'record.shown'}}");

        // One transaction, so that the later change has always committed when the value is read.
        cluster.postgres().execute("""
                begin;
                update owners.t set shown = true;
                update owners.t set shown = (id = 2), body = 'later' || id || %s;
                commit""".formatted(LARGE));

        client.waitFor("owners", TIMEOUT);
        assertThat(rows("reports", "owners", List.of("t"), "left(body, 6)", "true"))
                .containsExactly("t later2");
    }

    @Test
    void shouldSayWhenOneSinkRemovesTheRowsOfAnother() throws Exception {
        createTables("split", List.of("t"));
        createCopy("low", "split", "record.n < 5");
        createCopy("high", "split", "record.n > 5");
        cluster.postgres().execute("insert into split.t (id, n) values (1, 1)");
        client.waitFor("low", TIMEOUT);
        assertThat(cluster.get(cluster.leader(), "/v1/sinks/low")).doesNotContain("same place");

        send("PATCH", "/v1/sinks/high", "{'target_schema':'low'}");

        assertThat(cluster.get(cluster.leader(), "/v1/sinks/low"))
                .contains("rows of split.t", "the sink high writes them to the same place");
    }

    @Test
    void shouldLetRowsWithoutAKeyEnterAndLeave() throws Exception {
        cluster.postgres()
                .execute(
                        "create schema loose",
                        "create table loose.t (n int, shown bool)",
                        "alter table loose.t replica identity full",
                        "alter publication penstock add table loose.t");
        createCopy("loose", "record.shown");

        cluster.postgres()
                .execute(
                        "insert into loose.t values (1, true), (1, true), (2, false), (3, false), (4, true)",
                        "update loose.t set shown = not shown where n < 3",
                        "update loose.t set n = n + 10",
                        "delete from loose.t where n = 13");

        assertCopy("loose", "loose", List.of("t"), "shown");
    }

    @Test
    void shouldWaitThroughOtherWritesAMigrationAPauseAndAChangeOfTheLeader() throws Exception {
        List<String> tables = List.of("t");
        createTables("waits", tables);
        createCopy("waits", "record.n > 0");
        cluster.postgres()
                .execute(
                        "insert into waits.t (id, n) values (1, 1), (2, 2), (3, 3)",
                        "create table unpublished as select 1");
        assertCopy("waits", "waits", tables, "n > 0");

        cluster.postgres().execute("alter table waits.t alter n type bigint using n - 1");
        assertCopy("waits", "waits", tables, "n > 0");

        send("POST", "/v1/sources/main/pause", "{}");
        cluster.postgres().execute("update waits.t set n = 2 - n");
        assertThatThrownBy(() -> client.waitFor("waits", Duration.ofSeconds(1)))
                .hasMessageContainingAll("WAIT_TIMEOUT", "source 'main' is paused");
        send("POST", "/v1/sinks/waits/pause", "{}");
        send("POST", "/v1/sources/main/resume", "{}");
        CompletableFuture<Waited> wait =
                CompletableFuture.supplyAsync(() -> client.waitFor("waits", TIMEOUT), Thread::startVirtualThread);
        int leader = cluster.leader();
        cluster.stop(leader);
        cluster.startStopped();
        cluster.leader();
        assertThat(wait).isNotDone();
        send("POST", "/v1/sinks/waits/resume", "{}");
        wait.join();
        assertThat(rows("reports", "waits", tables, "id", "true")).containsExactly("t 1", "t 2");
    }

    @Test
    void shouldMakeDeadLettersOfWhatTheFilterFailsOnAndGoOn() throws Exception {
        // given
        List<String> tables = List.of("t");
        createTables("failing", tables);
        String url = cluster.postgres().url("postgres", "reports");
        send(
                "POST",
                "/v1/sinks",
                "{'name':'failing','type':'postgres','database':'" + url + "','create_tables':true,'mirror':false,"
                        + "'target_schema':'failing'," + filter("failing", "int(record.body) > 5") + "}");

        // when
        cluster.postgres()
                .execute("insert into failing.t (id, body) values (1, '7'), (2, 'own'), (3, 'other'), (4, '8')");

        // then
        await().atMost(TIMEOUT).until(() -> client.group("failing").deadLetters() == 2);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(rows("reports", "failing", tables, "id", "true"))
                        .containsExactly("t 1", "t 4"));

        // when
        send("PATCH", "/v1/sinks/failing", "{" + filter("failing", "record.body != `other`") + "}");
        client.deadLetters("failing").redrive(DeadLetters.Selection.ALL);

        // then
        await().atMost(TIMEOUT)
                .until(() -> client.group("failing").json().path("ready").asInt() == 0);
        assertThat(rows("reports", "failing", tables, "id", "true")).containsExactly("t 1", "t 2", "t 4");
        assertThat(client.group("failing").deadLetters()).isZero();
    }

    private static void createTables(String schema, List<String> tables) throws SQLException {
        cluster.postgres().execute("create schema " + schema);
        for (String name : tables) {
            String table = schema + "." + name;
            cluster.postgres()
                    .execute(
                            "create table " + table
                                    + " (id int primary key, code serial unique, shown bool, n int, body text)",
                            "alter table " + table + " alter body set storage external",
                            "alter publication penstock add table " + table);
        }
    }

    private static void createCopy(String schema, String where) throws Exception {
        createCopy(schema, schema, where);
    }

    private static void createCopy(String name, String schema, String where) throws Exception {
        String url = cluster.postgres().url("postgres", "reports");
        assertThat(send(
                        "POST",
                        "/v1/sinks",
                        "{'name':'" + name + "','type':'postgres','database':'" + url
                                + "','create_tables':true,'truncate':true,'target_schema':'" + name + "',"
                                + filter(schema, where)
                                + "}"))
                .doesNotContain("never selects");
    }

    private static String filter(String schema, String where) {
        return "'filter':{'tables':['" + schema + ".*'],'where':'" + where + "'}";
    }

    private static String send(String method, String path, String body) throws Exception {
        HttpResponse<String> response =
                cluster.send(follower, method, path, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return response.body();
    }

    private static void assertCopy(String sink, String schema, List<String> tables, String condition)
            throws SQLException {
        client.waitFor(sink, TIMEOUT);
        String whole = "replace(cast(r as text), " + LARGE + ", '…')";
        assertThat(rows("reports", sink, tables, whole, "true"))
                .as(sink)
                .isNotEmpty()
                .isEqualTo(rows("postgres", schema, tables, whole, condition));
    }

    private static List<String> rows(
            String database, String schema, List<String> tables, String value, String condition) throws SQLException {
        String query = tables.stream()
                .map(table -> "select '" + table + " ' || " + value + " from " + schema + "." + table + " r where "
                        + condition)
                .collect(Collectors.joining(" union all ", "", " order by 1"));
        return cluster.postgres().queryIn(database, query);
    }
}
