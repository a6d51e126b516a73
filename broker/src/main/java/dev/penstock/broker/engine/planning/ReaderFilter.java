package dev.penstock.broker.engine.planning;

import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import java.util.Collection;

/**
 * A filter with what its reader has accepted, as far as the verdicts depend on that.
 *
 * @param acceptsMissingOldValues true if an old value that Postgres has not sent counts as missing, and not as unknown
 */
public record ReaderFilter(EventFilter filter, boolean acceptsMissingOldValues) {

    public static ReaderFilter of(EventFilter filter) {
        return new ReaderFilter(filter, false);
    }

    public static ReaderFilter of(EventFilter filter, Collection<Risk> accepted) {
        return new ReaderFilter(filter, !filter.where().isEmpty() && accepted.contains(Risk.MISSING_OLD_VALUES));
    }

    public static ReaderFilter of(GroupConfig group) {
        return group.filter().where().isEmpty() ? of(group.filter()) : of(group.filter(), AcceptedRisks.of(group));
    }
}
