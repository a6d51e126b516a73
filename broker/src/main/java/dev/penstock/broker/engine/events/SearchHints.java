package dev.penstock.broker.engine.events;

import dev.penstock.storage.model.SourcePosition;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers where {@link LaterChanges} has last succeeded in each later transaction. Two transactions that change the same rows mostly do so in
 * the same order, so the next search begins there. A wrong hint costs only time. Thread-safe.
 */
public final class SearchHints {

    /** The hints that were not renewed for the longest time are forgotten. Each takes about 150 bytes. */
    private static final int MOST_HINTS = 4_096;

    record Key(int groupId, int streamId, SourcePosition transaction) {}

    /** The offsets of an update and of its later change. */
    private record Hit(long update, long later) {}

    private final SequencedMap<Key, Hit> hits = new LinkedHashMap<>();

    /** Returns the offset at which to begin, or 0. It goes back for an earlier update, because receives can overtake each other. */
    synchronized long startFor(Key key, long update) {
        Hit hit = hits.get(key);
        return hit == null ? 0 : hit.later - Math.max(0, hit.update - update);
    }

    synchronized void found(Key key, long update, long later) {
        hits.putLast(key, new Hit(update, later));
        if (hits.size() > MOST_HINTS) {
            hits.pollFirstEntry();
        }
    }
}
