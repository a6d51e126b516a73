package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;

/** The rules for a group that is created for a named stream of Prisma Pulse, before its client connects. Stateless. */
final class PulseGroup {

    private static final List<String> ACTIONS = List.of("insert", "update", "delete");

    /** Pulse's client takes no leases, and gets all events in the order of the stream. */
    private static final List<String> WITHOUT_EFFECT = List.of("visibility_timeout", "key_columns");

    private PulseGroup() {}

    /** Returns the configuration with the defaults of a group that the client creates, or refuses the request. */
    static GroupConfig config(GroupConfig given, JsonNode body) {
        for (String member : WITHOUT_EFFECT) {
            if (body.hasNonNull(member)) {
                throw HttpFailure.invalid(
                        "expected no '" + member + "', because it has no effect on a stream of Prisma Pulse");
            }
        }
        EventFilter filter = given.filter();
        if (!ACTIONS.containsAll(filter.actions())) {
            throw HttpFailure.invalid(
                    "expected only insert, update and delete in 'filter.actions', because Prisma Pulse knows no others");
        }
        List<String> actions = filter.actions().isEmpty() ? ACTIONS : filter.actions();
        return new GroupChange.Builder()
                .filter(new EventFilter(List.of(onlyTable(filter.tables()).exactText()), actions, filter.where()))
                .hold(given.hold() || !body.hasNonNull("retention"))
                .build()
                .applyTo(given);
    }

    private static TableName onlyTable(List<String> tables) {
        Optional<TableName> only =
                tables.size() == 1 ? TablePattern.parse(tables.get(0)).name() : Optional.empty();
        return only.orElseThrow(() -> HttpFailure.invalid(
                "expected exactly one table in 'filter.tables', because a stream of Prisma Pulse follows one model"));
    }
}
