package dev.penstock.storage.command;

import dev.penstock.storage.model.LeaseRef;
import java.util.List;

/** Commands that store, redrive and drop dead letters. */
public sealed interface DeadLetterCommand extends Command {

    /**
     * Moves exhausted messages of a group to its dead letters: each is settled and stored atomically. Messages that are
     * not exhausted any more are skipped.
     * Repeated: changes nothing.
     */
    record DeadLetter(int groupId, long generation, List<Dead> messages) implements DeadLetterCommand {
        public DeadLetter {
            messages = List.copyOf(messages);
        }

        @Override
        public boolean addsEvents() {
            return true;
        }
    }

    /**
     * Exhausts messages whatever the group's limit of deliveries is, because no further delivery can succeed. Needs the
     * newest lease, which may have ended.
     * Repeated: changes nothing.
     *
     * @param reason becomes the reason of the dead letters
     * @param error becomes their last error
     */
    record Reject(int groupId, long generation, List<LeaseRef> leases, String reason, String error)
            implements DeadLetterCommand {}

    /** @param batch encoded batch of this one event, as in the log */
    record Dead(long offset, String reason, byte[] batch) {}

    /**
     * Redrives dead letters to a group of the same stream: they are ready, and not delivered before. Takes
     * those that the group keeps, and unleased ones that it has from another group; skips all others.
     * Repeated: skips those that are not kept any more.
     *
     * @param destination id of a group, or {@link #TO_ORIGIN}
     */
    record Redrive(int groupId, int destination, long[] deadLetters) implements DeadLetterCommand {
        /** Destination: the group in which each message's deliveries were exhausted. */
        public static final int TO_ORIGIN = 0;
    }

    /**
     * Drops dead letters and their payloads for good. Skips those that are not kept any more.
     * Repeated: changes nothing.
     */
    record DropDeadLetters(int groupId, long[] deadLetters) implements DeadLetterCommand {}

    /**
     * Starts a move task for a group's dead letters. Refused while another such task of the group runs.
     * Repeated: refused while the first task runs. Only the client repeats it, after a look at the tasks.
     *
     * @param destination name of a group of the same stream; empty = the group in which each message's
     *     deliveries were exhausted
     * @param perSecond rate limit; 0 = none
     */
    record StartMove(int groupId, String destination, int perSecond) implements DeadLetterCommand {}

    /**
     * Applies one step of a move task: {@link Redrive}, and the start of the next step. Refused unless the task runs
     * and has not passed these dead letters.
     * Repeated: refused, because the task has passed them.
     *
     * @param next lowest dead letter that the task has not passed; negative = the task is done
     */
    record MoveDeadLetters(int groupId, long task, long[] deadLetters, long next) implements DeadLetterCommand {}

    /**
     * Cancels a running move task. Moved dead letters stay where they are.
     * Repeated: refused, because the task does not run, which means done.
     */
    record CancelMove(int groupId, long task) implements DeadLetterCommand {}
}
