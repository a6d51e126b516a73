package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stops of Postgres: a fast shutdown, which must not wait for the replicator, and a crash. */
@Tag("slow")
class RestartIT {

    private final Halting transport = new Halting();
    private final FakeReplicatedLog log = new FakeReplicatedLog("main", transport);
    private TestPostgres postgres;
    private Replicator replicator;

    @BeforeEach
    void stream() throws Exception {
        postgres = TestPostgres.started().createReader();
        postgres.execute("create table t(id int primary key)", "create publication penstock for table t");
        lead(1);
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
    }

    @AfterEach
    void stop() throws IOException {
        replicator.close();
        postgres.close();
    }

    private void lead(long term) {
        replicator = new Replicator(config(), log, term);
        replicator.start();
    }

    /** A fast shutdown waits until the client of each walsender has confirmed everything. */
    @Test
    @Tag("faults")
    void shouldNotDelayAFastShutdown() throws Exception {
        postgres.execute("insert into t values (1)", "create table other(a int)", "insert into other values (1)");

        long began = System.nanoTime();
        postgres.stop();

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void shouldLetPostgresStopAndGoOnAfterwards() throws Exception {
        // given
        postgres.execute("insert into t values (1)", "create table other(a int)", "insert into other values (1)");

        // when: a fast shutdown
        postgres.stop();
        postgres.start();
        postgres.execute("insert into t values (2)");

        // then
        awaitEvents(2);

        // when: the postmaster gets an immediate shutdown
        postgres.execute("insert into t values (3)");
        crash();
        SourceHarness.awaitState(replicator, SourceStatus.State.RETRYING);
        postgres.stop();
        postgres.start();
        postgres.execute("insert into t values (4)");

        // then
        awaitEvents(4);
        assertThat(EventText.lines(log.events()))
                .containsExactly(
                        "insert public.t key={\"id\":1} {\"id\":1}",
                        "insert public.t key={\"id\":2} {\"id\":2}",
                        "insert public.t key={\"id\":3} {\"id\":3}",
                        "insert public.t key={\"id\":4} {\"id\":4}");
    }

    @Test
    void shouldTakeTheLastWalsenderFromAPredecessor() throws Exception {
        // given: a predecessor that keeps its connection, on a server with one walsender
        postgres.stop();
        postgres.start("max_wal_senders=1");
        postgres.execute("insert into t values (1)");
        awaitEvents(1);

        try (Replicator deposed = replicator) {
            // when
            lead(2);

            // then
            SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
            SourceHarness.awaitCode(deposed, "too_many_connections");
            postgres.execute("insert into t values (2)");
            awaitEvents(2);
            assertThat(postgres.query("select application_name from pg_stat_replication"))
                    .singleElement()
                    .asString()
                    .contains(":n1:2");
        }
    }

    /** Promotion of a standby that had everything: another timeline, the same history. */
    @Test
    void shouldGoOnAfterAPromotion() throws Exception {
        // given
        postgres.execute("insert into t values (1)");
        awaitEvents(1);

        // when: it restarts as a standby without a primary, and is promoted
        postgres.stop();
        promote();
        postgres.execute("insert into t values (2)");
        awaitEvents(2);
        postgres.execute("insert into t values (3)");

        // then: it continues, also for the next leader
        awaitEvents(3);
        awaitConfirmed();
        replicator.close();
        lead(2);
        postgres.execute("insert into t values (4)");
        awaitEvents(4);
        assertThat(EventText.lines(log.events()))
                .containsExactly(
                        "insert public.t key={\"id\":1} {\"id\":1}",
                        "insert public.t key={\"id\":2} {\"id\":2}",
                        "insert public.t key={\"id\":3} {\"id\":3}",
                        "insert public.t key={\"id\":4} {\"id\":4}");
    }

    /**
     * Stored changes of the new timeline are no divergence, also if Postgres has no confirmation of them: the log has
     * the timeline before any of its changes.
     */
    @Test
    void shouldGoOnAfterAPromotionWhoseFirstEventIsNotConfirmed() throws Exception {
        // given
        postgres.execute("insert into t values (1)");
        awaitEvents(1);
        postgres.stop();
        Path slotFile = postgres.dataDirectory().resolve("pg_replslot/penstock/state");
        byte[] slotBeforePromotion = Files.readAllBytes(slotFile);
        promote();
        postgres.execute("insert into t values (2)");
        awaitEvents(2);

        // when: Postgres and the leader crash before the slot is saved, which Postgres may do at any time
        replicator.close();
        crash();
        postgres.stop();
        Files.write(slotFile, slotBeforePromotion);
        postgres.start();
        assertThat(confirmed()).isLessThan(log.state().orElseThrow().last().commitLsn());
        assertThat(confirmed()).isLessThanOrEqualTo(switchPoint());
        lead(2);
        postgres.execute("insert into t values (3)");

        // then
        awaitEvents(3);
        assertThat(EventText.lines(log.events()))
                .containsExactly(
                        "insert public.t key={\"id\":1} {\"id\":1}",
                        "insert public.t key={\"id\":2} {\"id\":2}",
                        "insert public.t key={\"id\":3} {\"id\":3}");
        assertThat(log.state().orElseThrow().timeline()).isEqualTo(2);
    }

    /**
     * The promoted server sends the transaction again, and the log continues where it ended, with the same positions.
     */
    @Test
    void shouldGoOnWithinATransactionAfterAPromotion() throws Exception {
        // given: half of a transaction is stored
        transport.isHalted = () -> log.eventCount() > 0;
        postgres.execute("insert into t select g from generate_series(1, 60000) g");
        awaitEvents(1);
        SourceState half = log.state().orElseThrow();
        assertThat(half.endsTransaction()).isFalse();

        // when
        replicator.close();
        postgres.stop();
        promote();
        transport.isHalted = () -> false;
        lead(2);

        // then: each once, in order
        awaitEvents(60_000);
        List<ChangeEvent> events = log.events();
        assertThat(events).hasSize(60_000);
        for (int i = 0; i < events.size(); i++) {
            assertThat(events.get(i).position())
                    .isEqualTo(new SourcePosition(1, half.last().commitLsn(), i));
        }
        assertThat(log.state().orElseThrow().timeline()).isEqualTo(2);
        assertThat(log.state().orElseThrow().endsTransaction()).isTrue();
    }

    /** While it is halted, it neither applies a command nor replies. */
    private static final class Halting implements FakeReplicatedLog.Transport {
        private volatile BooleanSupplier isHalted = () -> false;

        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            return isHalted.getAsBoolean()
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedFuture(command.get());
        }
    }

    /** Restarts it as a standby without a primary, with everything that it had, and promotes it. */
    private void promote() throws IOException, SQLException {
        Files.createFile(postgres.dataDirectory().resolve("standby.signal"));
        postgres.start();
        postgres.execute("select pg_promote()");
    }

    /** Sends the postmaster an immediate shutdown. */
    private void crash() throws Exception {
        ProcessHandle postmaster = postgres.postmaster();
        new ProcessBuilder("kill", "-QUIT", String.valueOf(postmaster.pid()))
                .start()
                .waitFor();
        postmaster.onExit().get(40, TimeUnit.SECONDS);
    }

    private Lsn confirmed() throws SQLException {
        return Lsn.parse(postgres.query("select confirmed_flush_lsn from pg_replication_slots")
                .get(0));
    }

    /** End of the first timeline. */
    private Lsn switchPoint() throws IOException {
        Path history = postgres.dataDirectory().resolve("pg_wal").resolve("00000002.history");
        return Lsn.parse(Files.readAllLines(history).get(0).split("\\s+", 3)[1]);
    }

    private void awaitConfirmed() {
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> replicator
                        .status()
                        .confirmed()
                        .equals(log.state().orElseThrow().bound()));
    }

    private void awaitEvents(int count) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> log.eventCount() >= count);
    }

    private SourceConfig config() {
        return new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:" + postgres.port() + "/postgres",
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
}
