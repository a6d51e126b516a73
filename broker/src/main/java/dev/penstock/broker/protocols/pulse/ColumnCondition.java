package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Collation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compiles Prisma's operators on one scalar or list to what the SQL that Prisma writes for them does. Immutable. */
final class ColumnCondition {

    private static final Set<String> COLLATED = Set.of("text", "varchar", "bpchar", "citext", "name");

    /** The other types of String fields whose values are equal if their keys are. */
    private static final Set<String> UNCOLLATED = Set.of("", "uuid", "bit", "varbit", "inet", "cidr");

    private final ModelColumn column;

    ColumnCondition(ModelColumn column) {
        this.column = column;
    }

    /** The conditions that must all hold; none for an empty filter. */
    List<Condition> of(JsonNode filter) {
        if (!hasOperators(filter)) {
            return List.of(equal(filter));
        }
        List<Condition> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : filter.properties()) {
            String operator = member.getKey();
            JsonNode value = member.getValue();
            if (operator.equals("not")) {
                parts.addAll(negated(value));
            } else if (!operator.equals("mode")) {
                parts.add(operator(operator, value));
            } else if (!value.asText().equals("default")) {
                throw unsupported("mode: " + value.asText(), "");
            }
        }
        return parts;
    }

    private static boolean hasOperators(JsonNode filter) {
        return filter.isObject() && !filter.has("$type");
    }

    /** Prisma negates each operator within {@code not} by itself. */
    private List<Condition> negated(JsonNode filter) {
        if (filter.has("not")) {
            throw unsupported("not within not", "");
        }
        return of(filter).stream().map(Condition::not).toList();
    }

    private Condition operator(String operator, JsonNode value) {
        return switch (operator) {
            case "equals" -> equal(value);
            case "lt", "lte", "gt", "gte" -> ordered(operator, value);
            case "in" -> in(value);
            case "notIn" -> in(value).not();
            case "contains" -> like(operator, value, Like::containing);
            case "startsWith" -> like(operator, value, Like::startingWith);
            case "endsWith" -> like(operator, value, Like::endingWith);
            case "has", "hasEvery", "hasSome" -> has(operator, value);
            case "isEmpty" -> list(operator, elements -> elements.findAny().isEmpty() == value.asBoolean());
            default ->
                throw unsupported(
                        operator,
                        "; expected equals, not, in, notIn, lt, lte, gt, gte, contains, startsWith, endsWith, has,"
                                + " hasEvery, hasSome or isEmpty");
        };
    }

    private Condition equal(JsonNode value) {
        if (value.isNull()) {
            return row -> row.isNull(column);
        }
        if (value.isArray()) {
            List<SortKey> wanted = literals(value);
            return list(
                    "equals with a list",
                    elements -> areEqual(elements.limit(wanted.size() + 1L).toList(), wanted));
        }
        return among(List.of(literal(value)));
    }

    private boolean areEqual(List<JsonSlice> elements, List<SortKey> wanted) {
        boolean equal = elements.size() == wanted.size();
        for (int i = 0; equal && i < wanted.size(); i++) {
            equal = !elements.get(i).isNull()
                    && SortKey.stored(column, elements.get(i)).compareTo(wanted.get(i)) == 0;
        }
        return equal;
    }

    private Condition in(JsonNode values) {
        if (values.isNull()) {
            return equal(values);
        }
        List<SortKey> wanted = literals(values);
        return wanted.isEmpty() ? row -> Truth.FALSE : among(wanted);
    }

    private Condition among(List<SortKey> literals) {
        Set<SortKey> wanted = new TreeSet<>(literals);
        return scalar(json -> Truth.of(wanted.contains(SortKey.stored(column, json))));
    }

    private Condition ordered(String operator, JsonNode value) {
        String type = column.nativeType();
        if (column.field().isEnum() || type.equals("inet") || type.equals("cidr")) {
            throw unsupported(operator, ", because its type has an order of its own");
        }
        if (COLLATED.contains(type) && column.collation() == Collation.LANGUAGE) {
            throw unsupported(operator, ", because its collation is that of a language and not \"C\"");
        }
        SortKey bound = literal(value);
        return scalar(
                json -> Condition.ordered(operator, SortKey.stored(column, json).compareTo(bound)));
    }

    private Condition like(String operator, JsonNode value, Function<String, Like> pattern) {
        if (!column.field().type().equals("String") || column.isList() || !value.isTextual()) {
            throw unsupported(operator, "; it takes text and a field of type String");
        }
        requireDeterministic();
        Like like = pattern.apply(value.textValue());
        return row -> row.test(column, json -> like.test(SortKey.cast(column, json.text()), row));
    }

    private Condition has(String operator, JsonNode value) {
        if (value.isNull()) {
            return list(operator, elements -> false);
        }
        List<SortKey> wanted = operator.equals("has") ? List.of(literal(value)) : literals(value);
        return list(operator, elements -> {
            Set<SortKey> missing = new TreeSet<>(wanted);
            int all = missing.size();
            elements.filter(element -> !element.isNull())
                    .forEach(element -> missing.remove(SortKey.stored(column, element)));
            return operator.equals("hasSome") ? missing.size() < all : missing.isEmpty();
        });
    }

    private Condition scalar(Function<JsonSlice, Truth> test) {
        if (column.isList()) {
            throw HttpFailure.invalid(
                    "expected has, hasEvery, hasSome, isEmpty or equals with a list for the list " + column.shown());
        }
        return row -> row.test(column, test);
    }

    private Condition list(String operator, Predicate<Stream<JsonSlice>> test) {
        if (column.isKnown() && !column.isList()) {
            throw unsupported(operator, ", because it is not a list");
        }
        return row -> row.test(column, json -> json.isArray() ? Truth.of(test.test(json.elements())) : Truth.UNDECIDED);
    }

    private List<SortKey> literals(JsonNode values) {
        if (!values.isArray()) {
            throw HttpFailure.invalid("expected a list of values for " + column.shown());
        }
        List<SortKey> literals = new ArrayList<>();
        values.forEach(value -> literals.add(literal(value)));
        return literals;
    }

    private SortKey literal(JsonNode value) {
        String type = column.nativeType();
        if (column.field().type().equals("String") && !COLLATED.contains(type) && !UNCOLLATED.contains(type)) {
            throw HttpFailure.invalid("values of type " + type + ", as in " + column.shown() + ", cannot be compared");
        }
        requireDeterministic();
        return SortKey.literal(column, value);
    }

    private void requireDeterministic() {
        if (column.collation() == Collation.NONDETERMINISTIC) {
            throw HttpFailure.invalid(
                    column.shown() + " cannot be compared, because its collation is nondeterministic");
        }
    }

    private HttpFailure unsupported(String operator, String reason) {
        return HttpFailure.invalid("the operator '" + HttpFailure.shown(operator) + "' on " + column.shown()
                + " is not supported" + reason);
    }
}
