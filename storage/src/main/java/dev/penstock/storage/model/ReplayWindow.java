package dev.penstock.storage.model;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The unsettled messages of a {@link Replay} in memory, by their keys. Two messages meet if they have a key in common, or if they have the same
 * subject and one is a barrier. The state machine and the leader's planners each derive one from the rows. One thread.
 */
public final class ReplayWindow {

    /** The messages of one key or of one subject. */
    private static final class Line {
        final NavigableSet<Long> offsets = new TreeSet<>();
        int leased;
    }

    private final NavigableMap<Long, UnsettledMessage> messages = new TreeMap<>();

    /** The key of a barrier is its subject. */
    private final Map<Long, Line> byKey = new TreeMap<>();

    private final Map<Long, Line> bySubject = new TreeMap<>();
    private int leased;

    public int size() {
        return messages.size();
    }

    public boolean isEmpty() {
        return messages.isEmpty();
    }

    public int leased() {
        return leased;
    }

    /** Returns them by rising offset. */
    public Collection<UnsettledMessage> messages() {
        return messages.values();
    }

    public @Nullable UnsettledMessage get(long offset) {
        return messages.get(offset);
    }

    /** Returns the offset of the first message's event, or else the given one. */
    public long firstEventOr(long offset) {
        return messages.isEmpty() ? offset : ReplayedOffset.event(messages.firstKey());
    }

    public void put(UnsettledMessage message) {
        remove(message.offset());
        messages.put(message.offset(), message);
        index(message, 1);
    }

    public void remove(long offset) {
        UnsettledMessage message = messages.remove(offset);
        if (message != null) {
            index(message, -1);
        }
    }

    private void index(UnsettledMessage message, int change) {
        leased += message.state() == UnsettledMessage.State.LEASED ? change : 0;
        for (long key : message.order().keys()) {
            index(byKey, key, message, change);
        }
        if (message.order().subject() != 0) {
            index(bySubject, message.order().subject(), message, change);
        }
    }

    private static void index(Map<Long, Line> lines, long hash, UnsettledMessage message, int change) {
        Line line = lines.computeIfAbsent(hash, _ -> new Line());
        line.leased += message.state() == UnsettledMessage.State.LEASED ? change : 0;
        if (change > 0) {
            line.offsets.add(message.offset());
        } else if (line.offsets.remove(message.offset()) && line.offsets.isEmpty()) {
            lines.remove(hash);
        }
    }

    /** Returns whether a message that is not replayed has to wait: for a leased one that it meets, and from the fence on for any. */
    public boolean holds(KeyOrder order, long offset, long fence) {
        int least = offset >= fence && !RedrivenOffset.isAboveLog(offset) ? 0 : 1;
        if (messages.isEmpty() || leased < least) {
            return false;
        }
        for (long key : order.keys()) {
            if (has(byKey.get(key), least)) {
                return true;
            }
        }
        return has((order.isBarrier() ? bySubject : byKey).get(order.subject()), least);
    }

    private static boolean has(@Nullable Line line, int leased) {
        return line != null && line.leased >= leased;
    }

    /**
     * Returns whether a replayed message has to wait for an earlier one.
     *
     * @param precedes whether the message at an offset is before it in the same response, which a barrier shares with none that it meets
     */
    public boolean isBehind(UnsettledMessage message, LongPredicate precedes) {
        KeyOrder order = message.order();
        if (before((order.isBarrier() ? bySubject : byKey).get(order.subject()), message) != null) {
            return true;
        }
        for (long key : order.keys()) {
            Long earlier = before(byKey.get(key), message);
            if (earlier != null && !precedes.test(earlier)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the offset of the first message of the key above the given offset. */
    public @Nullable Long after(long key, long offset) {
        Line line = byKey.get(key);
        return line == null ? null : line.offsets.higher(offset);
    }

    private static @Nullable Long before(@Nullable Line line, UnsettledMessage message) {
        return line == null ? null : line.offsets.lower(message.offset());
    }
}
