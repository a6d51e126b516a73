package dev.penstock.broker.engine.planning;

import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * For a group in mode rows: whether a version of a row is superseded, because a newer one that the group gets too lies within
 * the look-ahead. The same row is the same table and the same key, compared as it stands in the events; hashes only find the
 * candidates. A deletion supersedes nothing: it is not delivered. Nor does a version that does not have all that the older one
 * has: a consumer's copy would never get it. One thread; for one plan after the other of a round.
 */
public final class RowVersions {

    /** Events read ahead of the one that is evaluated: as many as a receive over HTTP may ask for. */
    static final int LOOK_AHEAD = 1_000;

    private record Version(LogBatch batch, int index) {
        long offset() {
            return batch.baseOffset() + index;
        }
    }

    private final MachineView view;
    private final int streamId;
    private final GroupFilter filter;
    private final ValueFilter values;
    private final BatchCache batches;
    private final long end;
    /** Versions stored later do not supersede yet: a row that changes all the time would never be delivered. */
    private final long newestMillis;
    /** By hash of the key, rising, of the events between the one evaluated last and {@link #seenTo}. */
    private final Map<Long, ArrayDeque<Version>> ahead = new HashMap<>();

    private long seenTo;

    /** @param nowMillis log time */
    RowVersions(
            MachineView view,
            GroupState group,
            GroupFilter filter,
            ValueFilter values,
            BatchCache batches,
            long end,
            long nowMillis) {
        long delayMillis = group.config().delayMillis();
        this.newestMillis = delayMillis == 0 ? Long.MAX_VALUE : view.outages().startOfDelay(delayMillis, nowMillis);
        this.view = view;
        this.streamId = group.streamId();
        this.filter = filter;
        this.values = values;
        this.batches = batches;
        this.end = end;
    }

    /** For a reader that limits its work by itself. */
    public RowVersions(
            MachineView view, GroupState group, GroupFilter filter, BatchCache batches, long end, long nowMillis) {
        this(view, group, filter, new ValueFilter(filter, ValueFilter.BUDGET), batches, end, nowMillis);
    }

    /** Events must be asked for in rising order. */
    public boolean isSuperseded(LogBatch batch, int i) {
        long key = batch.columns().keyHash(i);
        if (key == 0 || !isVersion(batch, i)) {
            return false;
        }
        long offset = batch.baseOffset() + i;
        lookAhead(offset);
        ArrayDeque<Version> versions = ahead.getOrDefault(key, new ArrayDeque<>());
        while (!versions.isEmpty() && versions.getFirst().offset() <= offset) {
            versions.removeFirst();
        }
        return versions.stream().anyMatch(newer -> supersedes(newer.batch, newer.index, batch, i));
    }

    /** Whether the newer of two events takes the place of the older one. Without a key no row is known to be the same. */
    boolean supersedes(LogBatch newerBatch, int newer, LogBatch olderBatch, int older) {
        return olderBatch.columns().keyHash(older) != 0
                && isVersion(olderBatch, older)
                && isVersion(newerBatch, newer)
                && isSameRow(newerBatch, newer, olderBatch, older)
                && hasAllOf(newerBatch, newer, olderBatch, older)
                && values.matches(newerBatch, newer);
    }

    private void lookAhead(long offset) {
        seenTo = Math.max(seenTo, offset + 1);
        long to = Math.min(end, offset + 1 + LOOK_AHEAD);
        while (seenTo < to) {
            LogBatch batch = batches.at(view, streamId, seenTo)
                    .orElseThrow(() -> new IllegalStateException("expected offset " + seenTo + " of stream " + streamId
                            + " below its end " + end + " to be stored"));
            if (batch.stampMillis() > newestMillis) {
                return;
            }
            boolean[] wanted = filter.subjects(batch);
            for (; seenTo < Math.min(to, batch.endOffset()); seenTo++) {
                int i = (int) (seenTo - batch.baseOffset());
                long key = batch.columns().keyHash(i);
                if (key != 0 && wanted[batch.columns().subject(i)] && filter.wants(batch, i) && isVersion(batch, i)) {
                    ahead.computeIfAbsent(key, k -> new ArrayDeque<>()).addLast(new Version(batch, i));
                }
            }
        }
    }

    private static boolean isVersion(LogBatch batch, int i) {
        Action action = batch.columns().action(i);
        return action == Action.INSERT || action == Action.UPDATE || action == Action.READ;
    }

    private static boolean isSameRow(LogBatch aBatch, int a, LogBatch bBatch, int b) {
        return subject(aBatch, a).equals(subject(bBatch, b))
                && Arrays.equals(
                        aBatch.decoded().event(a).key(),
                        bBatch.decoded().event(b).key());
    }

    /** Large values that an update leaves as they are do not come with it, and only a change of the key has the old one. */
    private static boolean hasAllOf(LogBatch newerBatch, int newer, LogBatch olderBatch, int older) {
        byte[] missing = newerBatch.decoded().event(newer).unchanged();
        return !KeyChange.isIn(olderBatch, older)
                && (missing.length == 0
                        || Arrays.equals(
                                missing, olderBatch.decoded().event(older).unchanged()))
                && unread(olderBatch, older).containsAll(unread(newerBatch, newer));
    }

    private static List<String> unread(LogBatch batch, int i) {
        return UnreadValues.stored(batch.valuesAt(i).unparsed());
    }

    private static EventSubject subject(LogBatch batch, int i) {
        return batch.header().subjects().get(batch.columns().subject(i));
    }
}
