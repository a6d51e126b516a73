package dev.penstock.replicator.toast;

import dev.penstock.storage.json.LaterChange;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The places ahead in the stream at which values end, by the hash of a value, a row or a table. Two things with one hash can only cost a
 * value. It also remembers in fixed memory which hashes some change lacks, so that the ends of all others need not be kept. One thread.
 */
final class ValueEnds {
    private static final int FILTER_BITS = 1 << 23;

    /** The filter is renewed when this many of its bits are set, and the changes of the one before have been passed. */
    private static final int RENEWED_AT = FILTER_BITS / 64;

    /**
     * @param place that of the message which has brought it
     * @param before it ends the values of the changes before this place
     * @param change empty if no change of the same row is the cause
     */
    record End(long hash, long place, long before, Optional<LaterChange> change) {}

    private final Queue<End> inOrder = new ArrayDeque<>();
    private final Map<Long, Deque<End>> byHash = new HashMap<>();
    private BitSet lacked = new BitSet();
    private BitSet lackedEarlier = new BitSet();
    private int lackedBits;
    private long lastLackedPlace;
    private long lastEarlierPlace;
    private long present;

    int size() {
        return inOrder.size();
    }

    void noteLacked(long hash, long place) {
        lackedBits += lacked.get(bit(hash)) ? 0 : 1;
        lacked.set(bit(hash));
        lastLackedPlace = place;
    }

    boolean mayBeLacked(long hash) {
        return lacked.get(bit(hash)) || lackedEarlier.get(bit(hash));
    }

    private static int bit(long hash) {
        return (int) hash & (FILTER_BITS - 1);
    }

    /** Takes the ends in the order of their places. */
    void add(End end) {
        if (end.before <= present) {
            return;
        }
        Deque<End> ofHash = byHash.computeIfAbsent(end.hash, _ -> new ArrayDeque<>(1));
        if (ofHash.isEmpty() || ofHash.getLast().before != end.before) {
            ofHash.add(end);
            inOrder.add(end);
        }
    }

    /** Returns the first end of what the change at this place lacks under any of these hashes. */
    Optional<End> first(long place, long... hashes) {
        End first = null;
        for (long hash : hashes) {
            End end = firstOf(hash, place);
            if (end != null && (first == null || end.place < first.place)) {
                first = end;
            }
        }
        return Optional.ofNullable(first);
    }

    private @Nullable End firstOf(long hash, long place) {
        Deque<End> ofHash = byHash.get(hash);
        if (ofHash == null || ofHash.getLast().before <= place) {
            return null;
        }
        return ofHash.stream().filter(end -> end.before > place).findFirst().orElse(null);
    }

    /** Forgets what concerns only the changes before this place. */
    void advanceTo(long place) {
        present = place;
        while (!inOrder.isEmpty() && inOrder.element().place <= place) {
            long hash = inOrder.remove().hash;
            Deque<End> ofHash = Objects.requireNonNull(byHash.get(hash));
            ofHash.removeFirst();
            if (ofHash.isEmpty()) {
                byHash.remove(hash);
            }
        }
        if (lackedBits >= RENEWED_AT && lastEarlierPlace < place) {
            lackedEarlier = lacked;
            lastEarlierPlace = lastLackedPlace;
            lacked = new BitSet();
            lackedBits = 0;
        }
    }
}
