package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.ValueRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The tables whose TOAST values cannot be read. It decides when to try again, so that failures take little of the source's time. Does no IO. One thread. */
final class ReadFailures {

    /** A repeated failure is followed by a pause of this many times its duration. */
    private static final int PAUSE_FACTOR = 10;

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A migration often locks many tables, so after one wait in vain no read waits for this long. */
    private static final long IMPATIENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Without changes only a trial finds out that the cause has ended. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Enough to see the problem, and short enough for a status line. */
    private static final int MOST_NAMED = 10;

    record Failed(String table, String reason, ValueRequest trial, long atNanos, long pauseNanos) {}

    private final Map<Integer, Failed> byOid = new HashMap<>();
    private @Nullable Long lockedNanos;
    private List<String> causes = List.of();
    private long lastNanos;

    boolean isPaused(int oid, long nowNanos) {
        Failed failed = byOid.get(oid);
        return failed != null && nowNanos - failed.atNanos < failed.pauseNanos;
    }

    boolean waitsForLock(long nowNanos) {
        return lockedNanos == null || nowNanos - lockedNanos > IMPATIENT_NANOS;
    }

    void failed(String table, ValueRequest request, ValueRequest.Unreadable cause, long tookNanos, long nowNanos) {
        long pauseNanos = byOid.containsKey(request.oid()) && !(cause.isLocked() && request.waitsForLock())
                ? Math.min(LONGEST_PAUSE_NANOS, PAUSE_FACTOR * tookNanos)
                : 0;
        byOid.put(
                request.oid(),
                new Failed(table, String.valueOf(cause.getMessage()), request.asTrial(), nowNanos, pauseNanos));
        lockedNanos = cause.isLocked() ? Long.valueOf(nowNanos) : lockedNanos;
        lastNanos = nowNanos;
        describe();
    }

    void ended(int oid) {
        if (byOid.remove(oid) != null) {
            describe();
        }
    }

    /** Returns the table that has waited longest for its trial, if that is due. */
    Optional<Failed> dueTrial(long nowNanos) {
        if (byOid.isEmpty() || nowNanos - lastNanos < TRIAL_NANOS / PAUSE_FACTOR) {
            return Optional.empty();
        }
        return byOid.values().stream()
                .filter(one -> nowNanos - one.atNanos >= Math.max(TRIAL_NANOS, one.pauseNanos))
                .min(Comparator.comparingLong(one -> one.atNanos - nowNanos));
    }

    /** Returns each table with its reason. */
    List<String> causes() {
        return causes;
    }

    private void describe() {
        causes = byOid.values().stream()
                .map(one -> one.table + " cannot be read, because " + one.reason)
                .sorted()
                .limit(MOST_NAMED)
                .toList();
    }
}
