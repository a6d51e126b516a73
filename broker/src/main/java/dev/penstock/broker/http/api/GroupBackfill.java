package dev.penstock.broker.http.api;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.filter.EventShape;
import dev.penstock.broker.sources.BackfillService;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/** Decides what the member {@code backfill} of a new group or webhook copies. Stateless. */
final class GroupBackfill {

    private GroupBackfill() {}

    /**
     * Returns the tables that the filter selects, without those that its expression excludes by their names.
     *
     * @param kind "group" or "webhook", for the error message
     */
    static List<String> tables(BackfillService backfills, String stream, EventFilter filter, String kind) {
        if (!filter.actions().isEmpty() && !filter.actions().contains(Action.READ.word())) {
            throw HttpFailure.invalid("expected \"read\" in 'filter.actions', by which existing rows come: without it"
                    + " 'backfill' gives the " + kind + " nothing");
        }
        GroupFilter compiled = FilterMembers.compiled(filter);
        return backfills.tables(stream, new TableFilter(filter.tables())).stream()
                .filter(table -> compiled.mayMatch(EventShape.of(Optional.of(TableName.parse(table)), Action.READ)))
                .toList();
    }
}
