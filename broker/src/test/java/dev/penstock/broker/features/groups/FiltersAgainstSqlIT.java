package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.Event;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what filters select with what Postgres selects from the whole rows, for each replica identity that allows updates. */
@Tag("slow")
@OnSharedCluster
class FiltersAgainstSqlIT {

    record Condition(String where, String sql) {}

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String[] RISKS = {"missing_old_values", "missing_large_values", "missed_events"};
    private static final List<String> TABLES = List.of("by_key", "by_all", "by_index");
    private static final List<Condition> TESTS = List.of(
            new Condition("record.status == 'paid'", "status = 'paid'"),
            new Condition("record.id < 4", "id < 4"),
            new Condition("record.doc.channel == 'web'", "doc->>'channel' = 'web'"),
            new Condition("record.doc.channel is null", "doc->>'channel' is null"),
            new Condition("has(record.doc.channel)", "doc->'channel' is not null"),
            new Condition("coalesce(record.doc.channel, 'web') == 'web'", "coalesce(doc->>'channel', 'web') = 'web'"),
            new Condition("coalesce(record.body, '') like 'a%'", "coalesce(body, '') like 'a%'"),
            new Condition("record.body != null", "body is not null"),
            new Condition("(length(record.body) > 9 ? 1 : 2) == 2", "(length(body) > 9) is not true"),
            new Condition("'a' in record.tags", "'a' = any(tags)"));

    private static TestCluster cluster;
    private static PenstockClient client;

    @BeforeAll
    static void writeHistory(TestCluster shared) throws Exception {
        cluster = shared;
        client = cluster.client();
        String columns = "status text, doc jsonb, body text, tags text[]";
        List<String> sql = new ArrayList<>(List.of(
                "set synchronous_commit = off",
                "create schema shop",
                "create unlogged table history (name text, id int, n int, " + columns + ")"));
        for (String table : TABLES) {
            sql.add("create table shop." + table + " (id int primary key, n serial, " + columns + ", unique (id, n))");
            sql.add("alter table shop." + table + " alter doc set storage external, alter body set storage external,"
                    + " alter tags set storage external");
            sql.add("alter publication penstock add table shop." + table);
        }
        sql.add("alter table shop.by_all replica identity full");
        sql.add("alter table shop.by_index replica identity using index by_index_id_n_key");
        Random random = new Random(Seed.VALUE);
        TABLES.forEach(table -> IntStream.range(0, 8).forEach(id -> sql.addAll(lifeOfRow(table, id, random))));
        sql.add("insert into shop.by_all (id) values (-1)");
        cluster.postgres().execute(sql.toArray(String[]::new));
        follow("record.id == -1");
    }

    /** The row 0 has only large values, and its first update changes none of them. */
    private static List<String> lifeOfRow(String table, int id, Random random) {
        // In one transaction, so that the row is gone before the source can read the values that its updates lack.
        List<String> sql = new ArrayList<>(List.of("begin"));
        String logged = "with c as (%s returning *) insert into history select '" + table + " ' || %s, * from c";
        String values = String.join(", ", values(random, id == 0));
        sql.add(logged.formatted("insert into shop." + table + " values (" + id + ", default, " + values + ")", "n"));
        for (int i = 0; i < 4; i++) {
            int column = i == 0 ? 0 : random.nextInt(4);
            String set = List.of("status", "doc", "body", "tags").get(column) + " = "
                    + values(random, false).get(column);
            sql.add(logged.formatted("update shop." + table + " set n = default, " + set + " where id = " + id, "n"));
        }
        sql.add(logged.formatted("delete from shop." + table + " where id = " + id, "'delete ' || id"));
        sql.add("commit");
        return sql;
    }

    private static List<String> values(Random random, boolean large) {
        String pad = "repeat('x', " + (large || random.nextBoolean() ? 3_000 : 1) + ")";
        String member = oneOf(random, "'channel', 'web'", "'channel', 'app'", "'channel', null", "'other', 1");
        return Stream.of(
                        oneOf(random, "'paid'", "'new'"),
                        "jsonb_build_object(" + member + ", 'pad', " + pad + ")",
                        oneOf(random, "'a'", "'b'") + " || " + pad,
                        "array[" + oneOf(random, "'a'", "'b'") + ", " + pad + "]")
                .map(value -> !large && random.nextInt(5) == 0 ? "null" : value)
                .toList();
    }

    private static String oneOf(Random random, String... words) {
        return words[random.nextInt(words.length)];
    }

    static Stream<Condition> conditions() {
        Random random = new Random(Seed.VALUE);
        return Stream.concat(
                TESTS.stream(), Stream.generate(() -> condition(random, 2)).limit(20));
    }

    private static Condition condition(Random random, int depth) {
        if (depth == 0) {
            return TESTS.get(random.nextInt(TESTS.size()));
        }
        Condition left = condition(random, depth - 1);
        Condition right = condition(random, random.nextInt(depth));
        String form = oneOf(random, "", "not ") + "((%s) " + oneOf(random, "and", "or") + " (%s))";
        return new Condition(form.formatted(left.where, right.where), form.formatted(left.sql, right.sql));
    }

    @ParameterizedTest
    @MethodSource("conditions")
    void shouldSelectWhatSqlSelectsOrSaySo(Condition condition) throws Exception {
        // given
        List<String> wanted = cluster.postgres().query("select name from history where " + condition.sql);
        String toTheEnd = "(" + condition.where + ") or record.id == -1";
        String token = client.streamTokens()
                .create(cluster.stream(), group("token", toTheEnd), Transform.none(), Duration.ofHours(1))
                .token();

        // when
        List<String> warnings =
                client.createGroup(group("judged", condition.where)).warnings();
        List<Message> messages = drain("judged");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> client.group("judged").json().path("dying").asInt() == 0);
        List<Event> undecided = client.deadLetters("judged").list(null, 1_000, true).letters().stream()
                .map(letter -> letter.event().orElseThrow())
                .toList();
        client.deleteGroup("judged");
        List<String> delivered = names(messages.stream());
        List<String> dead = undecided.stream().map(FiltersAgainstSqlIT::name).toList();

        // then
        assertThat(wanted)
                .filteredOn(name -> !delivered.contains(name) && !dead.contains(name))
                .as("passed over by %s, with the warnings %s", condition.where, warnings)
                .allMatch(name -> isPartialDelete(name) && warnings.toString().contains("delete"));
        assertThat(delivered).as(condition.where).allMatch(name -> wanted.contains(name) || isPartialDelete(name));
        assertThat(undecided).allMatch(event -> !event.json().get("unchanged").isEmpty());
        assertThat(follow(toTheEnd))
                .isEqualTo(Stream.concat(delivered.stream(), undecided.stream().map(Event::offset))
                        .collect(Collectors.toSet()));
        assertThat(granted(token)).isEqualTo(Set.copyOf(delivered));
    }

    @Test
    void shouldNameTheColumnAndTheCure() {
        List<String> warnings = client.createGroup(group("web", "record.doc.channel == 'web'")
                        .ofTables(List.of("shop.by_key"))
                        .ofActions(List.of("update")))
                .warnings();
        drain("web");

        assertThat(warnings)
                .singleElement(STRING)
                .contains("record.doc", "needs SELECT on it", "replica-identity --table shop.by_key");
        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(client.json("/v1/alerts"))
                        .contains("column doc of shop.by_key", "replica-identity --table shop.by_key")
                        .doesNotContain("seek brings back"));
    }

    private static boolean isPartialDelete(String name) {
        return name.contains("delete") && !name.startsWith("by_all");
    }

    private static GroupSpec group(String name, String where) {
        return GroupSpec.named(name)
                .from(StartAt.earliest())
                .ofTables(List.of("shop.*"))
                .inOrder()
                .accepting(RISKS)
                .matching(where);
    }

    private static List<Message> drain(String group) {
        List<Message> all = new ArrayList<>();
        List<Message> messages;
        do {
            messages = client.receive(group, ReceiveOptions.upTo(1_000)).messages();
            if (all.addAll(messages)) {
                client.ack(group, messages.stream().map(Message::receipt).toList());
            }
        } while (!messages.isEmpty() || client.group(group).backlog() > 0);
        return all.stream().filter(one -> !isEnd(one.event())).toList();
    }

    /** Returns the names of the events, and the offsets of those on which the filter fails. */
    private static Set<String> follow(String where) {
        Set<String> names = new HashSet<>();
        FollowOptions options =
                FollowOptions.from("earliest").tables("shop.*").where(where).accepting(RISKS);
        try (EventStream events = client.follow(cluster.stream(), options)) {
            for (Event event : events) {
                if (isEnd(event)) {
                    break;
                }
                names.add(event.error().isEmpty() ? name(event) : event.offset());
            }
        }
        return names;
    }

    private static Set<String> granted(String token) throws Exception {
        URI uri = cluster.uri(
                cluster.leader(), "/v1/streams/" + cluster.stream() + "?live=ndjson&at=earliest&token=" + token);
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        HttpResponse<Stream<String>> response = HTTP.send(request, HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        Set<String> names = new HashSet<>();
        try (Stream<String> lines = response.body()) {
            Iterator<String> data =
                    lines.filter(line -> line.contains("\"record\"")).iterator();
            while (true) {
                Event event = new Event(JSON.readValue(data.next(), ObjectNode.class));
                if (isEnd(event)) {
                    return names;
                }
                names.add(name(event));
            }
        }
    }

    private static boolean isEnd(Event event) {
        return event.json().at("/record/id").asInt() == -1;
    }

    private static List<String> names(Stream<Message> messages) {
        return messages.map(one -> name(one.event())).toList();
    }

    private static String name(Event event) {
        boolean isDelete = event.json().get("action").asText().equals("delete");
        return event.json().at("/metadata/table").asText()
                + (isDelete ? " delete " : " ")
                + event.json().at(isDelete ? "/record/id" : "/record/n");
    }
}
