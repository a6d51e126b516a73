package dev.penstock.broker.engine.planning;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import org.jspecify.annotations.Nullable;

/**
 * The filter of a replay or a discard, which chooses among the events that a group gets. It judges each event as it is stored, whatever
 * the group has accepted or removes. Immutable.
 */
public final class EventChoice {

    private static final FilterResult CHOSEN = new FilterResult(Verdict.MATCHES, "", 0);
    private static final FilterResult LEFT = new FilterResult(Verdict.DOES_NOT_MATCH, "", 0);

    /** Null if every event is chosen. */
    private final @Nullable GroupFilter filter;

    /** Throws {@link IllegalArgumentException} as {@link GroupFilter#compile} does. */
    public EventChoice(EventFilter written) {
        this.filter = written.equals(EventFilter.ALL) ? null : GroupFilter.amongDelivered(written);
    }

    /** A gap is always chosen, as it passes every filter. */
    public FilterResult evaluate(LogBatch batch, int i) {
        if (filter == null) {
            return CHOSEN;
        }
        Action action = batch.columns().action(i);
        EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
        if (!filter.wants(action) || !filter.wants(subject, batch.names(), batch.baseOffset(), batch.endOffset())) {
            return LEFT;
        }
        return action == Action.GAP || action == Action.SCHEMA
                ? CHOSEN
                : filter.where().map(where -> where.evaluate(batch.valuesAt(i))).orElse(CHOSEN);
    }

    /** Returns false if the event is certainly not chosen. */
    public boolean mayChoose(LogBatch batch, int i) {
        return evaluate(batch, i).verdict() != Verdict.DOES_NOT_MATCH;
    }

    /** Throws {@link Refused} if the condition cannot decide, because either guess could be wrong without a sign. */
    public boolean chooses(LogBatch batch, int i) {
        FilterResult result = evaluate(batch, i);
        if (result.verdict() != Verdict.FAILED) {
            return result.verdict() == Verdict.MATCHES;
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST,
                "the condition cannot decide on the "
                        + batch.columns().action(i).word() + " at offset "
                        + Offsets.format(batch.numbering().shown(batch.baseOffset() + i)) + ": " + result.reason()
                        + ". Correct the condition, or leave such events out by their table, their action or the range.");
    }
}
