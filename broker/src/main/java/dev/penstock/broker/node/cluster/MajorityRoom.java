package dev.penstock.broker.node.cluster;

import dev.penstock.base.ports.DiskReport;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides when a leader with room stores no new events for the sake of its followers. A follower cannot refuse an entry, and
 * stops when its disk runs out. If that cost the majority, consumers would stop too, and no command could free the space.
 * Not thread-safe.
 */
final class MajorityRoom {

    private boolean refuses;

    /**
     * Returns the reason to refuse events, if there is one. A refusal begins at half of a follower's {@code storage.min_free},
     * and lasts while its disk is full.
     *
     * @param members how many members the cluster has, this node included
     * @param disks of the other members that answer
     */
    Optional<String> refusal(int members, Map<String, DiskReport> disks) {
        TreeMap<String, DiskReport> lacking = new TreeMap<>(disks);
        lacking.values().removeIf(disk -> refuses ? !disk.full() : disk.freeBytes() >= disk.minFreeBytes() / 2);
        int withRoom = 1 + disks.size() - lacking.size();
        refuses = !lacking.isEmpty() && withRoom <= members / 2;
        return refuses
                ? Optional.of("no majority of the nodes has disk space. On node " + lacking.firstKey() + ", "
                        + lacking.firstEntry().getValue().shortage())
                : Optional.empty();
    }
}
