package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.expressions.EventShape;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The backfills that a request asks for with a new group, webhook or sink. No other consumer gets their rows. */
public record GroupBackfill(BackfillService backfills, String name, String stream, List<String> tables, Wanted wanted) {

    /** What the members {@code backfill}, {@code exclusive_backfill} and {@code paced_backfill} ask for. */
    public enum Wanted {
        NONE,
        FULL_SPEED,
        PACED
    }

    /**
     * Asks Postgres for partitions, because the source may not have seen a table that was published a moment ago.
     *
     * @param repeated whether the group existed before the request
     */
    public CompletableFuture<List<Long>> start(boolean repeated) {
        return backfills
                .check()
                .find(stream, tables, false)
                .thenCompose(found ->
                        backfills.exclusive().startOnce(name, found.tables(), wanted == Wanted.PACED, repeated));
    }

    /**
     * Returns the tables that the filter selects, without those that its expression excludes by their names.
     *
     * @param kind "group", "webhook" or "sink"
     */
    public static List<String> tables(BackfillService backfills, String stream, EventFilter filter, String kind) {
        if (!filter.actions().isEmpty() && !filter.actions().contains(Action.READ.word())) {
            throw HttpFailure.invalid("expected \"read\" in 'filter.actions', by which existing rows come: without it"
                    + " 'backfill' gives the " + kind + " nothing");
        }
        GroupFilter compiled = backfills.filterCheck().today(FilterMembers.compiled(filter), stream);
        return backfills.tables(stream, compiled.tables()).stream()
                .filter(table -> compiled.mayMatch(EventShape.of(Optional.of(TableName.parse(table)), Action.READ)))
                .toList();
    }
}
