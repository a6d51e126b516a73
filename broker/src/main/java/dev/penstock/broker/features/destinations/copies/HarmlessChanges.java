package dev.penstock.broker.features.destinations.copies;

import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the changes after which a copy is known to be as right as before. All others make it stale. Pure. */
public final class HarmlessChanges {
    /** After these, a row with a key is still where it was. */
    private static final Set<TableChange.Kind> KEEP_PLACES = EnumSet.of(
            TableChange.Kind.COLUMN_ADDED,
            TableChange.Kind.COLUMN_DROPPED,
            TableChange.Kind.COLUMN_RENAMED,
            TableChange.Kind.COLUMN_IN_DOUBT,
            TableChange.Kind.PARTITION_ATTACHED);

    private HarmlessChanges() {}

    /** Returns what a migration means for the copy, unless it is harmless. */
    static Optional<SourceTables.Stale> harm(Migration migration, CopyPlan plan) {
        int id = migration.after().tableId();
        if (!plan.decidingColumns(migration.before()).equals(plan.decidingColumns(migration.after()))) {
            return Optional.of(new SourceTables.Stale(
                    id,
                    "a migration has changed a column that selects or places its rows",
                    SourceTables.Surplus.POSSIBLE));
        }
        List<TableChange.Kind> kinds = TableChange.between(migration.before(), migration.after()).stream()
                .filter(change -> !includes(change, migration, plan))
                .map(TableChange::kind)
                .distinct()
                .toList();
        if (kinds.contains(TableChange.Kind.PARTITION_REMOVED)) {
            return Optional.of(new SourceTables.Stale(
                    id,
                    "a partition of " + migration.after().name().text()
                            + " was detached, dropped, truncated or rewritten",
                    SourceTables.Surplus.KEPT));
        }
        SourceTables.Surplus surplus =
                KEEP_PLACES.containsAll(kinds) ? SourceTables.Surplus.NONE : SourceTables.Surplus.POSSIBLE;
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of(new SourceTables.Stale(
                        id,
                        kinds.stream()
                                .map(TableChange.Kind::word)
                                .collect(Collectors.joining(", ", "a migration has changed it (", ")")),
                        surplus));
    }

    private static boolean includes(TableChange change, Migration migration, CopyPlan plan) {
        boolean alters = plan.traits().hasColumns();
        Optional<TableColumn> now = migration.after().column(change.column());
        return switch (change.kind()) {
            case COLUMN_DROPPED, COLUMN_RENAMED, KEY_CHANGED -> alters;
            case TABLE_RENAMED ->
                (alters || plan.isPart(migration.after())) && plan.selectsAlike(migration.before(), migration.after());
            case COLUMN_ADDED ->
                switch (now.orElseThrow().oldRows().kind()) {
                    case NULL ->
                        alters
                                || GroupSettings.transformOf(plan.sink().config())
                                        .isNone();
                    case VALUE -> alters;
                    case UNKNOWN -> false;
                };
            default -> keepsRows(change, migration);
        };
    }

    /** Without the oids of the labels, a new one among the old ones looks like one that was renamed and added again. */
    private static boolean onlyAddsLabels(Migration migration, TableColumn now) {
        return migration
                        .before()
                        .origin()
                        .terms()
                        .composites()
                        .containsKey(now.type().oid())
                || migration
                        .before()
                        .column(now.id())
                        .filter(was -> Collections.indexOfSubList(
                                        now.type().labels(), was.type().labels())
                                == 0)
                        .isPresent();
    }

    /** Returns whether a change leaves all rows as they are, with their names and values. */
    public static boolean keepsRows(TableChange change, Migration migration) {
        Optional<TableColumn> now = migration.after().column(change.column());
        return switch (change.kind()) {
            case NULLABILITY_CHANGED, REPLICA_IDENTITY_CHANGED, ANCESTORS_CHANGED -> true;
            case LABELS_CHANGED -> !migration.rewritesValues() && onlyAddsLabels(migration, now.orElseThrow());
            case TYPE_CHANGED ->
                migration
                        .before()
                        .column(now.orElseThrow().id())
                        .filter(was -> was.type().hasSameTexts(now.orElseThrow().type()))
                        .isPresent();
            default -> false;
        };
    }
}
