package dev.penstock.replicator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.ChangeFeed.Arrival;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.flow.SharedPostgres;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedPostgres.class)
class SlotReaderIT {

    private static final String NAME = "slot_reader_it";
    private static final int MESSAGES = 5;

    private final Semaphore woken = new Semaphore(0);
    private int wakes;

    /** Commits a message, and wakes the walsender in case it missed that. */
    private static void emit(Statement sql, ChangeFeed feed) throws SQLException, SourceFault {
        sql.execute("select pg_logical_emit_message(true, 'p', 'x')");
        feed.sendStatus(Lsn.ZERO, Lsn.ZERO, false);
    }

    /** Next arrival; sleeps until there is one. */
    private Arrival next(ChangeFeed feed) throws SourceFault, InterruptedException {
        Arrival arrival = feed.poll();
        while (arrival == Arrival.NOTHING) {
            feed.onArrival(woken::release);
            assertThat(woken.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            wakes++;
            arrival = feed.poll();
        }
        return arrival;
    }

    @Test
    void shouldSleepUntilSomethingArrivesOrTheConnectionEnds(TestPostgres postgres) throws Exception {
        PgSettings settings =
                new PgSettings(postgres.jdbcUrl("postgres"), "postgres", () -> "", NAME, NAME, NAME, 60_000);
        try (Connection connection = postgres.connect();
                Statement sql = connection.createStatement();
                SourceSession session = new PgServer(settings).connect()) {
            // given
            sql.execute("create publication " + NAME);
            ChangeFeed feed = session.stream(session.createSlot());

            // when, then: each message wakes, and nothing else does
            for (int seen = 0; seen < MESSAGES; seen++) {
                emit(sql, feed);
                while (next(feed) != Arrival.DATA || feed.bytes()[feed.start()] != 'C') {}
            }
            assertThat(wakes).isLessThanOrEqualTo(6 * MESSAGES);

            // and: the end of the connection wakes it too, also from sleep
            assertThat(feed.poll()).isIn(Arrival.NOTHING, Arrival.KEEPALIVE);
            feed.onArrival(woken::release);
            sql.execute("select pg_terminate_backend(pid, 30000) from pg_stat_replication where application_name = '"
                    + NAME + "'");
            assertThatThrownBy(() -> {
                        while (next(feed) != Arrival.DATA) {}
                    })
                    .isInstanceOf(SourceFault.class);
            sql.execute("select pg_drop_replication_slot('" + NAME + "')");
            sql.execute("drop publication " + NAME);
        }
    }

    /** As every connection to a database gets one after an update of the system's collations. */
    @Test
    void shouldNotTakeAWarningOfItsConnectionForOneOfTheStream(TestPostgres postgres) throws Exception {
        String database = NAME + "_of_another_version";
        PgSettings settings =
                new PgSettings(postgres.jdbcUrl(database), "postgres", () -> "", NAME, NAME, NAME, 60_000);
        try (Connection server = postgres.connect();
                Statement sql = server.createStatement()) {
            sql.execute("create database " + database + " template template0");
            sql.execute("update pg_database set datcollversion = '0' where datname = '" + database + "'");
            try (Connection connection = postgres.connect(database);
                    Statement inside = connection.createStatement();
                    SourceSession session = new PgServer(settings).connect()) {
                assertThat(connection.getWarnings().getMessage()).contains(NAME);
                inside.execute("create publication " + NAME);
                ChangeFeed feed = session.stream(session.createSlot());
                emit(inside, feed);

                assertThat(next(feed)).isIn(Arrival.KEEPALIVE, Arrival.DATA);
            }
            SharedPostgres.dropDatabase(database, sql);
        }
    }

    private static PgSettings overTls(TestPostgres postgres, String parameters) throws SQLException {
        postgres.createReader().execute("create publication " + NAME);
        String url = "jdbc:postgresql://localhost:" + postgres.port() + "/postgres?sslmode=require" + parameters;
        return new PgSettings(url, TestPostgres.READER, () -> TestPostgres.PASSWORD, NAME, NAME, NAME, 60_000);
    }

    /** Postgres sends each message in a TLS record of its own. */
    @Test
    void shouldReadAllThatHasArrivedWithoutABreak() throws Exception {
        try (TestPostgres postgres = TestPostgres.started();
                SourceSession session = new PgServer(overTls(postgres, "")).connect()) {
            Lsn start = session.createSlot();
            String end = postgres.query(
                            "select max(pg_logical_emit_message(true, 'p', 'x')) from generate_series(1, 5)")
                    .get(0);
            ChangeFeed feed = session.stream(start);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> postgres.query("select sent_lsn >= pg_current_wal_flush_lsn() and sent_lsn > '" + end
                                    + "' from pg_stat_replication")
                            .contains("t"));

            StringBuilder tags = new StringBuilder();
            for (Arrival arrival = feed.poll(); arrival != Arrival.NOTHING; arrival = feed.poll()) {
                if (arrival == Arrival.DATA) {
                    tags.append((char) feed.bytes()[feed.start()]);
                }
            }

            assertThat(tags).hasToString("BMMMMMC");
        }
    }

    /** Closing a TLS socket waits for the server for as long as a read may take, which is ten minutes here. */
    @Test
    void shouldCloseWithoutWaitingForASilentServer() throws Exception {
        try (TestPostgres postgres = TestPostgres.started()) {
            PgSettings settings = overTls(postgres, "&socketTimeout=600");
            SourceSession session = new PgServer(settings).connect();
            Connection ofDriver = PgConnections.admin(settings);
            assertThat(ofDriver.getNetworkTimeout()).isEqualTo(600_000);
            String pids = String.join(
                    " ", postgres.query("select pid from pg_stat_activity where application_name = '" + NAME + "'"));
            assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + pids)
                            .start()
                            .waitFor())
                    .isZero();
            try {
                assertTimeoutPreemptively(Duration.ofMinutes(1), session::close);
                assertTimeoutPreemptively(Duration.ofMinutes(1), ofDriver::close);
            } finally {
                new ProcessBuilder("sh", "-c", "kill -CONT " + pids).start().waitFor();
            }
        }
    }
}
