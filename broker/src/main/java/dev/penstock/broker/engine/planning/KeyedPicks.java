package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages picked for one plan of an ordered group, within its limits. */
final class KeyedPicks {
    record Event(long offset, KeyOrder order) {}

    final int max;
    private final List<Event> events = new ArrayList<>();
    final TreeMap<Long, UnsettledMessage> retries = new TreeMap<>();
    /**
     * Offsets below which all unsettled messages of a key are granted: a thousand of one key are not walked a thousand
     * times.
     */
    final Map<Long, Long> outBelow = new HashMap<>();

    final Set<Long> subjects = new HashSet<>();
    final Set<Long> barriers = new HashSet<>();
    private final long maxBytes;
    private long bytes;
    boolean full;

    /** The keys of the messages, if no two of them may have one in common. */
    private final @Nullable Set<Long> takenKeys;

    KeyedPicks(int max, long maxBytes, boolean onePerKey) {
        this.takenKeys = onePerKey ? new HashSet<>() : null;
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
        events.add(new Event(offset, order));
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

    /** Returns whether the message must wait for another response, because this one has a message of its key. */
    boolean excludes(KeyOrder order) {
        return takenKeys != null && Arrays.stream(order.keys()).anyMatch(takenKeys::contains);
    }

    private void note(KeyOrder order) {
        if (takenKeys != null) {
            Arrays.stream(order.keys()).forEach(takenKeys::add);
        }
        subjects.add(order.subject());
        if (order.isBarrier()) {
            barriers.add(order.subject());
        }
    }

    /** Returns the events by rising offset. */
    List<Event> events() {
        events.sort(Comparator.comparingLong(Event::offset));
        return events;
    }

    void addKeysTo(Set<Long> keys) {
        Stream.concat(
                        events.stream().map(Event::order),
                        retries.values().stream().map(UnsettledMessage::order))
                .forEach(order -> {
                    for (long key : order.keys()) {
                        keys.add(key);
                    }
                });
    }
}
