package dev.penstock.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.postgresql.PGConnection;

/**
 * The other programs of a database. One thread takes the steps of all their connections in turn, so the seed decides the order of their
 * records in the WAL. No step waits for a lock, because each session changes old rows only in its own table. Each row has an {@code id},
 * and each message a number as its content.
 */
public final class Neighbours implements AutoCloseable {

    /** The schema of the tables that a test should publish. */
    public static final String SCHEMA = "near";

    public static final String TABLES = "near.own0, near.own1, near.own2, near.shared, near.subscribed";
    public static final String PREFIX = "heartbeat";

    private static final String OTHER_DATABASE = "elsewhere";
    private static final String SUBSCRIBED = "create schema near; create table near.subscribed (id int primary key)";

    private final SplittableRandom random;
    private final List<Session> sessions = new ArrayList<>();
    private final Connection here;
    private final Connection elsewhere;
    private int number;

    /** Creates the tables, and a second database to which the default one subscribes. */
    public Neighbours(TestPostgres postgres, long seed) throws SQLException {
        this.random = new SplittableRandom(seed);
        this.here = postgres.connect();
        run(here, "create database " + OTHER_DATABASE);
        this.elsewhere = postgres.connect(OTHER_DATABASE);
        run(
                elsewhere,
                SUBSCRIBED
                        + "; create table unpublished (id int); create publication upstream for table near.subscribed");
        run(elsewhere, "select pg_create_logical_replication_slot('upstream', 'pgoutput')");
        run(here, SUBSCRIBED + "; create table unpublished (id int); create table near.shared (id int primary key)");
        run(
                here,
                "create subscription upstream connection '" + postgres.url("postgres", OTHER_DATABASE)
                        + "' publication upstream with (create_slot = false, copy_data = false)");
        for (int i = 0; i < 3; i++) {
            run(here, "create table near.own" + i + " (id int primary key, v int)");
            sessions.add(new Session(postgres.connect(), "near.own" + i));
        }
    }

    public void step() throws SQLException, IOException {
        int id = ++number;
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> heartbeat();
            case 4 -> run(here, "insert into unpublished values (" + id + ")");
            case 5 -> run(elsewhere, "insert into unpublished values (" + id + "); " + message(random.nextBoolean()));
            case 6 -> replicate(id);
            case 7 -> run(here, random.nextInt(8) == 0 ? "select pg_switch_wal()" : message(true));
            default -> sessions.get(random.nextInt(sessions.size())).step(id);
        }
    }

    /** Writes a message outside of any transaction. From Postgres 17 on it can be flushed, and so be read before the next record exists. */
    private void heartbeat() throws SQLException {
        boolean flushes = random.nextBoolean() && here.getMetaData().getDatabaseMajorVersion() >= 17;
        run(here, message(false).replace(")", flushes ? ", true)" : ")"));
    }

    private String message(boolean transactional) {
        return "select pg_logical_emit_message(" + transactional + ", '" + PREFIX + "', '" + ++number + "')";
    }

    private void replicate(int id) throws SQLException {
        run(elsewhere, "insert into near.subscribed values (" + id + ")");
        await("the subscription")
                .atMost(TestCluster.TIMEOUT)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    try (Statement statement = here.createStatement();
                            ResultSet row = statement.executeQuery("select from near.subscribed where id = " + id)) {
                        return row.next();
                    }
                });
    }

    /** Commits all open transactions, and flushes the WAL. */
    public void finish() throws SQLException {
        for (Session session : sessions) {
            session.end("commit");
        }
        run(here, message(true));
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        for (Session session : sessions) {
            session.connection.close();
        }
        here.close();
        elsewhere.close();
    }

    private final class Session {

        private final Connection connection;
        private final String table;
        private boolean isOpen;
        private boolean isPrepared;

        Session(Connection connection, String table) {
            this.connection = connection;
            this.table = table;
        }

        void step(int id) throws SQLException, IOException {
            if (!isOpen) {
                run(connection, "begin; set local synchronous_commit = " + (random.nextInt(4) > 0));
                isOpen = true;
                change(id);
            } else if (isPrepared || random.nextInt(3) == 0) {
                end(random.nextInt(8) == 0 ? "rollback" : "commit");
            } else if (random.nextInt(8) == 0) {
                run(connection, "prepare transaction '" + table + "'");
                isPrepared = true;
            } else if (random.nextInt(5) == 0) {
                run(connection, "savepoint attempt");
                change(id);
                run(connection, "rollback to attempt");
            } else {
                change(id);
            }
        }

        void end(String how) throws SQLException {
            run(connection, isPrepared ? how + " prepared '" + table + "'" : how);
            isOpen = false;
            isPrepared = false;
        }

        private void change(int id) throws SQLException, IOException {
            switch (random.nextInt(14)) {
                case 0, 1 -> run(connection, message(false));
                case 2 -> run(connection, message(true));
                case 3 -> run(connection, "update " + table + " set v = " + id + " where id % 3 = " + id % 3);
                case 4 -> run(connection, "delete from " + table + " where id % 3 = " + id % 3);
                case 5 ->
                    run(connection, "alter table " + table + " drop if exists extra, add extra int default " + id);
                case 6 ->
                    run(connection, random.nextBoolean() ? "truncate " + table : "create table scratch" + id + " ()");
                case 7, 8 ->
                    connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyIn("copy near.shared from stdin", new StringReader(id + "\n" + -id + "\n"));
                default -> run(connection, "insert into " + table + " values (" + id + "), (" + -id + ")");
            }
        }
    }
}
