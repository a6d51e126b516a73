package dev.penstock.broker.engine.events;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.EventChoice;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamKind;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides what becomes of an update whose message would hide that it lacks a large value. A group passes over it if it gets the later change
 * of the row that the event names, because that change replaces the message. One thread, for as long as its view is open.
 */
public final class LaterChanges {

    /** A later change that is not stored yet is looked for again after this time. */
    public static final long WAIT_MILLIS = 200;

    /** No update waits beyond this age, because its source may stand still, perhaps even for the disk space that the update holds. */
    private static final long MAX_WAIT_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** One search reads this much of the later transaction, which is some 3,200 rows with a value of 10 kB. */
    private static final long BUDGET_BYTES = 32 << 20;

    /** What the index of a batch takes for each event, about. */
    private static final int INDEX_BYTES = 64;

    public enum Verdict {
        /** The group gets the later change, so the update is settled without a delivery. */
        PASS_OVER,
        /** The log does not have the later change yet. */
        WAIT,
        /** The group does not get the later change, or that cannot be told. */
        DEAD_LETTER
    }

    private final AppliedState state;
    private final MachineView view;
    private final BatchCache batches;
    private final GroupState group;
    private final GroupFilter filter;
    private final SearchHints hints;

    /** The offset of the first event of each later transaction. */
    private final Map<SourcePosition, Long> starts = new HashMap<>();

    public LaterChanges(
            AppliedState state,
            MachineView view,
            BatchCache batches,
            GroupState group,
            GroupFilter filter,
            SearchHints hints) {
        this.state = state;
        this.view = view;
        this.batches = batches;
        this.group = group;
        this.filter = filter;
        this.hints = hints;
    }

    /** Returns the later change that an event names. It decodes only the batch of an update. */
    public static Optional<LaterChange> namedBy(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.UPDATE
                ? LaterChange.stored(batch.valuesAt(i).unparsed())
                : Optional.empty();
    }

    /** A redriven dead letter stays one, because the group may have read the later change with another filter. */
    public Verdict of(GroupEvent update, boolean isReplayed) {
        LaterChange later = namedBy(update.batch(), update.index()).orElse(null);
        if (later == null || update.deadLetter().isPresent() || !filter.wants(later.action())) {
            return Verdict.DEAD_LETTER;
        }
        Optional<Replay> replay = isReplayed ? view.replays().newest(group.id()) : Optional.empty();
        long end = Math.min(
                filter.endOffset(),
                replay.filter(one -> !one.reachesPresent())
                        .map(one -> one.range().to())
                        .orElse(Long.MAX_VALUE));
        StreamState own = view.stream(group.streamId()).orElseThrow();
        if (!filter.evaluatesValues()
                && !filter.discards().mayHave(update.offset())
                && end == Long.MAX_VALUE
                && StreamKind.of(own.name()).hasSource()) {
            return Verdict.PASS_OVER;
        }
        Search search = new Search(update, later, end, replay);
        boolean isInArchive = replay.map(one -> one.streamOf(update.offset(), own.id()))
                .filter(id -> id != own.id())
                .flatMap(view::stream)
                .filter(filled -> search.in(filled) == Verdict.PASS_OVER)
                .isPresent();
        return isInArchive ? Verdict.PASS_OVER : search.in(own);
    }

    /** The search for the later change of one update. */
    private final class Search {

        private final GroupEvent update;
        private final LaterChange later;
        private final long end;
        private final SourcePosition transaction;
        private final Optional<Replay> replay;

        Search(GroupEvent update, LaterChange later, long end, Optional<Replay> replay) {
            this.replay = replay;
            this.update = update;
            this.later = later;
            this.end = end;
            this.transaction = SourcePosition.firstOf(
                    update.batch().columns().position(update.index()).epoch(), later.commitLsn());
        }

        Verdict in(StreamState stream) {
            long start = Math.max(update.offset() + 1, start(stream));
            long guess = hints.startFor(hintKey(stream), update.offset());
            return (guess > start ? from(stream, guess) : Optional.<Verdict>empty())
                    .or(() -> from(stream, start))
                    .orElse(Verdict.DEAD_LETTER);
        }

        private SearchHints.Key hintKey(StreamState stream) {
            return new SearchHints.Key(group.id(), stream.id(), transaction);
        }

        private long start(StreamState stream) {
            if (isInTransaction(update.batch(), update.index())) {
                return stream.earliest();
            }
            LongSupplier lookup = () -> new StartLookup(batches).ofPosition(view, stream, transaction);
            return stream.id() == group.streamId()
                    ? starts.computeIfAbsent(transaction, _ -> lookup.getAsLong())
                    : lookup.getAsLong();
        }

        /** Returns nothing if the later change is not found from this offset on, and is not worth waiting for. */
        private Optional<Verdict> from(StreamState stream, long start) {
            long next = start;
            for (long spent = 0; next < Math.min(end, stream.end()); ) {
                LogBatch batch = spent < BUDGET_BYTES
                        ? batches.at(view, stream.id(), next).orElse(null)
                        : null;
                if (batch == null) {
                    return Optional.empty();
                }
                for (; next < Math.min(end, batch.endOffset()); next++) {
                    int i = (int) (next - batch.baseOffset());
                    if (!isInTransaction(batch, i)) {
                        return Optional.empty();
                    }
                    if (isNamed(batch, i)) {
                        hints.found(hintKey(stream), update.offset(), next);
                        return Optional.of(isSelected(batch, i) ? Verdict.PASS_OVER : Verdict.DEAD_LETTER);
                    }
                }
                spent += batch.columns().unpackedBytes() + (long) INDEX_BYTES * batch.size();
            }
            return next < end && isRecent() && mayGrow(stream) ? Optional.of(Verdict.WAIT) : Optional.empty();
        }

        private boolean isInTransaction(LogBatch batch, int i) {
            return batch.columns().commitLsns()[i] == later.commitLsn().value()
                    && batch.columns().epochs()[i] == transaction.epoch();
        }

        /** An update that names the same later change comes before that change. */
        private boolean isNamed(LogBatch batch, int i) {
            if (batch.columns().action(i) != later.action()) {
                return false;
            }
            if (later.action() == Action.TRUNCATE) {
                return batch.version(i)
                        .map(TableVersion::tableId)
                        .equals(update.version().map(TableVersion::tableId));
            }
            long key = update.batch().columns().keyHash(update.index());
            return batch.columns().keyHash(i) == key
                    ? !namedBy(batch, i).equals(Optional.of(later))
                    : key != 0 && batch.columns().oldKeyHash(i) == key;
        }

        private boolean isSelected(LogBatch batch, int i) {
            return filter.subjects(batch)[batch.columns().subject(i)]
                    && filter.evaluate(batch, i).verdict() == FilterResult.Verdict.MATCHES
                    && replay.map(one -> isRepeated(one, batch, i))
                            .orElseGet(() -> !filter.discards().has(batch, i));
        }

        private static boolean isRepeated(Replay replay, LogBatch batch, int i) {
            return replay.reachesPresent()
                    || new EventChoice(replay.request().filter())
                                    .evaluate(batch, i)
                                    .verdict()
                            == FilterResult.Verdict.MATCHES;
        }

        private boolean isRecent() {
            return state.logTimeMillis() - update.batch().stampMillis() < MAX_WAIT_MILLIS;
        }

        /** Returns whether the stream may still get events of the later transaction. After a gap it does not. */
        private boolean mayGrow(StreamState stream) {
            return view.isFilling(stream)
                    || view.source(stream.id())
                            .filter(source -> source.phase() == SourceState.Phase.READY
                                    && source.epoch() == transaction.epoch()
                                    && !source.bound().isAfter(later.commitLsn()))
                            .filter(source -> !isRemoved(source.name()))
                            .isPresent();
        }
    }

    /** The state of a removed source stays with its stream. */
    private boolean isRemoved(String source) {
        return !state.isConfigured(source)
                && view.addedSources().stream().noneMatch(added -> added.name().equals(source));
    }
}
