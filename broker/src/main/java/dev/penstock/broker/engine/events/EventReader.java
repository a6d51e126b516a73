package dev.penstock.broker.engine.events;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads events of the local log, on any node. Thread-safe; reads block on the store: call it from the reader pool, never
 * from an event loop. Refusals are thrown as {@link Refused}. It takes and returns offsets as clients know them.
 */
public final class EventReader {

    /**
     * Work per call, about in bytes read. It bounds how long a search for few events among many occupies a reader
     * thread: some tens of milliseconds.
     */
    private static final long MAX_WORK = 4 << 20;

    private static final long BATCH_WORK = 4 << 10;
    private static final long EVENT_WORK = 64;

    private final AppliedState state;
    private final BatchCache batches;
    private final StreamRulesCache streamRules = new StreamRulesCache();

    public EventReader(AppliedState state, BatchCache batches) {
        this.state = state;
        this.batches = batches;
    }

    /**
     * @param next offset to ask for next
     * @param atEnd true if nothing is stored at {@code next} on this node
     */
    public record Page(List<RenderedEvent> events, long next, boolean atEnd) {}

    /**
     * Events from {@code offset} (inclusive) on. Below the earliest: {@link ErrorCode#OFFSET_TRIMMED}, unless the
     * selector {@linkplain TrimmedEvents wants none} of the deleted events. At or above the
     * end of this node: an empty page. So is one before the end if none was wanted of as many as a call looks at.
     */
    public Page read(String stream, long offset, EventSelector selector, int limit, long maxBytes) {
        if (state.isFallingBehind()) {
            throw new Refused(
                    ErrorCode.NOT_READY,
                    "the disk of this node is stalled, so it gets no new events; ask another node");
        }
        try (MachineView view = state.openView()) {
            StreamState of = Streams.named(stream, state, view);
            long stored = Positions.ofOffset(view, of, TrimmedEvents.passed(view, of, offset, selector));
            ReaderRules rules = new ReaderRules(selector.transforms(), view, of, streamRules);
            return page(view, of, stored, selector, new Filling(selector, rules, limit, maxBytes));
        }
    }

    /** Returns the JSON of the events at these offsets of a group's stream. Throws if this node lacks the group or an event. */
    public List<byte[]> untransformed(int groupId, long[] offsets) {
        try (MachineView view = state.openView()) {
            StreamState stream = view.group(groupId)
                    .flatMap(group -> view.stream(group.streamId()))
                    .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_GROUP, "the group was deleted meanwhile"));
            EventRenderer renderer = new EventRenderer(stream.name());
            List<byte[]> events = new ArrayList<>(offsets.length);
            for (long shown : offsets) {
                long offset = stream.stored(shown);
                events.add(
                        renderer.render(batchAt(view, stream, offset), offset).json());
            }
            return events;
        }
    }

    private Page page(MachineView view, StreamState of, long offset, EventSelector selector, Filling page) {
        boolean readsValues = selector.evaluatesValues();
        long next = offset;
        long work = 0;
        while (next < of.end() && !page.isFull() && work < MAX_WORK) {
            LogBatch batch = batchAt(view, of, next);
            EventSelector.InBatch wanted = selector.new InBatch(batch, page.rules);
            work += BATCH_WORK;
            if (!wanted.mayHaveSome()) {
                next = batch.endOffset();
            }
            while (next < batch.endOffset() && !page.isFull() && work < MAX_WORK) {
                int i = Math.toIntExact(next - batch.baseOffset());
                boolean isWanted = wanted.has(i);
                if (isWanted && !page.add(wanted.event(i), wanted.filterError(i))) {
                    return new Page(page.events, of.shown(next), false);
                }
                boolean wasRead = readsValues || (isWanted && page.isTransformed);
                work += EVENT_WORK + (wasRead ? batch.columns().valueBytes(i) : 0);
                next++;
            }
        }
        return new Page(page.events, of.shown(next), next >= of.end());
    }

    /** The events of one page so far. */
    private static final class Filling {
        private final ReaderRules rules;
        private final EventRenderer renderer;
        private final boolean isTransformed;
        private final int limit;
        private final long maxBytes;
        private final List<RenderedEvent> events;
        private long bytes;

        Filling(EventSelector selector, ReaderRules rules, int limit, long maxBytes) {
            this.rules = rules;
            this.renderer = rules.renderer();
            this.isTransformed = !selector.transforms().equals(ReaderTransforms.NONE);
            this.limit = limit;
            this.maxBytes = maxBytes;
            this.events = new ArrayList<>(Math.min(limit, 256));
        }

        boolean isFull() {
            return events.size() >= limit;
        }

        /** Returns false if the event does not fit. A transform can make it smaller or larger than it is stored. */
        boolean add(GroupEvent event, Optional<String> filterError) {
            if (!isTransformed && filterError.isEmpty()) {
                return fits(event.valueBytes() + EventRenderer.ENVELOPE_BYTES) && events.add(renderer.render(event));
            }
            RenderedEvent rendered = filterError.isPresent()
                    ? renderer.error(event, "FILTER_FAILED", filterError.get())
                    : renderer.renderOrError(event);
            return fits(rendered.bytes()) && events.add(rendered);
        }

        private boolean fits(long more) {
            bytes += more;
            return bytes <= maxBytes || events.isEmpty();
        }
    }

    private LogBatch batchAt(MachineView view, StreamState of, long offset) {
        return batches.at(view, of.id(), offset)
                .orElseThrow(() -> new IllegalStateException("expected offset " + offset + " of stream '" + of.name()
                        + "' below its end " + of.end() + " to be stored"));
    }
}
