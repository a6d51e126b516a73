package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The leader's memory of the keys that wait at a {@link KeyMigration}. No acknowledgement names these keys, so each plan asks whether
 * their wait is over. It lives as long as its {@link BlockedEvents}, and the thread that plans owns it.
 */
final class MigrationWaits {

    private record Wait(KeyMigration migration, Set<Long> keys) {}

    /** The versions whose events have nothing left to wait for. */
    private final Set<Integer> free = new HashSet<>();

    /** By the number of the version. */
    private final Map<Integer, Wait> waits = new HashMap<>();

    /** Returns whether an event of this version has to wait. If so, {@link #release} will name its keys and its subject. */
    boolean holds(
            TableVersion version, KeyOrder order, Supplier<StreamTables> tables, Predicate<KeyMigration> isPending) {
        if (free.contains(version.number())) {
            return false;
        }
        Wait wait = waits.computeIfAbsent(
                version.number(),
                number -> KeyMigration.before(version, tables.get())
                        .filter(isPending)
                        .map(migration -> new Wait(migration, new HashSet<>()))
                        .orElse(null));
        if (wait == null) {
            free.add(version.number());
            return false;
        }
        Arrays.stream(order.waitingKeys()).forEach(wait.keys::add);
        wait.keys.add(order.subject());
        return true;
    }

    /** Ends the waits whose earlier messages are all settled. */
    void release(Predicate<KeyMigration> isPending, LongConsumer freed) {
        for (Iterator<Wait> i = waits.values().iterator(); i.hasNext(); ) {
            Wait wait = i.next();
            if (!isPending.test(wait.migration)) {
                wait.keys.forEach(freed::accept);
                i.remove();
            }
        }
    }

    /** Call this when earlier events will be evaluated again. */
    void forgetFree() {
        free.clear();
    }
}
