package dev.penstock.replicator.flow;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.testkit.DelayRelay;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fresh database on a running Postgres, and a source on it whose replicator has a least-privilege role.
 * {@link #close()} removes everything.
 */
final class SourceHarness implements AutoCloseable {

    static final String ROLE = "penstock_reader";
    static final String PASSWORD = "reader-secret";

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final PostgresAddress postgres;
    private final Connection connection;
    final String database;
    final String slot;
    final FakeReplicatedLog log;
    private final List<Replicator> replicators = new ArrayList<>();

    SourceHarness(TestPostgres postgres) throws SQLException {
        this(postgres, FakeReplicatedLog.DIRECT);
    }

    SourceHarness(TestPostgres postgres, FakeReplicatedLog.Transport transport) throws SQLException {
        this(PostgresAddress.of(postgres), transport, "");
    }

    SourceHarness(PostgresAddress postgres) throws SQLException {
        this(postgres, FakeReplicatedLog.DIRECT, "");
    }

    /** @param options options of CREATE DATABASE */
    SourceHarness(PostgresAddress postgres, FakeReplicatedLog.Transport transport, String options) throws SQLException {
        int number = NUMBERS.incrementAndGet();
        this.postgres = postgres;
        this.database = "source_" + number;
        this.slot = "penstock_" + number;
        this.log = new FakeReplicatedLog("main", transport);
        try (Connection admin = connect("postgres")) {
            createDatabase(admin, database + " " + options);
        }
        this.connection = connect(database);
        sql("create schema x", "alter database " + database + " set search_path to x", "set search_path to x");
    }

    /** Synchronized: two callers without the role would both create it. */
    private static synchronized void createDatabase(Connection admin, String what) throws SQLException {
        try (Statement statement = admin.createStatement()) {
            statement.execute("create database " + what);
            statement.execute("do $$ begin if not exists (select from pg_roles where rolname = '" + ROLE
                    + "') then create role " + ROLE + " login replication password '" + PASSWORD
                    + "'; end if; end $$");
            // Like docs/get-started/postgres.md: the role gets no privileges of PUBLIC.
            String name = what.substring(0, what.indexOf(' '));
            statement.execute("revoke all on database " + name + " from public");
            statement.execute("grant connect on database " + name + " to " + ROLE);
        }
    }

    Connection connect(String to) throws SQLException {
        return DriverManager.getConnection(postgres.jdbcUrl(to) + "?sslmode=allow", "postgres", "");
    }

    Connection connect() throws SQLException {
        return connect(database);
    }

    void sql(String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    String ask(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? String.valueOf(row.getString(1)) : "";
        }
    }

    /** Skips the rest of a test on older servers. */
    void needs(int major, String feature) throws SQLException {
        int version = Integer.parseInt(ask("show server_version_num")) / 10_000;
        assumeTrue(version >= major, () -> "needs Postgres " + major + " for " + feature + ", this is " + version);
    }

    /** The end of the statement with which Penstock creates a publication on this server. */
    String publicationOptions() throws SQLException {
        return Integer.parseInt(ask("show server_version_num")) >= 180_000
                ? " WITH (publish_generated_columns = stored)"
                : "";
    }

    SourceConfig config(String... tables) {
        return config(SourceConfig.Limits.defaults(), tables);
    }

    SourceConfig config(SourceConfig.Limits limits, String... tables) {
        return new SourceConfig(
                "main",
                postgres.jdbcUrl(database),
                ROLE,
                () -> PASSWORD,
                slot,
                "penstock",
                List.of(tables),
                "c1u5ter-of-tests",
                "n1",
                limits,
                false,
                SettingValues.NONE);
    }

    /** Opens a way to the server with a round trip of 20 ms. */
    DelayRelay relay() throws IOException {
        return new DelayRelay(postgres.port(), Duration.ofMillis(20));
    }

    SourceConfig configThrough(DelayRelay relay, Duration walSenderTimeout) {
        SourceConfig.Limits usual = SourceConfig.Limits.defaults();
        SourceConfig.Limits limits = new SourceConfig.Limits(
                usual.maxEventBytes(),
                usual.targetBatchBytes(),
                usual.maxBatchEvents(),
                usual.lingerMillis(),
                usual.maxOutstandingBytes(),
                walSenderTimeout.toMillis(),
                true);
        return config(limits)
                .withAccount(new PostgresAddress("localhost", relay.port()).jdbcUrl(database), ROLE, () -> PASSWORD);
    }

    /** The timeout is so long that the relay counts nothing that only keeps a connection alive. */
    SourceConfig configThrough(DelayRelay relay) {
        return configThrough(relay, Duration.ofMinutes(5));
    }

    /** Publishes these tables and runs a replicator until it streams. */
    Replicator stream(String... tables) throws SQLException {
        return publish("for table " + String.join(", ", tables));
    }

    /** Creates a publication with this clause, {@code for …}, and runs a replicator until it streams. */
    Replicator publish(String what) throws SQLException {
        sql("create publication penstock " + what);
        return start(config(), log, 1);
    }

    Replicator start(SourceConfig config, ReplicatedLog into, long term) {
        Replicator replicator = launch(config, into, term);
        awaitState(replicator, SourceStatus.State.STREAMING);
        return replicator;
    }

    Replicator launch(SourceConfig config, ReplicatedLog into, long term) {
        Replicator replicator = new Replicator(config, into, term);
        replicators.add(replicator);
        replicator.start();
        return replicator;
    }

    static void awaitState(Replicator replicator, SourceStatus.State state) {
        await().alias("state " + state)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> replicator.status().state() == state);
    }

    static SourceStatus awaitCode(Replicator replicator, String code) {
        await().alias("code " + code)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> replicator.status().code().equals(code));
        return replicator.status();
    }

    /** Waits until the log holds this many events. */
    List<ChangeEvent> events(int count) {
        await().alias(count + " events").pollInterval(Duration.ofMillis(5)).until(() -> log.eventCount() >= count);
        return log.events();
    }

    List<String> lines(int count) {
        return EventText.lines(events(count));
    }

    /** Waits until nobody reads the slot. */
    void awaitInactive() {
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> ask("select active from pg_replication_slots where slot_name = '" + slot + "'")
                        .equals("f"));
    }

    String confirmed() throws SQLException {
        return ask("select confirmed_flush_lsn from pg_replication_slots where slot_name = '" + slot + "'");
    }

    @Override
    public void close() throws SQLException {
        replicators.forEach(Replicator::close);
        connection.close();
        try (Connection admin = connect("postgres");
                Statement statement = admin.createStatement()) {
            SharedPostgres.dropDatabase(database, statement);
        }
    }

    void dropSlot(String name) {
        await().ignoreExceptions().until(() -> tryDrop(name));
    }

    private boolean tryDrop(String name) throws SQLException {
        try (Connection admin = connect("postgres");
                Statement statement = admin.createStatement()) {
            statement.execute("select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = '"
                    + name + "'");
            return true;
        }
    }
}
