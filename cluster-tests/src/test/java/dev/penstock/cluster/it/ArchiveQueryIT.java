package dev.penstock.cluster.it;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.features.archives.sql.ArchivedTable;
import dev.penstock.broker.features.archives.sql.DuckSql;
import dev.penstock.broker.features.archives.sql.TableSearch;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.it.QueriedName.Effect;
import dev.penstock.cluster.it.QueriedName.Migration;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** DuckDB runs the queries of an archive, and snapshots of Postgres say what is right. */
@Tag("slow")
@OnSharedCluster(value = ArchiveQueryIT.Ticks.class, perTest = true)
@ExtendWith(Seed.InFailures.class)
class ArchiveQueryIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LAKE = "lake";
    private static final int NAMES = 12;
    private static final int ROUNDS = 3;

    public static final class Ticks implements Schema {
        @Override
        public void create(TestPostgres postgres) throws SQLException {
            postgres.execute(
                    "create role " + TestCluster.ROLE + " login replication password '" + TestCluster.PASSWORD
                            + "' in role pg_read_all_data",
                    "create table ticks (id serial primary key)",
                    "create publication " + TestCluster.PUBLICATION + " for table ticks");
        }
    }

    private enum Expected {
        ANSWER,
        USUALLY_AN_ANSWER,
        ANYTHING
    }

    /** @param story what had happened to the table */
    private record Snapshot(String table, long micros, List<String> rows, Expected expected, String story) {}

    private final Random random = new Random(Seed.VALUE);
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final Map<String, String> stories = new HashMap<>();
    private final List<Migration> deck = new ArrayList<>();
    private TestCluster cluster;
    private TestPostgres postgres;
    private Path target;
    private int looks;

    @BeforeEach
    void borrow(TestCluster borrowed, @TempDir Path directory) {
        assumeTrue(ArchivedItems.isInstalled("duckdb"), "duckdb is not installed");
        cluster = borrowed;
        postgres = cluster.postgres();
        target = directory;
    }

    @Test
    void shouldAnswerRightOrRefuseAfterAnyMigration() throws Exception {
        try (Connection connection = postgres.connect()) {
            List<QueriedName> tables = new ArrayList<>();
            for (int i = 0; i < NAMES; i++) {
                tables.add(new QueriedName(connection, random, "t" + (char) ('a' + i), i % 2 == 0));
                tables.getLast().change();
                tables.getLast().transactions.clear();
            }
            int flip = random.nextInt(ROUNDS + 1);
            boolean viaRoot = random.nextBoolean();
            postgres.execute("alter publication penstock set (publish_via_partition_root = " + viaRoot + ")");
            startArchive();
            backfill(tables);
            for (int round = 0; round < ROUNDS; round++) {
                if (round == flip) {
                    postgres.execute("alter publication penstock set (publish_via_partition_root = " + !viaRoot + ")");
                }
                migrate(tables, round == flip);
                backfill(tables);
            }
            Archive archive = finishArchive();

            assertRightOrRefused(archive);
            assertChanges(archive, tables);
        }
    }

    @Test
    void shouldReadOddValuesAndNamesAndFillACopy() throws Exception {
        String names =
                "\"_offset\", \"_offset_2\", \"a\", \"A\", \"place\", \"key\", \"line\", \"c0\", \"it's \"\"a.b/~%s\"";
        postgres.execute(
                "create table odd (id int primary key, doc json)",
                """
                insert into odd select n, doc::json from unnest(array['"\\ud800"', '["\\\\ud800\\uDC00\\ud83d\\ude00"]', '{"a": 1, "a": 2}', '"\\u0000"', '1e999',
                    repeat('9', 400), repeat('[', 5000) || repeat(']', 5000), '{"metadata":{"schema":"public","table":"names"}}']) with ordinality t(doc, n)""",
                "create table names (id int primary key, " + names.replace(", ", " int, ") + " int)",
                "insert into names values (1, 11, 12, 13, 14, 15, 16, 17, 18, 19), (2, 1, 2, 3, 4, 5, 6, 7, 8, 9)",
                "alter publication penstock add table odd, names");
        startArchive();
        changeAPartitionThatTheSourceNeverSees();
        backfillAll(List.of("public.odd", "public.names"));
        postgres.execute("update names set place = 0 where id = 2");
        long before = now();
        // A source that lags would find the next option in the catalog already, and could not vouch for this time.
        awaitLook();
        postgres.execute(
                "alter publication penstock set (publish = 'insert, update')", "delete from names where id = 1");
        awaitLook();
        backfillAll(List.of("public.names"));
        long withoutDeletes = now();
        Archive archive = finishArchive();

        assertThat(ArchivedItems.duckDb("select id, hex(left(doc, 10)) from (" + asOf(archive, "odd", before)
                        + ") where id < 3 order by id; select id, length(doc) from (" + asOf(archive, "odd", before)
                        + ") where id in (3, 4, 5, 6, 7) order by id;"))
                .containsExactly(
                        "1|22EFBFBD22", "2|5B225C5C7564383030EFBFBD", "3|13", "4|8", "5|5", "6|400", "7|10000");
        assertThat(ArchivedItems.duckDb("select a, A_2, * from (" + asOf(archive, "names", before) + ") order by id;"))
                .containsExactly("13|14|1|11|12|13|14|15|16|17|18|19", "3|4|2|1|2|3|4|0|6|7|8|9");
        ArchivedTable changes = changes(archive, "names");
        assertThat(ArchivedItems.duckDb("select _action, _offset_3, _offset_2, place from ("
                        + DuckSql.changes(changes, target.toString()) + ");"))
                .containsExactly("read|11|12|15", "read|1|2|5", "update|1|2|0", "read|1|2|0");
        assertThat(changes.lacks()).containsExactly("the publication leaves out deletes and truncates");
        assertThatThrownBy(() -> asOf(archive, "names", withoutDeletes))
                .hasMessageContainingAll("leaves out deletes and truncates", "set its option publish");
        assertThat(ArchivedItems.duckDb("select id from ("
                        + DuckSql.changes(changes(archive, "gone"), target.toString()) + ") order by id;"))
                .containsExactly("1", "2");
        assertThatOnlyACopyGetsTheBackfills();
    }

    /** The second row comes under the name of its partition, which has left the catalog when the source reads it. */
    private void changeAPartitionThatTheSourceNeverSees() throws Exception {
        postgres.execute(
                "alter publication penstock set (publish_via_partition_root = true)",
                "create table gone (id int primary key) partition by range (id)",
                "create table gone_1 partition of gone default",
                "alter publication penstock add table gone",
                "insert into gone values (1)");
        awaitLook();
        postgres.execute("""
                begin; alter publication penstock set (publish_via_partition_root = false);
                insert into gone values (2); drop table gone; commit""");
        awaitLook();
    }

    private void assertThatOnlyACopyGetsTheBackfills() throws Exception {
        postgres.execute("create database copy");
        String filled =
                cluster
                        .client()
                        .fills()
                        .begin("all", Map.of("sink", LAKE), StartAt.earliest(), StartAt.latest())
                        .stream();
        GroupSpec group = cluster.group("mails")
                .on(filled)
                .ofTables(List.of("public.names"))
                .from(StartAt.earliest());
        cluster.client().createGroup(group);
        cluster.client()
                .sinks()
                .create(
                        cluster.group("copy")
                                .on(filled)
                                .ofTables(List.of("public.names"))
                                .from(StartAt.earliest()),
                        "postgres",
                        Map.of("database", postgres.url("postgres", "copy"), "create_tables", true));

        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> postgres.queryIn("copy", "select place from names order by id"),
                        List.of("15", "0")::equals);
        assertThat(cluster.client()
                        .receive("mails", ReceiveOptions.upTo(10).waiting(Duration.ofSeconds(20)))
                        .messages())
                .singleElement()
                .matches(message -> message.event().toString().contains("update"));
    }

    private void migrate(List<QueriedName> tables, boolean hasFlipped) throws Exception {
        Map<QueriedName, Expected> expected = new HashMap<>();
        for (QueriedName table : tables) {
            Migration migration = draw(table);
            boolean wasKnown = !table.undo() && !hasFlipped;
            table.change();
            table.migrate(migration);
            if (random.nextBoolean()) {
                table.change();
            }
            stories.merge(table.name, "\n" + migration.transactions(), String::concat);
            expected.put(
                    table,
                    wasKnown && migration.effect() == Effect.NONE ? Expected.USUALLY_AN_ANSWER : Expected.ANYTHING);
        }
        awaitLook();
        for (QueriedName table : tables) {
            table.change();
            snapshot(table, expected.get(table));
        }
    }

    /** No migration comes twice before the others have come. */
    private Migration draw(QueriedName table) throws SQLException {
        for (int i = 0; ; i++) {
            if (i == deck.size()) {
                List<Migration> all = new ArrayList<>(QueriedName.MIGRATIONS);
                Collections.shuffle(all, random);
                deck.addAll(all);
            }
            if (table.allows(deck.get(i))) {
                return deck.remove(i);
            }
        }
    }

    private void backfill(List<QueriedName> tables) throws Exception {
        List<String> published = new ArrayList<>();
        for (QueriedName table : tables) {
            published.addAll(table.published());
        }
        backfillAll(published);
        for (QueriedName table : tables) {
            table.change();
            snapshot(table, table.hasObstacle() ? Expected.ANYTHING : Expected.ANSWER);
        }
        // A source that lags would find the next migration in the catalog already, and could not vouch for these rows.
        awaitLook();
    }

    private void snapshot(QueriedName table, Expected expected) throws SQLException {
        snapshots.add(new Snapshot(table.name, now(), table.rows(), expected, stories.getOrDefault(table.name, "")));
    }

    private void assertRightOrRefused(Archive archive) throws Exception {
        List<Snapshot> answered = new ArrayList<>();
        StringBuilder script = new StringBuilder();
        for (Snapshot snapshot : snapshots) {
            try {
                script.append("select coalesce(json_group_array(t), '[]') from (%s) t;\n"
                        .formatted(asOf(archive, snapshot.table, snapshot.micros)));
                answered.add(snapshot);
            } catch (ArchiveException refused) {
                assertThat(snapshot.expected)
                        .as("%s%s", refused.getMessage(), snapshot.story)
                        .isNotEqualTo(Expected.ANSWER);
            }
        }
        List<String> answers = ArchivedItems.duckDb(script.toString());
        for (int i = 0; i < answered.size(); i++) {
            Snapshot snapshot = answered.get(i);
            Iterable<JsonNode> inPostgres = JSON.readTree(snapshot.rows.toString());
            assertThat((Iterable<JsonNode>) JSON.readTree(answers.get(i)))
                    .as(snapshot.table + snapshot.story)
                    .containsExactlyInAnyOrderElementsOf(inPostgres);
        }
        // The source cannot always prove that a migration is harmless, for example if it finds the next one in the
        // catalog already.
        assertThat(3 * usual(answered) + 2).isGreaterThanOrEqualTo(usual(snapshots));
    }

    private static long usual(List<Snapshot> some) {
        return some.stream()
                .filter(one -> one.expected == Expected.USUALLY_AN_ANSWER)
                .count();
    }

    private void assertChanges(Archive archive, List<QueriedName> tables) throws Exception {
        StringBuilder script = new StringBuilder();
        for (QueriedName table : tables) {
            script.append("""
                    select string_agg(distinct _context ->> 'user'), count(*) - count(distinct _offset), string_agg(distinct _xid::text, '|')
                    from (%s) where _action <> 'read';
                    """.formatted(DuckSql.changes(changes(archive, table.name), target.toString())));
        }
        List<String> answers = ArchivedItems.duckDb(script.toString());
        for (int i = 0; i < tables.size(); i++) {
            QueriedName table = tables.get(i);
            assertThat(answers.get(i).split("\\|", -1))
                    .as(table.name + stories.get(table.name))
                    .startsWith(table.name, "0")
                    .containsAll(table.transactions);
        }
    }

    private String asOf(Archive archive, String table, long micros) throws IOException {
        return DuckSql.asOf(search(archive, table).asOf(OptionalLong.of(micros)), target.toString());
    }

    private static ArchivedTable changes(Archive archive, String table) throws IOException {
        return search(archive, table).changes(new StartPosition.Earliest(), new StartPosition.Latest());
    }

    private static TableSearch search(Archive archive, String table) {
        return new TableSearch(archive, new TableName("public", table));
    }

    private long now() throws SQLException {
        return Long.parseLong(postgres.query("select (extract(epoch from clock_timestamp()) * 1000000)::bigint")
                .getFirst());
    }

    private void startArchive() throws Exception {
        cluster.addSource();
        GroupSpec sink = cluster.group(LAKE).ofTables(List.of("*.*")).from(StartAt.earliest());
        cluster.client()
                .sinks()
                .create(sink, "archive", Map.of("target", target.toString(), "file_age", "1s", "backfill_every", "0"));
    }

    private Archive finishArchive() throws Exception {
        postgres.execute("insert into ticks default values");
        cluster.client().waitFor(LAKE, TIMEOUT);
        return Archive.open(new DirectoryTarget(target), Optional.empty(), Scratch.ofThisMachine());
    }

    private void backfillAll(List<String> tables) {
        tables.forEach(table -> cluster.client().sources().backfillForGroup(cluster.stream(), LAKE, table, null, null));
        awaitSoon(() -> cluster.client().sources().backfills(cluster.stream()).stream()
                .noneMatch(one -> one.state().equals("running")));
    }

    /** Waits until the source has read all changes, and after that has compared the catalog with its versions. */
    private void awaitLook() throws Exception {
        looks++;
        String id =
                postgres.query("insert into ticks default values returning id").getFirst();
        awaitSoon(() -> lastTick("insert").contains("{\"id\":" + id + "}"));
        postgres.execute("alter table ticks add look" + looks + " int");
        awaitSoon(() -> lastTick("schema").contains("look" + looks));
    }

    private String lastTick(String action) throws Exception {
        return cluster.get(
                0,
                "/v1/streams/" + cluster.stream() + "/events?order=desc&limit=1&tables=public.ticks&actions=" + action);
    }

    private static void awaitSoon(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).until(condition);
    }
}
