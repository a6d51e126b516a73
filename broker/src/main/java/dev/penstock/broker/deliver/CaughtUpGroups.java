package dev.penstock.broker.deliver;

import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.LogBatch;
import dev.penstock.broker.plan.SubjectIndex;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The groups that have read their stream to its end. Each new batch is checked once for all of them: only groups whose
 * filter may match are woken, the others have read on without a plan. Guarded by the lock of
 * {@link ReceiveService}, but for {@link #isAwaited}.
 */
final class CaughtUpGroups {

    /** Batches of one stream in one call. */
    private static final int MAX_BATCHES = 100;

    /** Filters evaluated in one call, some microseconds each. No batch is left half-way. */
    private static final int MAX_ASKED = 1_000;

    /** With more groups of its tables a batch is not checked before it is applied: its append would wait for that. */
    private static final int MAX_ASKED_AHEAD = 100;

    private final BatchCache batches;
    private final Map<Integer, End> ends = new ConcurrentHashMap<>();
    private final Map<WaitingGroup, Place> places = new HashMap<>();

    CaughtUpGroups(BatchCache batches) {
        this.batches = batches;
    }

    private static final class End {
        private final SubjectIndex<WaitingGroup> groups = new SubjectIndex<>();
        /** All waiting groups have read to it, or beyond. */
        private long offset;

        private final AtomicInteger waiting = new AtomicInteger();
    }

    /** A group's entry for one stream, kept while the group is planned. */
    private static final class Place {
        private final End end;
        private final SubjectIndex.IndexedSubjects<WaitingGroup> entry;
        private boolean waits;

        private Place(End end, SubjectIndex.IndexedSubjects<WaitingGroup> entry) {
            this.end = end;
            this.entry = entry;
        }
    }

    /** Adds a group that waits for events beyond {@code readTo}. False if others have read on already. */
    boolean add(WaitingGroup waitingGroup, GroupFilter filter, long readTo) {
        leave(waitingGroup);
        End end = ends.computeIfAbsent(waitingGroup.streamId, id -> new End());
        if (end.waiting.get() == 0) {
            end.offset = readTo;
        } else if (readTo < end.offset) {
            return false;
        }
        Place place = places.get(waitingGroup);
        if (place == null || place.end != end || place.entry.filter() != filter) {
            remove(waitingGroup);
            place = new Place(end, end.groups.add(waitingGroup, filter));
            places.put(waitingGroup, place);
        }
        place.waits = true;
        end.waiting.incrementAndGet();
        return true;
    }

    /** The read position of a group that waits; empty for others. */
    Optional<Long> readTo(WaitingGroup waitingGroup) {
        Place place = places.get(waitingGroup);
        return place != null && place.waits ? Optional.of(place.end.offset) : Optional.empty();
    }

    /** The group waits no longer, and continues from the position reached here. */
    void leave(WaitingGroup waitingGroup) {
        Place place = places.get(waitingGroup);
        if (place != null && place.waits) {
            place.waits = false;
            place.end.waiting.decrementAndGet();
            waitingGroup.skipTo(place.end.offset);
        }
    }

    /** Removes the group and its entry. */
    void remove(WaitingGroup waitingGroup) {
        leave(waitingGroup);
        Place place = places.remove(waitingGroup);
        if (place != null) {
            place.end.groups.remove(place.entry);
        }
    }

    /** Whether a group waits for more of the stream. */
    boolean isAwaited(int streamId) {
        End end = ends.get(streamId);
        return end != null && end.waiting.get() > 0;
    }

    /** The groups that have read to this batch, which follows the stream, and may want an event of it. */
    List<WaitingGroup> waitingFor(int streamId, LogBatch next) {
        End end = ends.get(streamId);
        Set<WaitingGroup> waiting = end == null || end.offset != next.baseOffset() ? Set.of() : waitingFor(end, next);
        return waiting.size() > MAX_ASKED_AHEAD
                ? List.of()
                : waiting.stream()
                        .filter(waitingGroup -> mayMatch(waitingGroup, next))
                        .toList();
    }

    /**
     * Checks the new batches of a stream.
     *
     * @param woken receives each group that may have a match; it waits here no longer
     * @return whether there are more batches to check
     */
    boolean readOn(MachineView view, int streamId, Consumer<WaitingGroup> woken) {
        End end = ends.get(streamId);
        if (end == null) {
            return false;
        }
        long to = view.stream(streamId).map(StreamState::end).orElse(Long.MAX_VALUE);
        int asked = 0;
        for (int i = 0; end.waiting.get() > 0 && end.offset < to; i++) {
            if (i == MAX_BATCHES || asked >= MAX_ASKED) {
                return true;
            }
            LogBatch batch = batches.at(view, streamId, end.offset).orElse(null);
            Set<WaitingGroup> waiting = waitingFor(end, batch);
            for (WaitingGroup waitingGroup : waiting) {
                if (batch == null || mayMatch(waitingGroup, batch)) {
                    leave(waitingGroup);
                    woken.accept(waitingGroup);
                }
            }
            if (batch == null) {
                return false;
            }
            asked += waiting.size();
            end.offset = batch.endOffset();
        }
        return false;
    }

    private boolean mayMatch(WaitingGroup waitingGroup, LogBatch batch) {
        Place place = places.get(waitingGroup);
        return place == null || place.entry.filter().mayMatch(batch);
    }

    /**
     * The groups whose tables occur in the batch.
     *
     * @param batch null if it was trimmed before it was read, or its stream deleted: then each group is planned
     */
    private Set<WaitingGroup> waitingFor(End end, @Nullable LogBatch batch) {
        Set<WaitingGroup> found = new LinkedHashSet<>();
        Consumer<WaitingGroup> add = waitingGroup -> {
            if (readTo(waitingGroup).isPresent()) {
                found.add(waitingGroup);
            }
        };
        if (batch == null) {
            end.groups.forEach(add);
        } else {
            end.groups.forEachMatching(batch.header(), add);
        }
        return found;
    }
}
