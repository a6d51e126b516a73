package dev.penstock.cluster.load;

import dev.penstock.cluster.check.Delivery;
import dev.penstock.cluster.check.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** What the consumers of one group were given and acked, and the latest row. Thread-safe. */
public final class ConsumerRecord {
    private final boolean keep;
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Settlement> settlements = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final AtomicLong redelivered = new AtomicLong();
    private final AtomicLong lagMillis = new AtomicLong();
    private final Set<Long> seenOffsets = new HashSet<>();
    private long latestRowMillis;
    private String lastFailure = "";

    /** A request without a success, at the node with this URL, and when it ended by {@link System#nanoTime}. */
    public record Failure(String url, String message, long nanos) {}

    /** @param keep true to keep every delivery, ack and failure for a proof */
    public ConsumerRecord(boolean keep) {
        this.keep = keep;
    }

    synchronized void failed(String url, Exception failure) {
        lastFailure = String.valueOf(failure.getMessage());
        if (keep) {
            failures.add(new Failure(url, lastFailure, System.nanoTime()));
        }
    }

    synchronized void delivered(Delivery delivery, Duration sinceCommit) {
        if (delivery.count() > 1) {
            redelivered.incrementAndGet();
        }
        if (keep) {
            deliveries.add(delivery);
            if (seenOffsets.add(delivery.offset())) {
                latestRowMillis = Math.max(latestRowMillis, sinceCommit.toMillis());
            }
        }
    }

    synchronized void settled(List<Settlement> settled) {
        if (keep) {
            settlements.addAll(settled);
        }
    }

    void lag(Duration lag) {
        lagMillis.set(Math.max(0, lag.toMillis()));
    }

    /** The longest time from a commit until its event first reached a consumer; 0 unless the deliveries are kept. */
    public synchronized long latestRowMillis() {
        return latestRowMillis;
    }

    /** Why the last request without a success failed; empty if none did. */
    public synchronized String lastFailure() {
        return lastFailure;
    }

    /** Deliveries that were not the first of their message. */
    public long redelivered() {
        return redelivered.get();
    }

    /** From commit in Postgres to delivery, of the newest message. */
    public long lagMillis() {
        return lagMillis.get();
    }

    public synchronized List<Failure> failures() {
        return List.copyOf(failures);
    }

    public synchronized List<Delivery> deliveries() {
        return List.copyOf(deliveries);
    }

    public synchronized List<Settlement> settlements() {
        return List.copyOf(settlements);
    }
}
