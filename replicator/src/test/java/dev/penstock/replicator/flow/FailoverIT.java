package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.junit.jupiter.api.io.TempDir;

/** Loss of the primary: another server takes over, a standby with everything, one without, or an older copy. */
@Order(2)
@Tag("slow")
class FailoverIT {

    @TempDir
    private Path directory;

    private final FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);
    private final Map<String, EmbeddedPostgres> servers = new HashMap<>();
    private final AtomicInteger ids = new AtomicInteger();
    private int primaryPort;
    private int standbyPort;

    @BeforeEach
    void choosePorts() throws IOException {
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket other = new ServerSocket(0)) {
            primaryPort = one.getLocalPort();
            standbyPort = other.getLocalPort();
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (EmbeddedPostgres server : servers.values()) {
            server.close();
        }
    }

    private void start(String name, int port, boolean waitsForStandby) throws IOException {
        EmbeddedPostgres.Builder builder = SharedPostgres.builder()
                .setDataDirectory(directory.resolve(name))
                .setCleanDataDirectory(false)
                .setPort(port);
        if (waitsForStandby) {
            builder.setServerConfig("synchronized_standby_slots", "standby");
        }
        EmbeddedPostgres server = builder.start();
        servers.put(name, server);
    }

    private static Connection connect(int port) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://localhost:" + port + "/postgres", "postgres", "");
    }

    private static void sql(int port, String... statements) throws SQLException {
        try (Connection connection = connect(port);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static List<String> ask(int port, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect(port);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                values.add(row.getString(1));
            }
        }
        return values;
    }

    private void insert(int port) throws SQLException {
        sql(port, "insert into t values (" + ids.incrementAndGet() + ")");
    }

    private void insertUntilRefused() {
        try {
            while (true) {
                insert(primaryPort);
            }
        } catch (SQLException lost) {
            // The outcome of the last commit is unknown.
        }
    }

    /** Starts a primary, a standby that synchronizes slots, and a replicator with both addresses. */
    private Replicator startAll(boolean waitsForStandby) throws Exception {
        start("primary", primaryPort, false);
        sql(
                primaryPort,
                "select pg_create_physical_replication_slot('standby', true)",
                "create table t(id int primary key)",
                "create publication penstock for table t");
        close("primary");
        copy(directory.resolve("primary"), directory.resolve("standby"));
        Path standby = directory.resolve("standby");
        Files.createFile(standby.resolve("standby.signal"));
        Files.writeString(
                standby.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=localhost port=" + primaryPort + " user=postgres dbname=postgres'\n"
                        + "primary_slot_name = 'standby'\nsync_replication_slots = on\nhot_standby_feedback = on\n",
                StandardOpenOption.APPEND);
        start("primary", primaryPort, waitsForStandby);
        start("standby", standbyPort, false);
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
                    insert(primaryPort);
                    sql(primaryPort, "select pg_log_standby_snapshot()");
                    return ask(
                                    standbyPort,
                                    "select synced and not temporary from pg_replication_slots where slot_name = 'penstock'")
                            .contains("t");
                });
    }

    private SourceConfig config() {
        return new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:" + primaryPort + ",localhost:" + standbyPort
                        + "/postgres?targetServerType=primary",
                "postgres",
                () -> "",
                "penstock",
                "penstock",
                List.of(),
                "cluster",
                "n1",
                SourceConfig.Limits.defaults());
    }

    private Replicator lead(long term) {
        Replicator replicator = new Replicator(config(), log, term);
        replicator.start();
        return replicator;
    }

    private void close(String name) throws IOException {
        EmbeddedPostgres server = servers.remove(name);
        if (server != null) {
            server.close();
        }
    }

    private void kill(String name) throws Exception {
        List<String> pidFile = Files.readAllLines(directory.resolve(name).resolve("postmaster.pid"));
        ProcessHandle postmaster =
                ProcessHandle.of(Long.parseLong(pidFile.get(0).strip())).orElseThrow();
        List<ProcessHandle> all = postmaster.children().toList();
        postmaster.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
        postmaster.onExit().get(20, TimeUnit.SECONDS);
        close(name);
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
            CompletableFuture<Void> load = CompletableFuture.runAsync(this::insertUntilRefused);
            await().atMost(Duration.ofSeconds(60)).until(() -> log.eventCount() > before + 200);

            // when: the primary is lost
            kill("primary");
            load.get(20, TimeUnit.SECONDS);
            sql(standbyPort, "select pg_promote()");
            for (int i = 0; i < 200; i++) {
                insert(standbyPort);
            }

            // then: the log equals the new primary, each change once, in commit order
            int last = ids.get();
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(String.valueOf(last)));
            assertThat(stored()).isEqualTo(ask(standbyPort, "select id from t order by id"));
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
            kill("standby");
            int before = ids.get();
            for (int i = 0; i < 20; i++) {
                insert(primaryPort);
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(String.valueOf(ids.get())));

            // when
            kill("primary");
            start("standby", standbyPort, false);
            sql(standbyPort, "select pg_promote()");

            // then
            SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
            // The shorter WAL shows the gap, or once it has grown the history.
            assertThat(replicator.status().code()).isIn("wal_regressed", "timeline_diverged");
            assertThat(replicator.status().detail()).containsAnyOf("it lost committed changes", "never happened there");
            assertThat(ask(standbyPort, "select count(*) from t where id > " + before))
                    .containsExactly("0");
            List<ChangeEvent> events = log.events();
            assertThat(events.get(events.size() - 1).action()).isEqualTo(Action.GAP);

            // and: an operator accepts the gap, which begins the next epoch
            assertThat(replicator.acceptGap().get(30, TimeUnit.SECONDS).epoch()).isEqualTo(2);
            insert(standbyPort);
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
        start("primary", primaryPort, false);
        sql(primaryPort, "create table t(id int primary key)", "create publication penstock for table t");
        Replicator first = lead(1);
        SourceHarness.awaitState(first, SourceStatus.State.STREAMING);
        close("primary");
        copy(directory.resolve("primary"), directory.resolve("copy"));
        start("primary", primaryPort, false);
        insert(primaryPort);
        await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains("1"));
        first.close();
        close("primary");

        // when: the copy has further writes, beyond the log's position, before the replicator connects
        start("copy", primaryPort, false);
        sql(primaryPort, "insert into t select g from generate_series(100, 3000) g", "insert into t values (4000)");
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
            log.hold = Optional.of(new ReplicatedLog.BackupHold(Lsn.ZERO, Long.MAX_VALUE));
            insertAndAwait(primaryPort);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> ask(standbyPort, "select id from t").contains(ids.toString()));
            close("standby");
            insertAndAwait(primaryPort);

            // when
            kill("primary");
            start("standby", standbyPort, false);
            sql(standbyPort, "select pg_promote()");
            insert(standbyPort);
            SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
            replicator.acceptGap().get(60, TimeUnit.SECONDS);
            insertAndAwait(standbyPort);

            // then
            assertThat(stored()).doesNotHaveDuplicates().hasSize(ids.get());
        }
    }

    private void insertAndAwait(int port) throws SQLException {
        insert(port);
        await().atMost(Duration.ofSeconds(60)).until(() -> stored().contains(ids.toString()));
    }

    @Test
    void shouldCountWhatAStandbyHasReceivedAsCommitted() throws Exception {
        startAll(false).close();
        SourceConfig standby = config().withAccount(
                        "jdbc:postgresql://localhost:" + standbyPort + "/postgres?targetServerType=any",
                        "postgres",
                        () -> "");
        sql(standbyPort, "select pg_wal_replay_pause()");
        insert(primaryPort);
        Lsn written =
                Lsn.parse(ask(primaryPort, "select pg_current_wal_insert_lsn()").get(0));
        insert(primaryPort);

        try (SourceProbe probe = new PgServer(Replicator.settings(standby, 1)).probe()) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> probe.commitsEnd().lsn().isAfter(written));
            assertThat(probe.commitsEnd().standby()).isTrue();
            kill("primary");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThatThrownBy(probe::commitsEnd).hasMessageContaining("receives no WAL"));
        }
    }

    @Test
    void shouldRefuseABackfillOnAStandby() throws Exception {
        startAll(false).close();
        SourceConfig standby = config().withAccount(
                        "jdbc:postgresql://localhost:" + standbyPort + "/postgres?targetServerType=any",
                        "postgres",
                        () -> "");
        RowReader.Request request = new RowReader.Request("public", "t", "", "", 10);

        try (RowReader rows = new PgServer(Replicator.settings(standby, 1)).rows()) {
            assertThatThrownBy(() -> rows.mark(
                            request, rows.read(request, snapshot -> true).shape(), "marker"))
                    .isInstanceOf(BackfillRefused.class)
                    .hasMessageContaining("standby");
        }
    }
}
