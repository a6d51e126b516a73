package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.KeyPlan;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The leader's memory of the tables of an ordered group that are blocked as a whole. Each has a read position of its own behind that of the group:
 * none of its events from there on has been granted, or blocked by its keys. So a table costs one offset, however many of its rows wait.
 *
 * <p>It is a part of {@link BlockedEvents}, and runs ahead of the replicated state as that does.
 */
final class BlockedTables {

    /** By subject. */
    private final Map<Long, Long> offsets = new HashMap<>();

    /** The subjects whose first event may be free. The others are known to wait until {@link #wake} names them. */
    private final Set<Long> awake = new HashSet<>();

    /** The subjects that the applied state has as blocked, or will have once what is proposed is applied. */
    private final Set<Long> replicated = new HashSet<>();

    private final Set<Long> changed = new TreeSet<>();

    void open(BlockedKey stored) {
        offsets.put(stored.subject(), stored.offset());
        replicated.add(stored.subject());
        awake.add(stored.subject());
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    /** Returns {@link Long#MAX_VALUE} if the table is not blocked. */
    long blockedFrom(long subject) {
        return offsets.isEmpty() ? Long.MAX_VALUE : offsets.getOrDefault(subject, Long.MAX_VALUE);
    }

    /** Blocks the table, or moves its offset on. */
    void block(long subject, long offset) {
        if (blockedFrom(subject) != offset) {
            offsets.put(subject, offset);
            awake.add(subject);
            changed.add(subject);
        }
    }

    /** The table has caught up with the group. */
    void end(long subject) {
        offsets.remove(subject);
        awake.remove(subject);
        if (replicated.contains(subject)) {
            changed.add(subject);
        } else {
            changed.remove(subject);
        }
    }

    void sleep(long subject) {
        awake.remove(subject);
    }

    void wake(long subject) {
        if (!offsets.isEmpty() && offsets.containsKey(subject)) {
            awake.add(subject);
        }
    }

    void wakeAll() {
        awake.addAll(offsets.keySet());
    }

    boolean isAnyAwake() {
        return !awake.isEmpty();
    }

    /** Returns the tables that may go on, by rising offset. */
    List<BlockedKey> awake() {
        return awake.stream()
                .map(subject -> BlockedKey.ofTable(subject, blockedFrom(subject)))
                .sorted(Comparator.comparingLong(BlockedKey::offset))
                .toList();
    }

    int changes() {
        return changed.size();
    }

    /** Adds the rows that the next grant has to write. */
    void addChangesTo(List<BlockedKey> blocks) {
        for (long subject : changed) {
            blocks.add(BlockedKey.ofTable(subject, offsets.getOrDefault(subject, KeyPlan.NOTHING_WAITS)));
        }
    }

    void proposed() {
        for (long subject : changed) {
            if (offsets.containsKey(subject)) {
                replicated.add(subject);
            } else {
                replicated.remove(subject);
            }
        }
        changed.clear();
    }
}
