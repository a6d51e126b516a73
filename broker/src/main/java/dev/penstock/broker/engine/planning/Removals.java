package dev.penstock.broker.engine.planning;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.RowCondition;
import dev.penstock.expressions.Where;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the reader of a filter at the rows that match now. It stores nothing about rows, so a row counts as held by the reader unless the
 * old values in its event prove otherwise. Immutable and thread-safe.
 */
public final class Removals {

    private static final String UNDECIDED =
            "the filter reads a large value that the update did not change, so the event lacks it; after `penstock sources replica-identity` later events have such values";

    private final Where where;
    private final RowCondition condition;
    private final List<String> formerTexts;
    private final List<RowCondition> former;
    private final boolean ofSink;
    private final long createdMicros;

    private Removals(Where where, RowCondition condition, GroupState group) {
        this.where = where;
        this.condition = condition;
        this.formerTexts = RemovalField.of(group.config()).formerFilters();
        this.former = formerTexts.stream()
                .map(text -> Where.compile(text).rowCondition())
                .toList();
        this.ofSink = !ConsumerKind.ofConfig(group.config()).can(Ability.LEASE);
        this.createdMicros = group.createdWallMillis() * 1_000;
    }

    /** Returns null if the group does not ask for removals, or if no row can leave its filter. */
    static @Nullable Removals of(GroupState group, Where where) {
        if (!RemovalField.isOn(group.config())) {
            return null;
        }
        RowCondition condition = where.rowCondition();
        return condition.testsRows() ? new Removals(where, condition, group) : null;
    }

    /** Returns what the verdicts depend on beside the expression, so that other groups do not share them. */
    String verdictKey() {
        return "\0" + createdMicros + formerTexts;
    }

    /** Returns the verdict on an event for which the expression is not true, or needs a value that Postgres has not sent. */
    FilterResult reconsider(LogBatch batch, int i, FilterResult unmatched) {
        long cost = unmatched.cost() * (3 + former.size());
        if (isUndecidedDelete(batch, i, unmatched)) {
            return new FilterResult(FilterResult.Verdict.MATCHES, "", cost);
        }
        boolean isUndecided = isUndecided(batch, i);
        if (isUndecided && ofSink) {
            // A sink decides when it reads the event, because it may get the value from the source.
            return new FilterResult(FilterResult.Verdict.MATCHES, "", cost);
        }
        if (unmatched.unsent().isPresent()) {
            return unmatched;
        }
        if (isUndecided) {
            // has() of a large column is false for this event, but true for its row.
            return new FilterResult(FilterResult.Verdict.FAILED, UNDECIDED, cost);
        }
        boolean isNeeded = batch.columns().action(i) == Action.TRUNCATE
                ? mayPass(batch, i, Action.TRUNCATE)
                : leaving(batch, i).isPresent();
        return new FilterResult(
                isNeeded ? FilterResult.Verdict.MATCHES : FilterResult.Verdict.DOES_NOT_MATCH, "", cost);
    }

    /** The reader may hold the row of a delete that lacks a value which the filter needs, so it gets a removal. */
    private static boolean isUndecidedDelete(LogBatch batch, int i, FilterResult result) {
        return batch.columns().action(i) == Action.DELETE && result.unsent().isPresent();
    }

    /** Returns whether only a large value that the event lacks can tell if its row matches. */
    public boolean isUndecided(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.UPDATE
                && batch.version(i).isPresent()
                && condition.dependsOnUnchanged(batch.valuesAt(i))
                && mayPass(batch, i, Action.DELETE);
    }

    /** Returns the failure that a group gets for an undecided update, and nothing for any other event. */
    public Optional<FilterResult> failureIfUndecided(LogBatch batch, int i) {
        if (!isUndecided(batch, i)) {
            return Optional.empty();
        }
        FilterResult result = where.evaluate(batch.valuesAt(i));
        return switch (result.verdict()) {
            case MATCHES -> Optional.empty();
            case FAILED -> Optional.of(result);
            case DOES_NOT_MATCH -> Optional.of(new FilterResult(FilterResult.Verdict.FAILED, UNDECIDED, result.cost()));
        };
    }

    private boolean mayPass(LogBatch batch, int i, Action action) {
        return condition.mayPass(batch.valuesAt(i), action, column -> ChangedRow.mayHave(batch.version(i), column));
    }

    /** Returns the row of an event that does not match, if the reader may hold it and must not. */
    private Optional<ChangedRow> leaving(LogBatch batch, int i) {
        Action action = batch.columns().action(i);
        boolean isRewritten = action == Action.READ && isRewritten(batch, i);
        boolean isRefilled =
                action == Action.READ && batch.columns().keyHash(i) != 0 && (isRewritten || !former.isEmpty());
        if (action != Action.UPDATE && action != Action.DELETE && !isRefilled) {
            return Optional.empty();
        }
        EventAt event = batch.valuesAt(i);
        ChangedRow row = new ChangedRow(batch, i);
        boolean leaves = condition.mayPass(event, Action.DELETE, row::hasColumn)
                && (action == Action.DELETE || !condition.mayHold(event, row.after()))
                && (isRewritten || mayBeHeld(event, row));
        return leaves ? Optional.of(row) : Optional.empty();
    }

    /** Returns whether a migration or a rebuild of documents may have changed the table's values without events, since the group exists. */
    private boolean isRewritten(LogBatch batch, int i) {
        return batch.version(i)
                .filter(table -> (table.isDerived() && batch.header().groupId() == 0)
                        || (table.rewrites() > 0 && table.origin().micros() >= createdMicros))
                .isPresent();
    }

    /** A row without a key is found by its values, and a copy refuses the delete of one that it lacks. */
    boolean mayBeHeld(EventAt event, ChangedRow row) {
        RowCondition.Row before = row.before();
        return condition.mayHold(event, before)
                || (row.hasKey() && former.stream().anyMatch(one -> one.mayHold(event, before)));
    }

    /** Returns a selected event as the reader gets it: a delete if its row has left, and an insert if a row without a key has entered. */
    public GroupEvent delivered(GroupEvent event) {
        LogBatch batch = event.batch();
        int i = event.index();
        Action action = batch.columns().action(i);
        if (action != Action.UPDATE && action != Action.DELETE && action != Action.READ) {
            return event;
        }
        FilterResult result = where.evaluate(batch.valuesAt(i));
        if (isUndecidedDelete(batch, i, result)) {
            return removal(event);
        }
        if (result.verdict() == FilterResult.Verdict.DOES_NOT_MATCH) {
            return leaving(batch, i).map(row -> removal(event, row)).orElse(event);
        }
        if (action == Action.UPDATE && batch.columns().keyHash(i) == 0) {
            ChangedRow row = new ChangedRow(batch, i);
            return mayBeHeld(batch.valuesAt(i), row) ? event : event.replacedBy(row.asInsert());
        }
        return event;
    }

    /** A dead letter is sent as it is, unless it is a delete that the filter could not decide before the reader asked for removals. */
    public GroupEvent redriven(GroupEvent event) {
        boolean hasFailed = event.deadLetter()
                .filter(letter -> letter.reason().equals(DeadLetter.FILTER_FAILED))
                .isPresent();
        return hasFailed && event.batch().columns().action(event.index()) == Action.DELETE ? delivered(event) : event;
    }

    /** Returns an undecided update with the large values that it lacked, or a delete if its row does not match with them. */
    public GroupEvent decided(GroupEvent update, Map<String, JsonSlice> large) {
        GroupEvent whole = update.completedBy(large);
        return matches(whole) ? whole : removal(update);
    }

    /** Returns why the filter fails on an update even with the large values that it lacked. */
    public Optional<String> failure(GroupEvent update, Map<String, JsonSlice> large) {
        GroupEvent whole = update.completedBy(large);
        FilterResult result = where.evaluate(whole.batch().valuesAt(whole.index()));
        return result.verdict() == FilterResult.Verdict.FAILED ? Optional.of(result.reason()) : Optional.empty();
    }

    /** Returns the delete of the event's row. */
    public GroupEvent removal(GroupEvent event) {
        return removal(event, new ChangedRow(event.batch(), event.index()));
    }

    /** A sink finds a row by its replica identity or by expressions, so it gets the old values that a real delete would have. */
    private GroupEvent removal(GroupEvent event, ChangedRow row) {
        if (row.hasKey() && !ofSink) {
            return event.replacedBy(row.asDelete(row::isOfKey));
        }
        EventAt values = event.batch().valuesAt(event.index());
        // The values of a row that only a former filter selects may be newer than those that the sink has got.
        boolean wasHeld = condition.mayHold(values, row.before());
        return event.replacedBy(row.asDelete(column -> wasHeld || row.identifies(column)));
    }

    private boolean matches(GroupEvent event) {
        return where.evaluate(event.batch().valuesAt(event.index())).verdict() != FilterResult.Verdict.DOES_NOT_MATCH;
    }
}
