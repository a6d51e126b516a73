package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;

/**
 * Decides whether a message may go to its consumer. A plan also selects the events on which the filter fails, because only a message can
 * become a dead letter. It does not store the verdict, so every leader asks here before it sends a message. Stateless; blocks on the store.
 */
public final class MessageVerdicts {

    private static final FilterResult SEND = new FilterResult(Verdict.MATCHES, "", 0);
    private static final FilterResult DISCARD = new FilterResult(Verdict.DOES_NOT_MATCH, "", 0);

    private static final FilterResult FOREIGN = new FilterResult(
            Verdict.FAILED,
            "the filter of another group has failed on the event, and that of this group does not select it",
            0);

    private MessageVerdicts() {}

    /**
     * A message that has failed becomes a dead letter. Only a redriven one that the filter could not decide before may turn out not to
     * match, and is then discarded. The filter does not apply to the dead letters of other groups, unless their own filter has failed on them.
     */
    public static FilterResult of(MachineView view, GroupState group, GroupFilter filter, GroupEvent event) {
        DeadLetter letter = event.deadLetter().orElse(null);
        if (letter != null && view.deadLetters().isOfAnotherGroup(letter, group)) {
            return letter.reason().equals(DeadLetter.FILTER_FAILED) ? ofUndecided(filter, event) : SEND;
        }
        if (letter != null && letter.reason().equals(DeadLetter.FILTER_FAILED) && excludes(filter, event)) {
            return DISCARD;
        }
        FilterResult result = filter.evaluate(event.batch(), event.index());
        return result.verdict() == Verdict.FAILED ? result : SEND;
    }

    /** No filter has selected such an event yet, so it goes only to a group that could have read it from the stream. */
    private static FilterResult ofUndecided(GroupFilter filter, GroupEvent event) {
        return excludes(filter, event) ? FOREIGN : filter.evaluate(event.batch(), event.index());
    }

    /** It asks the expression itself, because the filter also selects a row that has left it, and a dead letter is sent as it is. */
    private static boolean excludes(GroupFilter filter, GroupEvent event) {
        LogBatch batch = event.batch();
        int i = event.index();
        return !filter.subjects(batch)[batch.columns().subject(i)]
                || !filter.wants(batch.columns().action(i))
                || filter.where()
                        .filter(where -> where.evaluate(batch.valuesAt(i)).verdict() == Verdict.DOES_NOT_MATCH)
                        .isPresent();
    }
}
