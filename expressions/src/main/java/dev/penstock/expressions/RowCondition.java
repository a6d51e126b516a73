package dev.penstock.expressions;

import dev.penstock.expressions.ShapeEvaluation.Outcomes;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a filter says about rows, as opposed to their changes. The operands of {@code and}, {@code or} and {@code not} are its tests. A test
 * whose input is not known may be true and may be false, and so may one that fails. Immutable and thread-safe.
 */
public final class RowCondition {

    private static final List<Action> WRITES = List.of(Action.INSERT, Action.UPDATE, Action.READ);
    private static final Set<MetadataMember> OF_COMMIT = EnumSet.of(
            MetadataMember.COMMIT_LSN,
            MetadataMember.COMMIT_ORDINAL,
            MetadataMember.COMMIT_TIMESTAMP,
            MetadataMember.XID);

    /** @param isUnknown true for a column that the table has, and the record lacks */
    public record Row(JsonSlice record, JsonSlice key, Predicate<String> isUnknown) {}

    /**
     * @param columns those of the row or its key that it reads
     * @param ofChange whether it reads old values, the context or the commit
     */
    private record Test(Expression expression, Set<String> columns, boolean ofChange) {

        static Test of(Expression test) {
            Set<String> columns = new TreeSet<>();
            boolean ofChange = false;
            for (Expression part : parts(test).toList()) {
                if (part instanceof Expression.Member member) {
                    member.rowColumn().ifPresent(columns::add);
                    ofChange |= member.fragment() != Fragment.RECORD && member.fragment() != Fragment.KEY;
                } else if (part instanceof Expression.Metadata metadata) {
                    ofChange |= OF_COMMIT.contains(metadata.member());
                }
            }
            return new Test(test, columns, ofChange);
        }

        private static Stream<Expression> parts(Expression whole) {
            return Stream.concat(
                    Stream.of(whole), ShapeEvaluation.operands(whole).stream().flatMap(Test::parts));
        }

        boolean readsOldValues() {
            return parts(expression)
                    .anyMatch(
                            part -> part instanceof Expression.Member member && member.fragment() == Fragment.CHANGES);
        }

        /** A large value is never null, so a test for null does not need it. */
        boolean lacksInput(Predicate<String> isUnknown, Evaluation evaluation) {
            boolean testsNull = expression instanceof Expression.NullTest test
                    && test.of() instanceof Expression.Member member
                    && member.path().size() == 1;
            return columns.stream()
                    .anyMatch(column -> isUnknown.test(column) && !(testsNull && evaluation.isUnchanged(column)));
        }
    }

    private final Expression expression;
    private final Map<Fragment, MemberTree> members;
    private final int slots;
    private final IdentityHashMap<Expression, Test> tests = new IdentityHashMap<>();

    /** The actions with which a row is tried. One is enough if the expression does not read the action. */
    private final List<Action> writes;

    RowCondition(Expression expression, Map<Fragment, MemberTree> members, int slots) {
        this.expression = expression;
        this.members = members;
        this.slots = slots;
        this.writes = Test.parts(expression).anyMatch(new Expression.Metadata(MetadataMember.ACTION)::equals)
                ? WRITES
                : List.of(Action.INSERT);
        collectTests(expression);
    }

    private void collectTests(Expression part) {
        if (part instanceof Expression.Joined || part instanceof Expression.Not) {
            ShapeEvaluation.operands(part).forEach(this::collectTests);
        } else {
            tests.put(part, Test.of(part));
        }
    }

    /** Returns whether a test depends on the row alone. */
    public boolean testsRows() {
        return tests.values().stream().anyMatch(test -> !test.ofChange && !test.columns.isEmpty());
    }

    /** Returns false if no change can pass that leaves this row in the table of the event. */
    public boolean mayHold(EventAt event, Row row) {
        return writes.stream().anyMatch(action -> {
            Evaluation evaluation = assuming(event, action, row);
            return of(
                            expression,
                            evaluation,
                            test -> test.ofChange || test.lacksInput(byWrittenName(event, row.isUnknown), evaluation))
                    .mayBeTrue();
        });
    }

    /** Returns true only if this update would surely pass with the given row in place of its own. Tests of old values read the update as it is. */
    public boolean surelySelects(EventAt update, Row row) {
        Evaluation ofUpdate = new Evaluation(update, members, slots);
        Evaluation ofRow = assuming(update, Action.UPDATE, row);
        try {
            return Where.holds(expression, true, (part, wanted) -> {
                Test test = Objects.requireNonNull(tests.get(part));
                return test.readsOldValues()
                        ? part.on(ofUpdate) == Value.Bool.of(wanted)
                        : !test.lacksInput(byWrittenName(update, row.isUnknown), ofRow)
                                && part.on(ofRow) == Value.Bool.of(wanted);
            });
        } catch (Steps.Exceeded exceeded) {
            return false;
        }
    }

    /** Returns whether a delete or a truncate with the context and the commit of the event could pass, for some row with these columns. */
    public boolean mayPass(EventAt event, Action action, Predicate<String> isColumn) {
        Evaluation evaluation = assuming(event, action, new Row(JsonSlice.ABSENT, JsonSlice.ABSENT, isColumn));
        return of(
                        expression,
                        evaluation,
                        test -> !test.ofChange && test.columns.stream().anyMatch(byWrittenName(event, isColumn)))
                .mayBeTrue();
    }

    /** Returns whether the event may pass, depending on a large value that it lacks. */
    public boolean dependsOnUnchanged(EventAt event) {
        Evaluation evaluation = new Evaluation(event, members, slots);
        Predicate<Test> isOpen = test -> !test.ofChange && test.lacksInput(evaluation::isUnchanged, evaluation);
        return tests.values().stream().anyMatch(isOpen)
                && of(expression, evaluation, isOpen).mayBeTrue();
    }

    /** A name in doubt counts as a column whose value is not known. */
    private static Predicate<String> byWrittenName(EventAt event, Predicate<String> ofColumn) {
        return name -> ofColumn.test(event.names().column(name))
                || !event.names().candidates(name).isEmpty();
    }

    private Evaluation assuming(EventAt event, Action action, Row row) {
        return new Evaluation(
                new EventValues.Assumed(new EventValues.Stored(event), action, row.record, row.key), members, slots);
    }

    private Outcomes of(Expression part, Evaluation evaluation, Predicate<Test> isOpen) {
        if (part instanceof Expression.Not not) {
            return of(not.of(), evaluation, isOpen).not();
        }
        if (part instanceof Expression.Joined joined) {
            return joined.parts().stream()
                    .map(one -> of(one, evaluation, isOpen))
                    .reduce(joined.decisive() == Value.Bool.TRUE ? Outcomes::or : Outcomes::and)
                    .orElseThrow();
        }
        try {
            return isOpen.test(Objects.requireNonNull(tests.get(part)))
                    ? Outcomes.ANY
                    : Outcomes.of(part.on(evaluation));
        } catch (Steps.Exceeded exceeded) {
            return Outcomes.ANY;
        }
    }
}
