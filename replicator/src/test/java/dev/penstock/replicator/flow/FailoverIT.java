package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.local.process.FileTrees;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loss of the primary: another server takes over, a standby with everything, one without, or an older copy. */
@Order(2)
@Tag("slow")
class FailoverIT {

    private final FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);

    private final AtomicInteger ids = new AtomicInteger();
    private TestPostgres primary;
    private TestPostgres standby;

    @BeforeEach
    void haveServers() throws IOException {
        primary = new TestPostgres();
        standby = new TestPostgres();
    }

    @AfterEach
    void stop() throws IOException {
        primary.close();
        standby.close();
    }

    private void insert(TestPostgres server) throws SQLException {
        server.execute("insert into t values (" + ids.incrementAndGet() + ")");
    }

    private void insertUntilRefused() {
        try {
            while (true) {
                insert(primary);
            }
        } catch (SQLException lost) {
            // The outcome of the last commit is unknown.
        }
    }

    /** Starts a primary, a standby that synchronizes slots, and a replicator with both addresses. */
    private Replicator startAll(boolean waitsForStandby) throws Exception {
        primary.start().createReader();
        primary.execute(
                "select pg_create_physical_replication_slot('standby', true)",
                "create table t(id int primary key)",
                "create publication penstock for table t");
        primary.stop();
        copy(primary.dataDirectory(), standby.dataDirectory());
        Files.createFile(standby.dataDirectory().resolve("standby.signal"));
        Files.writeString(
                standby.dataDirectory().resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=localhost port=" + primary.port() + " user=postgres dbname=postgres'\n"
                        + "primary_slot_name = 'standby'\nsync_replication_slots = on\nhot_standby_feedback = on\n",
                StandardOpenOption.APPEND);
        primary.start("synchronized_standby_slots=" + (waitsForStandby ? "standby" : ""));
        standby.start();
        Replicator replicator = lead(1);
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
        awaitSynchronized();
        return replicator;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            files.forEach(file -> {
                try {
                    Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    /** The standby's slot is permanent only after the primary's has moved on. */
    private void awaitSynchronized() {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    insert(primary);
                    primary.execute("select pg_log_standby_snapshot()");
                    return standby.query(
                                    "select synced and not temporary from pg_replication_slots where slot_name = 'penstock'")
                            .contains("t");
                });
    }

    private SourceConfig config() {
        return new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:" + primary.port() + ",localhost:" + standby.port()
                        + "/postgres?targetServerType=primary",
                TestPostgres.READER,
                () -> TestPostgres.PASSWORD,
                "penstock",
                "penstock",
                List.of(),
                "cluster",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);
    }

    private Replicator lead(long term) {
        Replicator replicator = new Replicator(config(), log, term);
        replicator.start();
        return replicator;
    }

    private List<String> stored() {
        return log.events().stream()
                .filter(event -> event.action() == Action.INSERT)
                .map(event -> text(event).replaceAll("\\D", ""))
                .toList();
    }

    private static String text(ChangeEvent event) {
        return new String(event.key(), StandardCharsets.UTF_8);
    }

    /** Promise 2: Each change is stored exactly once, in commit order. */
    @Test
    void shouldGoOnBehindAPromotionOfAStandbyThatHasAll() throws Exception {
        // given: writes
        Replicator replicator = startAll(true);
        try {
            long before = log.eventCount();
            CompletableFuture<Void> load =
                    CompletableFuture.runAsync(this::insertUntilRefused, Thread::startVirtualThread);
            await().atMost(Duration.ofSeconds(60)).until(() -> log.eventCount() > before + 200);

            // when: the primary is lost
            primary.kill();
            load.get(40, TimeUnit.SECONDS);
            standby.execute("select pg_promote()");
            for (int i = 0; i < 200; i++) {
                insert(standby);
            }

            // then: the log equals the new primary, each change once, in commit order
            int last = ids.get();
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(String.valueOf(last)));
            assertThat(stored()).isEqualTo(standby.query("select id from t order by id"));
            assertThat(log.state().orElseThrow().timeline()).isEqualTo(2);
            assertThat(log.state().orElseThrow().epoch()).isEqualTo(1);
        } finally {
            replicator.close();
        }
    }

    /** Promise 1: Nothing committed is lost. Or it is said that it may be. */
    @Test
    void shouldSayWhatCannotBeProvenBehindAPromotionOfAStandbyThatLacksSome() throws Exception {
        // given: a standby that is cut off while the log continues
        Replicator replicator = startAll(false);
        try {
            standby.kill();
            int before = ids.get();
            for (int i = 0; i < 20; i++) {
                insert(primary);
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(String.valueOf(ids.get())));

            // when
            primary.kill();
            standby.start();
            standby.execute("select pg_promote()");

            // then
            SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
            // The shorter WAL shows the gap, or once it has grown the history.
            assertThat(replicator.status().code()).isIn("wal_regressed", "timeline_diverged");
            assertThat(replicator.status().detail().whole())
                    .containsAnyOf("it lost committed changes", "never happened there");
            assertThat(standby.query("select count(*) from t where id > " + before))
                    .containsExactly("0");
            List<ChangeEvent> events = log.events();
            assertThat(events.get(events.size() - 1).action()).isEqualTo(Action.GAP);

            // and: an operator accepts the gap, which begins the next epoch
            assertThat(replicator.acceptGap().get(30, TimeUnit.SECONDS).epoch()).isEqualTo(2);
            insert(standby);
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(String.valueOf(ids.get())));
        } finally {
            replicator.close();
        }
    }

    /**
     * Promise 1: Nothing committed is lost. Or it is said: a disk snapshot that was restored has the same identity, timeline
     * and slot.
     */
    @Test
    void shouldNotTakeAnOlderCopyForTheServerThatItKnows() throws Exception {
        // given: a copy from before the log's last event
        primary.start().createReader();
        primary.execute("create table t(id int primary key)", "create publication penstock for table t");
        Replicator first = lead(1);
        SourceHarness.awaitState(first, SourceStatus.State.STREAMING);
        primary.stop();
        copy(primary.dataDirectory(), standby.dataDirectory());
        primary.start();
        insert(primary);
        await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains("1"));
        first.close();
        primary.stop();

        // when: the copy has further writes, beyond the log's position, before the replicator connects
        FileTrees.delete(primary.dataDirectory());
        Files.move(standby.dataDirectory(), primary.dataDirectory());
        primary.start();
        primary.execute("insert into t select g from generate_series(100, 3000) g", "insert into t values (4000)");
        Replicator second = lead(2);

        // then
        try {
            SourceHarness.awaitState(second, SourceStatus.State.STOPPED);
            assertThat(second.status().code()).isEqualTo("wal_regressed");

            // and: an operator accepts the gap, and the next epoch has all later changes of the copy
            second.acceptGap().get(30, TimeUnit.SECONDS);
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains("4000"));
            assertThat(stored()).hasSize(1 + 2901 + 1);
        } finally {
            second.close();
        }
    }

    @Test
    void shouldStoreNothingTwiceAfterAPromotionWithASlotThatIsHeldForABackup() throws Exception {
        try (Replicator replicator = startAll(false)) {
            // given: a held row that the standby has, and one that it lacks
            log.hold = Optional.of(new SourceLog.BackupHold(Lsn.ZERO, Long.MAX_VALUE));
            insertAndAwait(primary);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> standby.query("select id from t").contains(ids.toString()));
            standby.stop();
            insertAndAwait(primary);

            // when
            primary.kill();
            standby.start();
            standby.execute("select pg_promote()");
            insert(standby);
            SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
            replicator.acceptGap().get(60, TimeUnit.SECONDS);
            insertAndAwait(standby);

            // then
            assertThat(stored()).doesNotHaveDuplicates().hasSize(ids.get());
        }
    }

    private void insertAndAwait(TestPostgres server) throws SQLException {
        insert(server);
        await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(ids.toString()));
    }

    @Test
    void shouldCountWhatAStandbyHasReceivedAsCommitted() throws Exception {
        startAll(false).close();
        SourceConfig ofStandby = config().withAccount(
                        "jdbc:postgresql://localhost:" + standby.port() + "/postgres?targetServerType=any",
                        TestPostgres.READER,
                        () -> TestPostgres.PASSWORD);
        standby.execute("select pg_wal_replay_pause()");
        insert(primary);
        Lsn written =
                Lsn.parse(primary.query("select pg_current_wal_insert_lsn()").get(0));
        insert(primary);

        try (SourceProbe probe = new PgServer(Replicator.settings(ofStandby, 1)).probe()) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> probe.commitsEnd().lsn().isAfter(written));
            assertThat(probe.commitsEnd().standby()).isTrue();
            primary.kill();
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThatThrownBy(probe::commitsEnd).hasMessageContaining("receives no WAL"));
        }
    }

    private RowReader rowsOfStandby() {
        SourceConfig ofStandby = config().withAccount(
                        "jdbc:postgresql://localhost:" + standby.port() + "/postgres?targetServerType=any",
                        TestPostgres.READER,
                        () -> TestPostgres.PASSWORD);
        return new PgServer(Replicator.settings(ofStandby, 1)).rows();
    }

    @Test
    void shouldWaitOnAStandbyForAWriterFromBeforeThePublication() throws Exception {
        startAll(false).close();
        primary.execute(
                "create table late(id int primary key)",
                "begin; insert into late values (1); prepare transaction 'early'");
        primary.execute("alter publication penstock add table late");
        await().until(() ->
                standby.query("select tablename from pg_publication_tables").contains("late"));
        RowReader.Request request = new RowReader.Request("public", "late", "", "", 10);
        SnapshotGate gate = new SnapshotGate();

        try (RowReader rows = rowsOfStandby()) {
            assertThatThrownBy(() -> rows.read(request, gate.nextRead()))
                    .hasMessageContaining("transaction "
                            + primary.query("select transaction from pg_prepared_xacts")
                                    .get(0));
            primary.execute("commit prepared 'early'");
            await().until(() -> !standby.query("table late").isEmpty());
            assertThat(rows.read(request, gate.nextRead()).tuples()).hasSize(1);
        }
    }

    @Test
    void shouldRefuseABackfillOnAStandby() throws Exception {
        startAll(false).close();
        RowReader.Request request = new RowReader.Request("public", "t", "", "", 10);

        try (RowReader rows = rowsOfStandby()) {
            assertThatThrownBy(() -> rows.mark(
                            request,
                            rows.read(request, new SnapshotGate().nextRead()).shape(),
                            List.of("marker")))
                    .isInstanceOf(BackfillRefused.class)
                    .hasMessageContaining("standby");
        }
    }
}
