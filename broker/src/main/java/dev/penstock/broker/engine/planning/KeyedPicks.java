package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The messages picked for one plan of an ordered group, within its limits. */
final class KeyedPicks {
    final int max;
    final TreeMap<Long, KeyOrder> events = new TreeMap<>();
    final TreeMap<Long, UnsettledMessage> retries = new TreeMap<>();
    /**
     * Offsets below which all unsettled messages of a key are granted: a thousand of one key are not walked a thousand
     * times.
     */
    final Map<Long, Long> outBelow = new HashMap<>();

    final Set<Long> keys = new HashSet<>();
    final Set<Long> subjects = new HashSet<>();
    final Set<Long> barriers = new HashSet<>();
    private final long maxBytes;
    private long bytes;
    boolean full;

    KeyedPicks(int max, long maxBytes) {
        this.max = max;
        this.maxBytes = maxBytes;
        this.full = max <= 0;
    }

    int room() {
        return max - count();
    }

    int count() {
        return events.size() + retries.size();
    }

    boolean takeRetry(UnsettledMessage message, int bodyBytes) {
        if (!fits(bodyBytes)) {
            return false;
        }
        retries.put(message.offset(), message);
        note(message.order());
        return true;
    }

    boolean take(long offset, KeyOrder order, int bodyBytes) {
        if (!fits(bodyBytes)) {
            return false;
        }
        events.put(offset, order);
        note(order);
        return true;
    }

    private boolean fits(int bodyBytes) {
        if (count() == max || (bytes > 0 && bytes + bodyBytes > maxBytes)) {
            full = true;
            return false;
        }
        bytes += bodyBytes;
        full = count() + 1 == max;
        return true;
    }

    private void note(KeyOrder order) {
        subjects.add(order.subject());
        if (order.isBarrier()) {
            barriers.add(order.subject());
        }
        for (long key : order.keys()) {
            keys.add(key);
        }
    }
}
