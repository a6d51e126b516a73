package dev.penstock.broker.cluster;

import dev.penstock.broker.ports.DiskReport;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Remembers the size of each member's disk, as a disk share counts it. A member that is down keeps its last size, because it
 * has to store the streams when it returns. Thread-safe.
 */
final class MemberDisks {

    /** If another program fills one disk, the readers that follow a stream must still find its newest events. */
    private static final long LEAST_BYTES = 16 << 20;

    private final Map<String, Long> usableBytes = new HashMap<>();

    /** @param reports by node id, of the nodes that answer */
    synchronized void update(Set<String> members, Map<String, DiskReport> reports) {
        reports.forEach((node, disk) -> disk.usableBytes().ifPresent(bytes -> usableBytes.put(node, bytes)));
        usableBytes.keySet().retainAll(members);
    }

    /** Empty while no disk has been measured. */
    synchronized OptionalLong smallestBytes() {
        return usableBytes.values().stream()
                .mapToLong(bytes -> Math.max(LEAST_BYTES, bytes))
                .min();
    }
}
