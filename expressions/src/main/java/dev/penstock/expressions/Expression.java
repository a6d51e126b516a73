package dev.penstock.expressions;

import java.util.List;
import java.util.Optional;

/**
 * A part of an expression, checked. Evaluated over three truths and failure: false decides an {@code and}, true an
 * {@code or}, whatever the other operand is; else a failure, else null. Immutable.
 */
sealed interface Expression
        permits Computed,
                Expression.Literal,
                Expression.Member,
                Expression.Metadata,
                Expression.Condition,
                Expression.CastTo {

    Value on(Evaluation evaluation);

    ValueType kind();

    /** Evaluates where an absent member is no fault, even if it is absent because its large value did not change. */
    default Value orAbsent(Evaluation evaluation) {
        return on(evaluation);
    }

    /** A value written in the expression. */
    record Literal(Value value, ValueType kind) implements Expression {
        @Override
        public Value on(Evaluation evaluation) {
            return value;
        }
    }

    /** A member of the record, the changes, the key or the context. */
    record Member(Fragment fragment, List<MemberTree.Step> path, int slot, String place) implements Expression {

        public Member {
            path = List.copyOf(path);
        }

        @Override
        public Value on(Evaluation evaluation) {
            Value value = orAbsent(evaluation);
            return value == Value.Missing.ABSENT && isUnsent(evaluation) ? unsent(evaluation) : value;
        }

        /** {@link RowCondition} knows by itself what the rows lack that it assumes. */
        private boolean isUnsent(Evaluation evaluation) {
            return !(evaluation.event() instanceof EventValues.Assumed) && isUnchanged(evaluation);
        }

        private boolean isUnchanged(Evaluation evaluation) {
            return column().filter(evaluation::isUnchanged).isPresent();
        }

        private Value unsent(Evaluation evaluation) {
            return evaluation.unsent(place, column().orElseThrow(), /* isOld= */ false);
        }

        @Override
        public Value orAbsent(Evaluation evaluation) {
            Value value = asSent(evaluation);
            String column = value == Value.Missing.ABSENT ? rowColumn().orElse(null) : null;
            return column != null && evaluation.lacksOldValue(fragment, column, path.size() > 1)
                    ? evaluation.unsent(place, column, /* isOld= */ true)
                    : value;
        }

        /** Returns whether its presence is a fact of the event. That of an old value tells of a change, and that of a nested one of a value. */
        boolean isColumnOfEvent() {
            return fragment == Fragment.RECORD && path.size() == 1;
        }

        private Value asSent(Evaluation evaluation) {
            evaluation.steps().take(1);
            Value value = evaluation.member(fragment, slot);
            if (needsOmitted(value, evaluation)) {
                return new Value.Failed(
                        place + ": the event lacks a value that is too large for it, see metadata.omitted");
            }
            // A message can leave out what is inside such a value, but a filter cannot tell whether it is there.
            if (value == Value.Missing.ABSENT
                    && path.size() > 1
                    && !evaluation.makesMessage()
                    && isUnsent(evaluation)) {
                return unsent(evaluation);
            }
            return value instanceof Value.Failed failed ? new Value.Failed(place + ": " + failed.reason()) : value;
        }

        /** A message with the whole row would lack the value without any sign. */
        private boolean needsOmitted(Value value, Evaluation evaluation) {
            return path.isEmpty()
                    ? fragment == Fragment.RECORD
                            && evaluation.makesMessage()
                            && !evaluation.omitted(fragment).isEmpty()
                    : value == Value.Missing.ABSENT
                            && evaluation.omitted(fragment).stream()
                                    .anyMatch(column ->
                                            rowColumn().map(evaluation::column).equals(Optional.of(column)));
        }

        @Override
        public ValueType kind() {
            return ValueType.ANY;
        }

        /** Whether it is a whole row or context, and so no single value. */
        boolean isWhole() {
            return path.isEmpty() && fragment != Fragment.CONTEXT_ERROR;
        }

        /** The column of the row that it is in. */
        Optional<String> column() {
            return fragment == Fragment.RECORD ? rowColumn() : Optional.empty();
        }

        /** The column that it is in, of the row, the changes or the key. */
        Optional<String> rowColumn() {
            return fragment != Fragment.EVENT
                            && !fragment.isOfContext()
                            && !path.isEmpty()
                            && path.get(0) instanceof MemberTree.Step.Name name
                    ? Optional.of(name.name())
                    : Optional.empty();
        }
    }

    /** Something of the metadata that needs no body. */
    record Metadata(MetadataMember member) implements Expression {
        @Override
        public Value on(Evaluation evaluation) {
            evaluation.steps().take(1);
            return evaluation.event().metadata(member);
        }

        @Override
        public ValueType kind() {
            return member.kind();
        }
    }

    /** Parts whose value is true, false, null or a failure. */
    sealed interface Condition extends Expression {
        @Override
        default ValueType kind() {
            return ValueType.BOOL;
        }
    }

    /** An operand where a condition is expected. */
    record Truth(Expression of, String place) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value value = of.on(evaluation);
            if (value instanceof Value.Bool || value instanceof Value.Failed) {
                return value;
            }
            return value.isMissing()
                    ? Value.Missing.NULL
                    : new Value.Failed(place + ": expected a boolean, but this is " + value.described());
        }
    }

    /** Not. */
    record Not(Expression of) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value value = of.on(evaluation);
            return value instanceof Value.Bool bool ? Value.Bool.of(bool == Value.Bool.FALSE) : value;
        }
    }

    /**
     * And, or.
     *
     * @param decisive the truth of one part that decides: false for and, true for or
     */
    record Joined(Value.Bool decisive, List<Expression> parts) implements Condition {

        public Joined {
            parts = List.copyOf(parts);
        }

        @Override
        public Value on(Evaluation evaluation) {
            Value result = Value.Bool.of(decisive == Value.Bool.FALSE);
            for (Expression part : parts) {
                evaluation.steps().take(1);
                Value value = part.on(evaluation);
                if (value == decisive) {
                    return value;
                }
                // An unsent value must not hide a fault of the expression.
                boolean isWorse = result instanceof Value.Failed
                        ? result.isUnsent() && value instanceof Value.Failed && !value.isUnsent()
                        : !(value instanceof Value.Bool);
                if (isWorse) {
                    result = value;
                }
            }
            return result;
        }
    }

    /** Two operands compared. */
    record Compared(
            Op op, Expression left, Expression right, Comparison comparison, String leftPlace, String rightPlace)
            implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value one = left.on(evaluation);
            Value other = right.on(evaluation);
            Comparison chosen = comparison;
            if (one instanceof Value.Text && other instanceof Value.Text) {
                TextRule rule = TextRule.of(left, right, evaluation);
                one = rule.left(one, evaluation.steps());
                other = rule.right(other, evaluation.steps());
                chosen = rule.comparison(op, comparison);
            }
            return chosen.test(op, one, other, leftPlace, rightPlace, evaluation.needsSameTypes());
        }
    }

    /** {@code == null} and {@code != null}, which are never null themselves. */
    record NullTest(Expression of, boolean wantsNull) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            boolean isColumn = of instanceof Member member && member.path().size() == 1;
            Value value = isColumn ? of.orAbsent(evaluation) : of.on(evaluation);
            if (value instanceof Value.Failed) {
                return value;
            }
            // Only a value that is not null can be stored out of line.
            boolean isLarge = isColumn && value == Value.Missing.ABSENT && ((Member) of).isUnchanged(evaluation);
            return Value.Bool.of((value.isMissing() && !isLarge) == wantsNull);
        }
    }

    /**
     * A test of a member of the context, which is true or false even if the member is missing. Most changes have no context, so with
     * SQL's rule for null the filter {@code metadata.context.job != 'import'} would leave out all of them.
     */
    record OfContext(Expression test, Member member, Value.Bool whenMissing) implements Condition {

        /** Returns the test itself if it has no such operand, or if it compares by order. */
        static Expression deciding(Expression test) {
            Op op = test instanceof Compared compared ? compared.op() : Op.EQUAL;
            for (Expression operand : ShapeEvaluation.operands(test)) {
                if (op.isEquality()
                        && operand instanceof Member member
                        && member.fragment().isOfContext()) {
                    return new OfContext(test, member, Value.Bool.of(op == Op.NOT_EQUAL));
                }
            }
            return test;
        }

        @Override
        public Value on(Evaluation evaluation) {
            return member.on(evaluation).isMissing() ? whenMissing : test.on(evaluation);
        }
    }

    /** Whether the event has the member, be it null. */
    record Has(Member member) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value value = member.isColumnOfEvent() ? member.asSent(evaluation) : member.orAbsent(evaluation);
            return value instanceof Value.Failed ? value : Value.Bool.of(value != Value.Missing.ABSENT);
        }
    }

    /** One of several literals. */
    record In(Expression of, List<Value> values, List<Comparison> comparisons, String place) implements Condition {

        public In {
            values = List.copyOf(values);
            comparisons = List.copyOf(comparisons);
        }

        @Override
        public Value on(Evaluation evaluation) {
            ComparedType type = values.get(0) instanceof Value.Text ? evaluation.typeOf(of) : ComparedType.UNTYPED;
            TextRule rule = new TextRule(type, type);
            Value value = rule.left(of.on(evaluation), evaluation.steps());
            Value result = Value.Bool.FALSE;
            for (int i = 0; i < values.size() && result == Value.Bool.FALSE; i++) {
                evaluation.steps().take(1);
                result = rule.comparison(Op.EQUAL, comparisons.get(i))
                        .test(
                                Op.EQUAL,
                                value,
                                rule.right(values.get(i), evaluation.steps()),
                                place,
                                place,
                                evaluation.needsSameTypes());
            }
            return result;
        }
    }

    /** One of the elements of an array in the event. */
    record InArray(Expression of, Member array, Comparison comparison, String place) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value among = array.on(evaluation);
            if (among instanceof Value.Failed || among.isMissing()) {
                return among.isMissing() ? Value.Missing.NULL : among;
            }
            if (!(among instanceof Value.Elements elements)) {
                return new Value.Failed(array.place() + ": expected an array, but this is " + among.described());
            }
            if (elements.values().size() > FragmentReader.MAX_ELEMENTS) {
                return new Value.Failed(
                        array.place() + ": expected at most " + FragmentReader.MAX_ELEMENTS + " elements");
            }
            TextRule rule = TextRule.of(array, of, evaluation);
            Value value = rule.right(of.on(evaluation), evaluation.steps());
            Comparison chosen = value instanceof Value.Text ? rule.comparison(Op.EQUAL, comparison) : comparison;
            Value result = Value.Bool.FALSE;
            for (Value element : elements.values()) {
                evaluation.steps().take(1);
                Value same = chosen.test(
                        Op.EQUAL,
                        rule.left(element, evaluation.steps()),
                        value,
                        array.place(),
                        place,
                        evaluation.needsSameTypes());
                if (same == Value.Bool.TRUE) {
                    return same;
                }
                if (!(result instanceof Value.Failed) && !(same instanceof Value.Bool)) {
                    result = same;
                }
            }
            return result;
        }
    }

    /** SQL's LIKE. */
    record Like(Expression of, LikePattern pattern, String place) implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value value = of.on(evaluation);
            if (!(value instanceof Value.Text(String text))) {
                return notText(value, place);
            }
            Steps steps = evaluation.steps();
            return Value.Bool.of(
                    evaluation.typeOf(of) == ComparedType.CASELESS
                            ? pattern.inLowerCase().matches(TextRule.lowerCase(text, steps), steps)
                            : pattern.matches(text, steps));
        }
    }

    /** One text in another. */
    record TextTest(TextMethod method, Expression of, Expression argument, String place, String argumentPlace)
            implements Condition {
        @Override
        public Value on(Evaluation evaluation) {
            Value value = TextRule.asArgument(of, of.on(evaluation), evaluation);
            Value wanted = TextRule.asArgument(argument, argument.on(evaluation), evaluation);
            if (value instanceof Value.Failed) {
                return value;
            }
            if (!(wanted instanceof Value.Text part)) {
                return notText(wanted, argumentPlace);
            }
            if (!(value instanceof Value.Text(String text))) {
                return notText(value, place);
            }
            Steps steps = evaluation.steps();
            return Value.Bool.of(
                    evaluation.typeOf(of) == ComparedType.CASELESS
                            ? method.holds(
                                    TextRule.lowerCase(text, steps), TextRule.lowerCase(part.text(), steps), steps)
                            : method.holds(text, part.text(), steps));
        }
    }

    /** A value as another kind. */
    record CastTo(Cast cast, Expression of, String place) implements Expression {
        @Override
        public Value on(Evaluation evaluation) {
            evaluation.steps().take(1);
            Value value = of.on(evaluation);
            if (value instanceof Value.Failed) {
                return value;
            }
            if (value.isMissing()) {
                return Value.Missing.NULL;
            }
            return cast.of(value)
                    .orElseGet(() -> new Value.Failed(place + ": expected " + cast.wanted() + ", but this is "
                            + (value instanceof Value.Text ? "other text" : value.described())));
        }

        @Override
        public ValueType kind() {
            return cast.kind();
        }
    }

    private static Value notText(Value value, String place) {
        if (value instanceof Value.Failed) {
            return value;
        }
        return value.isMissing()
                ? Value.Missing.NULL
                : new Value.Failed(place + ": expected text, but this is " + value.described());
    }
}
