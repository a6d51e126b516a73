package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** The number of events that a filter wants between two offsets, both of which move forward. One thread. */
final class WantedEvents {
    private final GroupFilter filter;
    /** All wanted events lie from here on. */
    private long from;

    private long to;
    private long events;
    private long seen;
    private long seenWanted;

    WantedEvents(GroupFilter filter) {
        this.filter = filter;
    }

    WantedEvents copy() {
        WantedEvents copy = new WantedEvents(filter);
        copy.from = from;
        copy.to = to;
        copy.events = events;
        copy.seen = seen;
        copy.seenWanted = seenWanted;
        return copy;
    }

    /** @param isTimeOver asked between two batches; each count takes one batch at least */
    record Log(MachineView view, StreamState stream, BatchCache batches, BooleanSupplier isTimeOver) {

        /** Empty if it is trimmed. */
        Optional<LogBatch> at(long offset) {
            return offset < stream.end() ? batches.at(view, stream.id(), offset) : Optional.empty();
        }
    }

    /** Counts from {@code readPosition} to the end, as far as there is time, without what was appended before {@code oldestStampMillis}. */
    void count(Log log, long readPosition, long oldestStampMillis) {
        beginAt(log, readPosition, oldestStampMillis);
        countOn(log, oldestStampMillis);
    }

    /** Does the same, but reads no new batch if those that were counted give an estimate. */
    void estimate(Log log, long readPosition, long oldestStampMillis) {
        beginAt(log, readPosition, oldestStampMillis);
        if (seen == 0) {
            countOn(log, oldestStampMillis);
        }
    }

    private void beginAt(Log log, long readPosition, long oldestStampMillis) {
        long start = Math.max(readPosition, log.stream.earliest());
        dropPassed(log, start, oldestStampMillis);
        if (to < start) {
            restart(start);
        }
    }

    private void countOn(Log log, long oldestStampMillis) {
        Optional<LogBatch> next = log.at(to);
        while (next.isPresent() && to < filter.endOffset()) {
            LogBatch batch = next.get();
            if (events == 0) {
                from = to;
            }
            long wanted = batch.stampMillis() < oldestStampMillis ? 0 : filter.count(batch, to, batch.endOffset());
            events += wanted;
            seenWanted += wanted;
            seen += batch.endOffset() - to;
            to = batch.endOffset();
            next = log.isTimeOver.getAsBoolean() ? Optional.empty() : log.at(to);
        }
    }

    private void dropPassed(Log log, long start, long oldestStampMillis) {
        while (events > 0) {
            LogBatch batch = log.at(from).orElse(null);
            if (batch == null || (from < start && log.isTimeOver.getAsBoolean())) {
                restart(start);
                return;
            }
            long end = batch.endOffset();
            long passed = batch.stampMillis() < oldestStampMillis ? end : Math.min(start, end);
            if (passed <= from) {
                if (filter.count(batch, from, end) > 0) {
                    return;
                }
                passed = end;
            }
            events -= filter.count(batch, from, passed);
            from = passed;
        }
    }

    private void restart(long offset) {
        from = offset;
        to = offset;
        events = 0;
        seen = 0;
        seenWanted = 0;
    }

    /** Up to {@code end}; what is not counted yet by the share of what was. */
    long events(long end) {
        return seen == 0 ? events : events + Math.round((double) seenWanted / seen * uncounted(end));
    }

    /** Up to {@code end}, if the filter wants all that is not counted yet. */
    long atMost(long end) {
        return events + uncounted(end);
    }

    /** Whether what is not counted yet can add a tenth at most. */
    boolean isKnown(long end) {
        return uncounted(end) <= events / 10;
    }

    long countedTo() {
        return to;
    }

    private long uncounted(long end) {
        return Math.max(0, Math.min(end, filter.endOffset()) - to);
    }

    /** The offset of the first one, or of one before it in the same batch. */
    OptionalLong first() {
        return events == 0 ? OptionalLong.empty() : OptionalLong.of(from);
    }
}
