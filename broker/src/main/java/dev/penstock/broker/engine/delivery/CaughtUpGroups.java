package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.SubjectIndex;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The groups that have read their stream to its end. Each new batch is checked once for all of them. Only the groups whose
 * filter may match are woken, and the others read on without a plan. Only the engine's thread uses it.
 */
final class CaughtUpGroups {

    /** One call checks at most this many batches of a stream. */
    private static final int MAX_BATCHES = 100;

    /** One call checks no further batch after this many filters, which take some microseconds each. */
    private static final int MAX_FILTERS = 1_000;

    private static final class End {
        private final SubjectIndex<WaitingGroup> groups = new SubjectIndex<>();

        /** All waiting groups have read to this offset, or beyond it. */
        private long offset;

        private int waiting;
    }

    /** A group's entry in the index. It stays while the group is planned, because most groups return at once. */
    private record Member(End end, ReadCursor cursor, SubjectIndex.IndexedSubjects<WaitingGroup> entry) {}

    private final BatchCache batches;
    private final Map<Integer, End> ends = new HashMap<>();
    private final Map<WaitingGroup, Member> members = new HashMap<>();

    CaughtUpGroups(BatchCache batches) {
        this.batches = batches;
    }

    /** Adds a group that waits for events after its cursor. Returns false if other groups have read further. */
    boolean add(WaitingGroup group, ReadCursor cursor) {
        End end = ends.computeIfAbsent(cursor.streamId(), id -> new End());
        if (end.waiting == 0) {
            end.offset = cursor.evaluatedTo();
        } else if (cursor.evaluatedTo() < end.offset) {
            return false;
        }
        Member member = members.get(group);
        if (member == null || !member.cursor.equals(cursor)) {
            remove(group);
            members.put(group, new Member(end, cursor, end.groups.add(group, cursor.filter())));
        }
        end.waiting++;
        return true;
    }

    /** Ends the group's wait, and moves its cursor past the batches that were checked meanwhile. */
    void leave(WaitingGroup group) {
        Member member = Objects.requireNonNull(members.get(group));
        member.end.waiting--;
        member.cursor.skipTo(member.end.offset);
    }

    /** Removes the entry of a group that does not wait. */
    void remove(WaitingGroup group) {
        Member member = members.remove(group);
        if (member != null) {
            member.end.groups.remove(member.entry);
        }
    }

    boolean isAwaited(int streamId) {
        End end = ends.get(streamId);
        return end != null && end.waiting > 0;
    }

    /** Returns the groups that have read up to this batch, and whose tables occur in it. */
    Set<WaitingGroup> waitingFor(int streamId, LogBatch next) {
        End end = ends.get(streamId);
        return end == null || end.offset != next.baseOffset() ? Set.of() : waitingFor(end, next);
    }

    /**
     * Checks the new batches of a stream, and returns whether more are left to check.
     *
     * @param wake gets each group that may have a match, and must make it leave
     */
    boolean readOn(MachineView view, int streamId, Consumer<WaitingGroup> wake) {
        End end = Objects.requireNonNull(ends.get(streamId));
        long to = view.stream(streamId).map(StreamState::end).orElse(Long.MAX_VALUE);
        int filters = 0;
        for (int i = 0; end.waiting > 0 && end.offset < to; i++) {
            if (i == MAX_BATCHES || filters >= MAX_FILTERS) {
                return true;
            }
            LogBatch batch = batches.at(view, streamId, end.offset).orElse(null);
            Set<WaitingGroup> waiting = waitingFor(end, batch);
            if (batch == null) {
                waiting.forEach(wake);
                return false;
            }
            waiting.stream().filter(group -> mayMatch(group, batch)).forEach(wake);
            filters += waiting.size();
            end.offset = batch.endOffset();
        }
        return false;
    }

    boolean mayMatch(WaitingGroup group, LogBatch batch) {
        return Objects.requireNonNull(members.get(group)).cursor.filter().mayMatch(batch);
    }

    /** @param batch null if it was trimmed before it was read, or its stream was deleted; all groups are returned then */
    private static Set<WaitingGroup> waitingFor(End end, @Nullable LogBatch batch) {
        Set<WaitingGroup> found = new LinkedHashSet<>();
        if (batch == null) {
            end.groups.forEach(found::add);
        } else {
            end.groups.forEachMatching(batch.header(), batch.names(), found::add);
        }
        found.removeIf(group -> group.phase() != Phase.CAUGHT_UP);
        return found;
    }
}
