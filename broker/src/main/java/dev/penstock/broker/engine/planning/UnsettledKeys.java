package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unsettled messages of an ordered group, by key and by subject. Each question is a search in the store, until these have
 * cost as much as reading all messages once; then that is done. Leased ranges have no index by key, so they are always read. For one view.
 */
public final class UnsettledKeys {

    /** Rows that are read in the time of one search. */
    private static final int ROWS_PER_SEARCH = 16;

    /** The same for offsets above the low watermark, of which some have left tombstones among the rows. */
    private static final int OFFSETS_PER_SEARCH = 256;

    /** @param offsetsOfKey rising */
    private record All(Map<Long, List<Long>> offsetsOfKey, Map<Long, Integer> countOfSubject) {}

    private final MachineView view;
    private final GroupState group;
    private long searchesLeft;
    private @Nullable All inRanges;
    private @Nullable All all;

    public UnsettledKeys(MachineView view, GroupState group) {
        this.view = view;
        this.group = group;
        this.searchesLeft = group.unsettledRows() / ROWS_PER_SEARCH
                + (group.readPosition() - view.lowWatermark(group)) / OFFSETS_PER_SEARCH;
    }

    /** Returns the offsets of the key's messages in [from, below), rising; at most {@code limit}. */
    public List<Long> ofKey(long key, long from, long below, int limit) {
        if (inRanges == null) {
            List<UnsettledMessage> leased = view.inRanges(group);
            inRanges = index(leased);
            all = leased.size() == group.unsettledRows() ? inRanges : all;
        }
        if (all != null || searchesLeft-- <= 0) {
            return find(all(), key, from, below, limit);
        }
        return Stream.concat(
                        view.rowsOfKey(group, key, from, below, limit).stream(),
                        find(inRanges, key, from, below, limit).stream())
                .sorted()
                .limit(limit)
                .toList();
    }

    private static List<Long> find(All among, long key, long from, long below, int limit) {
        List<Long> offsets = among.offsetsOfKey.get(key);
        if (offsets == null) {
            return List.of();
        }
        int first = placeOf(from, offsets);
        return offsets.subList(first, first + Math.max(0, Math.min(limit, placeOf(below, offsets) - first)));
    }

    private static int placeOf(long offset, List<Long> offsets) {
        int found = Collections.binarySearch(offsets, offset);
        return found < 0 ? -found - 1 : found;
    }

    /** Always reads all: the store has no index for it, and a statement may truncate a thousand tables. */
    int countOfSubject(long subject) {
        return all().countOfSubject.getOrDefault(subject, 0);
    }

    private All all() {
        if (all == null) {
            all = index(view.unsettled(group, 0, Integer.MAX_VALUE, message -> true));
        }
        return all;
    }

    private static All index(List<UnsettledMessage> messages) {
        All read = new All(new HashMap<>(2 * messages.size()), new HashMap<>());
        for (UnsettledMessage message : messages) {
            KeyOrder order = message.order();
            read.countOfSubject.merge(order.subject(), 1, Integer::sum);
            for (long key : order.keys()) {
                read.offsetsOfKey
                        .computeIfAbsent(key, first -> new ArrayList<>(1))
                        .add(message.offset());
            }
        }
        return read;
    }
}
