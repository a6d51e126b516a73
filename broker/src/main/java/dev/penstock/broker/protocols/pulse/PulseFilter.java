package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a subscription selects: the kinds of events, and for each a {@code where}. The latter is not translated into the
 * language of groups' filters, because that does not know the types of columns, by which Postgres compares. Immutable.
 */
final class PulseFilter {

    /** The events that the client can read. */
    static final List<Action> ACTIONS = List.of(Action.INSERT, Action.UPDATE, Action.DELETE);

    private final ModelTable table;
    private final Map<Action, Optional<Condition>> conditions = new EnumMap<>(Action.class);

    /** Refuses a filter that cannot select what Prisma would. */
    PulseFilter(ModelTable table, JsonNode arguments) {
        this.table = table;
        boolean all = ACTIONS.stream().noneMatch(action -> arguments.has(kind(action)));
        for (Action action : ACTIONS) {
            if (all || arguments.has(kind(action))) {
                JsonNode where = arguments.path(kind(action));
                conditions.put(
                        action, new RowCondition(table, action).of(action == Action.UPDATE ? after(where) : where));
            }
        }
    }

    private static JsonNode after(JsonNode update) {
        update.fieldNames().forEachRemaining(name -> {
            if (!name.equals("after")) {
                throw HttpFailure.invalid("expected only 'after' in 'update', but got '" + HttpFailure.shown(name)
                        + "': updates are selected by their new row");
            }
        });
        return update.isObject() ? update.path("after") : MissingNode.getInstance();
    }

    /** Prisma's word for the action. */
    static String kind(Action action) {
        return action == Action.INSERT ? "create" : action.word();
    }

    ModelTable table() {
        return table;
    }

    /** The table and the kinds of events, by which the log's index is searched. */
    EventFilter events() {
        return new EventFilter(
                List.of(table.name().exactText()),
                conditions.keySet().stream().map(Action::word).toList(),
                "");
    }

    boolean testsValues() {
        return conditions.values().stream().anyMatch(Optional::isPresent);
    }

    /** @param row the values of the event by column */
    Truth test(Action action, Map<String, JsonSlice> row) {
        return conditions
                .getOrDefault(action, Optional.empty())
                .map(condition -> condition.test(new StoredRow(row)))
                .orElse(Truth.of(conditions.containsKey(action)));
    }
}
