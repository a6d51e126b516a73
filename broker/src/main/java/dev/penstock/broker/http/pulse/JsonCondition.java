package dev.penstock.broker.http.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.replicator.feed.CatalogTable.Collation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Compiles a Prisma filter on a column of type Json, which the client sends as one value of that type. Values compare as
 * jsonb does. An operator for one type selects no value of another type, and neither does its negation. Immutable.
 */
final class JsonCondition {

    /** A step of a path within an array; a negative one counts from the end. */
    private static final Pattern INDEX = Pattern.compile("[+-]?[0-9]{1,9}");

    /** Returns 0 for equal scalars: 1 and 1.0 are one number. */
    private static final Comparator<JsonNode> SCALARS = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    private static final String OPERATORS = "path, equals, not, lt, lte, gt, gte, string_contains, string_starts_with,"
            + " string_ends_with, array_contains, array_starts_with or array_ends_with";

    private final ModelColumn column;
    private final JsonNode path;

    private JsonCondition(ModelColumn column, JsonNode path) {
        this.column = column;
        this.path = path;
    }

    /** The conditions that must all hold. */
    static List<Condition> of(ModelColumn column, JsonNode sent) {
        if (column.isList()) {
            throw HttpFailure.invalid("filters on lists of Json, such as " + column.shown() + ", are not supported");
        }
        JsonNode filter = filter(column, sent);
        JsonNode path = filter.path("path");
        if (!path.isMissingNode() && !path.isArray()) {
            throw HttpFailure.invalid("expected a list of names as the path in " + column.shown() + ", but got "
                    + HttpFailure.shown(path.toString()));
        }
        JsonCondition condition = new JsonCondition(column, path);
        List<Condition> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> operator : filter.properties()) {
            if (!operator.getKey().equals("path")) {
                parts.add(condition.operator(operator.getKey(), operator.getValue()));
            }
        }
        return parts;
    }

    private static JsonNode filter(ModelColumn column, JsonNode sent) {
        String text = sent.path("value").asText();
        try {
            JsonNode filter = Json.object(text.getBytes(StandardCharsets.UTF_8));
            if (filter.size() > (filter.has("path") ? 1 : 0)) {
                return filter;
            }
        } catch (HttpFailure noObject) {
            // Refused below, too.
        }
        throw HttpFailure.invalid("expected " + OPERATORS + " for " + column.shown() + ", of type Json, but got "
                + HttpFailure.shown(text.isEmpty() ? sent.toString() : text));
    }

    private Condition operator(String operator, JsonNode value) {
        if ((value.isObject() && value.isEmpty()) || (value.isNull() && path.isEmpty())) {
            throw HttpFailure.invalid("'" + HttpFailure.shown(operator) + "' on " + column.shown() + " cannot take"
                    + " DbNull, JsonNull, AnyNull or {}, which Prisma's client sends alike, nor null without a path,"
                    + " because events have the same null for SQL and JSON");
        }
        return switch (operator) {
            case "equals" -> where(found -> true, found -> isEqual(value, found));
            case "not" -> where(found -> true, found -> !isEqual(value, found));
            case "lt", "lte", "gt", "gte" -> ordered(operator, value);
            case "string_contains" -> like(operator, value, Like::containing);
            case "string_starts_with" -> like(operator, value, Like::startingWith);
            case "string_ends_with" -> like(operator, value, Like::endingWith);
            case "array_contains" -> containing(value);
            case "array_starts_with" -> element("0", value);
            case "array_ends_with" -> element("-1", value);
            default ->
                throw HttpFailure.invalid("the operator '" + HttpFailure.shown(operator) + "' on " + column.shown()
                        + ", of type Json, is not supported; expected " + OPERATORS);
        };
    }

    private Condition where(Predicate<JsonNode> hasType, Predicate<JsonNode> holds) {
        return tested(hasType, (found, row) -> Truth.of(holds.test(found)));
    }

    private Condition tested(Predicate<JsonNode> hasType, BiFunction<JsonNode, StoredRow, Truth> test) {
        return row -> row.testDocument(column, document -> {
            JsonNode found = document;
            for (JsonNode name : path) {
                found = step(found, name.asText());
            }
            return !found.isMissingNode() && hasType.test(found) ? test.apply(found, row) : Truth.NULL;
        });
    }

    private static JsonNode step(JsonNode from, String name) {
        if (!from.isArray()) {
            return from.path(name);
        }
        if (!INDEX.matcher(name).matches()) {
            return MissingNode.getInstance();
        }
        int index = Integer.parseInt(name);
        return from.path(index < 0 ? from.size() + index : index);
    }

    private static boolean isEqual(JsonNode wanted, JsonNode found) {
        return wanted.equals(SCALARS, found);
    }

    private Condition ordered(String operator, JsonNode bound) {
        if (bound.isNumber()) {
            return tested(
                    JsonNode::isNumber, (found, row) -> Condition.ordered(operator, SCALARS.compare(found, bound)));
        }
        if (!bound.isTextual() || column.collation() == Collation.LANGUAGE) {
            throw wrong(operator, "a number, or text if the database has the collation \"C\",", bound);
        }
        return tested(
                JsonNode::isTextual,
                (found, row) -> Condition.ordered(operator, SortKey.byCodePoint(found.textValue(), bound.textValue())));
    }

    /** Without a path Prisma searches the JSON text, which has the quotes. */
    private Condition like(String operator, JsonNode value, Function<String, Like> pattern) {
        if (!value.isTextual()) {
            throw wrong(operator, "text", value);
        }
        Like like = pattern.apply(value.textValue());
        return tested(
                JsonNode::isTextual,
                (found, row) -> like.test(path.isMissingNode() ? found.toString() : found.textValue(), row));
    }

    private Condition element(String index, JsonNode wanted) {
        return where(found -> found.isArray() && !found.isEmpty(), found -> isEqual(wanted, step(found, index)));
    }

    /** As the operator {@code @>}, by which an array also contains each of its scalars. */
    private Condition containing(JsonNode wanted) {
        return tested(JsonNode::isArray, (found, row) -> {
            boolean contained =
                    wanted.isContainerNode() ? contains(found, wanted, row) : hasElement(found, wanted, row);
            return row.spend(0) ? Truth.of(contained) : Truth.UNDECIDED;
        });
    }

    private static boolean contains(JsonNode found, JsonNode wanted, StoredRow budget) {
        if (wanted.isObject()) {
            return found.isObject()
                    && wanted.properties().stream()
                            .allMatch(member -> contains(found.path(member.getKey()), member.getValue(), budget));
        }
        if (wanted.isArray()) {
            return found.isArray() && wanted.valueStream().allMatch(element -> hasElement(found, element, budget));
        }
        return isEqual(wanted, found);
    }

    private static boolean hasElement(JsonNode array, JsonNode wanted, StoredRow budget) {
        return budget.spend(array.size()) && array.valueStream().anyMatch(element -> contains(element, wanted, budget));
    }

    private HttpFailure wrong(String operator, String expected, JsonNode value) {
        return HttpFailure.invalid("expected " + expected + " for '" + operator + "' on " + column.shown()
                + ", but got " + HttpFailure.shown(value.toString()));
    }
}
