package dev.penstock.broker.engine.delivery;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Decides when an ordered group or webhook gives a truncate up. All later changes of its table wait for it, so a handler that expects a row in every
 * event would stop that table for good. They cannot overtake it either, because its retry would then erase them.
 *
 * <p>No status and no error tells such a handler from an outage, so only the fate of the other messages does. The evidence is in the leader's
 * memory, and a new leader collects it again. Thread-safe.
 */
public final class BlockingTruncate {

    /** Failures between which the other messages have not succeeded count as one. */
    private static final int MAX_FAILURES = 5;

    /** A truncate that is forgotten only waits longer. */
    private static final int MAX_REMEMBERED = 20_000;

    public static final String ERROR =
            "the consumer kept failing on this truncate while other messages succeeded, so the later changes of its table have gone on";

    private record Message(long term, int groupId, long generation, long offset) {}

    /**
     * The last grant of a truncate.
     *
     * @param work of the group's consumers until then
     * @param failures the earlier ones that count
     * @param counts whether a failure of this delivery would count
     */
    private record Try(int delivery, ConsumerWork work, int failures, boolean counts) {

        Try next(int nextDelivery, ConsumerWork now) {
            // An overloaded consumer finishes some messages too, but needs more retries than that.
            long otherRetries = now.redelivered() - work.redelivered() - (delivery > 1 ? 1 : 0);
            boolean othersSucceed = now.acknowledged() - work.acknowledged() > Math.max(0, otherRetries);
            return nextDelivery == delivery
                    ? new Try(delivery, now, failures, counts || othersSucceed)
                    : new Try(nextDelivery, now, failures + (counts ? 1 : 0), othersSucceed);
        }
    }

    private final Activities activities;
    private final SequencedMap<Message, Try> tries = new LinkedHashMap<>();

    BlockingTruncate(Activities activities) {
        this.activities = activities;
    }

    /**
     * Notes a grant of a truncate, and returns the error of its dead letter if it must not be delivered again.
     *
     * @param delivery the number of the delivery that is granted, from 1 on
     */
    Optional<String> giveUp(MachineView view, GroupState group, long offset, int delivery, boolean isReplay) {
        if (!mayGiveUp(view, group)) {
            return Optional.empty();
        }
        Message message = new Message(view.appliedTerm(), group.id(), group.generation(), offset);
        int failures = note(message, delivery, activities.of(group.name()).work());
        // A replay always waits for its truncate.
        if (failures < MAX_FAILURES || !(isReplay || group.blocked() > 0)) {
            return Optional.empty();
        }
        Optional<String> last = view.unsettled(group, offset).flatMap(row -> view.lastError(group, row));
        return Optional.of(ERROR + last.map(error -> ": " + error).orElse(""));
    }

    /** A group that names the action has a handler for it, and one that has a limit of deliveries keeps that. */
    private static boolean mayGiveUp(MachineView view, GroupState group) {
        return group.givesUpTruncates()
                && group.config().maxDeliveries() == 0
                && group.config().filter().actions().isEmpty()
                && ConsumerKind.of(view, group).can(Ability.DEAD_LETTERS);
    }

    private synchronized int note(Message message, int delivery, ConsumerWork work) {
        Try last = tries.get(message);
        // A redrive or a replay counts the deliveries from the beginning.
        Try next =
                last == null || delivery < last.delivery ? new Try(delivery, work, 0, true) : last.next(delivery, work);
        tries.putLast(message, next);
        if (tries.size() > MAX_REMEMBERED) {
            tries.pollFirstEntry();
        }
        return next.failures;
    }
}
