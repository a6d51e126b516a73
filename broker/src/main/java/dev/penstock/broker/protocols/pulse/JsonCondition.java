package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Collation;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compiles a Prisma filter on a column of type Json, which the client sends as one value of that type. Values compare as
 * jsonb does. An operator for one type selects no value of another type, and neither does its negation. Immutable.
 */
final class JsonCondition {

    /** A step of a path within an array; a negative one counts from the end. */
    private static final Pattern INDEX = Pattern.compile("[+-]?[0-9]{1,9}");

    /** The type numeric has fewer digits. Only the type json can hold a longer number. */
    private static final int MAX_NUMBER_BYTES = 150_000;

    /** Skipping a value is several times as fast as comparing it. */
    private static final int BYTES_PER_STEP = 8;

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

    private Condition where(Predicate<JsonSlice> hasType, Predicate<JsonSlice> holds) {
        return tested(hasType, (found, row) -> Truth.of(holds.test(found)));
    }

    private Condition tested(Predicate<JsonSlice> hasType, BiFunction<JsonSlice, StoredRow, Truth> test) {
        return row -> row.test(column, document -> {
            Optional<JsonSlice> found = Optional.of(document);
            for (JsonNode name : path) {
                found = found.flatMap(from -> step(from, name.asText()));
            }
            return found.filter(hasType).map(value -> test.apply(value, row)).orElse(Truth.NULL);
        });
    }

    private static Optional<JsonSlice> step(JsonSlice from, String name) {
        if (!from.isArray()) {
            return Optional.ofNullable(members(from, name::equals).get(name));
        }
        if (!INDEX.matcher(name).matches()) {
            return Optional.empty();
        }
        long index = Integer.parseInt(name);
        index += index < 0 ? from.elements().count() : 0;
        return index < 0 ? Optional.empty() : from.elements().skip(index).findFirst();
    }

    /** Of a name that is there twice the last value counts, as in jsonb. */
    private static Map<String, JsonSlice> members(JsonSlice object, Predicate<String> isWanted) {
        Map<String, JsonSlice> members = new HashMap<>();
        object.forEachMember((name, value) -> {
            if (isWanted.test(name)) {
                members.put(name, value);
            }
        });
        return members;
    }

    /** It keeps no more of the value than the filter has, and one part more to notice a surplus. */
    private static boolean isEqual(JsonNode wanted, JsonSlice found) {
        if (wanted.isObject()) {
            Map<String, JsonSlice> members = new HashMap<>();
            found.forEachMember((name, value) -> {
                if (members.size() <= wanted.size()) {
                    members.put(name, value);
                }
            });
            return found.isObject()
                    && members.size() == wanted.size()
                    && members.entrySet().stream()
                            .allMatch(member -> wanted.has(member.getKey())
                                    && isEqual(wanted.path(member.getKey()), member.getValue()));
        }
        if (wanted.isArray()) {
            List<JsonSlice> elements =
                    found.elements().limit(wanted.size() + 1L).toList();
            return found.isArray()
                    && elements.size() == wanted.size()
                    && IntStream.range(0, wanted.size()).allMatch(i -> isEqual(wanted.path(i), elements.get(i)));
        }
        if (wanted.isNumber()) {
            return found.isNumber() && compare(found, wanted) == 0;
        }
        String text = wanted.asText();
        return found.isString() == wanted.isTextual()
                && found.beginning(text.length()).equals(text);
    }

    /** 1 and 1.0 are one number. */
    private static int compare(JsonSlice number, JsonNode other) {
        if (number.length() > MAX_NUMBER_BYTES) {
            throw new IllegalArgumentException("expected a number in the range of numeric");
        }
        return new BigDecimal(number.written()).compareTo(other.decimalValue());
    }

    private Condition ordered(String operator, JsonNode bound) {
        if (bound.isNumber()) {
            return tested(JsonSlice::isNumber, (found, row) -> Condition.ordered(operator, compare(found, bound)));
        }
        if (!bound.isTextual() || column.collation() == Collation.LANGUAGE) {
            throw wrong(operator, "a number, or text if the database has the collation \"C\",", bound);
        }
        return tested(
                JsonSlice::isString,
                (found, row) -> Condition.ordered(operator, SortKey.byCodePoint(found.text(), bound.textValue())));
    }

    /** Without a path Prisma searches the JSON text, which has the quotes. */
    private Condition like(String operator, JsonNode value, Function<String, Like> pattern) {
        if (!value.isTextual()) {
            throw wrong(operator, "text", value);
        }
        Like like = pattern.apply(value.textValue());
        return tested(
                JsonSlice::isString,
                (found, row) ->
                        like.test(path.isMissingNode() ? new TextNode(found.text()).toString() : found.text(), row));
    }

    private Condition element(String index, JsonNode wanted) {
        return where(
                found -> found.elements().findAny().isPresent(),
                found -> isEqual(wanted, step(found, index).orElseThrow()));
    }

    /** As the operator {@code @>}, by which an array also contains each of its scalars. */
    private Condition containing(JsonNode wanted) {
        return tested(JsonSlice::isArray, (found, row) -> {
            boolean contained =
                    wanted.isContainerNode() ? contains(found, wanted, row) : hasElement(found, wanted, row);
            return row.spend(0) ? Truth.of(contained) : Truth.UNDECIDED;
        });
    }

    private static boolean contains(JsonSlice found, JsonNode wanted, StoredRow budget) {
        if (wanted.isObject()) {
            Map<String, JsonSlice> members = members(found, wanted::has);
            return found.isObject()
                    && members.size() == wanted.size()
                    && members.entrySet().stream()
                            .allMatch(member -> contains(member.getValue(), wanted.path(member.getKey()), budget));
        }
        if (wanted.isArray()) {
            return found.isArray() && wanted.valueStream().allMatch(element -> hasElement(found, element, budget));
        }
        return isEqual(wanted, found);
    }

    private static boolean hasElement(JsonSlice array, JsonNode wanted, StoredRow budget) {
        return array.elements()
                .takeWhile(element -> budget.spend(1 + element.length() / BYTES_PER_STEP))
                .anyMatch(element -> contains(element, wanted, budget));
    }

    private HttpFailure wrong(String operator, String expected, JsonNode value) {
        return HttpFailure.invalid("expected " + expected + " for '" + operator + "' on " + column.shown()
                + ", but got " + HttpFailure.shown(value.toString()));
    }
}
