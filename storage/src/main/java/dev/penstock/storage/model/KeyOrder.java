package dev.penstock.storage.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Order of an event in an ordered group. Events with a common key are delivered one after the other. A barrier (a
 * truncate) waits until no other event of its subject is unsettled, and blocks all later events of its subject. All
 * fields are hashes: a collision only blocks more.
 *
 * @param key hash of the event's key; 0 = none; a barrier has its {@code subject}
 * @param oldKey second hash of the key, such as that before a key change; else 0
 * @param subject hash of the table or message prefix
 * @param thirdKey hash of the chosen columns or of the key that a row has left, or of its move between partitions; else 0. Only from {@link Feature#ORDERED_MOVES} on
 */
public record KeyOrder(long key, long oldKey, long subject, long thirdKey) {

    /** Order of every event in an unordered group. */
    public static final KeyOrder NONE = new KeyOrder(0, 0, 0);

    public KeyOrder(long key, long oldKey, long subject) {
        this(key, oldKey, subject, 0);
    }

    public boolean isBarrier() {
        return key != 0 && key == subject;
    }

    /**
     * Returns whether a barrier among these unsettled messages has a later one of its subject. In an ordered group the two would wait for each
     * other for ever.
     *
     * @param orders by rising offset
     */
    public static boolean passABarrier(List<KeyOrder> orders) {
        Set<Long> barred = new TreeSet<>();
        for (KeyOrder order : orders) {
            if (barred.contains(order.subject)) {
                return true;
            }
            if (order.isBarrier()) {
                barred.add(order.subject);
            }
        }
        return false;
    }

    public boolean hasOldKey() {
        return oldKey != 0 && oldKey != key;
    }

    /** Returns its distinct keys, of which there are at most three. */
    public long[] keys() {
        return key == 0 && oldKey == 0 && thirdKey == 0 ? new long[0] : waitingKeys();
    }

    /** Keys that the event blocks while it waits: its own, or its subject's if it has none. */
    public long[] waitingKeys() {
        if (thirdKey != 0) {
            return LongStream.of(key, oldKey, thirdKey)
                    .filter(hash -> hash != 0)
                    .distinct()
                    .toArray();
        }
        if (key == 0 && oldKey == 0) {
            return new long[] {subject};
        }
        if (!hasOldKey()) {
            return new long[] {key};
        }
        return key == 0 ? new long[] {oldKey} : new long[] {key, oldKey};
    }
}
