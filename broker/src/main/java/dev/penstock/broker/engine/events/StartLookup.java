package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TimeSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Finds the offset that a time or an LSN means: a binary search over the batches of the log, then a walk through the
 * index of one. Reads some twenty batches of a log of a million, and more where a {@link TimeSearch} needs them.
 */
public final class StartLookup {

    private static final int MAX_BATCHES_WITHOUT_COMMIT = 1_000;

    private final BatchCache batches;

    public StartLookup(BatchCache batches) {
        this.batches = batches;
    }

    /** Commit times are not in order; no event before the one that is found was committed then or later. */
    TimeSearch ofTime(MachineView view, StreamState stream, long micros) {
        TimeSearch search = new TimeSearch(micros);
        long next = firstBatch(
                stream,
                offset -> view.batchTimesAt(stream.id(), offset)
                                .map(BatchTimes::maxCommitMicros)
                                .orElse(Long.MAX_VALUE)
                        >= micros);
        while (next < stream.end()) {
            // After a lag this walk is long, and it must not evict the batches that consumers need.
            LogBatch batch = LogBatch.read(view, stream.id(), next).orElseThrow();
            for (; next < batch.endOffset(); next++) {
                if (search.endsWith(next, batch.columns(), Math.toIntExact(next - batch.baseOffset()))) {
                    return search;
                }
            }
        }
        return search;
    }

    /** Returns the time of the oldest stored commit, unless many batches without one come first. */
    OptionalLong oldestCommitMicros(MachineView view, StreamState stream) {
        long next = stream.earliest();
        for (int read = 0; read < MAX_BATCHES_WITHOUT_COMMIT && next < stream.end(); read++) {
            LogBatch batch = batch(view, stream, next);
            for (int i = Math.toIntExact(next - batch.baseOffset()); i < batch.size(); i++) {
                if (batch.columns().hasCommitTime(i)) {
                    return OptionalLong.of(batch.columns().commitMicros(i));
                }
            }
            next = batch.endOffset();
        }
        return OptionalLong.empty();
    }

    /** Returns the offset of the first event at or after the LSN of an epoch, or of the message that ends there. */
    long ofLsn(MachineView view, StreamState stream, int epoch, Lsn lsn) {
        long offset = ofPosition(view, stream, SourcePosition.firstOf(epoch, lsn));
        // Postgres names a message outside of transactions by its end, which is one byte after its position.
        return lsn.isAligned() && isLoneMessage(view, stream, offset - 1, lsn.plus(-1)) ? offset - 1 : offset;
    }

    /** LSNs can repeat from epoch to epoch. Returns the newest one with events that had begun at this LSN, as far as the log tells. */
    int epochOf(MachineView view, StreamState stream, Lsn lsn) {
        int epoch = before(view, stream, stream.end()).epoch();
        while (true) {
            long first = ofPosition(view, stream, SourcePosition.firstOf(epoch, Lsn.ZERO));
            int former = before(view, stream, first).epoch();
            if (former == 0
                    || former == epoch
                    || !beginning(view, stream, first).isAfter(lsn)) {
                return epoch;
            }
            epoch = former;
        }
    }

    /** Returns where the epoch that begins with this event has begun in the WAL. Only the present one has a record of that. */
    private Lsn beginning(MachineView view, StreamState stream, long first) {
        SourcePosition event = before(view, stream, first + 1);
        return view.source(stream.id())
                .filter(source -> source.epoch() == event.epoch())
                .map(SourceState::consistentPoint)
                .orElse(event.commitLsn());
    }

    /** Returns the position of the event before an offset of the stream or its end, also if that event is deleted. */
    SourcePosition before(MachineView view, StreamState stream, long offset) {
        if (offset > stream.earliest()) {
            LogBatch batch = batch(view, stream, offset - 1);
            return batch.columns().position(Math.toIntExact(offset - 1 - batch.baseOffset()));
        }
        return offset < stream.end()
                ? batch(view, stream, offset).header().previous()
                : view.source(stream.id()).map(SourceState::last).orElse(SourcePosition.ORIGIN);
    }

    /** Returns the offsets of the stored gaps from one offset up to another. A gap is the last event of its epoch. */
    List<Long> gaps(MachineView view, StreamState stream, long from, long to) {
        List<Long> gaps = new ArrayList<>();
        long next = Math.max(from, stream.earliest());
        while (next < to) {
            int epoch = before(view, stream, next + 1).epoch();
            next = ofPosition(view, stream, SourcePosition.firstOf(epoch + 1, Lsn.ZERO));
            LogBatch last = batch(view, stream, next - 1);
            if (next <= to && last.columns().action(last.size() - 1) == Action.GAP) {
                gaps.add(next - 1);
            }
        }
        return gaps;
    }

    /** Returns the offset after the stored events whose WAL ends at or before this position of the source's present server. */
    public long afterLsn(MachineView view, StreamState stream, Lsn end) {
        SourceState source = view.source(stream.id()).orElseThrow();
        SourcePosition next = SourcePosition.firstOf(source.epoch(), end);
        long offset = next.isAfter(source.last()) ? stream.end() : ofPosition(view, stream, next);
        // A message that version 0.4.0 or an earlier one has stored has the position of its end.
        return isLoneMessage(view, stream, offset, end) ? offset + 1 : offset;
    }

    private boolean isLoneMessage(MachineView view, StreamState stream, long offset, Lsn at) {
        if (offset < stream.earliest() || offset >= stream.end()) {
            return false;
        }
        LogBatch batch = batch(view, stream, offset);
        int i = Math.toIntExact(offset - batch.baseOffset());
        return batch.columns().isLoneMessage(i)
                && batch.columns().position(i).commitLsn().equals(at);
    }

    /** Returns the offset of the first event at or after the position, or the end of the stream. */
    public long ofPosition(MachineView view, StreamState stream, SourcePosition from) {
        long in = firstBatch(
                stream, offset -> batch(view, stream, offset).header().last().compareTo(from) >= 0);
        return firstEvent(view, stream, in, (columns, i) -> columns.position(i).compareTo(from) >= 0);
    }

    /** An offset in the first batch that is far enough, or the stream's end. {@code far} is asked about batches only. */
    private static long firstBatch(StreamState stream, LongPredicate far) {
        long low = stream.earliest();
        long high = stream.end();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (far.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private interface Event {
        boolean isWanted(EventBatch.Columns columns, int i);
    }

    private long firstEvent(MachineView view, StreamState stream, long offset, Event event) {
        if (offset >= stream.end()) {
            return stream.end();
        }
        LogBatch batch = batch(view, stream, offset);
        for (int i = 0; i < batch.size(); i++) {
            long at = batch.baseOffset() + i;
            if (at >= stream.earliest() && event.isWanted(batch.columns(), i)) {
                return at;
            }
        }
        return batch.endOffset();
    }

    private LogBatch batch(MachineView view, StreamState stream, long offset) {
        return batches.at(view, stream.id(), offset)
                .orElseThrow(() -> new IllegalStateException("expected offset " + offset + " of stream " + stream.name()
                        + ", below its end " + stream.end() + ", to be stored"));
    }
}
