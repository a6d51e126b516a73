package dev.penstock.broker.protocols.pulse;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.protocols.pulse.PrismaModel.Field;
import dev.penstock.replicator.feed.CatalogTable.Column;
import dev.penstock.replicator.feed.CatalogTable.Presence;
import dev.penstock.storage.model.Collation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A field of a model, with what the catalog says about its column. Immutable. */
final class ModelColumn {

    /** Any other label needs {@code @map}. */
    private static final Pattern PRISMA_NAME = Pattern.compile("\\p{L}[\\p{L}\\p{N}_]*");

    private static final int USUAL_MONEY_SCALE = 2;

    private final Field field;
    private final Optional<Column> column;
    private final Map<String, String> namesByLabel = new HashMap<>();

    /** @param column empty if it is not known; then it is taken to have Prisma's default type */
    ModelColumn(Field field, Optional<Column> column) {
        this.field = field;
        this.column = column;
        field.labels().ifPresent(labels -> labels.forEach((name, label) -> namesByLabel.put(label, name)));
    }

    Field field() {
        return field;
    }

    /** Name of the type in Postgres; empty if it is not known. */
    String nativeType() {
        return column.map(Column::type).orElse("");
    }

    boolean isKnown() {
        return column.isPresent();
    }

    boolean isList() {
        return field.isList() || column.filter(Column::array).isPresent();
    }

    Presence presence() {
        return column.map(Column::presence).orElse(Presence.ALL_EVENTS);
    }

    Collation collation() {
        return column.map(Column::collation).orElse(Collation.CODE_POINTS);
    }

    int moneyScale() {
        return column.map(Column::moneyScale).orElse(USUAL_MONEY_SCALE);
    }

    /** Refuses the stream if its events could not have the field as Prisma reads it. */
    void requireDeliverable() {
        if (presence() == Presence.GENERATED) {
            throw HttpFailure.invalid("Postgres does not publish the generated column of " + shown() + ". Add omit: { "
                    + HttpFailure.shown(field.name()) + ": true } to the stream's arguments, or from Postgres 18 on"
                    + " set the publication's publish_generated_columns to stored");
        }
        if (!field.isEnum() || labels().isEmpty()) {
            return;
        }
        if (field.labels().isEmpty() && !labels().stream().allMatch(PRISMA_NAME.asMatchPredicate())) {
            throw needsNames("the enum of " + shown() + " has values with @map");
        }
        for (String label : namesByLabel.keySet()) {
            if (!labels().contains(label)) {
                throw needsNames("the enum of " + shown() + " has no label '" + HttpFailure.shown(label) + "'");
            }
        }
    }

    /** The name in the Prisma schema for a label of the field's enum. */
    String nameOf(String label) {
        return namesByLabel.getOrDefault(label, label);
    }

    /** The label for a value of the field's enum in a filter. Refuses one that could never match. */
    String labelOf(String name) {
        String label = field.labels().map(labels -> labels.get(name)).orElse(name);
        if (!labels().isEmpty() && !labels().contains(label)) {
            throw needsNames("the enum of " + shown() + " has no label '" + HttpFailure.shown(label) + "'");
        }
        return label;
    }

    private List<String> labels() {
        return column.map(Column::labels).orElse(List.of());
    }

    private HttpFailure needsNames(String cause) {
        String values = labels().stream()
                .limit(20)
                .map(label -> "<name>: " + Json.text(label))
                .collect(Collectors.joining(", "));
        return HttpFailure.invalid(cause + ". Prisma's client does not send the names of mapped values, so add them to"
                + " the stream's arguments: enums: { " + HttpFailure.shown(field.type()) + ": { " + values + " } }");
    }

    /** The field's name for a message. */
    String shown() {
        return "'" + HttpFailure.shown(field.name()) + "'";
    }
}
