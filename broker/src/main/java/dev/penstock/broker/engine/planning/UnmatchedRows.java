package dev.penstock.broker.engine.planning;

import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.RowCondition;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the values of a row from a reader whose filter did not select it. An update after which the row matches has them as its old values.
 * Immutable and thread-safe.
 */
public final class UnmatchedRows {

    private final RowCondition condition;
    private final Set<String> compared;
    private final Optional<Removals> removals;
    private final boolean keepsRows;

    private UnmatchedRows(Where where, Optional<Removals> removals, boolean keepsRows) {
        this.condition = where.rowCondition();
        this.compared = where.comparedColumns();
        this.removals = removals;
        this.keepsRows = keepsRows;
    }

    /** Returns whether the group has a condition, and the setting {@code hide_unmatched}. */
    public static boolean areHidden(GroupConfig group) {
        return !group.filter().where().isEmpty()
                && GroupSettings.HIDE_UNMATCHED.in(group.settings()).orElse(false);
    }

    /** Returns nothing for a group that gets all old values. */
    public static Optional<UnmatchedRows> of(GroupConfig group, GroupFilter filter) {
        return filter.where()
                .filter(_ -> areHidden(group))
                .map(where -> new UnmatchedRows(
                        where, filter.removals(), RemovalField.of(group).keepsRows()));
    }

    public static UnmatchedRows ofToken(Where where) {
        return new UnmatchedRows(where, Optional.empty(), false);
    }

    /** Takes an event that the reader gets, and returns the same object if it has nothing to hide. */
    public GroupEvent hiddenIn(GroupEvent event) {
        return switch (event.batch().columns().action(event.index())) {
            case UPDATE -> ofUpdate(event);
            case DELETE -> event.batch().isRemoval() ? ofDelete(event) : event;
            default -> event;
        };
    }

    /** A dead letter may be stored without the values already. */
    private GroupEvent ofUpdate(GroupEvent event) {
        EventAt update = event.batch().valuesAt(event.index());
        if (!update.hasOldValues() || !WithheldChanges.stored(update.unparsed()).isEmpty()) {
            return event;
        }
        ChangedRow row = new ChangedRow(event.batch(), event.index());
        if (condition.surelySelects(update, row.before())) {
            return event;
        }
        // A reader that may have the row must find it under its old key.
        boolean needsKey = keepsRows || mayBeHeld(update, row);
        Set<String> shown = compared.stream().map(update.names()::column).collect(Collectors.toSet());
        List<String> withheld = row.changedColumns().stream()
                .filter(column -> !shown.contains(column) && !(needsKey && row.identifies(column)))
                .toList();
        return withheld.isEmpty() ? event : event.replacedBy(row.withholding(withheld));
    }

    /** A sink can get the old key of an update as a delete, which has the whole old row. */
    private GroupEvent ofDelete(GroupEvent event) {
        ChangedRow row = new ChangedRow(event.batch(), event.index());
        return !row.hasKey() || condition.mayHold(event.batch().valuesAt(event.index()), row.before())
                ? event
                : event.replacedBy(row.asDelete(row::identifies));
    }

    private boolean mayBeHeld(EventAt update, ChangedRow row) {
        return removals.map(found -> found.mayBeHeld(update, row))
                .orElseGet(() -> condition.mayHold(update, row.before()));
    }
}
