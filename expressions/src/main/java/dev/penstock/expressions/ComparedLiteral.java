package dev.penstock.expressions;

import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.storage.model.ColumnType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column that a condition compares with a literal. An event does not say which type a string has in Postgres, so only a check
 * with the column's type finds a literal that would be compared as something else. Immutable, and equal by value.
 */
public final class ComparedLiteral {

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The types whose values have the order of their text, and those whose values can be of any kind. */
    private static final Set<String> TEXTS =
            Set.of("text", "varchar", "bpchar", "char", "name", "citext", "json", "jsonb");

    private final RowMember member;
    private final boolean isEquality;
    private final Value literal;

    private ComparedLiteral(RowMember member, boolean isEquality, Value literal) {
        this.member = member;
        this.isEquality = isEquality;
        this.literal = literal;
    }

    /** Returns those on which the result depends for events of this shape. */
    public static Set<ComparedLiteral> in(Where where, EventShape shape) {
        Set<ComparedLiteral> found = new LinkedHashSet<>();
        add(where.expression(), new ShapeEvaluation(shape), found);
        return found;
    }

    private static void add(Expression part, ShapeEvaluation shape, Set<ComparedLiteral> found) {
        if (part instanceof Expression.Compared test && test.right() instanceof Expression.Literal right) {
            columnOf(test.left())
                    .ifPresent(column ->
                            found.add(new ComparedLiteral(column, test.op().isEquality(), right.value())));
        } else if (part instanceof Expression.In test) {
            columnOf(test.of())
                    .ifPresent(column ->
                            test.values().forEach(value -> found.add(new ComparedLiteral(column, true, value))));
        }
        if (!(part instanceof Expression.Joined) || shape.of(part).equals(ShapeEvaluation.Outcomes.ANY)) {
            ShapeEvaluation.operands(part).forEach(operand -> add(operand, shape, found));
        }
    }

    private static Optional<RowMember> columnOf(Expression operand) {
        return operand instanceof Expression.Member column
                        && !column.fragment().isOfContext()
                        && column.path().size() == 1
                ? Optional.of(RowMember.of(column))
                : Optional.empty();
    }

    public RowMember member() {
        return member;
    }

    /** Returns the end of a sentence that says why the comparison does not work for a column of this type. */
    public Optional<String> misfit(ColumnType type) {
        if (type.array()) {
            return Optional.of(
                    "which is no single value; test for an element with " + written() + " in " + member.text());
        }
        if (type.kind() == ColumnType.Kind.ENUM) {
            return isEquality
                    ? ofEnum(type.labels())
                    : Optional.of("whose labels would be ordered as text; list them with in");
        }
        return switch (type.name()) {
            case "int2", "int4", "int8", "oid", "float4", "float8", "numeric" -> ofNumber(type.name());
            case "bool" -> unless(Conversion.bool(literal) != null, "true or false");
            case "date", "timestamp", "timestamptz" ->
                unless(Conversion.time(literal) != null, "a time such as '2026-11-21 10:00'");
            case "time", "timetz" ->
                unless(
                        literal instanceof Value.Text text && Moments.timeOfDay(text.text()) != null,
                        "a time such as '09:30'");
            case "uuid" ->
                unless(
                        literal instanceof Value.Text text
                                && (!isEquality || UUID.matcher(text.text()).matches()),
                        "a uuid with its hyphens");
            default ->
                isEquality || TEXTS.contains(type.name()) || type.kind() == ColumnType.Kind.UNKNOWN
                        ? Optional.empty()
                        : Optional.of("whose values would be ordered as text");
        };
    }

    private Optional<String> ofEnum(List<String> labels) {
        String text = String.valueOf(Conversion.text(literal));
        return labels.isEmpty() || labels.contains(text)
                ? Optional.empty()
                : Optional.of("which has no label " + written()
                        + DidYouMean.nearest(text, labels, label -> label)
                                .map(label -> "; did you mean '" + label + "'?")
                                .orElse(""));
    }

    /** A numeric is a string in the event, and its zeros after the point make it another text than the literal. */
    private Optional<String> ofNumber(String type) {
        if (!(literal instanceof Value.Text text) || Conversion.number(literal) == null) {
            return unless(literal instanceof Value.Numeric, "a number such as 1000.5");
        }
        boolean isSpecial = Set.of("NaN", "Infinity", "-Infinity").contains(text.text());
        return isSpecial || (Numeral.isWrittenByPostgres(text.text()) && !(isEquality && type.equals("numeric")))
                ? Optional.empty()
                : Optional.of("and would be compared with " + written() + " as text; write the number without quotes");
    }

    private Optional<String> unless(boolean fits, String expected) {
        return fits
                ? Optional.empty()
                : Optional.of("so expected " + expected + " to compare it with, but got " + written());
    }

    private String written() {
        String text = Excerpt.of(String.valueOf(Conversion.text(literal)));
        return literal instanceof Value.Text ? "'" + text + "'" : text;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ComparedLiteral that
                && member.equals(that.member)
                && isEquality == that.isEquality
                && literal.equals(that.literal);
    }

    @Override
    public int hashCode() {
        return Objects.hash(member, isEquality, literal);
    }
}
