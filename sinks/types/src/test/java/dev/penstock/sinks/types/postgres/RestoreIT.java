package dev.penstock.sinks.types.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Restore;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Mode;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.tables.Position;
import dev.penstock.storage.model.Action;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restored cluster sends events again that the lost one has written. */
class RestoreIT {

    private static final long JUMP = 1_000;
    private static final SinkBatch.Origin LOST = new SinkBatch.Origin("main", "lost");

    @RegisterExtension
    final TestDestination db = new TestDestination();

    private final Script script = new Script();
    private List<SinkEvent> events;
    private PostgresSink sink;
    private long generation = 1;

    @BeforeEach
    void haveATableWithoutAKey() throws SQLException {
        db.source.define("visits", List.of(), "n:integer");
        db.execute("create table visits (n int)");
    }

    private void open(Mode mode) {
        for (int n = 0; n < 4; n++) {
            script.insert("visits", "", "{'n':" + n + "}");
        }
        events = script.take();
        sink = db.open(1, mode, Option.CREATE_TABLES, Option.APPLY_TRUNCATES);
    }

    private static SinkBatch.Origin restored(int history, boolean accepted) {
        return new SinkBatch.Origin(
                "main",
                "restored" + history,
                Optional.of(new Restore(new UUID(0, history), List.of(), 5, List.of(JUMP), accepted)));
    }

    /** Returns the last outcome. From {@link #JUMP} on, the offsets name the same changes again. */
    private Outcome send(SinkBatch.Origin origin, long watermark, long... offsets) {
        List<SinkEvent> some = Arrays.stream(offsets)
                .mapToObj(offset -> {
                    SinkEvent e = events.get((int) (offset % JUMP));
                    return new SinkEvent(
                            offset, "id" + offset, e.action(), e.schema(), e.table(), 1, e.key(), e.json(), e.body());
                })
                .toList();
        List<Outcome> outcomes =
                sink.send(new SinkBatch(some, generation, 1, origin, watermark)).join();
        return outcomes.get(outcomes.size() - 1);
    }

    @Test
    void shouldWriteOnlyTheRowsThatTheLostClusterHasNotUntilASeek() throws SQLException {
        open(Mode.COPY);
        send(LOST, 0, 0);
        // Version 0.2.0 has written offsets out of order.
        db.execute(
                "insert into visits values (2); insert into penstock_sink_batches values ('test', 'lost', 1, 2, 2, '{2}')");

        send(restored(1, false), 0, 0, 1, 2, 3);
        assertThat(db.rows("visits")).containsExactly("(0)", "(1)", "(2)", "(3)");

        generation = 6;
        send(restored(1, false), 0, 0);
        assertThat(db.rows("visits")).hasSize(5);
    }

    @Test
    void shouldRepeatATruncateOnlyWithTheRowsAroundIt() throws SQLException {
        db.source.define("orders", List.of("id"), "id:integer");
        script.insert("orders", "{'id':1}", "{'id':1}").truncate("orders").truncate("visits");
        open(Mode.COPY);
        send(LOST, 0, 0, 1, 2, 3);

        send(restored(1, false), 0, 0, 1, 2, 3, 4);

        assertThat(db.rows("orders")).isEmpty();
        assertThat(db.rows("visits")).containsExactly("(0)", "(1)");
    }

    @Test
    void shouldNotEndTheReplayAtAMessageThatWasReadAfterTheRestore() throws Exception {
        open(Mode.COPY);
        send(LOST, 0, 0);
        PostgresSettings settings = db.settings(db.server("postgres"), Mode.COPY);
        Session session = new Session(settings);
        session.begin();
        Position position = new Position(session, settings, 2);

        position.lock(new SinkBatch(events, generation, 1, restored(1, false), 0));
        session.close();

        assertThat(List.of(Action.MESSAGE, Action.GAP, Action.INSERT))
                .map(action ->
                        new SinkEvent(9, "id", action, "", "", Long.MAX_VALUE, new byte[0], new byte[0], new byte[0]))
                .map(position::endsReplay)
                .containsExactly(false, false, true);
    }

    @Test
    void shouldStopAfterAJumpUntilAnOperatorAcceptsRepeats() throws SQLException {
        open(Mode.COPY);
        send(LOST, 0, 0);

        assertThat(send(restored(1, false), 0, JUMP)).isEqualTo(Restore.UNCERTAIN);
        assertThat(db.rows("visits")).hasSize(1);
        assertThat(send(restored(1, true), 0, JUMP)).isEqualTo(Outcome.ACCEPTED);
    }

    @Test
    void shouldNotTakeADeadLetterOfTheLostClusterForWritten() throws SQLException {
        db.execute("alter table visits add check (n > 0)");
        open(Mode.COPY);
        assertThat(send(LOST, 0, 0).fault()).isEqualTo(Outcome.Fault.INVALID_EVENT);
        send(LOST, 1, 1);

        assertThat(send(restored(1, false), 0, 0)).isEqualTo(Restore.UNCERTAIN);
    }

    @Test
    void shouldAuditEachChangeOnceOverAJumpAndASecondRestoreOfTheBackup() throws SQLException {
        open(Mode.AUDIT);
        send(LOST, 0, 0, 1);

        assertThat(send(restored(1, false), JUMP, JUMP + 1, JUMP + 2)).isEqualTo(Outcome.ACCEPTED);
        send(restored(2, false), 0, 0, 1, 2, 3);

        assertThat(db.query("select record ->> 'n' from penstock_audit order by 1"))
                .containsExactly("0", "1", "2", "3");
    }
}
