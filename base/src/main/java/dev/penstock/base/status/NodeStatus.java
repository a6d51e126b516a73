package dev.penstock.base.status;

import dev.penstock.base.ports.DiskReport;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node says of itself at one moment.
 *
 * @param hasRoom whether its disk has space for new events
 * @param sources by name; only a leader reads sources
 */
public record NodeStatus(
        Progress raft,
        Program program,
        boolean hasRoom,
        LogSummary log,
        Map<String, SourceReport> sources,
        Details details) {

    public NodeStatus {
        sources = Collections.unmodifiableMap(new TreeMap<>(sources));
    }

    public DiskReport disk() {
        return details.disk();
    }

    public static Map<String, DiskReport> disksOf(Map<String, NodeStatus> nodes) {
        Map<String, DiskReport> disks = new TreeMap<>();
        nodes.forEach((node, status) -> disks.put(node, status.disk()));
        return disks;
    }

    public MemberView membership() {
        return details.membership();
    }
}
