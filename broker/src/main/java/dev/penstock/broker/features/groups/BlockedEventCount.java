package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The number of events of an ordered group below its read position that wait for an earlier one of their key or table. Stateless. */
final class BlockedEventCount {

    private BlockedEventCount() {}

    /** Estimated from the share among those that there was time for, if not for all. */
    static long of(WantedEvents.Log log, GroupState group, GroupFilter filter, List<BlockedKey> keys) {
        Map<Long, Long> firstOfKey = new HashMap<>();
        long start = group.readPosition();
        for (BlockedKey key : keys) {
            firstOfKey.put(key.key(), key.offset());
            start = Math.min(start, key.offset());
        }
        EventOrders orders = EventOrders.of(group);
        long blocked = 0;
        long at = Math.max(start, log.stream().earliest());
        start = at;
        while (at < group.readPosition()) {
            LogBatch batch = log.at(at).orElse(null);
            if (batch == null) {
                return blocked;
            }
            long end = Math.min(batch.endOffset(), group.readPosition());
            boolean[] wanted = filter.subjects(batch);
            long[] subjects = EventOrders.subjects(batch);
            for (; at < end; at++) {
                int i = Math.toIntExact(at - batch.baseOffset());
                if (filter.matches(wanted, batch, i) && isBlocked(orders.at(batch, i, subjects), at, firstOfKey)) {
                    blocked++;
                }
            }
            if (log.isTimeOver().getAsBoolean()) {
                return Math.round((double) blocked / (at - start) * (group.readPosition() - start));
            }
        }
        return blocked;
    }

    private static boolean isBlocked(KeyOrder order, long offset, Map<Long, Long> firstOfKey) {
        if (firstOfKey.getOrDefault(BlockedKey.tableKey(order.subject()), Long.MAX_VALUE) <= offset) {
            return true;
        }
        for (long key : order.waitingKeys()) {
            if (firstOfKey.getOrDefault(key, Long.MAX_VALUE) > offset) {
                return false;
            }
        }
        return true;
    }
}
