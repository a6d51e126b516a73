package dev.penstock.broker.features.streams;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs a filter over the newest events of a stream, on any node, and changes nothing. Thread-safe; reads block on the
 * store: call it from the reader pool. Refusals are thrown as {@link Refused}.
 */
public final class FilterTrial {

    public static final int MAX_EVENTS = 10_000;

    private static final int MAX_SHOWN = 100;
    private static final long MAX_SHOWN_BYTES = 4L << 20;

    /** Time on a reader thread at most. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AppliedState state;
    private final BatchCache batches;
    private final LongSupplier nanoTime;

    public FilterTrial(AppliedState state, BatchCache batches) {
        this(state, batches, System::nanoTime);
    }

    FilterTrial(AppliedState state, BatchCache batches, LongSupplier nanoTime) {
        this.state = state;
        this.batches = batches;
        this.nanoTime = nanoTime;
    }

    /** @param filterError why the filter failed on the event, which would become a dead letter */
    public record Shown(RenderedEvent event, Optional<String> filterError) {}

    /**
     * @param from first offset evaluated
     * @param to offset after the last one evaluated
     * @param failed events that would become dead letters because the filter fails on them; not among those matched
     * @param complete false if the time was over before all were evaluated
     * @param shown the first of those that would be delivered
     */
    public record Result(
            long from, long to, int matched, int notMatched, int failed, boolean complete, List<Shown> shown) {
        public Result {
            shown = List.copyOf(shown);
        }
    }

    /** @param last how many of the newest events, 1 to {@link #MAX_EVENTS} */
    public Result run(String stream, GroupFilter filter, int last) {
        long until = nanoTime.getAsLong() + MAX_NANOS;
        try (MachineView view = state.openView()) {
            StreamState of = Streams.named(stream, state, view);
            long from = Math.max(of.earliest(), of.end() - last);
            Tally tally = new Tally(stream, filter);
            long next = from;
            while (next < of.end() && nanoTime.getAsLong() - until < 0) {
                long offset = next;
                LogBatch batch = batches.at(view, of.id(), offset)
                        .orElseThrow(() -> new IllegalStateException("expected offset " + offset + " of stream '"
                                + of.name() + "' below its end " + of.end() + " to be stored"));
                boolean[] subjects = filter.subjects(batch);
                while (next < batch.endOffset() && nanoTime.getAsLong() - until < 0) {
                    tally.add(batch, subjects, next);
                    next++;
                }
            }
            return tally.result(of.shown(from), of.shown(next), next == of.end());
        }
    }

    /** The counts of one run. */
    private static final class Tally {
        private final String stream;
        private final GroupFilter filter;
        private final List<Shown> shown = new ArrayList<>();
        private long shownBytes;
        private int matched;
        private int notMatched;
        private int failed;

        Tally(String stream, GroupFilter filter) {
            this.stream = stream;
            this.filter = filter;
        }

        void add(LogBatch batch, boolean[] subjects, long offset) {
            int i = Math.toIntExact(offset - batch.baseOffset());
            boolean wanted = subjects[batch.columns().subject(i)] && filter.wants(batch, i);
            if (!wanted) {
                notMatched++;
                return;
            }
            FilterResult filterResult = filter.evaluate(batch, i);
            switch (filterResult.verdict()) {
                case MATCHES -> {
                    matched++;
                    show(batch, offset, Optional.empty());
                }
                case DOES_NOT_MATCH -> notMatched++;
                case FAILED -> {
                    failed++;
                    show(batch, offset, Optional.of(filterResult.reason()));
                }
            }
        }

        private void show(LogBatch batch, long offset, Optional<String> filterError) {
            if (shown.size() < MAX_SHOWN && (shown.isEmpty() || shownBytes < MAX_SHOWN_BYTES)) {
                RenderedEvent event = new EventRenderer(stream).render(batch, offset);
                shownBytes += event.json().length;
                if (shown.isEmpty() || shownBytes <= MAX_SHOWN_BYTES) {
                    shown.add(new Shown(event, filterError));
                }
            }
        }

        Result result(long from, long to, boolean complete) {
            return new Result(from, to, matched, notMatched, failed, complete, shown);
        }
    }
}
