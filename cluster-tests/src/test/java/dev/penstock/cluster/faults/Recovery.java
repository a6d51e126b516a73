package dev.penstock.cluster.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds out when the cause of the alerts has ended. That can be later than the end of the fault, because a node that starts or
 * catches up is reported rightly. It judges by the nodes' applied indexes, and not by their alerts. Confined to one thread.
 */
final class Recovery {
    /** The runbook calls a node behind if it has not applied what was committed this long ago. */
    private static final Duration IN_STEP = Duration.ofSeconds(8);

    private final NavigableMap<Duration, Long> highestIndexes = new TreeMap<>();
    private Duration causeEnd = Duration.ZERO;

    /**
     * Returns for how long all nodes have been ready and in step.
     *
     * @param time since the end of the fault
     * @param appliedIndexes of each node; empty for one that is not ready
     */
    Duration observe(Duration time, List<OptionalLong> appliedIndexes) {
        highestIndexes.put(
                time,
                appliedIndexes.stream()
                        .flatMapToLong(OptionalLong::stream)
                        .max()
                        .orElse(0));
        Map.Entry<Duration, Long> earlier = highestIndexes.floorEntry(time.minus(IN_STEP));
        long due = (earlier == null ? highestIndexes.firstEntry() : earlier).getValue();
        if (appliedIndexes.stream().anyMatch(index -> index.isEmpty() || index.getAsLong() < due)) {
            causeEnd = time;
        }
        return time.minus(causeEnd);
    }
}
