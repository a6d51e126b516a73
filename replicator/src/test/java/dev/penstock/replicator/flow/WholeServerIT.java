package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceProbe.WalSender;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.SourceState;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases that need a setting, a role or the slots of the whole server. */
@Tag("slow")
class WholeServerIT extends PostgresTestBase {

    private final ExecutorService writers = Executors.newCachedThreadPool();

    @BeforeEach
    void prepare() throws SQLException {
        source.sql(
                "create table t(id int primary key, v int)",
                "grant usage on schema x to " + SourceHarness.ROLE,
                "grant select on t to " + SourceHarness.ROLE);
    }

    @AfterEach
    void stopWriters() {
        writers.shutdownNow();
    }

    private Phase phase() {
        return source.log.backfills().get(0).phase();
    }

    @Test
    void shouldKnowHowMuchWalTheSlotCanStillTake() throws SQLException {
        source.sql("alter system set max_slot_wal_keep_size = '1GB'", "select pg_reload_conf()");
        try {
            Replicator limited = source.stream("x.t");

            await().untilAsserted(
                            () -> assertThat(limited.status().safeWalBytes()).isBetween(900L << 20, 1_100L << 20));
        } finally {
            source.sql("alter system reset max_slot_wal_keep_size", "select pg_reload_conf()");
        }
    }

    @Test
    void shouldRecordAGapWhenPostgresGaveUpTheSlot() throws SQLException {
        // given
        source.stream("x.t").close();
        source.awaitInactive();

        // when
        source.sql("alter system set max_slot_wal_keep_size = '1MB'", "select pg_reload_conf()");
        try {
            await().until(() -> {
                source.sql(
                        "insert into t select coalesce(max(id), 0) + 1 from t", "select pg_switch_wal()", "checkpoint");
                return source.ask("select wal_status from pg_replication_slots where slot_name = '" + source.slot + "'")
                        .equals("lost");
            });
        } finally {
            source.sql("alter system reset max_slot_wal_keep_size", "select pg_reload_conf()");
        }
        Replicator second = source.launch(source.config(), source.log, 2);

        // then
        SourceHarness.awaitState(second, SourceStatus.State.STOPPED);
        assertThat(second.status().code()).isEqualTo("slot_invalidated");
        assertThat(second.status().detail().whole()).contains("raise max_slot_wal_keep_size");
        assertThat(source.lines(1)).hasSize(1).allMatch(line -> line.startsWith("gap "));
        assertThat(source.log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.STOPPED);
    }

    @Test
    void shouldGoOnWhenItsRoleMayReplicateAgain() throws SQLException {
        // given
        Replicator replicator = source.stream("x.t");

        // when
        source.sql("alter role " + SourceHarness.ROLE + " noreplication");
        try {
            source.sql("select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = '"
                    + source.slot + "'");
            SourceHarness.awaitCode(replicator, "replication_privilege_missing");
            source.sql("insert into t values (1, 2)");
        } finally {
            source.sql("alter role " + SourceHarness.ROLE + " replication");
        }

        // then
        assertThat(source.lines(1)).containsExactly("insert x.t key={\"id\":1} {\"id\":1,\"v\":2}");
    }

    @Test
    void shouldGoOnWhenPostgresHasASlotForIt() throws SQLException {
        // given: no free slot
        source.sql(
                "create publication penstock for table t",
                "select pg_create_physical_replication_slot('filler_' || n) from generate_series(1,"
                        + " current_setting('max_replication_slots')::int - (select count(*)::int from pg_replication_slots)) n");
        Replicator replicator = source.launch(source.config(), source.log, 1);
        try {
            SourceStatus status = SourceHarness.awaitCode(replicator, "too_many_slots");
            assertThat(status.detail().whole()).contains("raise max_replication_slots");
        } finally {
            source.sql("select pg_drop_replication_slot(slot_name) from pg_replication_slots"
                    + " where slot_name like 'filler%'");
        }

        // then
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
    }

    /** Postgres responds, and sends no changes: only another connection shows the reason. */
    @Test
    void shouldSeeForWhichStandbyPostgresHoldsChangesBack() throws SQLException {
        // given
        source.needs(17, "synchronized_standby_slots");
        source.stream("x.t");
        PgServer server = new PgServer(Replicator.settings(source.config(), 1));
        AtomicInteger rows = new AtomicInteger();
        source.sql("select pg_create_physical_replication_slot('gone', true)");
        try (SourceProbe probe = server.probe()) {
            source.sql("alter system set synchronized_standby_slots = 'gone'", "select pg_reload_conf()");

            // when, then: the first changes may arrive before the setting takes effect
            await().until(() -> {
                source.sql("insert into t values (" + rows.incrementAndGet() + ", 0)");
                WalSender sender = probe.health().sender();
                return sender.waitsFor().equals("Client/WaitForStandbyConfirmation")
                        && sender.missingStandbys().equals(List.of("gone"));
            });
        } finally {
            source.sql("alter system reset synchronized_standby_slots", "select pg_reload_conf()");
            source.dropSlot("gone");
        }
        assertThat(source.lines(rows.get())).hasSize(rows.get());
    }

    /** With a star the commit may be waiting for the source itself, which must not wait for it in turn. */
    @ParameterizedTest
    @ValueSource(strings = {"nobody", "2 (*)"})
    void shouldReadNoValueFromBeforeAnInvisibleChange(String standbys) throws Exception {
        source.sql(
                "alter table t add draft text; alter table t alter draft set storage external",
                "insert into t values (1, 0, repeat('a', 4000))",
                "create publication penstock for table t");
        Replicator replicator = source.start(source.config().withOptions(CaptureSettings.OF_NEW_SOURCE), source.log, 1);
        boolean waits = standbys.equals("nobody");
        Future<?> waiting;
        try {
            source.sql("alter system set synchronous_standby_names = '" + standbys + "'", "select pg_reload_conf()");
            await().until(() -> source.ask("show synchronous_standby_names").equals(standbys));
            waiting = writers.submit(() -> {
                try (Connection connection = source.connect();
                        Statement statement = connection.createStatement()) {
                    // The catalog cannot tell the number of the renamed column when Postgres announces it.
                    return statement.execute("alter table t rename draft to body; insert into t values (2, 0);"
                            + " update t set body = repeat('b', 4000); update t set v = 1 where id = 1");
                }
            });
            source.events(waits ? 2 : 4);
        } finally {
            source.sql("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        }
        waiting.get();

        assertThat(source.lines(4).getLast())
                .doesNotContain("aaaa")
                .contains(waits ? "\"v\":1,\"body\":\"bbbb" : "\"unread\":[\"body\"]");
        await().untilAsserted(
                        () -> assertThat(replicator.status().unreadValues()).hasSize(waits ? 0 : 1));
    }

    /** A commit that waits for a standby is in the stream, and not visible to other sessions yet. */
    @Test
    void shouldNotAppendARowFromBeforeAnInvisibleChange() throws Exception {
        // given: the change is in the log, its reader is replaced, and no later transaction is over
        source.sql(
                "insert into t values (1, 0), (2, 0)",
                "alter role " + SourceHarness.ROLE + " in database " + source.database
                        + " set synchronous_commit = 'local'");
        Replicator first = source.stream("x.t");
        Future<?> waiting;
        try {
            source.sql("alter system set synchronous_standby_names = 'nobody'", "select pg_reload_conf()");
            await().until(() -> source.ask("show synchronous_standby_names").equals("nobody"));
            waiting = writers.submit(() -> {
                try (Connection connection = source.connect();
                        Statement statement = connection.createStatement()) {
                    return statement.execute("update t set v = 1 where id = 1");
                }
            });
            source.events(1);
            first.close();
            source.awaitInactive();
            source.start(source.config(), source.log, 2);

            // when: rows are read while it waits
            source.log.backfill("x", "t", "", 0);
            await().until(() -> phase() == Phase.DONE
                    || !source.ask("select 1 from pg_stat_activity where query = 'rollback' and usename = '"
                                    + SourceHarness.ROLE + "'")
                            .isEmpty());
        } finally {
            source.sql("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        }
        waiting.get();
        await().until(() -> phase() == Phase.DONE);

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "update x.t key={\"id\":1} {\"id\":1,\"v\":1}",
                        "read x.t key={\"id\":1} {\"id\":1,\"v\":1}",
                        "read x.t key={\"id\":2} {\"id\":2,\"v\":0}");
    }

    /** The stream has a commit before the catalog shows its effects. */
    @Test
    void shouldKnowTheTypesThatATransactionMadeWhichNobodySeesYet() throws Exception {
        // given
        source.stream("x.t");
        Future<?> waiting;
        try {
            source.sql("alter system set synchronous_standby_names = 'nobody'", "select pg_reload_conf()");
            await().until(() -> source.ask("show synchronous_standby_names").equals("nobody"));

            // when
            waiting = writers.submit(() -> {
                try (Connection connection = source.connect();
                        Statement statement = connection.createStatement()) {
                    return statement.execute(
                            "begin; create type mood as enum ('a', 'b');"
                                    + " create table made(k int, id int, moods mood[], primary key (id, k));"
                                    + " alter publication penstock add table made; insert into made values (1, 2, '{a,b}'); commit");
                }
            });
            await().pollInterval(Duration.ofMillis(10))
                    .until(() -> !source.ask("select 1 from pg_stat_activity where wait_event = 'SyncRep'")
                            .isEmpty());
        } finally {
            source.sql("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        }
        waiting.get();

        // then
        assertThat(source.lines(1))
                .containsExactly("insert x.made key={\"id\":2,\"k\":1} {\"k\":1,\"id\":2,\"moods\":[\"a\",\"b\"]}");
    }

    /** The standby may be down for long: the stream must continue, and render types correctly as soon as possible. */
    @Test
    void shouldSendValuesAsTextWhileTheirTypesAreInvisible() throws Exception {
        // given
        Replicator replicator = source.stream("x.t");
        Future<?> waiting;
        try {
            source.sql("alter system set synchronous_standby_names = 'nobody'", "select pg_reload_conf()");
            await().until(() -> source.ask("show synchronous_standby_names").equals("nobody"));

            // when: many tables, each with a type of its own
            StringBuilder sql = new StringBuilder("begin; ");
            for (int i = 0; i < 20; i++) {
                sql.append("create type mood$ as enum ('a'); create table made$(id int primary key, moods mood$[]);"
                        .replace("$", Integer.toString(i)));
                sql.append("alter publication penstock add table made$; insert into made$ values (1, '{a}');"
                        .replace("$", Integer.toString(i)));
            }
            waiting = writers.submit(() -> {
                try (Connection connection = source.connect();
                        Statement statement = connection.createStatement()) {
                    return statement.execute(sql + "commit");
                }
            });

            // then: all of them arrive before the server gives up the reader
            assertThat(source.lines(20))
                    .startsWith("insert x.made0 key={\"id\":1} {\"id\":1,\"moods\":\"{a}\"} unparsed=[\"moods\"]")
                    .allMatch(line -> line.endsWith("\"moods\":\"{a}\"} unparsed=[\"moods\"]"));
            await().until(() -> replicator.status().valuesAsText() >= 20);
        } finally {
            source.sql("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        }
        waiting.get();
        await().until(() -> {
            source.sql("insert into made7 select max(id) + 1, '{a}' from made7");
            return EventText.lines(source.log.events()).stream().anyMatch(line -> line.endsWith("\"moods\":[\"a\"]}"));
        });
    }
}
