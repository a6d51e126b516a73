package dev.penstock.broker.features.groups.inspect;

import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the filters of many groups to one event. Equal filters share their verdict, and an expression is evaluated only if the
 * group selects the event's table and action. One thread, one use.
 */
final class GroupVerdicts {

    /** @param filterError why the expression fails on the event, which makes it a dead letter */
    record Verdict(Optional<Mismatch> mismatch, Optional<String> filterError) {
        static final Verdict SELECTED = new Verdict(Optional.empty(), Optional.empty());
    }

    private record Key(ReaderFilter filter, GroupConfig.Mode mode, boolean followsTables) {}

    private final GroupEvent event;
    private final CompiledFilters filters;
    private final TimeLimit time;
    private final Map<Key, Verdict> known = new HashMap<>();

    GroupVerdicts(GroupEvent event, CompiledFilters filters, TimeLimit time) {
        this.event = event;
        this.filters = filters;
        this.time = time;
    }

    /** Empty if an expression would have to be evaluated after the time is over. */
    Optional<Verdict> of(GroupState group) {
        ReaderFilter ofReader = ReaderFilter.of(group.config());
        EventFilter filter = ofReader.filter();
        GroupConfig.Mode mode = group.config().mode();
        boolean follows = group.followsTables();
        // These verdicts depend on the group's name, id or end.
        if (group.config().queue().isPresent()
                || event.batch().header().groupId() == group.id()
                || event.batch().header().groupId() == BatchHeader.ARCHIVED_GROUP
                || event.offset() >= group.config().endOffset()) {
            return Optional.of(own(group));
        }
        Verdict byIndex = known.computeIfAbsent(
                new Key(ReaderFilter.of(new EventFilter(filter.tables(), filter.actions(), "")), mode, follows),
                key -> byIndex(group, key));
        if (byIndex.mismatch().isPresent() || filter.where().isEmpty()) {
            return Optional.of(byIndex);
        }
        if (RemovalField.isOn(group.config())) {
            return time.isOver() ? Optional.empty() : Optional.of(own(group));
        }
        return time.isOver()
                ? Optional.ofNullable(known.get(new Key(ofReader, mode, follows)))
                : Optional.of(known.computeIfAbsent(new Key(ofReader, mode, follows), key -> own(group)));
    }

    /** A filter that a newer version has made, and that this node cannot read, lets everything through. */
    private Verdict own(GroupState group) {
        return filters.of(group).map(filter -> apply(group, filter)).orElse(Verdict.SELECTED);
    }

    private Verdict byIndex(GroupState group, Key key) {
        GroupFilter filter;
        try {
            filter = GroupFilter.compile(new GroupConfig.Builder()
                            .filter(key.filter().filter())
                            .mode(key.mode())
                            .build())
                    .followingTables(key.followsTables());
        } catch (IllegalArgumentException unreadable) {
            return Verdict.SELECTED;
        }
        return apply(group, filter);
    }

    private Verdict apply(GroupState group, GroupFilter filter) {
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
