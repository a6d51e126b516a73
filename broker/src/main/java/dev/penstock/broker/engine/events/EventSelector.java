package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.FormerDocuments;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.TableFilter;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the events of a stream that a reader gets: those it asks for, among those it may see. An event on which
 * the expression that was asked for fails is selected, so that the reader can be told of it. One on which the expression that limits
 * what may be seen fails is withheld. Immutable.
 *
 * @param asked empty = all
 * @param granted empty = all
 * @param queues whether the messages to the queue of this name may be seen
 * @param exclusiveRows whether the rows of backfills for one group are selected
 * @param derivedTables whether documents and work tables may be seen. Beyond that, a filter must name their table
 * @param transforms what the reader gets of the selected events
 */
public record EventSelector(
        Optional<GroupFilter> asked,
        Optional<GroupFilter> granted,
        Predicate<String> queues,
        boolean exclusiveRows,
        boolean derivedTables,
        ReaderTransforms transforms) {

    /** Selects events that are not transformed. */
    public EventSelector(
            Optional<GroupFilter> asked,
            Optional<GroupFilter> granted,
            Predicate<String> queues,
            boolean exclusiveRows) {
        this(asked, granted, queues, exclusiveRows, true, ReaderTransforms.NONE);
    }

    /** The log as it is, with the messages to all queues. */
    public static final EventSelector ALL = withQueues(queue -> true);

    /** The log without a filter, but with the messages to these queues only. */
    public static EventSelector withQueues(Predicate<String> queues) {
        return new EventSelector(Optional.empty(), Optional.empty(), queues, true);
    }

    /** For a reader that may see the whole stream. Throws {@link IllegalArgumentException} saying what is wrong with the filter. */
    public static EventSelector of(ReaderFilter asked) {
        boolean named = namesMessages(asked.filter());
        return new EventSelector(compile(asked), Optional.empty(), queue -> named, false);
    }

    /**
     * For a reader that may see what {@code granted} selects. It gets documents and messages to queues only if that filter
     * names them, because the reader chooses {@code asked} itself. Throws as {@link #of(ReaderFilter)} does.
     *
     * @param followsTables of {@code granted}, see {@link GroupFilter#followingTables}
     */
    public static EventSelector of(ReaderFilter asked, ReaderFilter granted, boolean followsTables) {
        boolean named = namesMessages(granted.filter());
        return new EventSelector(
                compile(asked).map(GroupFilter::narrowing),
                compile(granted).map(filter -> filter.followingTables(followsTables)),
                queue -> named,
                false,
                !granted.filter().tables().isEmpty(),
                ReaderTransforms.NONE);
    }

    public EventSelector with(ReaderTransforms given) {
        return new EventSelector(asked, granted, queues, exclusiveRows, derivedTables, given);
    }

    private static boolean namesMessages(EventFilter filter) {
        return filter.actions().contains(Action.MESSAGE.word());
    }

    private static Optional<GroupFilter> compile(ReaderFilter filter) {
        return filter.filter().equals(EventFilter.ALL) ? Optional.empty() : Optional.of(GroupFilter.compile(filter));
    }

    boolean evaluatesValues() {
        return asked.filter(GroupFilter::evaluatesValues).isPresent()
                || granted.filter(GroupFilter::evaluatesValues).isPresent();
    }

    /** False if the header shows that the batch has no event that is asked for. */
    boolean mayWant(StoredBatch batch) {
        for (boolean wanted : subjects(
                asked, BatchCodec.header(batch.encoded()), StreamNames.of(batch.tables()), batch.baseOffset())) {
            if (wanted) {
                return true;
            }
        }
        return false;
    }

    private boolean[] subjects(Optional<GroupFilter> filter, BatchHeader header, StreamNames names, long baseOffset) {
        if (filter.isPresent()) {
            return filter.get().subjects(exclusiveRows ? forAllGroups(header) : header, names, baseOffset);
        }
        boolean[] all = new boolean[header.subjects().size()];
        Arrays.fill(all, true);
        return all;
    }

    private static BatchHeader forAllGroups(BatchHeader of) {
        return new BatchHeader(
                of.source(),
                of.database(),
                of.previous(),
                of.first(),
                of.last(),
                of.endLsn(),
                of.endsTransaction(),
                of.eventCount(),
                of.maxCommitMicros(),
                of.subjects());
    }

    /** The selection within one batch. */
    final class InBatch {
        private final LogBatch batch;
        private final boolean[] askedSubjects;

        /** The subjects that the reader may see. */
        private final boolean[] visibleSubjects;

        private final GrantedValues grantedValues;
        private final Optional<UnmatchedRows> unmatched;

        InBatch(LogBatch batch, ReaderRules rules) {
            this.grantedValues = rules.grantedValues();
            Optional<Where> condition = granted.flatMap(GroupFilter::where);
            this.unmatched = condition.filter(_ -> transforms.hidesUnmatched()).map(UnmatchedRows::ofToken);
            this.batch = batch;
            this.askedSubjects = subjects(asked, batch.header(), batch.names(), batch.baseOffset());
            this.visibleSubjects = subjects(granted, batch.header(), batch.names(), batch.baseOffset());
            boolean isVisible = exclusiveRows || batch.header().groupId() == 0;
            for (int i = 0; i < visibleSubjects.length; i++) {
                EventSubject subject = batch.header().subjects().get(i);
                visibleSubjects[i] = visibleSubjects[i]
                        && isVisible
                        && !isHiddenQueue(subject)
                        && (derivedTables || !TableFilter.isWorkTable(subject.schema(), subject.name()))
                        && (!subject.derived() || mayShowDocuments())
                        && condition
                                .filter(where -> rules.misreads(where, subject.version()))
                                .isEmpty();
            }
        }

        /** A reader that names only an event gets no document, in which the columns that it hides would show. */
        private boolean mayShowDocuments() {
            return derivedTables
                    && (hasFilter() || !transforms.asked().columns().hides());
        }

        private boolean hasFilter() {
            return asked.isPresent() || granted.isPresent();
        }

        private boolean isHiddenQueue(EventSubject subject) {
            return subject.kind() == EventSubject.Type.MESSAGE
                    && QueueConfig.isPrefix(subject.name())
                    && !queues.test(QueueConfig.groupOf(subject.name()));
        }

        /** False if no event of the batch can be wanted, whatever its values. */
        boolean mayHaveSome() {
            for (int subject = 0; subject < visibleSubjects.length; subject++) {
                if (askedSubjects[subject] && visibleSubjects[subject]) {
                    return true;
                }
            }
            return false;
        }

        boolean has(int i) {
            EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
            // Only a filter can name the action, a derived table or a work table.
            boolean isUnasked = !hasFilter()
                    && (batch.columns().action(i) == Action.SCHEMA
                            || subject.derived()
                            || TableFilter.isWorkTable(subject.schema(), subject.name()));
            return !isUnasked && mayShow(i);
        }

        /** For a reader that names this one event. */
        boolean mayShow(int i) {
            return visibleSubjects[batch.columns().subject(i)]
                    && granted.filter(filter -> !isGranted(filter, i)).isEmpty()
                    && asked.filter(filter -> !isAsked(filter, i)).isEmpty();
        }

        /** Returns an event without the old values that the reader may not see. */
        GroupEvent event(int i) {
            GroupEvent stored = new GroupEvent(batch, i, batch.baseOffset() + i);
            if (hidesFormerState(i)) {
                return FormerDocuments.hiddenIn(stored);
            }
            return unmatched.isEmpty() ? stored : unmatched.get().hiddenIn(stored);
        }

        private boolean hidesFormerState(int i) {
            return transforms.hidesFormerDocuments()
                    && batch.header().subjects().get(batch.columns().subject(i)).derived();
        }

        private boolean isAsked(GroupFilter filter, int i) {
            if (!filter.evaluatesValues()
                    || batch.columns().action(i) == Action.SCHEMA
                    || (unmatched.isEmpty() && !hidesFormerState(i) && !grantedValues.differFromStored(batch, i))) {
                return filter.matches(askedSubjects, batch, i);
            }
            return askedSubjects[batch.columns().subject(i)]
                    && filter.wants(batch, i)
                    && evaluate(filter, i).verdict() != FilterResult.Verdict.DOES_NOT_MATCH;
        }

        /** On hidden values, the reader's own expression would reveal them bit by bit. */
        private FilterResult evaluate(GroupFilter filter, int i) {
            if (!filter.evaluatesValues() || batch.columns().action(i) == Action.SCHEMA) {
                return filter.evaluate(batch, i);
            }
            if (hidesFormerState(i) && batch.columns().action(i) == Action.DELETE) {
                // The page may have the document, and its own expression has nothing to decide by.
                return new FilterResult(FilterResult.Verdict.MATCHES, "", 0);
            }
            GroupEvent shown = event(i);
            return grantedValues.differFromStored(shown.batch(), shown.index())
                    ? grantedValues.evaluate(filter.where().orElseThrow(), shown.batch(), shown.index())
                    : filter.evaluate(shown.batch(), shown.index());
        }

        /** Returns why the expression that was asked for fails on the event as the reader may see it, if it does. */
        Optional<String> filterError(int i) {
            return asked.map(filter -> evaluate(filter, i))
                    .filter(result -> result.verdict() == FilterResult.Verdict.FAILED)
                    .map(FilterResult::reason);
        }

        private boolean isGranted(GroupFilter filter, int i) {
            return filter.wants(batch, i) && filter.evaluate(batch, i).verdict() == FilterResult.Verdict.MATCHES;
        }
    }
}
