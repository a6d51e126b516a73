package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.testkit.DelayRelay;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/** Sessions whose connections were lost without notice must not use up the role's limit. */
class LostSessionsIT extends PostgresTestBase {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Test
    void shouldLetPostgresEndLostSessionsButNotQuietOnes() throws Exception {
        try (DelayRelay relay = source.relay()) {
            // given
            SourceConfig direct =
                    source.config(source.configThrough(relay, TIMEOUT).limits());
            PgSettings kept = Replicator.settings(direct, 1);
            PgSettings lost = Replicator.settings(source.configThrough(relay, TIMEOUT), 2);
            try (Connection idle = PgConnections.admin(kept);
                    Connection copying = PgConnections.rows(kept)) {
                CopyOut unread = copying.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("copy (select repeat('y', 20000000)) to stdout");
                List<Connection> all = List.of(
                        PgConnections.admin(lost),
                        PgConnections.rows(lost),
                        PgConnections.emitting(lost),
                        PgConnections.replication(lost));

                // when
                relay.forgetConnections();
                all.forEach(PgConnections::abort);

                // then
                assertThat(sessions(lost)).isPositive();
                await().until(() -> sessions(lost) == 0);
                assertThat(Queries.script(idle, "select 1")).containsExactly("1");
                assertThat(unread.readFromCopy()).hasSize(20_000_001);
                assertThat(unread.readFromCopy()).isNull();
                assertThat(Queries.script(copying, "select 2")).containsExactly("2");
            }
        }
    }

    private int sessions(PgSettings settings) throws SQLException {
        return Integer.parseInt(source.ask("select count(*) from pg_stat_activity where datname = current_database()"
                + " and application_name = '" + settings.applicationName() + "'"));
    }
}
