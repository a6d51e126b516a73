package dev.penstock.expressions;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column that a condition compares with something. An event does not say which type a string has in Postgres, so only a check with the
 * column's type finds a comparison that Postgres would decide otherwise. {@link Misfits} makes that check. Immutable, and equal by value.
 */
public final class ComparedColumn {

    enum Use {
        EQUALITY,
        ORDER,
        /** With like or a method for text. */
        PATTERN
    }

    /**
     * One side of a comparison.
     *
     * @param ofElements whether it is an array whose elements are compared
     */
    record Side(Expression expression, boolean ofElements) {

        Side(Expression expression) {
            this(expression, false);
        }

        boolean isCastToTime() {
            return expression instanceof Expression.CastTo cast && cast.cast() == Cast.TIMESTAMP;
        }

        Expression uncast() {
            return isCastToTime() ? ((Expression.CastTo) expression).of() : expression;
        }

        Stream<Expression.Member> members() {
            return ComparedType.members(uncast());
        }

        Optional<Value> literal() {
            return uncast() instanceof Expression.Literal literal ? Optional.of(literal.value()) : Optional.empty();
        }
    }

    /** One of the members that {@link #own} can be. */
    final Expression.Member member;

    final Side own;
    final Use use;
    final Side other;

    private ComparedColumn(Expression.Member member, Side own, Use use, Side other) {
        this.member = member;
        this.own = own;
        this.use = use;
        this.other = other;
    }

    /** Returns those on which the result depends for events of this shape. */
    public static Set<ComparedColumn> in(Where where, EventShape shape) {
        Set<ComparedColumn> found = new LinkedHashSet<>();
        add(where.expression(), new ShapeEvaluation(shape), found);
        return found;
    }

    private static void add(Expression part, ShapeEvaluation shape, Set<ComparedColumn> found) {
        if (part instanceof Expression.Compared test) {
            add(
                    new Side(test.left()),
                    test.op().isEquality() ? Use.EQUALITY : Use.ORDER,
                    new Side(test.right()),
                    found);
        } else if (part instanceof Expression.In test) {
            test.values().forEach(value -> add(new Side(test.of()), Use.EQUALITY, literal(value), found));
        } else if (part instanceof Expression.InArray test) {
            add(new Side(test.array(), true), Use.EQUALITY, new Side(test.of()), found);
        } else if (part instanceof Expression.Like test) {
            add(new Side(test.of()), Use.PATTERN, literal(new Value.Text(test.pattern().text)), found);
        } else if (part instanceof Expression.TextTest test) {
            add(new Side(test.of()), Use.PATTERN, new Side(test.argument()), found);
        }
        if (!(part instanceof Expression.Joined) || shape.of(part).equals(ShapeEvaluation.Outcomes.ANY)) {
            ShapeEvaluation.operands(part).forEach(operand -> add(operand, shape, found));
        }
    }

    private static void add(Side left, Use use, Side right, Set<ComparedColumn> found) {
        left.members().forEach(member -> found.add(new ComparedColumn(member, left, use, right)));
        right.members().forEach(member -> found.add(new ComparedColumn(member, right, use, left)));
    }

    private static Side literal(Value value) {
        return new Side(new Expression.Literal(value, value instanceof Value.Text ? ValueType.TEXT : ValueType.ANY));
    }

    public RowMember member() {
        return RowMember.of(member);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ComparedColumn that && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    private List<Object> parts() {
        return List.of(member, own, use, other);
    }
}
