package dev.penstock.broker.engine.planning;

import java.util.Arrays;

/**
 * Offsets that wait behind one key, rising: the first ones, and from where on there are more, or may be, in the log. One
 * thread.
 */
final class BlockedOffsets {

    /** The log has no further event of the key. */
    static final long ALL_READ = Long.MAX_VALUE;

    private static final long NOT_REPORTED = Long.MAX_VALUE;

    final long key;
    final long subject;
    private long unreadFrom = ALL_READ;
    /** The offset from which the state has the key blocked. */
    private long reported = NOT_REPORTED;

    private long[] offsets = new long[2];
    private int head;
    private int tail;

    BlockedOffsets(long key, long subject) {
        this.key = key;
        this.subject = subject;
    }

    boolean isEmpty() {
        return head == tail;
    }

    /** Whether all blocked events of the key are in memory. */
    boolean isComplete() {
        return unreadFrom == ALL_READ;
    }

    long unreadFrom() {
        return unreadFrom;
    }

    void unreadFrom(long offset) {
        unreadFrom = offset;
    }

    void reported(long offset) {
        reported = offset;
    }

    boolean isReportedBelow(long offset) {
        return reported < offset;
    }

    int size() {
        return tail - head;
    }

    long first() {
        return offsets[head];
    }

    /** The one behind the first, of two at least. */
    long second() {
        return offsets[head + 1];
    }

    /** No event of the key waits below it. */
    long lowerBound() {
        return isEmpty() ? unreadFrom : first();
    }

    void add(long offset) {
        if (tail == offsets.length) {
            int size = size();
            long[] to = size * 2 > offsets.length ? new long[offsets.length * 2] : offsets;
            System.arraycopy(offsets, head, to, 0, size);
            offsets = to;
            head = 0;
            tail = size;
        }
        offsets[tail++] = offset;
    }

    /** Drops the offsets below this one; returns how many of them were in memory. */
    int dropBelow(long offset) {
        int dropped = 0;
        while (!isEmpty() && first() < offset) {
            removeFirst();
            dropped++;
        }
        unreadFrom = Math.max(unreadFrom, offset);
        return dropped;
    }

    /** Removes the first offset, whose event is granted. */
    void removeFirst() {
        head++;
        if (head == tail) {
            head = 0;
            tail = 0;
            offsets = offsets.length > 64 ? Arrays.copyOf(offsets, 2) : offsets;
        }
    }
}
