package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.pacing.RateLimiter;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** What the comparisons of one sink share on one leader. Thread-safe. */
public final class Siblings {

    final RateLimiter limiter = new RateLimiter(System.nanoTime());
    final RateLimiter backgroundLimiter = new RateLimiter(System.nanoTime());

    /** Keeps the stamps at the destination rising. */
    final Lock storing = new ReentrantLock();

    private final Set<Optional<String>> busy = new HashSet<>();
    private final Map<Integer, Long> triedMillis = new ConcurrentHashMap<>();

    /** Returns false if another comparison works on one of these targets. */
    synchronized boolean take(List<Optional<String>> targets) {
        return targets.stream().noneMatch(busy::contains) && busy.addAll(targets);
    }

    synchronized void release(List<Optional<String>> targets) {
        targets.forEach(busy::remove);
    }

    synchronized boolean areIdle() {
        return busy.isEmpty();
    }

    void tried(Collection<Integer> tables, long wallMillis) {
        tables.forEach(id -> triedMillis.put(id, wallMillis));
    }

    /** Returns when each table has last had its turn. */
    public Map<Integer, Long> triedMillis() {
        return Map.copyOf(triedMillis);
    }
}
