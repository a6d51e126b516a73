package dev.penstock.sinks.types.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkContract;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Mode;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.tables.Position;
import dev.penstock.storage.model.Action;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract and the position. These tests write to an audit table, in which a repeated event shows. */
class PostgresContractIT extends SinkContract {

    @RegisterExtension
    final TestDestination db = new TestDestination();

    private final TestEvents events = new TestEvents();

    @Override
    protected Sink newSink() {
        return db.sink(db.settings(db.server("postgres"), Mode.AUDIT, Option.CREATE_TABLES));
    }

    @Override
    protected Sink newMisconfiguredSink() {
        return db.sink(db.settings(db.server("nobody"), Mode.AUDIT));
    }

    @Override
    protected List<Long> storedOffsets() throws SQLException {
        return db.query("select event_offset from penstock_audit order by ctid").stream()
                .map(Long::valueOf)
                .toList();
    }

    @Override
    protected void setReachable(boolean reachable) throws SQLException {
        try (Connection other = db.connect("postgres");
                Statement sql = other.createStatement()) {
            sql.execute("alter database " + db.database + " allow_connections " + reachable);
            sql.execute("select pg_terminate_backend(pid, 60000) from pg_stat_activity"
                    + " where application_name = 'penstock sink' and datname = '" + db.database + "'");
        }
    }

    private PostgresSink open(long term) {
        IntStream.range(0, 20).forEach(i -> events.insert("orders", "null"));
        return db.open(term, Mode.AUDIT, Option.CREATE_TABLES);
    }

    private SinkBatch batch(String group, long generation, long watermark, int... offsets) {
        List<SinkEvent> some = Arrays.stream(offsets)
                .mapToObj(offset -> events.range(offset, 1).get(0))
                .toList();
        return new SinkBatch(some, generation, 1, new SinkBatch.Origin("main", group), watermark);
    }

    private void write(PostgresSink sink, long generation, long watermark, int... offsets) {
        assertThat(sink.send(batch("first", generation, watermark, offsets)).join())
                .isEqualTo(Collections.nCopies(offsets.length, Outcome.ACCEPTED));
    }

    private void redrive(PostgresSink sink, SinkBatch batch) {
        assertThat(sink.send(batch.with(new Sequence(0, false, batch.sequence().ends(), true)))
                        .join())
                .containsOnly(Outcome.ACCEPTED);
    }

    @Test
    void shouldGoOnFromTheOffsetsThatAReleaseHasWrittenOutOfOrder() throws SQLException {
        PostgresSink sink = open(2);
        db.execute(
                "insert into penstock_sinks values ('test', 'main', 1, 1, 1, '{first}', now());"
                        + " insert into penstock_sink_batches values ('test', 'first', 1, 2, 9, '{2,9}'), ('test', 'first', 1, 5, 5, '{5}')");

        write(sink, 1, 1, 1, 2, 3);
        write(open(3), 1, 1, 1, 2, 3, 4, 5);
        write(open(4), 1, 6, 8, 9, 10);

        assertThat(storedOffsets()).containsExactly(1L, 3L, 4L, 8L, 10L);
    }

    @Test
    void shouldWriteARedrivenDeadLetterOnce() throws SQLException {
        PostgresSink sink = open(1);
        write(sink, 1, 5, 5);
        redrive(sink, batch("first", 1, 6, 3));
        write(sink, 1, 5, 5, 6);
        redrive(sink, batch("first", 1, 7, 3));

        assertThat(storedOffsets()).containsExactly(5L, 3L, 6L);
    }

    @Test
    void shouldWriteOffsetsAgainAfterASeekAndRefuseABatchFromBeforeIt() throws SQLException {
        PostgresSink sink = open(1);
        write(sink, 1, 0, 0, 1);

        write(sink, 7, 0, 0, 1);
        List<Outcome> late = sink.send(batch("first", 1, 0, 2)).join();

        assertThat(late).extracting(Outcome::fault).containsExactly(Fault.DESTINATION);
        assertThat(storedOffsets()).containsExactly(0L, 1L, 0L, 1L);
    }

    @Test
    void shouldRefuseAFormerLeader() throws SQLException {
        PostgresSink former = open(4);
        write(former, 9, 0, 0);
        write(open(5), 9, 0, 1);

        List<Outcome> late = former.send(batch("first", 9, 0, 2)).join();

        assertThat(late.get(0).fault()).isEqualTo(Fault.DESTINATION);
        assertThat(late.get(0).reason()).contains("later leader");
        assertThat(storedOffsets()).containsExactly(0L, 1L);
    }

    @Test
    void shouldStartAfreshWhenItIsCreatedAgainInThisClusterOrInANewOne() throws SQLException {
        PostgresSink deleted = open(4);
        write(deleted, 9, 0, 0);

        List<Outcome> again = open(5).send(batch("second", 20, 0, 0)).join();
        List<Outcome> late = deleted.send(batch("first", 9, 0, 1)).join();
        List<Outcome> ofNewCluster = open(1).send(batch("third", 2, 0, 0)).join();

        assertThat(again).isEqualTo(ofNewCluster).containsExactly(Outcome.ACCEPTED);
        assertThat(late).extracting(Outcome::fault).containsExactly(Fault.DESTINATION);
        assertThat(storedOffsets()).containsExactly(0L, 0L, 0L);
    }

    @Test
    void shouldEndTheTransactionOfAFormerLeaderThatIsFrozen() throws Exception {
        PostgresSink next = open(2);
        PostgresSettings settings = db.settings(db.server("postgres"), Mode.AUDIT);
        Session frozen = new Session(settings);
        frozen.begin();
        new Position(frozen, settings, 1).lock(batch("first", 1, 0, 0));

        write(next, 1, 0, 0);

        assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
        frozen.close();
        assertThat(storedOffsets()).containsExactly(0L);
    }

    @Test
    void shouldAppendEveryKindOfEventWithItsParts() throws SQLException {
        new Script()
                .update("orders", "{'id':2}", "{'id':2,'n':9007199254740993}", "{'id':1}", "['note']")
                .truncate("customers")
                .add(Action.GAP, "", "", "{'reason':'slot_lost'}", "{}", "[]")
                .writeTo(open(1));

        assertThat(
                        db.query(
                                "select concat_ws(' ', action, table_name, key, record, changes, unchanged,"
                                        + " committed_at at time zone 'UTC', metadata -> 'xid') from penstock_audit order by event_offset"))
                .containsExactly(
                        "update orders {\"id\": 2} {\"n\": 9007199254740993, \"id\": 2} {\"id\": 1} [\"note\"]"
                                + " 2026-11-21 10:00:00.123456 565",
                        "truncate customers {} [] 2026-11-21 10:00:00.123456 565",
                        "gap {\"reason\": \"slot_lost\"} {} [] 2026-11-21 10:00:00.123456 565");
    }

    @Test
    void shouldLeaveNothingBehindAfterACheck() throws Exception {
        assertThat(newSink().check().join()).isEqualTo(Outcome.ACCEPTED);

        assertThat(db.query("select tablename from pg_tables where schemaname = 'public'"))
                .isEmpty();
    }

    @Test
    void shouldAskForSmallerBatchesWhenOneTakesTooLongButNeverBlameASingleEvent() throws SQLException {
        PostgresSink sink = open(1);
        db.millisPerLook = 100_000;

        List<Outcome> outcomes = sink.send(batch("first", 1, 0, 0, 1)).join();
        write(sink, 1, 0, 0);

        assertThat(outcomes).extracting(Outcome::fault).containsExactly(Fault.BATCH_SIZE);
        assertThat(storedOffsets()).containsExactly(0L);
    }
}
