package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.ExactlyOnce;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestPostgres;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the {@link RepairLaw} against replays, cancels, redrives, seeks and discards after random writes. It corrects only as responses advise. */
@Tag("slow")
@SuppressWarnings("EnumOrdinal") // The places of the constants only spread the cases.
class RowRepairIT {

    private static final String KEYLESS = "create table @ (id int, n int)";
    private static final String FULL = KEYLESS + "; alter table @ replica identity full";

    enum Shape {
        KEYED("create table @ (id int primary key, n int)", false),
        WITHOUT_KEY(FULL, false),
        EQUAL_ROWS(FULL, true),
        WITHOUT_IDENTITY(KEYLESS, true);

        final String definition;

        /** Whether the table gets only inserts and truncates. */
        final boolean appends;

        Shape(String definition, boolean appends) {
            this.definition = definition;
            this.appends = appends;
        }
    }

    enum Repair {
        TO_PRESENT,
        TO_PRESENT_AFTER_RANGE_ONLY,
        CANCEL,
        REDRIVE,
        SEEK_BACK,
        SEEK_FORWARD,
        DISCARD
    }

    private static InProcessCluster cluster;
    private static Api api;
    private static Database database;
    private static Source source;
    private static Connection connection;

    private Dice dice;
    private int version;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.own(1, TestPostgres.started(), new Schema.Notes());
        api = new Api(cluster);
        database = new Database(cluster.postgres(), "repaired", new Publication(true, false));
        connection = cluster.postgres().connect("repaired");
        source = new Source(api, "repaired");
        source.add(database);
    }

    @AfterAll
    static void stop() throws Exception {
        try (InProcessCluster _ = cluster) {
            api.send("DELETE", "sources/" + source.name, Map.of());
            connection.close();
            database.close();
        }
    }

    /** Each repair gets half of the shapes, and the seed decides which. */
    static Stream<Arguments> repairs() {
        return Stream.of(Shape.values())
                .flatMap(shape -> Stream.of(Repair.values())
                        .filter(repair -> (Seed.VALUE + shape.ordinal() + repair.ordinal()) % 2 == 0)
                        .map(repair -> Arguments.of(shape, repair)));
    }

    @ParameterizedTest
    @MethodSource("repairs")
    void shouldEndWithTheRowsOfTheTable(Shape shape, Repair repair, @TempDir Path home) throws Exception {
        dice = new Dice(Seed.VALUE + 31L * shape.ordinal() + repair.ordinal());
        String table = (shape + "_" + repair.ordinal()).toLowerCase(Locale.ROOT);
        create(table, shape.definition);
        RepairLaw remembering = new RepairLaw(api, group(table, table + "_ids"), shape.appends);
        RepairLaw once = exactlyOnce(table, shape.appends);
        List<String> before = write(table, shape, 3);
        long start = source.end();
        List<String> incident = write(table, shape, 8);
        long until = source.end();
        List<String> after = write(table, shape, 4);
        Set<String> faulty = incident.stream().filter(_ -> dice.oneIn(2)).collect(Collectors.toSet());
        List<String> all =
                Stream.of(before, incident, after).flatMap(List::stream).toList();

        boolean pastesAtOnce = dice.oneIn(2);
        for (RepairLaw consumer : List.of(remembering, once)) {
            String path = "groups/" + consumer.group;
            if (repair == Repair.SEEK_FORWARD || repair == Repair.DISCARD) {
                for (int i = 0; i < before.size(); i++) {
                    consumer.handleOne();
                }
            } else {
                consumer.handle(all.size(), faulty);
            }
            List<JsonNode> responses = switch (repair) {
                case TO_PRESENT -> List.of(api.post(path + "/replays", range(start, until, "to_present")));
                case TO_PRESENT_AFTER_RANGE_ONLY -> {
                    consumer.replay(range(start, until, "range_only"));
                    assertThat(consumer.mails).as(consumer.group).doesNotHaveDuplicates();
                    yield List.of(api.post(path + "/replays", range(start, until, "to_present")));
                }
                case CANCEL -> {
                    JsonNode begun = api.post(path + "/replays", range(start, until, "to_present"));
                    consumer.handleOne();
                    yield List.of(
                            api.delete(path + "/replays/" + begun.path("id").asText()));
                }
                case REDRIVE -> redrive(path);
                case SEEK_BACK -> List.of(api.post(path + "/seek", Map.of("to", at(start))));
                case SEEK_FORWARD -> List.of(api.post(path + "/seek", Map.of("to", at(until))));
                case DISCARD ->
                    List.of(api.post(
                            path + "/discard",
                            Map.of(
                                    "until",
                                    at(until),
                                    "filter",
                                    Map.of("actions", List.of("insert", "update"), "where", "record.id != 1"))));
            };
            if (!pastesAtOnce) {
                consumer.drain();
                if (repair == Repair.REDRIVE || repair == Repair.SEEK_BACK) {
                    assertThat(consumer.mails).as(consumer.group).doesNotHaveDuplicates();
                }
            }
            for (JsonNode response : responses) {
                consumer.follow(response.path(response.has("detail") ? "detail" : "warnings"), home);
            }
            consumer.requireRows(database.rows(table));
            if (!responses.getLast().has("detail")) {
                assertThat(consumer.mails).as(consumer.group).containsAll(all);
            }
        }

        if (repair == Repair.REDRIVE) {
            // A refusal may have left dead letters.
            return;
        }
        int mails = once.mails.size();
        once.replay(range(start, until, "to_present"));
        assertThat(once.mails).as("the mails after a replay without need").hasSize(mails);
    }

    @Test
    void shouldRepeatOnlyTheWorkThatALateEventHasUndone() throws Exception {
        create("orders", Shape.KEYED.definition);
        RepairLaw once = exactlyOnce("orders", false);
        long start = source.end();
        List<String> ids = commit(
                "orders",
                "insert into @ values (1, 0), (2, 0)",
                "update @ set n = 1 where id = 1",
                "update @ set n = 1 where id = 2",
                "update @ set id = 3 where id = 1",
                "update @ set n = 2 where id = 3");
        once.handle(ids.size(), Set.of(ids.get(2)));
        once.mails.clear();

        once.replay(range(start, source.end(), "to_present"));

        once.requireRows(database.rows("orders"));
        assertThat(once.mails).containsExactly(ids.get(2), ids.get(4), ids.get(5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountAndRepeatEachRowThatAReplayedTruncateErases(boolean isFull) throws Exception {
        String table = "visits_" + isFull;
        create(table, isFull ? FULL : KEYLESS);
        RepairLaw consumer = new RepairLaw(api, group(table, table), true);
        long start = source.end();
        int events = commit(table, "insert into @ values (1)", "truncate @", "insert into @ values (2)")
                .size();
        long until = source.end();
        events += commit(table, "insert into @ select i % 3 from generate_series(1, 10) i")
                .size();
        consumer.handle(events, Set.of());
        String path = "groups/" + table + "/replays";

        JsonNode plan = api.post(path, Map.of("start", at(start), "until", at(until), "dry_run", true));
        Api.Response unchosen = api.send("POST", path, Map.of("start", at(start), "until", at(until)));
        consumer.replay(range(start, until, "to_present"));

        assertThat(plan.path("changed_rows").asInt()).isEqualTo(10);
        assertThat(unchosen.body().toString()).contains("ROWS_CHANGED");
        consumer.requireRows(database.rows(table));
    }

    /** Redrives in small pages. Returns the response to the last page that was accepted, and then the refusal, if there is one. */
    private static List<JsonNode> redrive(String path) throws Exception {
        Map<String, Object> request = new HashMap<>(Map.of("max", 2));
        JsonNode last = Api.JSON.createObjectNode();
        do {
            Api.Response response = api.send("POST", path + "/redrive", request);
            if (!response.isSuccess()) {
                assertThat(response.body().toString()).contains("REDRIVE_REFUSED");
                return List.of(last, response.body());
            }
            last = response.body();
            request.put("offset", last.path("next"));
            request.put("redriven_from", last.path("redriven_from"));
            request.put("redriven_until", last.path("redriven_until"));
        } while (last.hasNonNull("next"));
        return List.of(last);
    }

    private static Map<String, ?> range(long start, long until, String way) {
        return Map.of("start", at(start), "until", at(until), "changed_rows", way);
    }

    private static Map<String, ?> at(long offset) {
        return Map.of("at", Long.toString(offset));
    }

    private static void create(String table, String definition) throws Exception {
        database.execute((definition + "; alter publication penstock add table @").replace("@", table));
        source.catchUp(database);
    }

    private static String group(String table, String name) throws Exception {
        api.post(
                "groups",
                Map.of("name", name, "stream", source.name, "filter", Map.of("tables", List.of("public." + table))));
        return name;
    }

    private static RepairLaw exactlyOnce(String table, boolean appends) throws Exception {
        String group = group(table, table + "_once");
        return new RepairLaw(api, group, appends, ExactlyOnce.open(cluster.client(), group, pool()));
    }

    /** Returns a pool of the one connection. */
    private static DataSource pool() {
        ClassLoader loader = RowRepairIT.class.getClassLoader();
        Object lent = Proxy.newProxyInstance(loader, new Class<?>[] {Connection.class}, (_, method, arguments) -> {
            try {
                return method.getName().equals("close") ? null : method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        return (DataSource) Proxy.newProxyInstance(loader, new Class<?>[] {DataSource.class}, (_, _, _) -> lent);
    }

    /** The first statement always has an event, so that no range is empty. */
    private List<String> write(String table, Shape shape, int count) throws Exception {
        List<String> statements = new ArrayList<>(List.of("insert into @ values (" + (100 + ++version) + ", 0)"));
        Stream.generate(() -> draw(shape)).limit(count).forEach(statements::add);
        return commit(table, statements.toArray(String[]::new));
    }

    private String draw(Shape shape) {
        int id = dice.below(3);
        String isFree = "not exists (select from @ where id = " + id + ")";
        if (dice.oneIn(shape.appends ? 6 : 20)) {
            return "truncate @";
        }
        if (shape.appends) {
            return "insert into @ values (" + id + ", 0)";
        }
        String any = "id = (select min(id) from @)";
        return switch (dice.below(6)) {
            case 0 -> "insert into @ select " + id + ", " + ++version + " where " + isFree;
            case 1 -> "update @ set id = " + id + " where " + any + " and " + isFree;
            case 2 -> "delete from @ where " + any;
            default -> "update @ set n = " + ++version + " where " + any;
        };
    }

    /** Returns the ids of the events. */
    private static List<String> commit(String table, String... statements) throws Exception {
        int before = source.events.size();
        database.commit(
                Stream.of(statements).map(sql -> sql.replace("@", table)).toList());
        source.catchUp(database);
        return source.events.stream()
                .skip(before)
                .map(event -> event.path("id").asText())
                .toList();
    }
}
