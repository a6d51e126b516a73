package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.KeyOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The new messages of a FIFO queue that one receive may choose from. As with SQS, the messages of one message group come before
 * those of the next, so that consumers share the groups. For one plan.
 */
final class MessageGroupOrder {

    /** Messages read for each one that is wanted. */
    private static final int LOOK_AHEAD = 20;

    private static final int MAX_LOOK_AHEAD = 1_000;

    /** @param order of its first message */
    private record MessageGroup(KeyOrder order, List<Long> offsets) {}

    private final Map<Long, MessageGroup> groups = new LinkedHashMap<>();

    static int lookAhead(int wanted) {
        return Math.min(wanted * LOOK_AHEAD, MAX_LOOK_AHEAD);
    }

    /** In order of offsets. */
    void add(KeyOrder order, long offset) {
        groups.computeIfAbsent(order.key(), key -> new MessageGroup(order, new ArrayList<>(1)))
                .offsets
                .add(offset);
    }

    /**
     * Messages left to other receives if this one takes so many: up to the last message of each skipped group, so that
     * the next receive finds all of them.
     *
     * @param isBlocked asked for the first message of a group only: what blocks that one blocks all. Not asked for groups
     *     that begin behind all that is taken or left
     */
    NavigableSet<Long> leftBy(int wanted, BiPredicate<KeyOrder, Long> isBlocked) {
        TreeSet<Long> left = new TreeSet<>();
        long lastTaken = -1;
        long end = -1;
        int taken = 0;
        for (MessageGroup group : groups.values()) {
            List<Long> offsets = group.offsets;
            if (taken == wanted && offsets.get(0) > end) {
                break;
            }
            if (isBlocked.test(group.order, offsets.get(0))) {
                continue;
            }
            int of = Math.min(offsets.size(), wanted - taken);
            taken += of;
            lastTaken = of == 0 ? lastTaken : Math.max(lastTaken, offsets.get(of - 1));
            left.addAll(offsets.subList(of, offsets.size()));
            end = Math.max(end, offsets.get(0) < lastTaken ? offsets.get(offsets.size() - 1) : lastTaken);
        }
        return left.headSet(end, true);
    }
}
