package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;

/**
 * Decides when an ordered group gives a truncate up. All later changes of its table wait for it, so a handler that expects a row in every
 * event would stop that table for good. They cannot overtake it either, because its retry would then erase them. Stateless.
 */
public final class BlockingTruncate {

    /** Our consumer loops and webhooks spread this many deliveries over 15 seconds. */
    static final int MAX_FAILURES = 5;

    public static final String ERROR =
            "the consumer kept failing on this truncate, so the later changes of its table have gone on; a redrive would deliver it after them";

    private BlockingTruncate() {}

    /** A group that names the action has a handler for it, and one that has a limit of deliveries keeps that. A replay always waits for its truncate. */
    public static boolean becomesDeadLetter(GroupState group, Action action, boolean isReplay, int failures) {
        GroupConfig config = group.config();
        return action == Action.TRUNCATE
                && failures >= MAX_FAILURES
                && group.givesUpTruncates()
                && config.maxDeliveries() == 0
                && config.filter().actions().isEmpty()
                && (isReplay || group.blocked() > 0);
    }
}
