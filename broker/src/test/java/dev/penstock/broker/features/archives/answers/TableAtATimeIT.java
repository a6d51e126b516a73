package dev.penstock.broker.features.archives.answers;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.StartAt;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tables are migrated while the source is paused. The answer for each time equals a snapshot of Postgres, or is refused. */
@Tag("slow")
@OnSharedCluster(value = TableAtATimeIT.AllTables.class, perTest = true)
@ExtendWith(Seed.InFailures.class)
class TableAtATimeIT {

    private static final int PLAIN = 3;

    /** Each table has one of these, in which {@code @} is its name. The first {@link #PLAIN} need no backfill. */
    private static final List<List<String>> STORIES = List.of(
            List.of("update @ set n = n + 1"),
            List.of("truncate @", "insert into @ values (1, 1, 'b')"),
            List.of("alter type @_e add value 'z' before 'b'"),
            List.of("alter table @ alter n type bigint using n * 100"),
            List.of("alter table @ alter n type int using n * 100", "alter table @ alter n set not null"),
            List.of("update @ set n = 7 where id = 1; alter table @ alter n type int using n * 100"),
            List.of("alter table @ set unlogged", "update @ set n = -n", "alter table @ set logged"),
            List.of("alter type @_e rename value 'b' to 'c'", "alter type @_e add value 'b'"),
            List.of("alter type @_e rename value 'b' to 'c'; alter type @_e add value 'b' before 'c'"),
            List.of("insert into @ values (1, 99, 'a'); delete from @ where id = 1 and n <> 99"),
            List.of("alter table @ rename to @_old; create table @ (like @_old including all)"));

    private static final String ROWS =
            "select coalesce(string_agg(concat(id, ':', n, ':', e), ' ' order by id), '') from ";
    private static final Pattern NEAREST = Pattern.compile("--as-of (\\S+Z)");

    public static final class AllTables implements Schema {
        @Override
        public void create(TestPostgres postgres) throws SQLException {
            postgres.execute(
                    "create role " + TestCluster.ROLE + " login replication password '" + TestCluster.PASSWORD
                            + "' in role pg_read_all_data",
                    "create table ticks (id serial primary key)",
                    "create publication " + TestCluster.PUBLICATION + " for all tables");
        }
    }

    private record Snapshot(int table, String time, String rows, boolean needsAnswer) {}

    @TempDir
    Path directory;

    private final Random random = new Random(Seed.VALUE);
    private final List<Snapshot> snapshots = new ArrayList<>();
    private TestCluster cluster;
    private int number = 100;

    @Test
    void shouldAnswerRightOrRefuseAroundAnOutage(TestCluster borrowed) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "duckdb"))),
                "duckdb is not installed");
        cluster = borrowed;
        for (int table = 0; table < STORIES.size(); table++) {
            boolean defers = STORIES.get(table).getFirst().startsWith("insert");
            sql(table, """
                    create type @_e as enum ('a', 'b'); create table @ (id int primary key %s, n int, e @_e);
                    alter table @ replica identity full; insert into @ select i, i, 'b' from generate_series(1, 10) i
                    """.formatted(defers ? "deferrable initially deferred" : ""));
        }
        cluster.addSource();
        GroupSpec sink = cluster.group("lake").ofTables(List.of("*.*")).from(StartAt.earliest());
        cluster.client()
                .sinks()
                .create(sink, "archive", Map.of("target", lake(), "file_age", "1s", "backfill_every", "0"));
        backfillAndWrite();

        cluster.client().sources().pause(cluster.stream());
        await().atMost(TIMEOUT)
                .until(
                        () -> cluster.postgres().query("select 1 from pg_replication_slots where active"),
                        List::isEmpty);
        for (int table = 0; table < STORIES.size(); table++) {
            for (String transaction : STORIES.get(table)) {
                sql(table, transaction);
                snapshot(table, table < PLAIN);
                if (random.nextBoolean()) {
                    write(table, table < PLAIN);
                }
            }
        }
        cluster.client().sources().resume(cluster.stream());
        awaitLook();
        for (int table = 0; table < STORIES.size(); table++) {
            write(table, table < PLAIN);
        }
        backfillAndWrite();
        sql(0, "insert into ticks default values");
        cluster.client().waitFor("lake", TIMEOUT);

        SoftAssertions all = new SoftAssertions();
        for (Snapshot snapshot : snapshots) {
            judge(snapshot, all);
        }
        all.assertAll();
    }

    private void judge(Snapshot snapshot, SoftAssertions all) throws Exception {
        CliRun query = query(snapshot.table, snapshot.time);
        String story = STORIES.get(snapshot.table) + " " + query.err();
        if (query.exitCode() != 0) {
            all.assertThat(snapshot.needsAnswer).as(story).isFalse();
            Matcher nearest = NEAREST.matcher(query.err());
            int named = 0;
            for (; nearest.find(); named++) {
                all.assertThat(query(snapshot.table, nearest.group(1)).err())
                        .as(story)
                        .doesNotContain("not known");
            }
            all.assertThat(named).as(story).isEqualTo(2);
            return;
        }
        Path script = Files.writeString(directory.resolve("query.sql"), ROWS + "(" + query.out() + ");");
        Process duckDb = new ProcessBuilder("duckdb", "-bail", "-list", "-noheader")
                .redirectErrorStream(true)
                .redirectInput(script.toFile())
                .start();
        String printed = new String(duckDb.getInputStream().readAllBytes(), UTF_8).strip();
        if (duckDb.waitFor() == 0 || snapshot.needsAnswer) {
            all.assertThat(printed).as(story).isEqualTo(snapshot.rows);
        } else {
            all.assertThat(printed).as(story).contains("two rows had the key");
        }
    }

    private CliRun query(int table, String time) {
        return CliRun.of(directory, "archive", "sql", lake(), "--table", "t" + table, "--as-of", time);
    }

    private void backfillAndWrite() throws Exception {
        IntStream.range(0, STORIES.size())
                .forEach(table -> cluster.client()
                        .sources()
                        .backfillForGroup(cluster.stream(), "lake", "public.t" + table, null, null));
        await().atMost(TIMEOUT)
                .until(() -> cluster.client().sources().backfills(cluster.stream()).stream()
                        .noneMatch(one -> one.state().equals("running")));
        for (int table = 0; table < STORIES.size(); table++) {
            write(table, true);
        }
        awaitLook();
    }

    private void write(int table, boolean needsAnswer) throws SQLException {
        sql(
                table,
                "insert into @ values (%s, %s, 'a'); update @ set n = n + 1 where id = %s"
                        .formatted(++number, random.nextInt(50), 2 + random.nextInt(9)));
        snapshot(table, needsAnswer);
    }

    private void snapshot(int table, boolean needsAnswer) throws SQLException {
        long micros = Long.parseLong(cluster.postgres()
                .query("select (extract(epoch from clock_timestamp()) * 1000000)::bigint")
                .getFirst());
        String rows = cluster.postgres().query(ROWS + "t" + table).getFirst();
        snapshots.add(new Snapshot(
                table, Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString(), rows, needsAnswer));
    }

    /** Waits until the source has read all changes, and after that has compared the catalog with its versions. */
    private void awaitLook() throws Exception {
        for (int twice = 0; twice < 2; twice++) {
            String column = "look" + ++number;
            sql(0, "alter table ticks add " + column + " int");
            String events =
                    "/v1/streams/" + cluster.stream() + "/events?order=desc&limit=1&tables=public.ticks&actions=schema";
            await().atMost(TIMEOUT).until(() -> cluster.get(0, events), body -> body.contains(column));
        }
    }

    private void sql(int table, String transaction) throws SQLException {
        cluster.postgres().execute(transaction.replace("@", "t" + table));
    }

    private String lake() {
        return directory.resolve("lake").toString();
    }
}
