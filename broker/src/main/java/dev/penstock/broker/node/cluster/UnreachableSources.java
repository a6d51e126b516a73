package dev.penstock.broker.node.cluster;

import java.util.List;
import java.util.function.LongSupplier;

/** The sources whose databases did not accept this node's last connection, and when it tries again. Thread-safe. */
public final class UnreachableSources {

    /** Postgres starts a process for each connection, so a node that reaches all sources tries seldom. */
    private static final long INTERVAL_MILLIS = 30_000;

    /** Shorter than the delay of the alert, so that a database that comes back raises none. */
    private static final long RETRY_MILLIS = 1_000;

    private final LongSupplier nowMillis;
    private List<String> names = List.of();
    private long dueMillis;

    /** @param nowMillis a monotonic clock */
    public UnreachableSources(LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
        this.dueMillis = nowMillis.getAsLong();
    }

    synchronized List<String> names() {
        return names;
    }

    /** Returns true if an attempt is due. The caller then makes it, and passes its result to {@link #record}. */
    synchronized boolean beginAttempt() {
        long now = nowMillis.getAsLong();
        if (now < dueMillis) {
            return false;
        }
        dueMillis = now + INTERVAL_MILLIS;
        return true;
    }

    synchronized void record(List<String> unreachable) {
        names = unreachable.stream().sorted().toList();
        dueMillis = nowMillis.getAsLong() + (names.isEmpty() ? INTERVAL_MILLIS : RETRY_MILLIS);
    }
}
