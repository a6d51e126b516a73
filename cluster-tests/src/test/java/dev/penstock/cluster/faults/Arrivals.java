package dev.penstock.cluster.faults;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** When each numbered change first reached the handler of one consumer. Thread-safe. */
final class Arrivals {
    private final int rows;
    private final Map<Long, Long> firstNanos = new HashMap<>();
    private final Map<Long, Integer> deliveryCounts = new HashMap<>();

    /**
     * @param latestRow the longest time from a commit to the handler, in which a missing change counts until now
     * @param missing how many changes have not come
     * @param redelivered how many came with a delivery count above 1
     */
    record Outcome(Duration latestRow, long missing, long redelivered) {}

    /** @param rows only the changes of the rows below this id must come */
    Arrivals(int rows) {
        this.rows = rows;
    }

    synchronized void add(long change, int deliveryCount, long nanos) {
        firstNanos.putIfAbsent(change, nanos);
        deliveryCounts.merge(change, deliveryCount, Math::max);
    }

    /** @param commitNanos of each change that must come */
    synchronized Outcome of(Map<Long, Long> commitNanos, long nowNanos) {
        long latest = 0;
        long missing = 0;
        long redelivered = 0;
        for (Map.Entry<Long, Long> commit : commitNanos.entrySet()) {
            if (commit.getKey() % NumberedChanges.ROWS >= rows) {
                continue;
            }
            latest = Math.max(latest, firstNanos.getOrDefault(commit.getKey(), nowNanos) - commit.getValue());
            missing += firstNanos.containsKey(commit.getKey()) ? 0 : 1;
            redelivered += deliveryCounts.getOrDefault(commit.getKey(), 1) > 1 ? 1 : 0;
        }
        return new Outcome(Duration.ofNanos(latest), missing, redelivered);
    }
}
