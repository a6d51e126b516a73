package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.alerts.Words;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.replicator.feed.CatalogTable.Presence;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compiles a Prisma {@code where} on the columns of one model, for one kind of event. Immutable. */
final class RowCondition {

    private final ModelTable table;
    private final Action action;

    RowCondition(ModelTable table, Action action) {
        this.table = table;
        this.action = action;
    }

    /** Empty if every row is wanted. */
    Optional<Condition> of(JsonNode where) {
        return where.isMissingNode() || where.isNull() ? Optional.empty() : compile(where, true);
    }

    /** Prisma drops parts without any operator. Only an {@code OR} at the top selects nothing if no part of it is left. */
    private Optional<Condition> compile(JsonNode where, boolean isTop) {
        if (!where.isObject()) {
            throw HttpFailure.invalid("expected an object as a filter, but got " + HttpFailure.shown(where.toString()));
        }
        List<Condition> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : where.properties()) {
            JsonNode value = member.getValue();
            switch (member.getKey()) {
                case "AND" -> parts.addAll(each(value));
                case "NOT" -> each(value).forEach(part -> parts.add(part.not()));
                case "OR" -> {
                    List<Condition> alternatives = each(value);
                    if (isTop || !alternatives.isEmpty()) {
                        parts.add(Condition.any(alternatives));
                    }
                }
                default -> parts.addAll(onColumn(column(member.getKey()), value));
            }
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(Condition.all(parts));
    }

    private List<Condition> each(JsonNode value) {
        List<Condition> parts = new ArrayList<>();
        for (JsonNode one : value.isArray() ? value : List.of(value)) {
            compile(one, false).ifPresent(parts::add);
        }
        return parts;
    }

    private static List<Condition> onColumn(ModelColumn column, JsonNode filter) {
        return column.field().type().equals("Json")
                ? JsonCondition.of(column, filter)
                : new ColumnCondition(column).of(filter);
    }

    private ModelColumn column(String name) {
        ModelColumn column = table.columns().stream()
                .filter(one -> one.field().name().equals(name))
                .findFirst()
                .orElseThrow(() -> HttpFailure.invalid("expected a column of the model "
                        + HttpFailure.shown(table.model()) + " in the filter, but got '" + HttpFailure.shown(name)
                        + "'; relations cannot be used"));
        Presence presence = column.presence();
        if ((table.isChecked() && !column.isKnown())
                || presence == Presence.NOT_LISTED
                || presence == Presence.GENERATED) {
            throw HttpFailure.invalid("the filter needs " + column.shown() + ", but the source does not publish "
                    + table.name().text() + "."
                    + HttpFailure.shown(column.field().column()));
        }
        if (action == Action.DELETE && presence == Presence.NOT_IN_DELETES) {
            throw HttpFailure.invalid(
                    "the filter for 'delete' needs " + column.shown() + ", but Postgres sends only the"
                            + " key of a deleted row. Run `penstock sources replica-identity --table "
                            + Words.tableArgument(table.name().text()) + "`, so that later deletes have all columns");
        }
        return column;
    }
}
