package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.backfill.Checkpoint;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.json.JsonSlice;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that change while they are read, where the change alone lacks some of their values. */
@Tag("slow")
class BackfillRacesIT extends PostgresTestBase {

    private static final RowReader.Request REQUEST = new RowReader.Request("x", "t", "", "", 10);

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
        await().pollInterval(Duration.ofMillis(10)).until(() -> phase() == Phase.DONE);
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
            await().pollInterval(Duration.ofMillis(2))
                    .until(() -> !source.ask("select pid from pg_locks where not granted and relation = 't'::regclass")
                            .isEmpty());
            await().until(() ->
                    String.valueOf(replicator.backfillWaits().get(1L)).contains("lock"));
            altering.commit();
        }
        awaitDone();
        await().until(() -> replicator.backfillWaits().isEmpty());

        // then
        assertThat(source.events(300))
                .hasSize(300)
                .extracting(ChangeEvent::action)
                .containsOnly(Action.READ);
    }

    /** The stream has a commit a moment before other sessions see it. */
    @Test
    void shouldReadNoRowsInASnapshotThatIsTooOld() throws Exception {
        source.sql("create table t(id int primary key)", "create publication penstock for table t");
        SnapshotGate gate = SnapshotGate.resumed();
        try (RowReader reader = new PgServer(Replicator.settings(source.config(), 1)).rows();
                Connection writer = source.connect()) {
            String xid = Queries.script(writer, "begin; insert into t values (1); select pg_current_xact_id()")
                    .get(0);

            gate.delivered(Integer.parseInt(xid));

            assertThatThrownBy(() -> reader.read(REQUEST, gate.nextRead())).hasMessageContaining("transaction " + xid);
            Queries.script(writer, "commit");
            assertThat(reader.read(REQUEST, gate.nextRead()).tuples()).hasSize(1);
        }
    }

    @Test
    void shouldWaitForAnEarlierWriterOfAPartitionAndHoldUpNobody() throws Exception {
        source.sql(
                "create table other(id int primary key)",
                "create table t(id int primary key) partition by range (id)",
                "create table part partition of t default");
        Replicator replicator = source.stream("x.other");
        source.sql("begin; insert into part values (1); prepare transaction '" + source.database + "'");
        try {
            source.sql(
                    "alter publication penstock set (publish_via_partition_root)",
                    "alter publication penstock add table t");

            source.log.backfill("x", "t", "", 0);
            source.log.backfill("x", "other", "", 0);

            await().until(() -> source.log.backfills().get(1).phase() == Phase.DONE
                    && replicator.backfillWaits().containsKey(1L));
            assertThat(replicator.backfillWaits().get(1L).reason().whole())
                    .contains("transaction "
                            + source.ask(
                                    "select transaction from pg_prepared_xacts where database = current_database()"));
        } finally {
            source.sql("commit prepared '" + source.database + "'");
        }
        awaitDone();
        assertThat(valuesRead("id")).containsExactly("1");
    }

    /** Stops a backfill of three rows after its first one, moves the last row to the front, and lets another leader go on. */
    private void moveARowBehindTheCursor(String key, boolean isTrimmed) throws Exception {
        source.sql(
                "create table t as select %s as k, n from generate_series(1, 3) n".formatted(key.replace("?", "n")),
                "alter table t add primary key (k)");
        Replicator first = source.stream("x.t");
        source.log.pausesAtChunk = 1;
        source.log.backfill("x", "t", "", 1);
        source.events(1);
        source.sql("update t set k = %s where n = 3".formatted(key.replace("?", "0")));
        source.events(2);
        first.close();
        source.log.isTrimmed = isTrimmed;
        source.log.pausesAtChunk = -1;
        source.start(source.config(), source.log, 2);
        await().until(() -> phase().isOver());
    }

    private List<String> valuesRead(String column) {
        return source.log.events().stream()
                .filter(event -> event.action() == Action.READ)
                .map(read -> JsonSlice.of(read.record()).member(column).text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"? || chr(39) || chr(92) || chr(34)", "int4send(?)", "to_timestamp(? + 0.000001)"})
    void shouldSendARowThatHasMovedBehindTheCursor(String key) throws Exception {
        moveARowBehindTheCursor(key, false);

        assertThat(valuesRead("n")).containsExactly("1", "2", "3");
    }

    @Test
    void shouldBeginAgainIfRetentionHasDeletedWhatMayHaveMoved() throws Exception {
        moveARowBehindTheCursor("?", true);

        assertThat(valuesRead("n")).containsExactly("1", "3", "1", "2");
        assertThat(Checkpoint.progressOf(source.log.backfills().get(0)))
                .as("the repeated row counts once")
                .isEqualTo(3);
    }

    @Test
    void shouldFailIfAMovedRowCannotBeFound() throws Exception {
        moveARowBehindTheCursor("array[?]", false);

        assertThat(source.log.backfills().get(0).reason()).contains("a new key by which it cannot be found");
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
        await().until(() ->
                source.log.events().stream().anyMatch(event -> text(event.key()).equals("{\"id\":0}")));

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
