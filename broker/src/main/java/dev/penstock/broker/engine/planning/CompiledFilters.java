package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Filters of groups, compiled once for each configuration, because status requests and metrics need those of all groups. A
 * filter is reused only for the name and configuration that it was compiled from, so a group need not be stored. Thread-safe.
 */
public final class CompiledFilters {

    /** Above it all are compiled again, without those of deleted groups. */
    private static final int MAX_FILTERS = 10_000;

    /** @param filter empty if this node cannot read it */
    private record Compiled(String name, long generation, GroupConfig config, Optional<GroupFilter> filter) {}

    private final Map<Integer, Compiled> byGroup = new ConcurrentHashMap<>();

    /** The filter as {@link GroupFilter#ifReadable} has it. */
    public Optional<GroupFilter> of(GroupState group) {
        Compiled known = byGroup.get(group.id());
        if (known == null
                || !known.name().equals(group.name())
                || (known.generation() != group.generation() && Discards.areIn(group.config()))
                || !known.config().equals(group.config())) {
            known = new Compiled(group.name(), group.generation(), group.config(), GroupFilter.ifReadable(group));
            if (byGroup.size() >= MAX_FILTERS) {
                byGroup.clear();
            }
            byGroup.put(group.id(), known);
        }
        return known.filter();
    }
}
