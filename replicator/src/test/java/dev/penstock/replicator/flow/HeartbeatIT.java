package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.testkit.DelayRelay;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Postgres keeps the stream of a source that makes progress, and only of such a source. */
@Tag("slow")
class HeartbeatIT extends PostgresTestBase {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private String reader() throws SQLException {
        return source.ask(
                "select active_pid from pg_replication_slots where active and slot_name = '" + source.slot + "'");
    }

    /** The row takes 10 seconds, which is longer than a source without progress keeps its slot. Both run at once to save time. */
    @Test
    void shouldKeepTheSlotOnlyAsLongAsThereIsProgress(PostgresAddress postgres) throws Exception {
        source.sql("create table t(id int primary key, v text)", "create publication penstock for table t");
        try (DelayRelay relay = source.relay();
                SourceHarness stuck = new SourceHarness(postgres)) {
            source.start(source.configThrough(relay, TIMEOUT), source.log, 1);
            String reader = reader();
            relay.setRate(200_000);

            source.sql("insert into t values (1, repeat('y', 2000000))");

            assertLosesItsSlotLate(stuck, relay);
            assertThat(source.events(1)).hasSize(1);
            assertThat(reader()).isNotEmpty().isEqualTo(reader);
        }
    }

    /** A thread that does not come back from one piece of work gets more time than Postgres would give it. */
    private static void assertLosesItsSlotLate(SourceHarness stuck, DelayRelay relay) throws Exception {
        stuck.sql("create publication penstock");
        PgSettings settings = Replicator.settings(stuck.configThrough(relay, TIMEOUT), 1);
        try (SourceSession session = new PgServer(settings).connect()) {
            session.stream(session.createSlot());
            long begunNanos = System.nanoTime();
            String confirmed = stuck.confirmed();

            stuck.awaitInactive();

            assertThat(Duration.ofNanos(System.nanoTime() - begunNanos)).isGreaterThan(TIMEOUT.multipliedBy(3));
            assertThat(stuck.confirmed()).isEqualTo(confirmed);
        }
    }
}
