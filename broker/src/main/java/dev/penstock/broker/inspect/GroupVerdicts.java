package dev.penstock.broker.inspect;

import dev.penstock.broker.plan.GroupEvent;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.filter.FilterResult;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies the filters of many groups to one event. Compiling them takes most of the time of a trace, so equal filters share their
 * verdict, and an expression is compiled only if the group selects the event's table and action. One thread, one use.
 */
final class GroupVerdicts {

    /** @param filterError why the expression fails on the event, which the group selects for that reason */
    record Verdict(Optional<Mismatch> mismatch, Optional<String> filterError) {
        static final Verdict SELECTED = new Verdict(Optional.empty(), Optional.empty());
    }

    private record Key(EventFilter filter, GroupConfig.Mode mode) {}

    private final GroupEvent event;
    private final TimeLimit time;
    private final Map<Key, Verdict> known = new HashMap<>();

    GroupVerdicts(GroupEvent event, TimeLimit time) {
        this.event = event;
        this.time = time;
    }

    /** Empty if an expression would have to be evaluated after the time is over. */
    Optional<Verdict> of(GroupState group) {
        EventFilter filter = group.config().filter();
        // These verdicts depend on the group's name or id.
        if (group.config().queue().isPresent() || event.batch().header().groupId() == group.id()) {
            return Optional.of(apply(group, () -> GroupFilter.of(group)));
        }
        Verdict byIndex = shared(group, new EventFilter(filter.tables(), filter.actions(), ""));
        if (byIndex.mismatch().isPresent() || filter.where().isEmpty()) {
            return Optional.of(byIndex);
        }
        return time.isOver()
                ? Optional.ofNullable(known.get(new Key(filter, group.config().mode())))
                : Optional.of(shared(group, filter));
    }

    private Verdict shared(GroupState group, EventFilter filter) {
        return known.computeIfAbsent(
                new Key(filter, group.config().mode()),
                key -> apply(
                        group,
                        () -> GroupFilter.compile(new GroupConfig.Builder()
                                .filter(filter)
                                .mode(key.mode())
                                .build())));
    }

    /** A filter that a newer version has made, and that this node cannot read, lets everything through. */
    private Verdict apply(GroupState group, Supplier<GroupFilter> compiler) {
        GroupFilter filter;
        try {
            filter = compiler.get();
        } catch (IllegalArgumentException unreadable) {
            return Verdict.SELECTED;
        }
        Optional<Mismatch> mismatch = Mismatch.of(group, filter, event.batch(), event.index());
        if (mismatch.isPresent()) {
            return new Verdict(mismatch, Optional.empty());
        }
        FilterResult result = filter.evaluate(event.batch(), event.index());
        return result.verdict() == FilterResult.Verdict.FAILED
                ? new Verdict(Optional.empty(), Optional.of(result.reason()))
                : Verdict.SELECTED;
    }
}
