package dev.penstock.broker.engine.events;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Searches the local log in either direction, on any node. Each call stops when its time is over, and says which range it has
 * covered. Thread-safe; reads block on the store. Refusals are thrown as {@link Refused}.
 */
public final class EventSearch {

    /**
     * What goes into a page.
     *
     * @param form turns an event, as it is rendered and as it is stored, into what the page holds, such as a preview
     */
    public record Wanted(EventSelector selector, int limit, BiFunction<RenderedEvent, GroupEvent, byte[]> form) {}

    /** @param filterError why the expression failed on the event, which is listed for that reason. It is empty for
     *     a shaped message, which has no place for it */
    public record Found(byte[] json, Optional<String> filterError) {}

    public record Page(List<Found> events, StreamScan.Range scanned, List<String> warnings) {
        public Page(List<Found> events, StreamScan.Range scanned) {
            this(events, scanned, List.of());
        }
    }

    /**
     * @param to exclusive
     * @param whole false if retention has removed its first events, or its last ones are not stored
     * @param continues true if events follow the page, whether they are stored yet or not
     */
    public record Transaction(
            Lsn commitLsn, long from, long to, long events, boolean whole, boolean continues, Page page) {}

    private final AppliedState state;
    private final StreamRulesCache streamRules = new StreamRulesCache();

    public EventSearch(AppliedState state) {
        this.state = state;
    }

    /** Opens a scan for a search of the caller's own. */
    public StreamScan scan(String stream, BooleanSupplier timeOver) {
        return StreamScan.open(state, stream, timeOver);
    }

    /** Opens a scan of the stream that the group reads. */
    public StreamScan scanForGroup(String group, BooleanSupplier timeOver) {
        return StreamScan.open(
                state,
                view -> view.stream(GroupCommandExecutor.named(view, group).streamId())
                        .orElseThrow(),
                timeOver);
    }

    /** Returns the stored events from one position on, and before another. */
    public Page oldestFirst(
            String stream, StartPosition start, StartPosition until, Wanted wanted, BooleanSupplier timeOver) {
        try (StreamScan scan = scan(stream, timeOver)) {
            Positions positions = Positions.uncached();
            StreamState of = scan.stream();
            StartPosition first = start instanceof StartPosition.AtOffset at
                    ? new StartPosition.AtOffset(TrimmedEvents.passed(scan.view(), of, at.offset(), wanted.selector()))
                    : start;
            long from = positions.first(scan.view(), of, first);
            long to = positions.inside(scan.view(), of, until);
            if (from > to && !(until instanceof StartPosition.Latest)) {
                throw new Refused(ErrorCode.INVALID_REQUEST, "expected an end that is not before the start");
            }
            Page page = new Walk(scan, wanted, 1).page(from, to);
            // The further pages of a search begin at offsets, and the search itself lists the gaps.
            return start.needsSearch()
                    ? new Page(page.events(), page.scanned(), positions.warnings(scan.view(), of, start, from, to))
                    : page;
        }
    }

    /** Returns the events up to the position, including those at its offset, time or LSN, as far as they lie before {@code until}. */
    public Page newestFirst(
            String stream, StartPosition start, StartPosition until, Wanted wanted, BooleanSupplier timeOver) {
        try (StreamScan scan = scan(stream, timeOver)) {
            Positions positions = Positions.uncached();
            long to = Math.min(
                    positions.after(scan.view(), scan.stream(), start),
                    positions.inside(scan.view(), scan.stream(), until));
            return new Walk(scan, wanted, -1).page(to - 1, scan.stream().earliest() - 1);
        }
    }

    /** @param event its id or its offset */
    public RenderedEvent event(String stream, String event, EventSelector visible) {
        try (StreamScan scan = scan(stream, () -> false)) {
            GroupEvent found = scan.event(event);
            ReaderRules rules = rules(scan, visible);
            if (!visible.new InBatch(found.batch(), rules).mayShow(found.index())) {
                throw new Refused(
                        ErrorCode.FORBIDDEN,
                        found.batch().isDerived(found.index())
                                ? "the event is a document, in which the transform may hide nothing; search for it with its table in 'tables'"
                                : "the event is a message to a queue, and the key lacks the scope consume for that queue");
            }
            return rules.renderer().renderOrError(found);
        }
    }

    /** Returns the events that were committed together with this one, from the offset on. */
    public Transaction transaction(String stream, String event, long offset, Wanted wanted, BooleanSupplier timeOver) {
        try (StreamScan scan = scan(stream, timeOver)) {
            GroupEvent found = scan.event(event);
            SourcePosition at = found.batch().columns().position(found.index());
            SourcePosition first = SourcePosition.firstOf(at.epoch(), at.commitLsn());
            SourcePosition last = new SourcePosition(at.epoch(), at.commitLsn(), Long.MAX_VALUE);
            StartLookup lookup = new StartLookup(new BatchCache(0));
            long from = lookup.ofPosition(scan.view(), scan.stream(), first);
            long to = lookup.ofPosition(scan.view(), scan.stream(), last);
            boolean begins =
                    BatchCodec.header(scan.batchAt(from).encoded()).previous().compareTo(first) < 0
                            || from > scan.stream().earliest();
            boolean ends = to < scan.stream().end()
                    || BatchCodec.header(scan.batchAt(to - 1).encoded()).endsTransaction();
            boolean hasEnd = ends && !isCutByGap(scan, from, to);
            StreamState of = scan.stream();
            Page page = new Walk(scan, wanted, 1).page(Math.min(Math.max(of.stored(offset), from), to), to);
            StreamScan.Range read = page.scanned();
            return new Transaction(
                    at.commitLsn(),
                    of.shown(from),
                    of.shown(to - 1) + 1,
                    found.batch().isDerived(found.index()) ? 0 : to - from - schemaEvents(scan, from, to),
                    begins && hasEnd,
                    !ends || !read.complete(),
                    new Page(
                            page.events(),
                            new StreamScan.Range(
                                    read.from(), read.to(), read.complete() && hasEnd, read.earliest(), read.end())));
        }
    }

    /** The gap that cuts a transaction off is stored as its last event, in a batch of its own. */
    private static boolean isCutByGap(StreamScan scan, long from, long to) {
        StoredBatch last = scan.batchAt(to - 1);
        return last.baseOffset() > from
                && new LogBatch(last).columns().action(0) == Action.GAP
                && !BatchCodec.header(scan.batchAt(last.baseOffset() - 1).encoded())
                        .endsTransaction();
    }

    /** Returns a renderer with a reader's own transform, for the events that are stored now. Blocks on the store. */
    public EventRenderer renderer(String stream, Transform transform) {
        try (StreamScan scan = scan(stream, () -> false)) {
            return rules(scan, EventSelector.ALL.with(new ReaderTransforms(Transform.NONE, transform)))
                    .renderer();
        }
    }

    private ReaderRules rules(StreamScan scan, EventSelector selector) {
        return new ReaderRules(selector.transforms(), scan.view(), scan.stream(), streamRules);
    }

    /** A schema event is the first event of its version, so only these have to be read. */
    private static long schemaEvents(StreamScan scan, long from, long to) {
        BatchCache last = new BatchCache(0);
        int stream = scan.stream().id();
        return scan.view().tables(stream).all().stream()
                .mapToLong(StreamTables.Stored::offset)
                .filter(offset -> offset >= from && offset < to)
                .distinct()
                .filter(offset -> {
                    LogBatch batch = last.at(scan.view(), stream, offset).orElseThrow();
                    return batch.columns().action((int) (offset - batch.baseOffset())) == Action.SCHEMA;
                })
                .count();
    }

    /** Collects one page. */
    private final class Walk {

        private final StreamScan scan;
        private final Wanted wanted;
        private final ReaderRules rules;
        private final EventRenderer renderer;
        private final List<Found> found = new ArrayList<>();

        /** 1 towards newer events, -1 towards older ones. */
        private final int step;

        private long next;
        private long bytes;
        private boolean full;

        Walk(StreamScan scan, Wanted wanted, int step) {
            this.scan = scan;
            this.wanted = wanted;
            this.step = step;
            this.rules = rules(scan, wanted.selector());
            this.renderer = rules.renderer();
        }

        /** @param stop the first offset in the direction of the walk that is not read */
        Page page(long first, long stop) {
            next = first;
            while (isBefore(stop) && !full && (next == first || !scan.isSpent())) {
                StoredBatch batch = scan.batchAt(next);
                long batchStop = step > 0 ? Math.min(stop, batch.endOffset()) : Math.max(stop, batch.baseOffset() - 1);
                if (wanted.selector().mayWant(batch)) {
                    read(new LogBatch(batch), batchStop);
                } else {
                    next = batchStop;
                }
            }
            boolean complete = !isBefore(stop);
            return new Page(
                    found, step > 0 ? scan.range(first, next, complete) : scan.range(next + 1, first + 1, complete));
        }

        private boolean isBefore(long stop) {
            return step > 0 ? next < stop : next > stop;
        }

        /** Reads at least one event, unless the page is full. */
        private void read(LogBatch batch, long stop) {
            EventSelector.InBatch selected = wanted.selector().new InBatch(batch, rules);
            boolean evaluatesValues = wanted.selector().evaluatesValues();
            while (isBefore(stop) && !full) {
                int i = Math.toIntExact(next - batch.baseOffset());
                boolean isSelected = selected.has(i);
                if (isSelected && !add(batch, selected.filterError(i))) {
                    full = true;
                    return;
                }
                next += step;
                if (isSelected || evaluatesValues) {
                    scan.spend(batch.columns().valueBytes(i));
                    full = found.size() == wanted.limit() || scan.isSpent();
                }
            }
        }

        /** Returns false if the event does not fit into the page. */
        private boolean add(LogBatch batch, Optional<String> filterError) {
            GroupEvent stored = new GroupEvent(batch, Math.toIntExact(next - batch.baseOffset()), next);
            RenderedEvent event = renderer.renderOrError(stored);
            byte[] json = wanted.form().apply(event, stored);
            bytes += json.length;
            return (found.isEmpty() || bytes <= ResponseMemory.MAX_EVENT_BYTES)
                    && found.add(new Found(json, filterError.filter(error -> !event.isShaped())));
        }
    }
}
