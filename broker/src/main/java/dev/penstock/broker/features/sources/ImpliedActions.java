package dev.penstock.broker.features.sources;

import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A body or a bare row makes a delete look like a new row. So a new reader with such messages gets only the actions of rows, and those
 * that its expressions name. They are written into its filter, where everybody sees them. Pure.
 */
public final class ImpliedActions {

    private static final List<Action> OF_ROWS = List.of(Action.INSERT, Action.UPDATE, Action.READ);

    private ImpliedActions() {}

    /** Returns the filter of a reader that has no group. */
    public static EventFilter of(EventFilter filter, Transform transform) {
        return of(filter, transform, List.of(), Set.of());
    }

    /**
     * @param beside the other expressions whose values go with each message, such as the path of a webhook
     * @param asked the actions that other settings ask for
     */
    static EventFilter of(
            EventFilter filter, Transform transform, Collection<ValueExpression> beside, Set<Action> asked) {
        if (!filter.actions().isEmpty() || !(transform.hasBody() || transform.shape() == Format.ROW)) {
            return filter;
        }
        Set<Action> actions = EnumSet.copyOf(OF_ROWS);
        actions.addAll(asked);
        beside.forEach(expression -> actions.addAll(expression.shownActions()));
        if (transform.shape() instanceof MessageShape.Body body) {
            actions.addAll(body.expression().shownActions());
        }
        if (actions.containsAll(List.of(Action.DELETE, Action.TRUNCATE, Action.MESSAGE))) {
            return filter;
        }
        // To name messages would add those that the filter does not select now: all if it has tables, and those to
        // queues.
        actions.remove(Action.MESSAGE);
        actions.addAll(askedBy(filter));
        return new EventFilter(
                filter.tables(), actions.stream().map(Action::word).toList(), filter.where());
    }

    /** A condition on the prefix can only mean logical messages. */
    private static List<Action> askedBy(EventFilter filter) {
        if (filter.where().isEmpty()) {
            return List.of();
        }
        Where where = Where.compile(filter.where());
        List<String> named = where.askedNames().actions();
        return Stream.of(Action.DELETE, Action.TRUNCATE, Action.MESSAGE)
                .filter(action -> action == Action.MESSAGE
                        ? filter.tables().isEmpty()
                                && (named.contains(action.word())
                                        || where.columns().contains("prefix"))
                        : named.contains(action.word()))
                .toList();
    }
}
