package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;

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

    /** Judges a dead letter, or an event that this filter has just selected. */
    public static FilterResult of(MachineView view, GroupState group, GroupFilter filter, GroupEvent event) {
        return of(view, group, filter, event, /* hasWaited= */ false);
    }

    /**
     * A message that has failed becomes a dead letter, and one that the present filter excludes is discarded. The filter does not apply to the
     * dead letters of other groups, unless their own filter has failed on them.
     *
     * @param hasWaited whether an earlier plan or a replay may have selected it
     */
    private static FilterResult of(
            MachineView view, GroupState group, GroupFilter filter, GroupEvent event, boolean hasWaited) {
        DeadLetter letter = event.deadLetter().orElse(null);
        if (letter != null && view.deadLetters().isOfAnotherGroup(letter, group)) {
            return letter.reason().equals(DeadLetter.FILTER_FAILED) ? ofUndecided(filter, event) : SEND;
        }
        if (letter != null && isExcluded(group, filter, event, letter)) {
            return DISCARD;
        }
        boolean mayBeOutdated = letter == null && hasWaited && group.planVersion() > group.generation();
        if (mayBeOutdated && !filter.namesTableAndAction(event.batch(), event.index())) {
            return DISCARD;
        }
        FilterResult result = filter.evaluate(event.batch(), event.index());
        return mayBeOutdated || result.verdict() == Verdict.FAILED ? result : SEND;
    }

    /**
     * A dead letter is stored as its consumer has got it. If that is not the event of the stream, only its table and its row can be judged. A
     * reader with removals gets each delete, because it may hold the row from a former filter.
     */
    private static boolean isExcluded(GroupState group, GroupFilter filter, GroupEvent event, DeadLetter letter) {
        if (letter.reason().equals(DeadLetter.FILTER_FAILED)) {
            return excludes(filter, event);
        }
        if (group.changedWallMillis() < letter.firstDeliveredWallMillis()) {
            return false;
        }
        LogBatch batch = event.batch();
        int i = event.index();
        Action action = batch.columns().action(i);
        boolean removes = filter.removals().isPresent();
        if (removes && action == Action.DELETE) {
            return !filter.namesTable(batch, i);
        }
        if (removes && action == Action.INSERT && batch.columns().keyHash(i) == 0) {
            return !filter.namesTable(batch, i) || excludesRow(filter, event);
        }
        if (!filter.namesTableAndAction(batch, i)) {
            return true;
        }
        return switch (action) {
            case UPDATE ->
                WithheldChanges.stored(batch.valuesAt(i).unparsed()).isEmpty()
                        ? excludesValues(filter, event)
                        : excludesRow(filter, event);
            case READ -> excludesValues(filter, event);
            default -> filter.evaluate(batch, i).verdict() == Verdict.DOES_NOT_MATCH;
        };
    }

    private static boolean excludesRow(GroupFilter filter, GroupEvent event) {
        return filter.where()
                .filter(where -> !where.rowCondition()
                        .mayHold(
                                event.batch().valuesAt(event.index()),
                                new ChangedRow(event.batch(), event.index()).after()))
                .isPresent();
    }

    /**
     * The same for a granted message. It is also discarded if an operator has discarded its event while it was in flight.
     *
     * @param offset of the message, which shows whether it is redriven or replayed
     */
    public static FilterResult of(
            MachineView view, GroupState group, GroupFilter filter, GroupEvent event, long offset) {
        return !RedrivenOffset.isAboveLog(offset) && filter.discards().has(event.batch(), event.index())
                ? DISCARD
                : of(view, group, filter, event, offset < group.readPosition() || ReplayedOffset.isReplayed(offset));
    }

    /** No filter has selected such an event yet, so it goes only to a group that could have read it from the stream. */
    private static FilterResult ofUndecided(GroupFilter filter, GroupEvent event) {
        return excludes(filter, event) ? FOREIGN : filter.evaluate(event.batch(), event.index());
    }

    private static boolean excludes(GroupFilter filter, GroupEvent event) {
        LogBatch batch = event.batch();
        int i = event.index();
        return !filter.subjects(batch)[batch.columns().subject(i)]
                || !filter.wants(batch.columns().action(i))
                || excludesValues(filter, event);
    }

    /** It asks the expression itself, because the filter also selects a row that has left it, and a dead letter is sent as it is. */
    private static boolean excludesValues(GroupFilter filter, GroupEvent event) {
        return filter.where()
                .filter(where ->
                        where.evaluate(event.batch().valuesAt(event.index())).verdict() == Verdict.DOES_NOT_MATCH)
                .isPresent();
    }
}
