package dev.penstock.cluster.faults;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Commits single changes at a steady rate, each with the next number in the column {@code v}. They change few rows, so that an ordered
 * group soon stands still behind a message that stays leased. Confined to one thread; the writer has a thread of its own.
 */
final class NumberedChanges {
    static final int ROWS = 100;
    static final String TABLE = "numbered";
    static final String TABLE_WITH_SCHEMA = "public." + TABLE;
    static final String CREATE_TABLE = "create table numbered (id bigint primary key, v bigint)";

    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(NumberedChanges.class);
    private static final String WRITE =
            "insert into numbered values (?, ?) on conflict (id) do update set v = excluded.v";

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    private final String jdbcUrl;
    private final long intervalNanos;
    private final Map<Long, Long> commitNanos = new ConcurrentHashMap<>();
    private volatile long next;
    private volatile boolean writing;
    private Thread writer = new Thread();

    NumberedChanges(String jdbcUrl, long perSecond) {
        this.jdbcUrl = jdbcUrl;
        this.intervalNanos = Duration.ofSeconds(1).toNanos() / perSecond;
    }

    void start() {
        forget();
        writing = true;
        writer = Thread.ofPlatform().daemon().name("numbered-changes").start(this::run);
    }

    void stop() throws InterruptedException {
        writing = false;
        writer.join();
    }

    /** When the transaction of each change was sent, which is before its commit. It lacks those that failed or had no response. */
    Map<Long, Long> committed() {
        return Map.copyOf(commitNanos);
    }

    /** Leaves the changes so far out of {@link #committed}. */
    void forget() {
        commitNanos.clear();
    }

    private void run() {
        while (writing) {
            try (Connection connection = DriverManager.getConnection(jdbcUrl);
                    PreparedStatement statement = connection.prepareStatement(WRITE)) {
                write(statement);
            } catch (SQLException e) {
                LOG.debug("Postgres is away: {}", e.getMessage());
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private void write(PreparedStatement statement) throws SQLException {
        while (writing) {
            long change = next;
            next = change + 1;
            statement.setLong(1, change % ROWS);
            statement.setLong(2, change);
            long sentNanos = System.nanoTime();
            statement.execute();
            commitNanos.put(change, sentNanos);
            LockSupport.parkNanos(sentNanos + intervalNanos - System.nanoTime());
        }
    }
}
