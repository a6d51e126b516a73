package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows that change while they are read, where the change alone lacks some of their values. */
@Tag("slow")
class BackfillRacesIT extends PostgresTestBase {

    private final ExecutorService writers = Executors.newCachedThreadPool();

    @BeforeEach
    void prepare() throws SQLException {
        source.sql("grant usage on schema x to " + SourceHarness.ROLE);
        source.sql("alter default privileges in schema x grant select on tables to " + SourceHarness.ROLE);
    }

    @AfterEach
    void stopWriters() {
        writers.shutdownNow();
    }

    private Phase phase() {
        return source.log.backfills().get(0).phase();
    }

    private void awaitDone() {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> phase() == Phase.DONE);
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    /** To a snapshot older than the rewrite the table looks empty, as if all its rows had been read. */
    @Test
    void shouldReadTheRowsOfATableThatIsRewrittenMeanwhile() throws Exception {
        // given
        source.sql(
                "create table t(id int primary key, v int)",
                "insert into t select n, n from generate_series(1, 300) n");
        Replicator replicator = source.stream("x.t");
        try (Connection altering = source.connect();
                Statement alter = altering.createStatement()) {
            altering.setAutoCommit(false);
            alter.execute("alter table t alter v type bigint");

            // when: the reader waits for the rewrite
            source.log.backfill("x", "t", "", 0);
            await().atMost(Duration.ofSeconds(20))
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> !source.ask("select pid from pg_locks where not granted and relation = 't'::regclass")
                            .isEmpty());
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> replicator.backfillWaits().getOrDefault(1L, "").contains("lock"));
            altering.commit();
        }
        awaitDone();
        await().atMost(Duration.ofSeconds(20))
                .until(() -> replicator.backfillWaits().isEmpty());

        // then
        assertThat(source.events(300))
                .hasSize(300)
                .extracting(ChangeEvent::action)
                .containsOnly(Action.READ);
    }

    /** The stream has a commit a moment before other sessions see it. */
    @Test
    void shouldReadNoRowsInASnapshotThatIsTooOld() throws Exception {
        // given
        source.sql(
                "create table t(id int primary key)",
                "insert into t values (1)",
                "create publication penstock for table t");
        AtomicInteger snapshots = new AtomicInteger();

        // when
        try (RowReader reader = new PgServer(Replicator.settings(source.config(), 1)).rows()) {
            RowReader.Rows read = reader.read(
                    new RowReader.Request("x", "t", "", "", 10), snapshot -> snapshots.incrementAndGet() == 3);

            // then
            assertThat(read.tuples()).hasSize(1);
        }
        assertThat(snapshots).hasValue(3);
    }

    /** An update lacks unchanged large values, and the event of its row needs them. */
    @Test
    void shouldIncludeTheLargeValuesOfRowsThatAreUpdatedMeanwhile() throws Exception {
        // given
        int rows = 100;
        source.sql(
                "create table t(id int primary key, a int, big text)",
                "alter table t alter big set storage external",
                "insert into t select n, 0, repeat('x', 2500) from generate_series(1, " + rows + ") n");
        source.stream("x.t");
        AtomicBoolean stop = new AtomicBoolean();
        Future<?> writing = writers.submit(() -> {
            Random random = new Random(1);
            try (Connection connection = source.connect();
                    Statement statement = connection.createStatement()) {
                while (!stop.get()) {
                    statement.execute("update t set a = a + 1 where id = " + (1 + random.nextInt(rows)));
                }
            }
            return null;
        });

        // when
        source.log.backfill("x", "t", "", 0);
        awaitDone();
        stop.set(true);
        writing.get();
        source.sql("insert into t values (0, 0, 'the end')");
        await().atMost(Duration.ofSeconds(20))
                .until(() -> source.log.events().stream()
                        .anyMatch(event -> text(event.key()).equals("{\"id\":0}")));

        // then
        List<ChangeEvent> reads = source.log.events().stream()
                .filter(event -> event.action() == Action.READ)
                .toList();
        assertThat(reads.stream().map(read -> text(read.key())).distinct()).hasSize(rows);
        assertThat(reads).allMatch(read -> text(read.record()).endsWith("xxx\"}"));
        Map<String, String> last = new HashMap<>();
        source.log
                .events()
                .forEach(event ->
                        last.put(text(event.key()), text(event.record()).split(",", -1)[1]));
        assertThat(last.values().stream()
                        .mapToLong(a -> Long.parseLong(a.replaceAll("\\D", "")))
                        .sum())
                .isEqualTo(Long.parseLong(source.ask("select sum(a) from t")));
    }
}
