package dev.penstock.broker.engine.delivery;

import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the events on which the filter of each group has failed at this node since its start. Thread-safe. */
public final class FilterFailures {

    private record Cause(EventFilter filter, Optional<UnsentValue> unsent) {}

    private final Map<Integer, LongAdder> byGroup = new ConcurrentHashMap<>();
    private final Map<Integer, Cause> lastCauses = new ConcurrentHashMap<>();

    public void count(GroupState group, Optional<UnsentValue> unsent) {
        lastCauses.put(group.id(), new Cause(group.config().filter(), unsent));
        byGroup.computeIfAbsent(group.id(), unused -> new LongAdder()).increment();
    }

    public long of(int groupId) {
        LongAdder count = byGroup.get(groupId);
        return count == null ? 0 : count.sum();
    }

    /** Returns the value that the last failure of the group's present filter has lacked, if that was its cause. */
    public Optional<UnsentValue> lastUnsent(GroupState group) {
        return Optional.ofNullable(lastCauses.get(group.id()))
                .filter(cause -> cause.filter.equals(group.config().filter()))
                .flatMap(Cause::unsent);
    }

    /** Drops the counts of deleted groups; their ids are not used again. */
    public void keepOnly(Set<Integer> groupIds) {
        byGroup.keySet().retainAll(groupIds);
        lastCauses.keySet().retainAll(groupIds);
    }
}
