package dev.penstock.broker.expressions;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What all events of one table and action have in common.
 *
 * @param table empty for logical messages
 * @param mayHave false for a member that none of these events has
 */
public record EventShape(Optional<TableName> table, Action action, Predicate<RowMember> mayHave) {
    /** The shape of events whose columns are not known. */
    public static EventShape of(Optional<TableName> table, Action action) {
        return new EventShape(table, action, member -> true);
    }
}
