package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Lost replies, lost connections, rival readers, and the confirmations to Postgres in these cases. */
@ExtendWith(SharedPostgres.class)
@Tag("slow")
class RecoveryIT {

    /** Transport that a test can break. */
    private static final class Switchable implements FakeReplicatedLog.Transport {
        enum Mode {
            DIRECT,
            /** Applies commands, and loses the reply to the next append. */
            SILENT,
            /** Neither applies nor replies. */
            STUCK
        }

        volatile Mode mode = Mode.DIRECT;
        final AtomicInteger stuck = new AtomicInteger();

        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            return switch (mode) {
                case DIRECT -> CompletableFuture.completedFuture(command.get());
                case SILENT -> {
                    T answer = command.get();
                    if (!(answer instanceof SourceLog.AppendOutcome)) {
                        yield CompletableFuture.completedFuture(answer);
                    }
                    mode = Mode.DIRECT;
                    yield CompletableFuture.failedFuture(new TimeoutException("the answer was lost: " + answer));
                }
                case STUCK -> {
                    stuck.incrementAndGet();
                    yield new CompletableFuture<>();
                }
            };
        }
    }

    private final Switchable transport = new Switchable();
    private SourceHarness source;

    @BeforeEach
    void open(TestPostgres postgres) throws SQLException {
        source = new SourceHarness(postgres, transport);
        source.sql("create table t(id int primary key, a text)");
    }

    @AfterEach
    void close() throws SQLException {
        source.close();
    }

    private List<String> inserts(int from, int to) {
        return java.util.stream.IntStream.rangeClosed(from, to)
                .mapToObj(i -> "insert x.t key={\"id\":" + i + "} {\"id\":" + i + ",\"a\":null}")
                .toList();
    }

    @Test
    void shouldNotStoreTwiceWhatWasStoredWithoutAnAnswer() throws SQLException {
        // given
        Replicator replicator = source.stream("x.t");

        // when
        transport.mode = Switchable.Mode.SILENT;
        source.sql("insert into t values (1)", "insert into t values (2)");
        source.events(2);
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
        source.sql("insert into t values (3)");

        // then
        assertThat(source.lines(3)).isEqualTo(inserts(1, 3));
    }

    @Test
    void shouldGoOnAfterItsConnectionWasEnded() throws SQLException {
        // given
        Replicator replicator = source.stream("x.t");
        source.sql("insert into t select 1");
        source.events(1);

        // when
        source.sql("select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = '" + source.slot
                + "'");
        source.sql("insert into t select 2");

        // then
        assertThat(source.lines(2)).isEqualTo(inserts(1, 2));
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
        assertThat(replicator.status().code()).isEqualTo("ok");
    }

    /** The driver's automatic flush would lose the second transaction: confirmed, and stored nowhere. */
    @Test
    void shouldConfirmNothingThatIsNotStored() throws SQLException {
        // given: T2 is open since before T1, which is received but not stored
        Replicator replicator = source.start(shortTimeout(), source.log, 1);
        source.sql("insert into t select 1");
        source.events(1);
        Lsn stored;
        try (Connection slow = source.connect();
                Statement second = slow.createStatement()) {
            slow.setAutoCommit(false);
            // Before T2's WAL, which has the replicator raise the bound: the status would learn of that a moment later.
            transport.mode = Switchable.Mode.STUCK;
            second.execute("insert into x.t select g, repeat('t2', 1000) from generate_series(1000, 21000) g");
            stored = source.log.state().orElseThrow().bound();
            awaitConfirmed(stored);
            source.sql("insert into t select 2");
            // when: T2 arrives, larger than the pending appends may be, with keepalives for longer than a time-out
            slow.commit();
        }
        await().during(Duration.ofSeconds(3))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> source.confirmed().equals(stored.toString())
                        && replicator.status().state() == SourceStatus.State.STREAMING);
        replicator.close();

        // then
        transport.mode = Switchable.Mode.DIRECT;
        source.start(source.config(), source.log, 2);
        List<String> lines = source.lines(20_003);
        assertThat(lines.subList(0, 2)).isEqualTo(inserts(1, 2));
        assertThat(lines).hasSize(20_003);
    }

    private SourceConfig shortTimeout() throws SQLException {
        source.sql("create publication penstock for table t");
        SourceConfig.Limits limits = SourceConfig.Limits.defaults();
        return source.config(new SourceConfig.Limits(
                limits.maxEventBytes(),
                limits.targetBatchBytes(),
                limits.maxBatchEvents(),
                limits.lingerMillis(),
                limits.maxOutstandingBytes(),
                1_500,
                true));
    }

    private void awaitConfirmed(Lsn atLeast) {
        await().alias("confirmed " + atLeast)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Lsn.parse(source.confirmed()).compareTo(atLeast) >= 0);
    }

    @Test
    void shouldConfirmWalThatHoldsNothingForIt(TestPostgres postgres) throws SQLException {
        // given
        source.stream("x.t");
        source.sql("create table elsewhere(a text)");

        // when: more than a segment of WAL without a change of the source
        source.sql("insert into elsewhere select repeat('x', 1000) from generate_series(1, 20000)");
        Lsn written = Lsn.parse(source.ask("select pg_current_wal_lsn()"));

        // then
        awaitConfirmed(written);
        assertThat(source.log.bounds()).isPositive();
        assertThat(source.log.state().orElseThrow().bound().compareTo(written)).isNotNegative();
        assertThat(source.log.eventCount()).isZero();
    }

    @Test
    void shouldTakeTheSlotOverFromALowerTermOnly() throws SQLException {
        checkTakeover();
    }

    @Test
    @Tag("faults")
    void shouldTakeTheSlotOverWithinSeconds() throws SQLException {
        assertThat(checkTakeover()).isLessThan(Duration.ofSeconds(5));
    }

    /** Returns how long the new leader took. */
    private Duration checkTakeover() throws SQLException {
        // given
        Replicator deposed = source.stream("x.t");
        source.sql("insert into t select 1");
        source.events(1);

        // when: a new leader starts while the old one still runs
        long began = System.nanoTime();
        Replicator leader = source.start(node("n2"), source.log, 2);
        Duration taken = Duration.ofNanos(System.nanoTime() - began);

        // then
        assertThat(SourceHarness.awaitCode(deposed, "newer_term").state()).isEqualTo(SourceStatus.State.RETRYING);
        source.sql("insert into t select 2");
        assertThat(source.lines(2)).isEqualTo(inserts(1, 2));
        assertThat(leader.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        return taken;
    }

    private SourceConfig node(String nodeId) {
        return source.config().withNode(source.config().clusterId(), nodeId);
    }

    @Test
    void shouldLeaveAForeignReaderAlone() throws SQLException {
        // given
        Replicator foreign = source.stream("x.t");
        SourceConfig other = source.config().withNode("another-cluster", "n1");

        // when
        Replicator ours = source.launch(other, source.log, 9);

        // then
        SourceStatus status = SourceHarness.awaitCode(ours, "slot_in_use");
        assertThat(status.detail().whole()).contains("penstock:c1u5ter-:n1:1");
        assertThat(foreign.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        foreign.close();
        SourceHarness.awaitState(ours, SourceStatus.State.STREAMING);
    }

    @Test
    void shouldCloseAndFreeTheSlotWhileItsAppendsHang() throws SQLException {
        checkClose();
    }

    @Test
    @Tag("faults")
    void shouldCloseWithinASecondInAnyState() throws SQLException {
        assertThat(checkClose()).isLessThan(Duration.ofMillis(1_500));
    }

    /** Returns how long the replicator took to close. */
    private Duration checkClose() throws SQLException {
        // given: as many pending appends as allowed, without replies
        Replicator replicator = source.stream("x.t");
        // The first row stores the version of its table, for which the stream would wait instead.
        source.sql("insert into t values (0)");
        source.events(1);
        transport.mode = Switchable.Mode.STUCK;
        source.sql("insert into t select g, repeat('x', 1000) from generate_series(1, 20000) g");
        await().until(() -> transport.stuck.get() > 3);

        // when
        long began = System.nanoTime();
        replicator.close();
        Duration taken = Duration.ofNanos(System.nanoTime() - began);

        // then
        source.awaitInactive();
        return taken;
    }
}
