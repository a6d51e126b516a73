package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.ApplyResult;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to the {@link DeliveryEngine}. */
sealed interface DeliveryEvent {

    /** A client sends a receive, acknowledgements, or both. */
    record Requested(String group, @Nullable PendingReceive receive, HeldCommands acks) implements DeliveryEvent {}

    /** A source wants to store a command of its stream. */
    record Appending(int streamId, HeldCommands append, long term) implements DeliveryEvent {}

    /** @param inDoubt true if the append has no outcome, and may still be applied */
    record AppendEnded(Appending append, boolean inDoubt) implements DeliveryEvent {}

    /** The entry of a round was applied. The result has one reply for each of the round's commands. */
    record RoundApplied(Round round, SubmitResult result) implements DeliveryEvent {}

    /** @param refused the error for the round's receives; null if they are to be planned again */
    record RoundFailed(Round round, @Nullable Refused refused) implements DeliveryEvent {}

    /** An entry has made a stream longer, or has freed messages of a group. */
    record Applied(ApplyResult result) implements DeliveryEvent {}

    record GroupDeleted(String group) implements DeliveryEvent {}

    record LeadershipChanged() implements DeliveryEvent {}

    /** The engine stops, or a step has thrown. All waiting receives get this error. */
    record Aborted(Refused refused) implements DeliveryEvent {}

    /** The work that the engine does of its own accord. A turn of its thread has these steps in this order. */
    enum Work implements DeliveryEvent {
        /** Wakes the groups whose timer has expired, and those that may want a new batch. */
        WAKE,
        /** Plans the next group that is {@link Phase#READY}. */
        PLAN,
        /** Plans the next group that is {@link Phase#SEARCHING}. */
        SEARCH,
        /** Plans the next group that is {@link Phase#CAUGHT_UP} and whose read position is due to be stored. */
        SAVE_POSITION,
        /** Ends the waits that are over, and sets the timers of the groups that this turn has changed. */
        SETTLE
    }
}
