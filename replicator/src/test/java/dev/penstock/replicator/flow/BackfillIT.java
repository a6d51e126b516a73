package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Existing rows in the stream of changes. */
@Order(1)
@Tag("slow")
class BackfillIT extends PostgresTestBase {

    private static final Pattern ID = Pattern.compile("\"id\":(-?\\d+)");

    @BeforeEach
    void prepare() throws SQLException {
        source.sql("grant usage on schema x to " + SourceHarness.ROLE);
        source.sql("alter default privileges in schema x grant select on tables to " + SourceHarness.ROLE);
    }

    private BackfillState state(long id) {
        return source.log.backfills().get((int) id - 1);
    }

    private BackfillState ended(long id, Phase phase) {
        await().alias("backfill " + phase)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> state(id).phase() == phase);
        return state(id);
    }

    private List<ChangeEvent> reads() {
        return source.log.events().stream()
                .filter(event -> event.action() == Action.READ)
                .toList();
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    @Test
    void shouldReadEveryRowOfATableAtRestOnce() throws SQLException {
        // given: keys whose order is not that of their text, and values that COPY escapes
        source.sql(
                "create table t(region text, id int, note text, amount numeric(10,2), primary key (region, id))",
                "insert into t select 'r''\\' || n % 3, n, E'a\\tb\\n\\\\' || n, n from generate_series(1, 3000) n",
                "insert into t values (E'tab\\tbed', -1, null, null)",
                "analyze t",
                "alter role " + SourceHarness.ROLE + " in database " + source.database
                        + " set standard_conforming_strings = off");
        source.stream("x.t");

        // when
        long id = source.log.backfill("x", "t", "", 0);
        BackfillState done = ended(id, Phase.DONE);

        // then
        List<ChangeEvent> reads = reads();
        assertThat(reads).hasSize(3001);
        assertThat(new HashSet<>(reads.stream().map(read -> text(read.key())).toList()))
                .hasSize(3001);
        assertThat(done.rows()).isEqualTo(3001);
        assertThat(done.estimate()).isEqualTo(3001);
        assertThat(done.chunks()).isGreaterThan(1);
        assertThat(EventText.lines(reads))
                .contains(
                        "read x.t key={\"region\":\"r'\\\\1\",\"id\":1}"
                                + " {\"region\":\"r'\\\\1\",\"id\":1,\"note\":\"a\\tb\\n\\\\1\",\"amount\":\"1.00\"}",
                        "read x.t key={\"region\":\"tab\\tbed\",\"id\":-1}"
                                + " {\"region\":\"tab\\tbed\",\"id\":-1,\"note\":null,\"amount\":null}");
        for (int i = 1; i < reads.size(); i++) {
            assertThat(reads.get(i).position().isAfter(reads.get(i - 1).position()))
                    .isTrue();
        }
        ChangeEvent one = reads.get(0);
        source.sql("update t set note = 'new' where region = E'r''\\\\0' and id = 3");
        ChangeEvent update = source.events(3002).get(3001);
        assertThat(reads.stream()
                        .filter(read -> text(read.key()).equals(text(update.key())))
                        .map(ChangeEvent::keyHash))
                .containsExactly(update.keyHash());
        assertThat(one.xid()).isNotZero();
    }

    @Test
    void shouldReadRowsByTheIndexOfTheirIdentityWhereTheyHaveNoPrimaryKey() throws SQLException {
        // given
        source.sql(
                "create table t(a int not null, v int, b int not null)",
                "create unique index t_key on t(b, a) include (v)",
                "alter table t replica identity using index t_key",
                "insert into t select n, 0, -n from generate_series(1, 500) n");
        source.stream("x.t");

        // when: a transaction of another session stays open all the time
        try (Connection open = source.connect();
                Statement writer = open.createStatement()) {
            open.setAutoCommit(false);
            writer.execute("update t set v = 1 where a = 1");
            ended(source.log.backfill("x", "t", "", 0), Phase.DONE);
            open.commit();
        }

        // then
        List<ChangeEvent> events = source.events(501);
        assertThat(EventText.lines(events))
                .startsWith("read x.t key={\"a\":500,\"b\":-500} {\"a\":500,\"v\":0,\"b\":-500}")
                .endsWith(
                        "read x.t key={\"a\":1,\"b\":-1} {\"a\":1,\"v\":0,\"b\":-1}",
                        "update x.t key={\"a\":1,\"b\":-1} {\"a\":1,\"v\":1,\"b\":-1}");
        assertThat(events.get(500).keyHash()).isEqualTo(events.get(499).keyHash());
    }

    /** The last event of every row is its latest state, despite concurrent changes and changes of the leader. */
    @Test
    void shouldEndWithTheLatestStateOfEveryRow() throws Exception {
        // given
        source.sql(
                "create table t(id int primary key, v int not null)",
                "create table u(id int primary key, v int not null)",
                "insert into t select n, 0 from generate_series(1, 4000) n",
                "insert into u select n, 0 from generate_series(1, 500) n");
        Replicator replicator = source.stream("x.t", "x.u");
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService writers = Executors.newFixedThreadPool(3);
        List<Future<?>> writing = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int seed = i;
            writing.add(writers.submit(() -> write(seed, stop)));
        }
        try {
            // when: two tables at once, and a new reader halfway
            long first = source.log.backfill("x", "t", "", 2_500);
            long second = source.log.backfill("x", "u", "", 0);
            for (int term = 2; term <= 4; term++) {
                long before = state(first).chunks();
                await().pollInterval(Duration.ofMillis(5))
                        .until(() ->
                                state(first).chunks() > before || state(first).phase() == Phase.DONE);
                replicator.close();
                replicator = source.start(source.config(), source.log, term);
            }
            ended(first, Phase.DONE);
            ended(second, Phase.DONE);
        } finally {
            stop.set(true);
            writers.shutdown();
            assertThat(writers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        }
        for (Future<?> one : writing) {
            one.get();
        }

        // then
        source.sql("insert into u values (1000000, 1)");
        await().until(() -> folded("u").containsKey(1_000_000));
        assertThat(folded("t")).isEqualTo(rows("t"));
        assertThat(folded("u")).isEqualTo(rows("u"));
        // A row that takes the key of one that was read is read too.
        Set<String> taken = source.log.events().stream()
                .filter(event -> event.changes().length > 0)
                .map(update -> text(update.key()))
                .collect(Collectors.toSet());
        assertThat(reads().stream()
                        .filter(read -> read.subject().name().equals("t"))
                        .map(read -> text(read.key()))
                        .filter(key -> !taken.contains(key)))
                .hasSizeGreaterThan(2_000)
                .doesNotHaveDuplicates();
    }

    /** Inserts, updates, deletes, changes of keys, with commits and rollbacks; sometimes a truncate. */
    private Void write(int seed, AtomicBoolean stop) throws SQLException {
        Random random = new Random(seed);
        try (Connection connection = source.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("set search_path to x");
            connection.setAutoCommit(false);
            for (int i = 0; !stop.get(); i++) {
                String table = random.nextInt(5) == 0 ? "u" : "t";
                // Each writer has its own ids, so that there are no deadlocks.
                int id = random.nextInt(1_500) * 3 + seed;
                int other = random.nextInt(1_500) * 3 + seed;
                switch (random.nextInt(8)) {
                    case 0 ->
                        statement.execute("insert into " + table + " values (" + id + ", " + i
                                + ") on conflict (id) do update set v = excluded.v");
                    case 1 -> statement.execute("delete from " + table + " where id = " + id);
                    case 2 ->
                        statement.execute("update " + table + " set id = " + other + ", v = " + i + " where id = " + id
                                + " and not exists (select from " + table + " where id = " + other + ")");
                    case 3 ->
                        statement.execute("update " + table + " set v = " + i + " where id between " + id + " and "
                                + (id + 30) + " and id % 3 = " + seed);
                    default -> statement.execute("update " + table + " set v = " + i + " where id = " + id);
                }
                if (seed == 0 && i % 400 == 399) {
                    connection.commit();
                    statement.execute("truncate u");
                }
                if (random.nextInt(6) == 0) {
                    connection.rollback();
                } else if (random.nextInt(3) > 0) {
                    connection.commit();
                }
            }
            connection.commit();
        }
        return null;
    }

    private Map<Integer, String> folded(String table) {
        Map<Integer, String> rows = new TreeMap<>();
        for (ChangeEvent event : source.log.events()) {
            if (!event.subject().name().equals(table)) {
                continue;
            }
            switch (event.action()) {
                case TRUNCATE -> rows.clear();
                case DELETE -> rows.remove(id(event.key()));
                default -> {
                    if (ID.matcher(text(event.changes())).find()) {
                        rows.remove(id(event.changes()));
                    }
                    rows.put(id(event.key()), text(event.record()));
                }
            }
        }
        return rows;
    }

    private static int id(byte[] json) {
        Matcher found = ID.matcher(text(json));
        assertThat(found.find()).isTrue();
        return Integer.parseInt(found.group(1));
    }

    private Map<Integer, String> rows(String table) throws SQLException {
        Map<Integer, String> rows = new TreeMap<>();
        try (Connection connection = source.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select id, v from x." + table)) {
            while (row.next()) {
                rows.put(row.getInt(1), "{\"id\":" + row.getInt(1) + ",\"v\":" + row.getInt(2) + "}");
            }
        }
        return rows;
    }

    @Test
    void shouldReadOnlyWhatTheConditionNamesAtTheRateGiven() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key, a text)",
                "insert into t select n, 'x' from generate_series(1, 1000) n");
        source.stream("x.t");
        long began = System.nanoTime();

        // when
        long id = source.log.backfill("x", "t", "id % 2 = 0 -- even", 250);
        ended(id, Phase.DONE);

        // then
        assertThat(reads()).hasSize(500);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void shouldStopWhilePausedAndForGoodWhenCanceled() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key, a text)",
                "insert into t select n, 'x' from generate_series(1, 1000) n");
        source.stream("x.t");
        long id = source.log.backfill("x", "t", "", 100);
        source.events(100);

        // when
        source.log.change(id, Phase.PAUSED);
        source.sql("insert into t values (-1, 'while paused')");
        await().until(() -> source.log.events().stream().anyMatch(event -> event.action() == Action.INSERT));
        long chunks = state(id).chunks();
        source.sql("insert into t values (-2, 'while paused')");
        await().until(() -> source.log.events().stream()
                        .filter(event -> event.action() == Action.INSERT)
                        .count()
                == 2);

        // then
        assertThat(state(id).chunks()).isEqualTo(chunks);

        // when
        source.log.change(id, Phase.RUNNING);
        await().until(() -> state(id).chunks() > chunks);
        source.log.change(id, Phase.CANCELED);

        // then
        Set<Phase> after = new HashSet<>();
        source.sql("insert into t values (-3, 'after the end')");
        await().until(() -> source.log.events().stream()
                        .filter(event -> event.action() == Action.INSERT)
                        .count()
                == 3);
        after.add(state(id).phase());
        assertThat(after).containsExactly(Phase.CANCELED);
        assertThat(reads().size()).isLessThan(1000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keyless | '' | has no primary key",
                "whole | '' | ADD PRIMARY KEY",
                "elsewhere | '' | sources add-table SOURCE x.elsewhere",
                "root | '' | start a backfill of each",
                "gone | '' | does not exist",
                "numbers | '' | is no table",
                "secret | '' | GRANT SELECT ON \"x\".\"secret\"",
                "hidden | '' | BYPASSRLS",
                "t | nonsense > 1 | the condition on rows of table x.t cannot be evaluated",
                "t | 1) or (1 = 1 | cannot be evaluated",
                "t | id > 5) or (true | cannot be evaluated",
                "t | id > 5] or array[true | cannot be evaluated"
            })
    void shouldSayWhyATableCannotBeRead(String table, String where, String why) throws SQLException {
        source.sql(
                "create table t(id int primary key, a text)",
                "create table keyless(id int)",
                "create table whole(id int)",
                "alter table whole replica identity full",
                "create table elsewhere(id int primary key)",
                "create sequence numbers",
                "create table root(id int primary key) partition by range (id)",
                "create table secret(id int primary key)",
                "revoke all on secret from " + SourceHarness.ROLE,
                "create table hidden(id int primary key)",
                "alter table hidden enable row level security",
                "insert into t values (1, 'x')",
                "insert into hidden values (1)");
        source.stream("x.t", "x.keyless", "x.whole", "x.secret", "x.hidden");

        long id = source.log.backfill("x", table, where, 0);

        assertThat(ended(id, Phase.FAILED).reason()).contains(why);
        assertThat(reads()).isEmpty();
        // and: the stream continues
        source.sql("insert into t values (2, 'y')");
        assertThat(source.lines(1)).containsExactly("insert x.t key={\"id\":2} {\"id\":2,\"a\":\"y\"}");
    }

    /** LOCK TABLE needs more than these. */
    @Test
    void shouldReadWithPrivilegesOnThePublishedColumns() throws SQLException {
        // given
        source.needs(15, "column lists");
        source.sql(
                "create table t(id int primary key, a text, secret text)",
                "insert into t select n, 'x', 'y' from generate_series(1, 300) n",
                "revoke all on t from " + SourceHarness.ROLE,
                "grant select (id, a) on t to " + SourceHarness.ROLE);
        source.publish("for table t (id, a)");

        // when
        long id = source.log.backfill("x", "t", "", 100);

        // then
        ended(id, Phase.DONE);
        assertThat(reads()).hasSize(300);
        assertThat(text(reads().get(0).record())).isEqualTo("{\"id\":1,\"a\":\"x\"}");
        assertThat(Doctor.examine(source.config()).findings())
                .filteredOn(finding -> finding.check() == Check.SELECT_PRIVILEGE)
                .extracting(Finding::status)
                .containsExactly(Finding.Status.OK);
    }

    /** Without a new read, rows would have a mix of both shapes. */
    @Test
    void shouldFollowATableThatIsAlteredMeanwhile() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key, a text)",
                "insert into t select n, 'x' from generate_series(1, 600) n");
        source.stream("x.t");
        long id = source.log.backfill("x", "t", "", 100);
        source.events(100);

        // when
        source.sql("alter table t rename a to b", "alter table t add c int default 7");
        ended(id, Phase.DONE);

        // then
        List<String> shapes = reads().stream()
                .map(read -> text(read.record()).replaceAll("\\d+,", "n,"))
                .toList();
        assertThat(new HashSet<>(shapes))
                .containsExactlyInAnyOrder("{\"id\":n,\"a\":\"x\"}", "{\"id\":n,\"b\":\"x\",\"c\":7}");
        assertThat(shapes).hasSize(600);
        assertThat(shapes.subList(shapes.indexOf("{\"id\":n,\"b\":\"x\",\"c\":7}"), 600))
                .doesNotContain("{\"id\":n,\"a\":\"x\"}");
    }

    @Test
    void shouldReadPartitionsAsTheirRootAndLargeRowsAlone() throws SQLException {
        // given
        source.sql(
                "create table p(id int primary key, a text) partition by range (id)",
                "create table p1 partition of p for values from (0) to (10)",
                "create table p2 partition of p for values from (10) to (100)",
                "insert into p select n, 'x' from generate_series(1, 20) n",
                "insert into p values (21, repeat('y', 3000000)), (22, repeat('z', 3000000)), (23, 'end')",
                "create publication penstock for table p with (publish_via_partition_root = true)");
        source.start(source.config(), source.log, 1);

        // when
        long id = source.log.backfill("x", "p", "", 0);
        ended(id, Phase.DONE);

        // then
        assertThat(reads()).hasSize(23);
        assertThat(reads()).extracting(read -> read.subject().name()).containsOnly("p");
        assertThat(reads().get(20).record().length).isGreaterThan(3_000_000);
        assertThat(reads().get(22).key()).isEqualTo("{\"id\":23}".getBytes(StandardCharsets.UTF_8));
    }
}
