package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A table with all that makes its past hard to tell: large values, keys that change, a secret, and json with line breaks. */
final class ArchivedItems implements Schema {

    /** The rows of Postgres as lines. The argument has the columns that a migration has changed. */
    private static final String IN_POSTGRES = """
            select concat_ws('|', id, md5(body), regexp_replace(doc::text, '\\s', '', 'g'), amount, (extract(epoch from at) * 1000000)::bigint,
                encode(raw, 'hex'), to_json(tags), %s) from items order by id""";

    private static final String IN_DUCKDB = """
            select concat_ws('|', id, md5(body), doc, amount, epoch_us("at"), lower(hex(raw)), tags, %s) from (%s) order by id;""";

    /** The last id of a line is the new one. Postgres' own regular expressions would take over a minute for these lines. */
    private static final Pattern CHANGE =
            Pattern.compile("(?s)table public.items: (\\w+):(?:.* id\\[integer]:(\\d+))?");

    /** The rows at a time. */
    record Snapshot(String time, String columns, List<String> rows) {}

    private final SplittableRandom random = new SplittableRandom(Seed.VALUE);
    private TestPostgres postgres;
    private int nextId = 1;

    @Override
    public void create(TestPostgres server) throws SQLException {
        postgres = server;
        postgres.execute(
                "create role " + TestCluster.ROLE + " login replication password '" + TestCluster.PASSWORD + "'",
                "create table items (id int primary key, card text, body text, doc json, amount numeric(10, 2), at timestamptz,"
                        + " raw bytea, tags text[], note text)",
                "alter table items alter body set storage external",
                "grant select on items to " + TestCluster.ROLE,
                "create publication " + TestCluster.PUBLICATION + " for table items");
        insert(2_000);
    }

    void insert(int rows) throws SQLException {
        postgres.execute("""
            insert into items
            select n, 'secret-' || n, case when n %% 3 = 0 then repeat(md5(n::text), 100) end,
                (array[E'{"a":\\r\\n 1}', 'null', null])[1 + n %% 5]::json, n / 7.0,
                timestamptz '2020-01-01' - n %% 2 * interval '3000 years' + n * interval '1.000001 s', decode(md5(n::text), 'hex'), array['it''s', n::text]
            from generate_series(%s, %s) n""".formatted(nextId, nextId + rows - 1));
        nextId += rows;
    }

    /** No update touches the large value, and a row can change its key many times. */
    void change(int rounds) throws SQLException {
        for (int i = 0; i < rounds; i++) {
            insert(50);
            postgres.execute(
                    "update items set amount = amount + 1 where id % 29 = " + random.nextInt(29),
                    "update items set id = id + 1000000 where id % 20 = " + random.nextInt(5),
                    "delete from items where id % 101 = " + random.nextInt(101));
        }
    }

    void createSecondSlot() throws SQLException {
        postgres.execute("select pg_create_logical_replication_slot('second', 'test_decoding')");
    }

    /** Returns lines such as {@code update 17}, in the order of their commits. */
    List<String> committed() throws SQLException {
        return postgres.query("select data from pg_logical_slot_peek_changes('second', null, null)").stream()
                .map(CHANGE::matcher)
                .filter(Matcher::lookingAt)
                .map(change -> change.group(1).toLowerCase(Locale.ROOT) + " " + Objects.toString(change.group(2), ""))
                .toList();
    }

    /** Returns such lines for the changes among these events. */
    static List<String> changesIn(Stream<JsonNode> events) {
        return events.filter(event ->
                        !Set.of("read", "schema").contains(event.path("action").asText()))
                .map(event -> event.path("action").asText() + " "
                        + event.at("/record/id").asText())
                .toList();
    }

    Snapshot snapshot(String columns) throws SQLException {
        return new Snapshot(
                postgres.query("select clock_timestamp()").get(0),
                columns,
                postgres.query(IN_POSTGRES.formatted(columns)));
    }

    static List<String> rowsInDuckDb(Snapshot snapshot, String query) throws IOException, InterruptedException {
        return duckDb(IN_DUCKDB.formatted(snapshot.columns, query));
    }

    static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }

    static List<String> duckDb(String sql) throws IOException, InterruptedException {
        // With a pipe, a long script and its long output would wait for each other.
        Path script = Files.writeString(Files.createTempFile("query", ".sql"), sql);
        Process process = new ProcessBuilder(
                        "duckdb", "-bail", "-list", "-noheader", "-cmd", "set autoinstall_known_extensions = false")
                .redirectErrorStream(true)
                .redirectInput(script.toFile())
                .start();
        Files.delete(script);
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed.lines().toList();
    }
}
