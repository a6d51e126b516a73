package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Gives the messages of a replay the room that live messages have left in the plans of one round, and says which live messages must wait for
 * them. A group without an order has no lanes, so there a row has only one replayed message under lease, if these have keys at all.
 */
final class ReplayedMessages {

    private final ReplayCursor cursor;
    private final GroupConfig.Ordering ordering;
    private final long nowMillis;
    private final long fence;
    private final long holdUntilMillis;
    private final Set<Long> inRound = new HashSet<>();

    ReplayedMessages(MachineView view, GroupState group, ReplayCursor cursor, long nowMillis) {
        this.cursor = cursor;
        this.ordering = group.config().ordering();
        this.nowMillis = nowMillis;
        Replay replay = cursor.refresh(view, group, nowMillis);
        Replay.Progress progress = replay != null && replay.isRunning() ? replay.progress() : Replay.Progress.at(0);
        this.fence = progress.fence();
        this.holdUntilMillis = progress.holdUntilMillis();
    }

    /** Takes the acknowledgements that precede the round in its entry, and returns those of messages that are not replayed. */
    List<LeaseRef> acknowledge(List<LeaseRef> acks, Consumer<KeyOrder> freed) {
        List<LeaseRef> others = new ArrayList<>(acks.size());
        for (LeaseRef lease : acks) {
            if (!ReplayedOffset.isReplayed(lease.offset())) {
                others.add(lease);
            } else {
                cursor.acknowledge(lease, nowMillis).ifPresent(freed);
            }
        }
        return others;
    }

    /** Returns the log time before which the group must not read on, or {@link GrantPlan#NOW}. */
    long heldUntilMillis() {
        return holdUntilMillis > nowMillis ? holdUntilMillis : GrantPlan.NOW;
    }

    boolean isBeyondFence(long offset) {
        return offset >= fence;
    }

    /** Returns whether a message that is not replayed has to wait. */
    boolean holds(KeyOrder order, long offset) {
        return (cursor.claimedSubject != 0 && cursor.claimedSubject == order.subject())
                || cursor.window.holds(order, offset, fence);
    }

    /**
     * Adds replayed messages to a plan that has its live ones.
     *
     * @param isFinishing whether all unsettled live messages of a subject are at their handlers
     * @return the subject whose live events need not wait for a barrier any more; else 0
     */
    long fill(ReadyMessages.Picks picks, int maxRetries, LongPredicate isFinishing) {
        long claimed = cursor.claimedSubject;
        cursor.claimedSubject = 0;
        if (cursor.hasMessages() && picks.room() > 0) {
            Sweep sweep = new Sweep(picks, maxRetries, isFinishing);
            if (sweep.run() && sweep.inPlan.isEmpty()) {
                sweep.run();
            }
        }
        return cursor.claimedSubject == claimed ? 0 : claimed;
    }

    /** Goes through the window for one plan. */
    private final class Sweep {
        private final ReadyMessages.Picks picks;
        private final LongPredicate isFinishing;
        private final FailureOrder failures = new FailureOrder(ordering);
        private final Set<Long> inPlan = new HashSet<>();
        private int room = cursor.room(inRound.size(), nowMillis);
        private int retriesLeft;

        Sweep(ReadyMessages.Picks picks, int maxRetries, LongPredicate isFinishing) {
            this.picks = picks;
            this.retriesLeft = maxRetries;
            this.isFinishing = isFinishing;
        }

        /** Returns true if it has passed over retries that have had their turn, and that get the next one. */
        boolean run() {
            long retryFrom = cursor.retryFrom;
            boolean hasPassed = false;
            LongPredicate precedes = offset -> ordering == GroupConfig.Ordering.KEY && inPlan.contains(offset);
            for (UnsettledMessage message : cursor.window.messages()) {
                if (room <= 0 || picks.room() == 0) {
                    break;
                }
                if (message.state() != UnsettledMessage.State.READY || inRound.contains(message.offset())) {
                    continue;
                }
                if (message.deliveries() > 0 && (message.offset() < retryFrom || retriesLeft == 0)) {
                    hasPassed = true;
                } else if (!cursor.window.isBehind(message, precedes) && failures.admits(message)) {
                    take(message);
                }
            }
            boolean beginsAgain = hasPassed && cursor.retryFrom == retryFrom;
            cursor.retryFrom = beginsAgain ? 0 : cursor.retryFrom;
            return beginsAgain;
        }

        private void take(UnsettledMessage message) {
            if (picks.take(message)) {
                room--;
                inPlan.add(message.offset());
                inRound.add(message.offset());
                failures.add(message);
                cursor.granted(message.offset(), nowMillis);
                if (message.deliveries() > 0) {
                    retriesLeft--;
                    cursor.retryFrom = message.offset() + 1;
                }
            } else if (message.order().isBarrier()
                    && cursor.claimedSubject == 0
                    && isFinishing.test(message.order().subject())) {
                // A busy table always has a live message at some handler.
                cursor.claimedSubject = message.order().subject();
            }
        }
    }
}
