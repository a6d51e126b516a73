package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a message from following one that has failed far more often in the same response, which is sorted by offset. A consumer may release the
 * rest of a response after a failure, so a message that came behind the same one each time would never be handled. Similar counts stay together,
 * so that the retries after an outage come in full responses.
 */
final class FailureOrder {
    private final boolean isOrdered;

    /** The keys of the retries in an ordered group. Their later events have to follow them anyway. */
    private final Set<Long> retriedKeys = new HashSet<>();

    /** The lowest offset for each count of failures, and the highest one that need not follow a retry. */
    private final Map<Integer, Long> firsts = new HashMap<>();

    private final Map<Integer, Long> lasts = new HashMap<>();

    FailureOrder(GroupConfig.Ordering ordering) {
        this.isOrdered = ordering == GroupConfig.Ordering.KEY;
    }

    void clear() {
        retriedKeys.clear();
        firsts.clear();
        lasts.clear();
    }

    boolean admits(UnsettledMessage message) {
        for (Map.Entry<Integer, Long> first : firsts.entrySet()) {
            if (first.getValue() < message.offset()
                    && isFarMore(first.getKey(), message.deliveries())
                    && isFree(message)) {
                return false;
            }
        }
        for (Map.Entry<Integer, Long> last : lasts.entrySet()) {
            if (message.offset() < last.getValue() && isFarMore(message.deliveries(), last.getKey())) {
                return false;
            }
        }
        return true;
    }

    void add(UnsettledMessage message) {
        boolean isFree = isFree(message);
        firsts.merge(message.deliveries(), message.offset(), Math::min);
        if (isFree) {
            lasts.merge(message.deliveries(), message.offset(), Math::max);
        }
        if (isOrdered && (message.deliveries() > 0 || !isFree)) {
            Arrays.stream(message.order().waitingKeys()).forEach(retriedKeys::add);
        }
    }

    private static boolean isFarMore(int failures, int others) {
        return failures > 2L * others + 1;
    }

    private boolean isFree(UnsettledMessage message) {
        return Arrays.stream(message.order().waitingKeys()).noneMatch(retriedKeys::contains);
    }
}
