package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;

/**
 * What one entry of the log has for one group.
 *
 * @param state the group as it was when the round was planned
 * @param served the receives for the first commands, one for each
 * @param commands the grants; the last one may be for no receive
 * @param acks these precede the commands in the entry
 * @param small true if the events of the served receives take less time to read than it takes to wake a reader
 */
record Round(
        WaitingGroup group,
        GroupState state,
        GroupFilter filter,
        List<PendingReceive> served,
        List<Command> commands,
        List<HeldCommands> acks,
        boolean small,
        long plannedNanos) {

    /** Returns the number of requests that the round serves. A receive with acknowledgements counts once. */
    int requests() {
        return served.size()
                + (int) acks.stream().filter(HeldCommands::isWithoutReceive).count();
    }

    /** Returns the number of messages that the replies grant. */
    static int messages(SubmitResult result) {
        return result.replies().stream()
                .mapToInt(reply -> reply instanceof Reply.Granted granted ? granted.offsets().length : 0)
                .sum();
    }

    /** Returns the grant of the command at this index; empty if it was rejected. */
    Optional<GrantResponder.Grant> grant(SubmitResult result, int index) {
        return result.replies().get(index) instanceof Reply.Granted granted
                ? Optional.of(
                        new GrantResponder.Grant(state, filter, result.index(), granted, plannedNanos, repeats(index)))
                : Optional.empty();
    }

    /** Returns whether the command at this index has shown that no earlier try of its receive has messages. */
    boolean findsNothingToRepeat(SubmitResult result, int index) {
        return repeats(index)
                && result.replies().get(index) instanceof Reply.Rejected rejected
                && rejected.reason() == Reply.Rejection.NOT_AVAILABLE;
    }

    private boolean repeats(int index) {
        return commands.get(index) instanceof Command.RepeatAttempt;
    }
}
