package dev.penstock.broker.engine.planning;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The messages that one receive may get.
 *
 * @param previousReadPosition the group's applied read position, or where the plan before it in the same entry leaves
 *     it
 * @param newReadPosition read position after it: every offset in [previousReadPosition, newReadPosition) is granted,
 *     blocked or delayed, or does not match
 * @param keys of ordered groups
 * @param delays messages reached before their time
 * @param notBeforeMillis log time at which more may be available, though nothing else happens; {@link #NOW} = none
 * @param more true if there may be more to grant or to evaluate at {@code newReadPosition}
 */
public record GrantPlan(
        long previousReadPosition,
        long newReadPosition,
        long[] fresh,
        long[] retries,
        KeyPlan keys,
        DelayPlan delays,
        long notBeforeMillis,
        boolean more) {

    /** Nothing has to wait for its time. */
    public static final long NOW = 0;

    /** A plan without messages moves the replicated read position this often, in offsets. */
    private static final long EMPTY_GRANT_OFFSETS = 4096;

    /** Key changes that make a plan without messages worth an entry. */
    private static final int EMPTY_GRANT_KEYS = 1000;

    public int messages() {
        return fresh.length + retries.length + keys.unblocked().length;
    }

    LongStream offsets() {
        return Stream.of(fresh, retries, keys.unblocked()).flatMapToLong(LongStream::of);
    }

    /** Whether the plan is written to the log though it has no messages. */
    public boolean isWorthAnEntry() {
        return delays.count() > 0
                || newReadPosition - previousReadPosition >= EMPTY_GRANT_OFFSETS
                || keys.blocks().size() >= EMPTY_GRANT_KEYS
                || keys.blocks().stream().anyMatch(BlockedKey::isWholeTable);
    }

    public Command.Grant grant(GroupState group, long visibilityMillis) {
        return new Command.Grant(
                group.id(),
                group.generation(),
                group.planVersion(),
                previousReadPosition,
                newReadPosition,
                fresh,
                retries,
                keys,
                visibilityMillis,
                delays);
    }
}
