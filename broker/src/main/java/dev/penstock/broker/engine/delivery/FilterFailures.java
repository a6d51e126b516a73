package dev.penstock.broker.engine.delivery;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * How many events each group was delivered because its filter failed on them, at their first delivery, by this node since
 * its start. Thread-safe.
 */
public final class FilterFailures {

    private final Map<Integer, LongAdder> byGroup = new ConcurrentHashMap<>();

    public void count(int groupId) {
        byGroup.computeIfAbsent(groupId, unused -> new LongAdder()).increment();
    }

    public long of(int groupId) {
        LongAdder count = byGroup.get(groupId);
        return count == null ? 0 : count.sum();
    }

    /** Drops the counts of deleted groups; their ids are not used again. */
    public void keepOnly(Set<Integer> groupIds) {
        byGroup.keySet().retainAll(groupIds);
    }
}
