package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.BlockedEvents;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.RateWindow;
import dev.penstock.broker.engine.planning.ReadyMessageCursor;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the leader has evaluated a group's stream, which can be beyond the stored read position. It is valid for one
 * generation and plan version of the group, and has the accounts of its rate and its retries. Dropping it loses no message.
 */
final class ReadCursor {

    final DeliveryLimits limits;
    final RateWindow rate;
    final ReadyMessageCursor ready;

    private final GroupState opened;
    private final GroupFilter filter;
    private long evaluatedTo;

    /** The blocked events of an ordered group, as the leadership of {@link #blockedTerm} knows them. */
    private @Nullable BlockedEvents blocked;

    private long blockedTerm;

    /** Throws {@link Refused} for a filter that only a newer version can read. */
    ReadCursor(GroupState group) {
        this.opened = group;
        this.limits = DeliveryLimits.of(group.config());
        this.rate = new RateWindow(limits.maxRate());
        this.ready = new ReadyMessageCursor(group.config());
        try {
            this.filter = GroupFilter.of(group);
        } catch (IllegalArgumentException unreadable) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "this node cannot read the filter of group '" + group.name() + "': " + unreadable.getMessage());
        }
    }

    boolean isValidFor(GroupState group) {
        return opened.id() == group.id()
                && opened.generation() == group.generation()
                && opened.planVersion() == group.planVersion();
    }

    int groupId() {
        return opened.id();
    }

    int streamId() {
        return opened.streamId();
    }

    GroupFilter filter() {
        return filter;
    }

    long evaluatedTo() {
        return evaluatedTo;
    }

    /** Notes that no event from the read position up to this offset is available to the group. */
    void evaluatedTo(long offset) {
        evaluatedTo = offset;
    }

    /** Notes that no event from the cursor up to this offset matches the filter. */
    void skipTo(long offset) {
        evaluatedTo = Math.max(evaluatedTo, offset);
        if (blocked != null) {
            blocked.skipTo(offset);
        }
    }

    /** Returns the blocked events of an ordered group, and reads them from the state unless they continue it. */
    BlockedEvents blocked(MachineView view, GroupState group, long term, int maxKeys) {
        BlockedEvents known = blockedOf(group, term);
        blocked = known != null ? known : BlockedEvents.open(view, group, maxKeys);
        blockedTerm = term;
        return blocked;
    }

    /** Returns the blocked events if they are in memory and continue the state. */
    @Nullable
    BlockedEvents blockedOf(GroupState group, long term) {
        return blocked != null && blockedTerm == term && blocked.readPosition() == group.readPosition()
                ? blocked
                : null;
    }

    /** Whether a message of an ordered group or of a replay may be waiting for the acknowledgement of another. */
    boolean awaitsAcks(GroupState group) {
        return ready.replay.hasMessages() || (blocked != null && (!blocked.isEmpty() || group.ready() > 0));
    }

    /** Blocked events are expensive to read, and a consumer that returns after a slow retry must not find its accounts empty. */
    boolean isWorthKeeping() {
        return blocked != null || ready.hasRetried() || ready.replay.hasMessages() || limits.maxRate() > 0;
    }

    /** Returns the number of leased messages up to which the group's limits and that of the node allow grants. */
    int mayLease(GroupState group, int nodeLimit, long logMillis) {
        int most = limits.maxInFlight() == 0 ? nodeLimit : Math.min(nodeLimit, limits.maxInFlight());
        return (int) Math.min(most, group.leased() + rate.room(logMillis));
    }

    void freed(List<Long> keys) {
        keys.forEach(ready::freed);
        if (blocked != null && !blocked.isEmpty()) {
            keys.forEach(blocked::freed);
        }
    }

    /** Forgets the blocked events, because a plan that took some of them out was not committed. */
    void dropBlocked() {
        ready.searchAll();
        ready.replay.forget();
        blocked = null;
    }
}
