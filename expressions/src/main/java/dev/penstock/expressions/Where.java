package dev.penstock.expressions;

import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.model.TableName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * A condition on an event's values, compiled: the {@code where} of a group's filter. Immutable and thread-safe; an
 * evaluation does a bounded amount of work.
 */
public final class Where {

    public static final int MAX_CHARACTERS = 4_096;

    /**
     * A condition that is not true for an event.
     *
     * @param isNull true if it is not false either, because a value is missing or null
     */
    public record Unmet(String condition, boolean isNull) {}

    /** The most meanings of its names with which one event is evaluated. */
    private static final int MAX_READINGS = 16;

    private final Expression expression;

    /** The texts of the operands if the expression is an {@code and}, else its own. */
    private final List<String> conditions;

    private final Map<Fragment, MemberTree> members;
    private final int slots;
    private final Set<String> columns;
    private final Set<String> oldValues;
    private final Set<String> allColumns = new TreeSet<>();
    private final List<String> quotedNames;
    private final boolean needsOldValues;

    private Where(Expression expression, List<String> conditions, Parser parser, boolean needsOldValues) {
        this.needsOldValues = needsOldValues;
        this.expression = expression;
        this.conditions = conditions;
        this.members = parser.members();
        this.slots = parser.slots();
        this.columns = Set.copyOf(columns(parser));
        this.oldValues = Set.copyOf(names(parser, Fragment.CHANGES));
        List.of(Fragment.RECORD, Fragment.CHANGES, Fragment.KEY)
                .forEach(part -> allColumns.addAll(names(parser, part)));
        this.quotedNames = parser.quotedNames();
    }

    static void requireShort(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new ExpressionRefused(
                    "expected at most " + MAX_CHARACTERS + " characters, but got " + text.length(), 1, 1);
        }
    }

    /** Throws {@link ExpressionRefused} saying what is wrong with the text, and where. */
    public static Where compile(String text) {
        return compile(text, /* acceptsMissingOldValues= */ false);
    }

    /** @param acceptsMissingOldValues true if an old value that Postgres has not sent counts as missing, and not as unknown */
    public static Where compile(String text, boolean acceptsMissingOldValues) {
        requireShort(text);
        Parser parser = new Parser(text, Purpose.FILTER);
        Expression expression = parser.condition();
        List<String> conditions = conjuncts(expression).size() > 1 ? parser.lastJoined() : List.of(text.strip());
        return new Where(expression, conditions, parser, !acceptsMissingOldValues);
    }

    private static List<Expression> conjuncts(Expression expression) {
        return expression instanceof Expression.Joined joined && joined.decisive() == Value.Bool.FALSE
                ? joined.parts()
                : List.of(expression);
    }

    private static Set<String> columns(Parser parser) {
        Set<String> columns = names(parser, Fragment.RECORD);
        columns.removeAll(parser.optional());
        columns.addAll(names(parser, Fragment.CHANGES));
        return columns;
    }

    private static Set<String> names(Parser parser, Fragment fragment) {
        MemberTree tree = parser.members().get(fragment);
        return tree == null ? new TreeSet<>() : new TreeSet<>(tree.names().keySet());
    }

    /** Columns that a row has to have, or the expression misses them. */
    public Set<String> columns() {
        return columns;
    }

    /** Columns whose old values it reads. */
    public Set<String> oldValues() {
        return oldValues;
    }

    /** False if the expression is true for no event of this shape, whatever its values. */
    public boolean mayBeTrue(EventShape shape) {
        return new ShapeEvaluation(shape).of(expression).mayBeTrue();
    }

    /** Returns true only if the expression is true for all events of this shape, without the value of any column of their row. */
    public boolean isAlwaysTrue(EventShape shape) {
        ShapeEvaluation evaluation = new ShapeEvaluation(shape);
        return holds(
                expression,
                true,
                (test, wanted) -> !readsRow(test)
                        && evaluation.of(test).equals(ShapeEvaluation.Outcomes.of(wanted.booleanValue())));
    }

    private static boolean readsRow(Expression part) {
        return switch (part) {
            case Expression.Has has when has.member().isColumnOfEvent() -> false;
            case Expression.Member member ->
                member.fragment() != Fragment.CHANGES && member.rowColumn().isPresent();
            default -> ShapeEvaluation.operands(part).stream().anyMatch(Where::readsRow);
        };
    }

    /** Returns the columns that it compares as a whole. Of the others, which it looks into, it names only a part. */
    public Set<String> comparedColumns() {
        Set<String> compared = new TreeSet<>(allColumns);
        compared.removeAll(searchedColumns());
        return compared;
    }

    /** Returns the columns that it reads as documents, arrays or long texts. */
    public Set<String> searchedColumns() {
        return SearchedColumns.of(expression);
    }

    /** Returns the texts with which it compares each column, or the elements of one. */
    public Map<String, Set<String>> comparedTexts() {
        Map<String, Set<String>> texts = new HashMap<>();
        addComparedTexts(expression, texts);
        return texts;
    }

    private static void addComparedTexts(Expression part, Map<String, Set<String>> texts) {
        if (part instanceof Expression.Compared test
                && test.op().isEquality()
                && test.right() instanceof Expression.Literal literal) {
            addText(test.left(), literal.value(), texts);
        } else if (part instanceof Expression.In test) {
            test.values().forEach(value -> addText(test.of(), value, texts));
        } else if (part instanceof Expression.InArray test && test.of() instanceof Expression.Literal literal) {
            addText(test.array(), literal.value(), texts);
        }
        ShapeEvaluation.operands(part).forEach(operand -> addComparedTexts(operand, texts));
    }

    private static void addText(Expression operand, Value value, Map<String, Set<String>> texts) {
        if (operand instanceof Expression.Member member && value instanceof Value.Text text) {
            member.column()
                    .ifPresent(column -> texts.computeIfAbsent(column, first -> new TreeSet<>())
                            .add(text.text()));
        }
    }

    /** The members that the result depends on for events of this shape, in the order of the text. */
    public Set<RowMember> members(EventShape shape) {
        Set<RowMember> read = new LinkedHashSet<>();
        new ShapeEvaluation(shape).addMembers(expression, read);
        return read;
    }

    /** Returns the texts in double quotes, as they are written, that it tests against constants as if they were columns. */
    public List<String> quotedNames() {
        return quotedNames;
    }

    public RowCondition rowCondition() {
        return new RowCondition(expression, members, slots);
    }

    /** Returns whether the values of a row decide alone whether it is selected. */
    public boolean selectsByRow() {
        return RowDependence.selectsByRow(expression);
    }

    public AskedNames askedNames() {
        return AskedNames.in(expression);
    }

    /** Fails if the result depends on whether a column was renamed or dropped, and Postgres has left that open. */
    public FilterResult evaluate(EventAt event) {
        FilterResult result = evaluateOnce(event);
        List<EventAt> readings = List.of(event);
        for (String name : allColumns) {
            List<String> candidates = event.names().candidates(name);
            if (candidates.isEmpty()) {
                continue;
            }
            List<EventAt> further = readings.stream()
                    .flatMap(one -> candidates.stream().map(column -> one.assuming(name, column)))
                    .toList();
            readings = Stream.concat(readings.stream(), further.stream()).toList();
            if (readings.size() > MAX_READINGS
                    || further.stream().anyMatch(one -> evaluateOnce(one).verdict() != result.verdict())) {
                return new FilterResult(
                        Verdict.FAILED,
                        "Postgres does not tell whether the column " + name
                                + " was renamed or dropped; give the filter a column that the table has",
                        result.cost() * readings.size());
            }
        }
        return readings.size() == 1
                ? result
                : new FilterResult(result.verdict(), result.reason(), result.cost() * readings.size(), result.unsent());
    }

    /** Also fails if the result depends on values that are unequal only because their types differ. */
    public FilterResult evaluateWithSameTypes(EventAt event) {
        FilterResult result = evaluateOnce(evaluation(event).withSameTypes());
        return result.verdict() == Verdict.FAILED ? result : evaluate(event);
    }

    private FilterResult evaluateOnce(EventAt event) {
        return evaluateOnce(evaluation(event));
    }

    private Evaluation evaluation(EventAt event) {
        return new Evaluation(event, members, slots).needingOldValues(needsOldValues);
    }

    private FilterResult evaluateOnce(Evaluation evaluation) {
        Value value;
        try {
            value = truth(expression, evaluation);
        } catch (Steps.Exceeded exceeded) {
            value = new Value.Failed("the evaluation took " + exceeded.getMessage());
        }
        if (value instanceof Value.Failed failed) {
            return new FilterResult(Verdict.FAILED, failed.reason(), evaluation.cost(), failed.unsent());
        }
        Verdict verdict = value == Value.Bool.TRUE ? Verdict.MATCHES : Verdict.DOES_NOT_MATCH;
        return new FilterResult(verdict, "", evaluation.cost());
    }

    /** An unsent value does not matter if the condition is true for none, as in {@code null and unsent}. */
    private static Value truth(Expression condition, Evaluation evaluation) {
        Value value = condition.on(evaluation);
        boolean isNeverTrue = value.isUnsent()
                && !holds(condition, true, (test, wanted) -> {
                    Value result = test.on(evaluation);
                    return result instanceof Value.Failed || result == Value.Bool.of(wanted);
                });
        return isNeverTrue ? Value.Missing.NULL : value;
    }

    /** Returns whether a condition has a truth, given which operands of its {@code and}, {@code or} and {@code not} have which. */
    static boolean holds(Expression condition, boolean wanted, BiPredicate<Expression, Boolean> ofTest) {
        if (condition instanceof Expression.Not not) {
            return holds(not.of(), !wanted, ofTest);
        }
        if (condition instanceof Expression.Joined joined) {
            return joined.decisive() == Value.Bool.of(wanted)
                    ? joined.parts().stream().anyMatch(part -> holds(part, wanted, ofTest))
                    : joined.parts().stream().allMatch(part -> holds(part, wanted, ofTest));
        }
        return ofTest.test(condition, wanted);
    }

    /** Returns the first condition that keeps the event out. Call it only if {@link #evaluate} says that it does not match. */
    public Unmet unmet(EventAt event) {
        Evaluation evaluation = evaluation(event);
        List<Expression> parts = conjuncts(expression);
        for (int i = 0; i < parts.size(); i++) {
            Value value = truth(parts.get(i), evaluation);
            if (value != Value.Bool.TRUE && !(value instanceof Value.Failed)) {
                return new Unmet(conditions.get(i), value != Value.Bool.FALSE);
            }
        }
        throw new IllegalStateException("expected an event that does not match");
    }

    /** Returns those of the {@link #columns()} that it reads from the changes of this table. */
    public List<String> columnsOf(TableName table) {
        return EventShape.columnsRead(table, columns(), this::members);
    }

    Expression expression() {
        return expression;
    }
}
