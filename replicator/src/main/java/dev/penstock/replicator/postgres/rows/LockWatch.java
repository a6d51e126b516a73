package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Ends a long read when another session waits for its lock, because all queries of the table would queue behind that one. Thread-safe. */
final class LockWatch implements AutoCloseable {

    private static final long PERIOD_MILLIS = 250;
    private static final String IS_AWAITED =
            "select from pg_catalog.pg_locks where not granted and locktype = 'relation' and ? = any (pg_catalog.pg_blocking_pids(pid))";

    private final Connection asking;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread watching = new Thread(task, "penstock-lock-watch");
        watching.setDaemon(true);
        return watching;
    });
    private volatile boolean hasGivenWay;
    private @Nullable Connection watched;
    private int watchedPid;

    LockWatch(Connection asking) {
        this.asking = asking;
    }

    /** Watches a connection until the result is cancelled. It may run a query on that connection. */
    Future<?> watch(Connection reading) throws SQLException {
        int pid = pidOf(reading);
        hasGivenWay = false;
        return thread.scheduleWithFixedDelay(
                () -> look(reading, pid), PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Asks the server once for each connection, because a proxy may have told the driver an id of its own. */
    private synchronized int pidOf(Connection reading) throws SQLException {
        if (!reading.equals(watched)) {
            watchedPid = Queries.list(reading, "select pg_catalog.pg_backend_pid()", row -> row.getInt(1))
                    .get(0);
            watched = reading;
        }
        return watchedPid;
    }

    private void look(Connection reading, int pid) {
        try {
            if (!Queries.list(asking, IS_AWAITED, row -> true, pid).isEmpty()) {
                hasGivenWay = true;
                // A backend that sends nothing does not notice the end of its connection.
                Queries.script(asking, "select pg_catalog.pg_cancel_backend(" + pid + ")");
                PgConnections.abort(reading);
            }
        } catch (SQLException unwatched) {
            PgConnections.abort(reading);
        }
    }

    boolean hasGivenWay() {
        return hasGivenWay;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
