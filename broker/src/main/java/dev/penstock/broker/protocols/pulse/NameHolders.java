package dev.penstock.broker.protocols.pulse;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The leader's leases on names, by which a second connection waits instead of taking the cursor. They only avoid duplicates:
 * the group's generation is what fences a connection, so a new leader may begin without any. Thread-safe.
 */
final class NameHolders {

    static final long RENEW_MILLIS = 1_000;
    private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(5 * RENEW_MILLIS);

    private record Lease(String holder, long endNanos) {}

    private final Map<String, Lease> byName = new HashMap<>();

    /** Takes or renews the lease. Returns false if another connection has it. */
    synchronized boolean hold(String name, String holder) {
        long now = System.nanoTime();
        Lease lease = byName.get(name);
        if (lease == null) {
            byName.values().removeIf(old -> old.endNanos() - now < 0);
        } else if (!lease.holder().equals(holder) && lease.endNanos() - now >= 0) {
            return false;
        }
        byName.put(name, new Lease(holder, now + LEASE_NANOS));
        return true;
    }

    synchronized void release(String name, String holder) {
        byName.computeIfPresent(name, (same, lease) -> lease.holder().equals(holder) ? null : lease);
    }
}
