package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Sources;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Values from 1 kB to several hundred MB in ordinary transactions, on nodes with the default heap. Each test goes on from the one before. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LargeValuesClusterIT {

    private static final String STREAM = "files";

    /** The values of files fit through a copy, and those of videos and of logs, which have no key, do not. */
    private static final String[] TABLES = {
        "create table owners (id int primary key, n int not null)",
        "create table files (id int primary key, owner int references owners, n int, body bytea not null)",
        "create table videos (id int primary key, n int, body bytea)",
        "create table logs (id int, n int, body bytea)"
    };

    private static final List<String> ALL = List.of("owners", "files", "videos", "logs");

    private final Random random = new Random(Seed.VALUE);
    private final List<Integer> files = new ArrayList<>();
    private int lastId;
    private ProcessCluster cluster;
    private TestPostgres source;
    private TestPostgres copies;
    private PenstockClient client;

    @BeforeAll
    void start() throws Exception {
        cluster = ProcessCluster.prepare(TestCluster.LOCAL_WEBHOOKS);
        // Without the optimizing compiler, Java decrypts only some 20 MB a second.
        cluster.optimize();
        cluster.rig().start();
        client = cluster.client();
        source = TestPostgres.started().createReader();
        copies = TestPostgres.started();
        source.execute(TABLES);
        source.execute(
                "alter table videos replica identity full",
                "alter table logs replica identity full",
                "create publication penstock for all tables");
        client.sources()
                .add(new Sources.NewSource(
                        STREAM,
                        source.readerUrl(TestPostgres.DATABASE),
                        null,
                        null,
                        null,
                        "penstock",
                        List.of(),
                        null));
        until(() -> client.sources().show(STREAM).phase().equals("ready"));
        source.execute("select pg_create_logical_replication_slot('judge', 'test_decoding')");
        copies.execute("create schema fitting; set search_path = fitting; " + TABLES[0] + "; " + TABLES[1]);
        createCopy("fitting", "owners", "files");
        createCopy("held", "videos");
        client.createGroup(GroupSpec.named("filtered")
                .on(STREAM)
                .ofTables(List.of("public.videos"))
                .accepting("missing_old_values", "missing_large_values")
                .matching("string(record.body) == 'none'"));
        source.execute("insert into owners values (1, 0), (2, 0)");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        source.close();
        copies.close();
    }

    private void createCopy(String name, String... tables) {
        GroupSpec group = GroupSpec.named(name)
                .on(STREAM)
                .ofTables(Stream.of(tables).map(table -> "public." + table).toList());
        client.sinks()
                .create(
                        group,
                        "postgres",
                        Map.of(
                                "database",
                                copies.url(),
                                "target_schema",
                                name,
                                "timeout",
                                "2m",
                                "create_tables",
                                name.equals("held")));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TestCluster.TIMEOUT).pollInterval(Duration.ofMillis(300)).until(condition);
    }

    /** Returns the values of n and body, of which n is the size of body. */
    private String value(int bytes) {
        return bytes + ", convert_to(repeat('" + (char) ('a' + random.nextInt(26)) + "', " + bytes + "), 'UTF8')";
    }

    private void commit(String change) throws SQLException {
        source.execute("begin; update owners set n = n - 1 where id = 1; " + change
                + "; update owners set n = n + 1 where id = 2; commit");
    }

    /** In hexadecimal, half of the values are too large for an event. */
    private String changeOfFiles() {
        String value =
                value(random.nextBoolean() ? 1_000 << random.nextInt(13) : 8_400_000 + random.nextInt(7_000_000));
        int kind = files.size() < 2 ? 0 : random.nextInt(6);
        if (kind < 2) {
            files.add(++lastId);
            return "insert into files values (" + lastId + ", 1, " + value + ")";
        }
        int index = random.nextInt(files.size());
        String row = " where id = " + files.get(index);
        return switch (kind) {
            case 2 -> "update files set (n, body) = (" + value + ")" + row;
            case 3 -> "update files set owner = 3 - owner" + row;
            case 4 -> "delete from files where id = " + files.remove(/* index */ index);
            default -> {
                files.set(index, ++lastId);
                yield "update files set id = " + lastId + row;
            }
        };
    }

    /** Promise 1: Nothing committed is lost. */
    @Test
    @Order(1)
    void shouldStoreEveryChangeWhateverItsSizeWhileTheLeaderIsKilled() throws Exception {
        int killAt = random.nextInt(16);
        for (int i = 0; i < 16; i++) {
            commit(changeOfFiles());
            if (i == killAt) {
                String leader = cluster.rig().leader();
                commit("insert into videos values (1, " + value(200_000_000 + random.nextInt(100_000_000)) + ")");
                cluster.rig().process(leader).kill();
            }
        }
        commit("insert into videos values (2, " + value(40_000_000) + "); delete from videos where id = 2");
        commit("insert into logs values (1, " + value(40_000_000) + ")");
        client.waitFor("fitting", TestCluster.TIMEOUT);

        List<Event> events = events(0);
        assertThat(events)
                .map(event ->
                        event.table() + " " + event.action() + " " + event.row().path("id"))
                .as("seed %d", Seed.VALUE)
                .isEqualTo(source.query("select lower(regexp_replace(left(data, 200),"
                        + " '^table public.(\\w+): (\\w+): (?:old-key: .* new-tuple: )?id.integer.:(\\d+).*', '\\1 \\2 \\3'))"
                        + " from pg_logical_slot_get_changes('judge', null, null) where left(data, 5) = 'table'"));
        source.execute("select pg_drop_replication_slot('judge')");
        assertThat(events)
                .filteredOn(event -> event.row().has("n") && !event.table().equals("owners"))
                .allSatisfy(this::hasOrNamesItsValue);
        assertEqualCopy();
        until(() -> client.sinks()
                .show("held")
                .json()
                .path("failure")
                .toString()
                .contains("those of body are larger than the limit of 32 MiB"));
        until(() ->
                client.alerts().list().toString().matches(".*values_omitted.*public.videos.body.*public.logs.body.*"));
        until(() -> {
            assertThat(client.receive("filtered", ReceiveOptions.upTo(1)).messages())
                    .isEmpty();
            return client.deadLetters("filtered").list(null, 1, false).letters().stream()
                    .anyMatch(letter -> letter.lastError().contains("too large"));
        });
    }

    private void hasOrNamesItsValue(Event event) {
        long bytes = 2 * event.row().path("n").asLong() + 2;
        if (event.json().path("unchanged").isEmpty()) {
            assertThat(event.omitted()).isEqualTo(bytes > 16 << 20 ? Map.of("body", bytes) : Map.of());
            assertThat(event.row().path("body").asText("").length()).isEqualTo(bytes > 16 << 20 ? 0 : bytes);
        }
    }

    private List<Event> events(long from) {
        List<Event> all = new ArrayList<>();
        long end = Long.parseLong(client.stream(STREAM).latest());
        for (long next = from; next < end; ) {
            EventPage page = client.events(STREAM, Long.toString(next), 1_000, Duration.ofSeconds(10));
            page.events().stream()
                    .filter(event -> !event.action().equals("schema"))
                    .forEach(all::add);
            next = Long.parseLong(page.next());
        }
        return all;
    }

    private void assertEqualCopy() throws SQLException {
        for (String rows : List.of("t::text from %sowners", "id || ' ' || owner || ' ' || md5(body) from %sfiles")) {
            assertThat(copies.query("select " + rows.formatted("fitting.") + " t order by id"))
                    .isEqualTo(source.query("select " + rows.formatted("") + " t order by id"));
        }
    }

    /** The source has neither value under the key of its event when the copy gets to it. */
    @Test
    @Order(2)
    void shouldGiveALaggingCopyTheValuesOfRowsThatHaveChangedTheirKeys() throws Exception {
        commit("insert into files values (100, 1, " + value(1_000) + ")");
        client.waitFor("fitting", TestCluster.TIMEOUT);
        client.sinks().pause("fitting");

        commit("update files set (n, body) = (" + value(9_000_001) + ") where id = 100");
        commit("insert into files values (101, 1, " + value(9_000_002) + ")");
        commit("update files set id = id + 10 where id >= 100");
        commit("insert into files values (101, 1, " + value(1_000) + ")");
        client.sinks().resume("fitting");

        client.waitFor("fitting", TestCluster.TIMEOUT);
        assertEqualCopy();
    }

    @Test
    @Order(3)
    void shouldBackfillEveryTableAndRepairWhatCanBeCompared() throws Exception {
        Map<String, Object> withoutBodies = Map.of(
                "database",
                copies.url(),
                "target_schema",
                "slim",
                "create_tables",
                true,
                "transform",
                Map.of("exclude", Map.of("*.*", List.of("body"))));
        client.sinks().create(GroupSpec.named("slim").ofTables(List.of("*.*")).on(STREAM), "postgres", withoutBodies);

        client.sources().backfillForGroup(STREAM, "slim", "public.*", null, null);
        until(() -> client.sources().backfills(STREAM).stream()
                .allMatch(one -> one.state().equals("done")));

        client.waitFor("slim", TestCluster.TIMEOUT);
        for (String table : ALL) {
            String rows = "select id || ' ' || n from %s" + table + " order by id";
            assertThat(copies.query(rows.formatted("slim."))).isEqualTo(source.query(rows.formatted("")));
        }
        copies.execute("update fitting.files set owner = 2 where id = 101");
        client.sinks().verify("fitting", true, OptionalInt.empty());
        until(() -> client.sinks().verification("fitting").last().isPresent());
        assertThat(client.sinks().verification("fitting").json().toString())
                .contains("a row is larger than the 16 MiB of an event");
        assertEqualCopy();
    }

    @Test
    @Order(4)
    void shouldStopIfItsSettingSaysSoAndGoOnWithoutAGap() throws Exception {
        long from = Long.parseLong(client.stream(STREAM).latest());
        client.sources().update(STREAM, Map.of("large_values", "stop"));
        client.sources().pause(STREAM);
        commit("insert into files values (200, 1, " + value(9_000_000) + ")");
        client.sources().resume(STREAM);
        until(() -> client.alerts().list().toString().contains("penstock sources update files --large-values omit"));

        client.sources().update(STREAM, Map.of("large_values", "omit"));

        client.waitFor("fitting", TestCluster.TIMEOUT);
        assertThat(events(from)).map(Event::table).containsExactly("owners", "files", "owners");
        assertEqualCopy();
    }

    @Test
    @Order(5)
    void shouldCommitNoPartOfATransactionThatPostgresCannotSend() throws Exception {
        long from = Long.parseLong(client.stream(STREAM).latest());
        List<String> before = copies.query("select t::text from fitting.owners t order by id");
        commit("insert into owners select n, 0 from generate_series(10, 5009) n; insert into videos values (3, "
                + value(540_000_000) + ")");
        until(() -> client.sources().show(STREAM).state().equals("stopped"));
        String detail = client.sources().show(STREAM).detail();
        assertThat(detail).contains("the log has the earlier changes of this transaction");

        until(() -> source.query("select slot_name from pg_replication_slots where active")
                .isEmpty());
        source.execute(detail.substring(detail.indexOf("SELECT pg_replication_slot_advance")));
        client.sources().acceptGap(STREAM, false);
        source.execute("insert into owners values (3, 0)");

        until(() -> !copies.query("select id from fitting.owners where id = 3").isEmpty());
        assertThat(copies.query("select t::text from fitting.owners t where id <> 3 order by id"))
                .isEqualTo(before);
        List<Event> events = events(from);
        assertThat(events).hasSize(5_003);
        JsonNode incomplete = events.get(5_001).row().path("incomplete");
        assertThat(incomplete.path("first_offset").asText())
                .isEqualTo(events.get(0).offset());
        assertThat(incomplete.path("last_offset").asText())
                .isEqualTo(events.get(5_000).offset());
    }
}
