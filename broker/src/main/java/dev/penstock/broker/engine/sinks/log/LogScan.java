package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.events.LaterChanges;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.KeyChange;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.RowVersions;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Selects the events of one run from the log, and finds out where their transactions end. */
final class LogScan {

    /** One read looks at this much of the log, so that a filter which matches nothing does not occupy a reader. */
    static final long BUDGET_BYTES = 8 << 20;

    /** The source can report the end of a transaction without a further event. */
    private static final long UNFINISHED_MILLIS = 1_000;

    private record Transaction(int epoch, long commitLsn) {
        Transaction(LogBatch batch, int i) {
            this(batch.columns().epochs()[i], batch.columns().commitLsns()[i]);
        }

        boolean has(LogBatch batch, int i) {
            return batch.columns().commitLsns()[i] == commitLsn
                    && batch.columns().epochs()[i] == epoch;
        }
    }

    final ReadPlan readPlan;

    private final BatchCache batches;
    private final GroupFilter filter;
    private final boolean wholeTransactions;
    /** Whether an update that is not sent must still remove its old key. A sink of whole transactions cannot write half of an event. */
    private final boolean removesOldKeys;

    private final List<SelectedEvent> selectedEvents = new ArrayList<>();
    private final Set<Long> skippedEvents = new HashSet<>();
    private final Set<Transaction> skippedTransactions = new HashSet<>();

    private Leftovers leftovers;
    private long selectedBytes;
    private long scanned;
    private long seenEnd;
    private long delayMillis;
    private boolean continues;
    /** The transaction of the last selected event, until its end is found. */
    private @Nullable Transaction open;

    LogScan(
            MachineView view,
            GroupState group,
            ReadPlan readPlan,
            BatchCache batches,
            GroupFilter filter,
            Writing writing) {
        this.readPlan = readPlan;
        this.batches = batches;
        this.filter = filter;
        this.wholeTransactions = writing.wholeTransactions();
        this.removesOldKeys = !wholeTransactions && RemovalField.isOn(group.config());
        this.leftovers = new Leftovers(view, group);
        long earliest = view.stream(group.streamId()).orElseThrow().earliest();
        this.scanned = Math.max(Math.max(readPlan.from(), earliest), view.lowWatermark(group));
        for (ReadPlan.Skip skip : readPlan.skips()) {
            skippedEvents.add(skip.message());
            batches.event(view, group, skip.message())
                    .filter(event -> skip.wholeTransaction() && !standsAlone(event.batch(), event.index()))
                    .ifPresent(event -> skippedTransactions.add(new Transaction(event.batch(), event.index())));
        }
    }

    /** The rows of a backfill have the position of their chunk, but were never one transaction. */
    private static boolean standsAlone(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.READ;
    }

    /** Returns the stored offset of the first event that is neither taken nor passed over. */
    long position() {
        return selectedEvents.isEmpty() ? scanned : selectedEvents.get(0).message();
    }

    /** Returns whether the first selected event belongs to a transaction of which some events are taken. */
    boolean continues() {
        return continues;
    }

    /**
     * Reads on, and returns the events that can be sent. The last one selected of an unfinished transaction is not among them, because it
     * must carry the end of that transaction if no other follows.
     *
     * @param nowMillis log time
     * @param incomplete has a verdict for an update that cannot be sent because it lacks a value
     */
    List<SelectedEvent> next(
            MachineView view,
            GroupState group,
            Allowance allowance,
            long nowMillis,
            Function<GroupEvent, Optional<LaterChanges.Verdict>> incomplete) {
        seenEnd = view.stream(group.streamId()).orElseThrow().end();
        if (scanned < group.readPosition() && leftovers.readPosition != group.readPosition()) {
            leftovers = new Leftovers(view, group);
        }
        RowVersions versions = group.config().mode() == GroupConfig.Mode.ROWS
                ? new RowVersions(view, group, filter, batches, seenEnd, nowMillis)
                : null;
        delayMillis = 0;
        for (long spent = 0; spent < BUDGET_BYTES && delayMillis == 0 && hasUnread() && wantsMore(allowance); ) {
            LogBatch batch = batches.at(view, group.streamId(), scanned).orElseThrow();
            spent += batch.columns().unpackedBytes();
            delayMillis =
                    Math.max(0, filter.dueMillis(view, batch, 0, group.config().delayMillis()) - nowMillis);
            if (delayMillis == 0) {
                scan(view, group, batch, versions, incomplete);
            }
        }
        if (scanned >= readPlan.stop() || (scanned == seenEnd && sourceHasPassed(view, group))) {
            endTransaction();
        }
        return selectedEvents.subList(0, sendable());
    }

    private boolean hasUnread() {
        return scanned < Math.min(seenEnd, readPlan.stop());
    }

    private int sendable() {
        return selectedEvents.size() - (open == null ? 0 : 1);
    }

    private boolean wantsMore(Allowance allowance) {
        return sendable() == 0
                || (sendable() < allowance.maxEvents() && allowance.fits(selectedEvents.size(), selectedBytes));
    }

    private void scan(
            MachineView view,
            GroupState group,
            LogBatch batch,
            @Nullable RowVersions versions,
            Function<GroupEvent, Optional<LaterChanges.Verdict>> incomplete) {
        boolean[] subjects = filter.subjects(batch);
        for (long end = Math.min(batch.endOffset(), readPlan.stop()); scanned < end; scanned++) {
            int i = (int) (scanned - batch.baseOffset());
            if (open != null && !open.has(batch, i)) {
                endTransaction();
            } else if (open != null && batch.columns().action(i) == Action.GAP) {
                abandonTransaction();
            }
            boolean wanted = scanned < group.readPosition()
                    ? leftovers.hasMessage(view, group, scanned)
                            || (leftovers.isBlocked(batch, i) && filter.matches(subjects, batch, i))
                    : filter.matches(subjects, batch, i) && (versions == null || !versions.isSuperseded(batch, i));
            if (!wanted || isSkipped(batch, i)) {
                continue;
            }
            LaterChanges.Verdict verdict =
                    incomplete.apply(new GroupEvent(batch, i, scanned)).orElse(null);
            if (verdict == LaterChanges.Verdict.WAIT) {
                delayMillis = LaterChanges.WAIT_MILLIS;
                return;
            }
            if (verdict != null && removesOldKeys && KeyChange.isIn(batch, i)) {
                selectedEvents.add(new SelectedEvent(scanned, 0, /* ends= */ true, /* isOldKey= */ true));
            }
            if (verdict != LaterChanges.Verdict.PASS_OVER) {
                open = wholeTransactions && !standsAlone(batch, i) ? new Transaction(batch, i) : null;
                selectedEvents.add(new SelectedEvent(scanned, batch.columns().valueBytes(i), open == null));
                selectedBytes += batch.columns().valueBytes(i);
            }
        }
        if (batch.header().endsTransaction()) {
            endTransaction();
        }
    }

    private boolean isSkipped(LogBatch batch, int i) {
        return !skippedEvents.isEmpty()
                && (skippedEvents.contains(batch.baseOffset() + i)
                        || skippedTransactions.contains(new Transaction(batch, i)));
    }

    /** A replicator that stops just before a commit stores the last event of the transaction without its end. */
    private boolean sourceHasPassed(MachineView view, GroupState group) {
        Transaction last = open;
        return last != null
                && view.source(group.streamId())
                        .filter(source -> source.bound().isAfter(new Lsn(last.commitLsn)))
                        .isPresent();
    }

    /** A gap within a transaction cuts it off. The next batch does not continue it, so the sink rolls back the parts that it has got. */
    private void abandonTransaction() {
        while (!selectedEvents.isEmpty()
                && !selectedEvents.get(selectedEvents.size() - 1).ends()) {
            selectedBytes -= selectedEvents.remove(selectedEvents.size() - 1).valueBytes();
        }
        continues &= !selectedEvents.isEmpty();
        open = null;
    }

    private void endTransaction() {
        if (open != null) {
            selectedEvents.set(
                    selectedEvents.size() - 1,
                    selectedEvents.get(selectedEvents.size() - 1).ending());
            open = null;
        }
    }

    /** Removes the first selected events, which have become a batch. */
    ReadResult.Rest take(int count) {
        List<SelectedEvent> taken = selectedEvents.subList(0, count);
        for (SelectedEvent selected : taken) {
            continues = !selected.ends();
            selectedBytes -= selected.valueBytes();
        }
        taken.clear();
        return new ReadResult.Rest(position(), seenEnd, waitMillis());
    }

    private long waitMillis() {
        if (sendable() > 0) {
            return 0;
        }
        if (hasUnread()) {
            // An operator may shorten the delay meanwhile.
            return Math.min(delayMillis, UNFINISHED_MILLIS);
        }
        return open == null ? ReadResult.Rest.CAUGHT_UP : UNFINISHED_MILLIS;
    }
}
