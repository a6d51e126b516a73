package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unsettled messages of an ordered group that are not replayed, by key and by subject. Each question is a search in the store, until these have
 * cost as much as reading all messages once; then that is done. Leased ranges have no index by key, so they are always read. For one view.
 *
 * <p>A message does not block its keys if its acknowledgement precedes the plan in the same entry. If the state machine refuses that
 * acknowledgement, it also refuses a grant that depends on it.
 */
public final class UnsettledKeys {

    /** Rows that are read in the time of one search. */
    private static final int ROWS_PER_SEARCH = 16;

    /** The same for offsets above the low watermark, of which some have left tombstones among the rows. */
    private static final int OFFSETS_PER_SEARCH = 256;

    private final MachineView view;
    private final GroupState group;
    private final long rows;
    private long searchesLeft;
    private final List<LeaseRef> acks;
    private final Set<Long> settlingRows = new HashSet<>();
    private final List<KeyOrder> settling = new ArrayList<>();

    /** Both have the rising offsets of each key. */
    private @Nullable Map<Long, List<Long>> inRanges;

    private @Nullable Map<Long, List<Long>> all;
    private @Nullable Map<Long, Integer> countOfSubject;

    public UnsettledKeys(MachineView view, GroupState group) {
        this(view, group, List.of());
    }

    UnsettledKeys(MachineView view, GroupState group, List<LeaseRef> acks) {
        this.acks = new ArrayList<>(acks);
        this.acks.sort(Comparator.comparingLong(LeaseRef::offset));
        this.view = view;
        this.group = group;
        this.rows = group.unsettledRows() - view.replays().unsettled(group);
        this.searchesLeft =
                rows / ROWS_PER_SEARCH + (group.readPosition() - view.lowWatermark(group)) / OFFSETS_PER_SEARCH;
    }

    /** Returns the offsets of the key's messages in [from, below), rising; at most {@code limit}. */
    public List<Long> ofKey(long key, long from, long below, int limit) {
        Map<Long, List<Long>> leased = inRanges();
        if (all != null || searchesLeft-- <= 0) {
            return find(all(), key, from, below, limit);
        }
        return Stream.concat(
                        view.rowsOfKey(group, key, from, below, limit + settlingRows.size()).stream()
                                .filter(offset -> !settlingRows.contains(offset)),
                        find(leased, key, from, below, limit).stream())
                .sorted()
                .limit(limit)
                .toList();
    }

    /** Returns the keys of the messages that the acknowledgements settle. */
    List<KeyOrder> settling() {
        if (!acks.isEmpty()) {
            inRanges();
        }
        return settling;
    }

    boolean isEmpty() {
        return rows == settling().size();
    }

    private Map<Long, List<Long>> inRanges() {
        if (inRanges == null) {
            List<LeaseRef> ofRows = new ArrayList<>();
            List<UnsettledMessage> leased = staying(view.inRanges(group), settling::add, ofRows::add);
            for (LeaseRef ack : ofRows) {
                view.unsettled(group, ack.offset())
                        .filter(message -> isSettledBy(message, ack) && settlingRows.add(ack.offset()))
                        .ifPresent(message -> settling.add(message.order()));
            }
            inRanges = index(leased);
            all = leased.size() + settling.size() == rows ? inRanges : null;
        }
        return inRanges;
    }

    /**
     * Returns the messages that no acknowledgement settles.
     *
     * @param messages by rising offset
     * @param others gets the acknowledgements of other offsets
     */
    private List<UnsettledMessage> staying(
            List<UnsettledMessage> messages, Consumer<KeyOrder> settled, Consumer<LeaseRef> others) {
        List<UnsettledMessage> staying = new ArrayList<>();
        int next = 0;
        for (UnsettledMessage message : messages) {
            boolean isSettled = false;
            for (; next < acks.size() && acks.get(next).offset() <= message.offset(); next++) {
                if (acks.get(next).offset() < message.offset()) {
                    others.accept(acks.get(next));
                }
                isSettled |= isSettledBy(message, acks.get(next));
            }
            if (isSettled) {
                settled.accept(message.order());
            } else {
                staying.add(message);
            }
        }
        acks.subList(next, acks.size()).forEach(others);
        return staying;
    }

    private static boolean isSettledBy(UnsettledMessage message, LeaseRef ack) {
        return message.state() == UnsettledMessage.State.LEASED
                && message.lease().equals(ack);
    }

    private static List<Long> find(Map<Long, List<Long>> among, long key, long from, long below, int limit) {
        List<Long> offsets = among.get(key);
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

    /**
     * Always reads all: the store has no index for it, and a statement may truncate a thousand tables. It ignores the acknowledgements,
     * which at worst delays a barrier until they are applied.
     */
    int countOfSubject(long subject) {
        if (countOfSubject == null) {
            countOfSubject = readAll().stream()
                    .collect(Collectors.toMap(message -> message.order().subject(), message -> 1, Integer::sum));
        }
        return countOfSubject.getOrDefault(subject, 0);
    }

    /** Returns whether all messages of the subject are leased, and none has failed. */
    boolean areAtHandlers(long subject) {
        return readAll().stream()
                .filter(message -> message.order().subject() == subject)
                .allMatch(message -> message.state() == UnsettledMessage.State.LEASED && message.deliveries() <= 1);
    }

    private Map<Long, List<Long>> all() {
        if (all == null) {
            all = index(staying(readAll(), order -> {}, ack -> {}));
        }
        return all;
    }

    private List<UnsettledMessage> readAll() {
        return view.unreplayed(group, Integer.MAX_VALUE, message -> true);
    }

    private static Map<Long, List<Long>> index(List<UnsettledMessage> messages) {
        Map<Long, List<Long>> offsetsOfKey = new HashMap<>(2 * messages.size());
        for (UnsettledMessage message : messages) {
            for (long key : message.order().keys()) {
                offsetsOfKey.computeIfAbsent(key, first -> new ArrayList<>(1)).add(message.offset());
            }
        }
        return offsetsOfKey;
    }
}
