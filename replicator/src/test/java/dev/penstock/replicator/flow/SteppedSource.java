package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.TestPostgres;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** A source on a real Postgres that works only when the test says so. Its batches are so small that they split transactions. */
final class SteppedSource implements AutoCloseable {

    static final String CUT = "cut_by_the_test";

    private static final int PAGE_BYTES = 8192;

    private final SourceConfig config;
    private final FakeReplicatedLog log;
    private final Connection connection;
    private final Set<String> faults = new HashSet<>();
    private PgServer server;
    private SourceLoop loop;
    private long term;
    private long skippedNanos;
    private long messagesLeft = -1;

    SteppedSource(TestPostgres postgres, FakeReplicatedLog log) throws SQLException {
        this.log = log;
        this.connection = postgres.connect();
        this.config = new SourceConfig(
                "main",
                PostgresAddress.of(postgres).jdbcUrl(TestPostgres.DATABASE) + "?sslmode=require&channelBinding=require",
                TestPostgres.READER,
                () -> TestPostgres.PASSWORD,
                "penstock",
                "penstock",
                List.of(),
                "cluster",
                "n1",
                new SourceConfig.Limits(1 << 20, 512 << 10, 2, 1, 8 << 20, 60_000, true),
                false,
                SettingValues.NONE);
        lead();
    }

    private void lead() {
        server = new PgServer(Replicator.settings(config, ++term));
        loop = new SourceLoop(
                config,
                log,
                cutting(SourceServer.class, server),
                Runnable::run,
                Runnable::run,
                term,
                Clock.systemUTC(),
                new SplittableRandom(term),
                () -> {});
    }

    void replaceLeader() {
        loop.disconnect();
        server.abort();
        lead();
    }

    void cutAfter(int messages) {
        messagesLeft = messages;
    }

    /** Returns the codes with which the source has been retried. */
    Set<String> faults() {
        return faults;
    }

    /** Works until the log has all that Postgres has flushed. */
    void catchUp() {
        await("the end of the WAL")
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    long waitNanos = loop.step(System.nanoTime() + skippedNanos);
                    SourceStatus status = loop.status();
                    assertThat(status.state()).as(status.detail().whole()).isNotEqualTo(SourceStatus.State.STOPPED);
                    if (status.state() == SourceStatus.State.RETRYING) {
                        faults.add(status.code());
                        skippedNanos += waitNanos;
                    }
                    return loop.commits().isStored(flushed());
                });
    }

    private Lsn flushed() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_current_wal_flush_lsn()")) {
            row.next();
            Lsn end = Lsn.parse(row.getString(1));
            // A flush of whole pages can end within a record. Asking for the end of the commits flushes the rest.
            return end.value() % PAGE_BYTES == 0 ? loop.commits().end().join().lsn() : end;
        }
    }

    /** Passes all calls on to the server, its sessions and their feeds, and counts the messages. */
    private <T> T cutting(Class<T> port, T real) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(real, arguments);
                        if (result == ChangeFeed.Arrival.DATA && messagesLeft-- == 0) {
                            throw new SourceFault.Retry(CUT, "the connection was cut");
                        }
                        if (result instanceof SourceSession session) {
                            return cutting(SourceSession.class, session);
                        }
                        return result instanceof ChangeFeed feed ? cutting(ChangeFeed.class, feed) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    @Override
    public void close() throws SQLException {
        loop.disconnect();
        server.abort();
        connection.close();
    }
}
