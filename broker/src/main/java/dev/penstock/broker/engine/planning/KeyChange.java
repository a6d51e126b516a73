package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.KeyHash;

/**
 * Decides whether an event changes the key of its row. The second hash alone does not say so: where equal keys can be
 * written differently, it is that of the event's own key as it is written. Stateless.
 */
public final class KeyChange {

    private KeyChange() {}

    /** Reads the body only of an update with a second hash. */
    public static boolean isIn(LogBatch batch, int i) {
        long second = batch.columns().oldKeyHash(i);
        if (second == 0 || batch.columns().action(i) != Action.UPDATE) {
            return false;
        }
        ChangeEvent event = batch.decoded().event(i);
        EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
        byte[] key = event.key();
        return new KeyHash(subject.schema(), subject.name()).of(key, 0, key.length) != second;
    }
}
