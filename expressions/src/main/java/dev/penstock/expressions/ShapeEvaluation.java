package dev.penstock.expressions;

import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an expression for all events of a shape at once. Whatever depends on a value may be true and may be false.
 * Immutable.
 */
record ShapeEvaluation(EventShape shape) {
    /** A condition that can be neither true nor false is always null. */
    record Outcomes(boolean mayBeTrue, boolean mayBeFalse) {
        static final Outcomes ANY = new Outcomes(true, true);
        static final Outcomes NULL = new Outcomes(false, false);

        /** @param value null if it is not known */
        static Outcomes of(@Nullable Value value) {
            if (value instanceof Value.Bool) {
                return of(value == Value.Bool.TRUE);
            }
            return isMissing(value) ? NULL : ANY;
        }

        static Outcomes of(boolean truth) {
            return new Outcomes(truth, !truth);
        }

        Outcomes not() {
            return new Outcomes(/* mayBeTrue= */ mayBeFalse, /* mayBeFalse= */ mayBeTrue);
        }

        Outcomes and(Outcomes other) {
            return new Outcomes(mayBeTrue && other.mayBeTrue, mayBeFalse || other.mayBeFalse);
        }

        Outcomes or(Outcomes other) {
            return not().and(other.not()).not();
        }
    }

    Outcomes of(Expression condition) {
        if (condition instanceof Expression.Not not) {
            return of(not.of()).not();
        }
        if (condition instanceof Expression.Joined joined) {
            return joined.parts().stream()
                    .map(this::of)
                    .reduce(joined.decisive() == Value.Bool.TRUE ? Outcomes::or : Outcomes::and)
                    .orElseThrow();
        }
        if (condition instanceof Expression.Compared compared) {
            return compared(compared.comparison(), compared.op(), value(compared.left()), value(compared.right()));
        }
        if (condition instanceof Expression.In in) {
            return in(in);
        }
        if (condition instanceof Expression.NullTest test) {
            Value value = value(test.of());
            return value == null ? Outcomes.ANY : Outcomes.of(value.isMissing() == test.wantsNull());
        }
        if (condition instanceof Expression.Has has) {
            return isMissing(value(has.member())) ? Outcomes.of(false) : Outcomes.ANY;
        }
        if (condition instanceof Expression.InArray in) {
            return isMissing(value(in.array())) ? Outcomes.NULL : Outcomes.ANY;
        }
        if (condition instanceof Expression.Like like) {
            return ofText(like.of(), name -> Outcomes.of(like.pattern().matches(name, new Steps())));
        }
        if (condition instanceof Expression.TextTest test) {
            return textTest(test);
        }
        return Outcomes.of(value(condition instanceof Expression.Truth truth ? truth.of() : condition));
    }

    private static Outcomes compared(Comparison comparison, Op op, @Nullable Value left, @Nullable Value right) {
        if (isMissing(left) || isMissing(right)) {
            return Outcomes.NULL;
        }
        return left == null || right == null
                ? Outcomes.ANY
                : Outcomes.of(comparison.test(op, left, right, "", "", false));
    }

    private Outcomes in(Expression.In in) {
        Value value = value(in.of());
        Outcomes any = Outcomes.of(false);
        for (int i = 0; i < in.values().size() && !any.mayBeTrue(); i++) {
            any = any.or(compared(
                    in.comparisons().get(i), Op.EQUAL, value, in.values().get(i)));
        }
        return any;
    }

    private Outcomes textTest(Expression.TextTest test) {
        Value argument = value(test.argument());
        if (isMissing(argument)) {
            return Outcomes.NULL;
        }
        return ofText(
                test.of(),
                name -> argument instanceof Value.Text part
                        ? Outcomes.of(test.method().holds(name, part.text(), new Steps()))
                        : Outcomes.ANY);
    }

    /** Searches only in names, because these are short. */
    private Outcomes ofText(Expression operand, Function<String, Outcomes> test) {
        Value value = value(operand);
        if (operand instanceof Expression.Metadata && value instanceof Value.Text name) {
            return test.apply(name.text());
        }
        return isMissing(value) ? Outcomes.NULL : Outcomes.ANY;
    }

    /** The value that the operand has in all these events; null if it may differ. */
    private @Nullable Value value(Expression operand) {
        if (operand instanceof Expression.Literal literal) {
            return literal.value();
        }
        if (operand instanceof Expression.Member member) {
            return member.fragment().isOfContext() || shape.mayHave().test(RowMember.of(member))
                    ? null
                    : Value.Missing.ABSENT;
        }
        if (operand instanceof Expression.CastTo cast) {
            return isMissing(value(cast.of())) ? Value.Missing.NULL : null;
        }
        if (operand instanceof Computed.Strict) {
            return operands(operand).stream().anyMatch(one -> isMissing(value(one))) ? Value.Missing.NULL : null;
        }
        if (operand instanceof Expression.Metadata metadata) {
            return switch (metadata.member()) {
                case ACTION -> new Value.Text(shape.action().word());
                case SCHEMA -> name(TableName::schema);
                case TABLE -> name(TableName::table);
                default -> null;
            };
        }
        return null;
    }

    private Value name(Function<TableName, String> part) {
        return shape.table().map(part).<Value>map(Value.Text::new).orElse(Value.Missing.NULL);
    }

    private static boolean isMissing(@Nullable Value value) {
        return value != null && value.isMissing();
    }

    /** Collects the members that the result depends on. Conditions that the shape decides are left out. */
    void addMembers(Expression part, Set<RowMember> members) {
        if (part instanceof Expression.Member member && !member.fragment().isOfContext()) {
            members.add(RowMember.of(member));
        } else if (part instanceof Computed.Choice) {
            addChosen(operands(part), members);
        } else if (!(part instanceof Expression.Joined) || of(part).equals(Outcomes.ANY)) {
            operands(part).forEach(operand -> addMembers(operand, members));
        }
    }

    /** @param parts pairs of a condition and its value, and then the value for all other events */
    private void addChosen(List<Expression> parts, Set<RowMember> members) {
        for (int i = 0; i + 1 < parts.size(); i += 2) {
            Outcomes condition = of(parts.get(i));
            addMembers(parts.get(i), members);
            if (condition.mayBeTrue()) {
                addMembers(parts.get(i + 1), members);
            }
            if (condition.equals(Outcomes.of(true))) {
                return;
            }
        }
        addMembers(parts.get(parts.size() - 1), members);
    }

    static List<Expression> operands(Expression part) {
        return switch (part) {
            case Computed computed ->
                computed.operands().stream().map(Computed.Operand::expression).toList();
            case Expression.Joined joined -> joined.parts();
            case Expression.Not not -> List.of(not.of());
            case Expression.Truth truth -> List.of(truth.of());
            case Expression.Compared compared -> List.of(compared.left(), compared.right());
            case Expression.NullTest test -> List.of(test.of());
            case Expression.OfContext ofContext -> List.of(ofContext.test());
            case Expression.Has has -> List.of(has.member());
            case Expression.In in -> List.of(in.of());
            case Expression.InArray in -> List.of(in.of(), in.array());
            case Expression.Like like -> List.of(like.of());
            case Expression.TextTest test -> List.of(test.of(), test.argument());
            case Expression.CastTo cast -> List.of(cast.of());
            case Expression.Literal _, Expression.Member _, Expression.Metadata _ -> List.of();
        };
    }
}
