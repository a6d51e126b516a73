package dev.penstock.expressions;

import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the actions whose events an expression can tell from the insert or the update of a row. Pure. */
final class ShownActions {

    private static final Expression ACTION = new Expression.Metadata(MetadataMember.ACTION);
    private static final List<Action> WITHOUT_ROW = List.of(Action.DELETE, Action.TRUNCATE, Action.MESSAGE);

    private ShownActions() {}

    /** An action counts only if the tests tell it from those before it too, because a truncate must not look like a delete. */
    static Set<Action> of(Expression whole) {
        List<Expression> tests = new ArrayList<>();
        if (isCopied(whole, tests)) {
            return EnumSet.copyOf(WITHOUT_ROW);
        }
        List<List<ShapeEvaluation.Outcomes>> taken =
                new ArrayList<>(List.of(outcomes(tests, Action.INSERT), outcomes(tests, Action.UPDATE)));
        Set<Action> shown = EnumSet.noneOf(Action.class);
        for (Action action : WITHOUT_ROW) {
            List<ShapeEvaluation.Outcomes> own = outcomes(tests, action);
            if (!taken.contains(own)) {
                shown.add(action);
                taken.add(own);
            }
        }
        return shown;
    }

    /** Returns whether the action itself goes into the result, and collects the tests of it until then. */
    private static boolean isCopied(Expression part, List<Expression> tests) {
        List<Expression> operands = ShapeEvaluation.operands(part);
        if (part instanceof Expression.Condition && operands.contains(ACTION)) {
            tests.add(part);
            return false;
        }
        return part.equals(ACTION)
                || (part instanceof Expression.Member member && member.fragment() == Fragment.EVENT && member.isWhole())
                || operands.stream().anyMatch(operand -> isCopied(operand, tests));
    }

    private static List<ShapeEvaluation.Outcomes> outcomes(List<Expression> tests, Action action) {
        return tests.stream()
                .map(new ShapeEvaluation(EventShape.of(Optional.empty(), action))::of)
                .toList();
    }
}
