package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Counts the events of a group that wait for a free consumer. Events that consumers with spare capacity do not get are left out, because they are
 * delayed, or blocked by a message that fails or hangs. One thread at a time.
 */
final class WaitingEvents {

    /** Events are held back if they do not become fewer for this long, although the consumers have room for them. */
    private static final long HELD_MILLIS = 1_000;

    /**
     * @param delayed the events that are left out, and will come when their delay ends
     * @param hasSpareCapacity whether it has just left events out
     */
    record Count(long waiting, long delayed, boolean hasSpareCapacity) {}

    /** Since this log time, at least this many events have waited. */
    private record Low(long sinceMillis, long waiting, long firstDeliveries) {}

    private final GroupFilter filter;
    private final WantedEvents unread;

    /** The read position, or the end of the stream when events were last left out. */
    private long from;

    /** Events that the read position has passed, and that wait for earlier ones of their keys. */
    private long blocked;

    private ConsumerWork seen;
    private long delayed;
    private @Nullable Low low;

    WaitingEvents(GroupState group, GroupFilter filter, ConsumerWork work) {
        this.filter = filter;
        this.unread = new WantedEvents(filter);
        this.from = group.readPosition();
        this.seen = work;
    }

    /** The result is too high if there was no time to count all. */
    Count count(WantedEvents.Log log, GroupState group, ConsumerWork work, DeliveryLimits limits, long logMillis) {
        long delivered = work.firstDeliveries() - seen.firstDeliveries();
        blocked = group.blocked() == 0 ? 0 : Math.max(0, blocked + passed(log, group) - delivered);
        from = Math.max(from, group.readPosition());
        unread.count(log, from, Long.MIN_VALUE);
        long waiting = blocked + unread.atMost(log.stream().end());
        boolean asks = work.hasAskedSince(seen);
        seen = work;
        delayed = Math.max(0, delayed - delivered);
        double heldMillis = HELD_MILLIS + (limits.maxRate() > 0 ? 1_000 + 1_000 / limits.maxRate() : 0);
        if (waiting == 0 || !mayWithhold(group, limits)) {
            low = null;
        } else if (low == null || waiting < low.waiting) {
            low = asks ? new Low(logMillis, waiting, work.firstDeliveries()) : null;
        } else if (asks && logMillis - low.sinceMillis >= heldMillis) {
            boolean hadRoom =
                    work.firstDeliveries() == low.firstDeliveries || hasReadAllDue(log, group, low.sinceMillis);
            low = null;
            if (hadRoom) {
                delayed += group.config().delayMillis() > 0 ? waiting - blocked : 0;
                from = log.stream().end();
                blocked = 0;
                return new Count(0, delayed, true);
            }
        }
        return new Count(waiting, delayed, false);
    }

    /** Notes that a chunk is being added, whose rows would hide that the consumers make progress. */
    void grows() {
        low = null;
    }

    /** The read position moves only for a receive that has room left after the earlier events that are free. */
    private static boolean hasReadAllDue(WantedEvents.Log log, GroupState group, long atMillis) {
        return log.at(group.readPosition())
                .filter(next -> next.stampMillis()
                        < log.view().outages().startOfDelay(group.config().delayMillis(), atMillis))
                .isEmpty();
    }

    /** Returns whether the group could deliver further events although it does not deliver those that it has. */
    private static boolean mayWithhold(GroupState group, DeliveryLimits limits) {
        boolean isBlocking =
                group.config().ordering() == GroupConfig.Ordering.KEY && group.unsettledRows() + group.blocked() > 0;
        boolean isFull = limits.maxInFlight() > 0 && group.leased() >= limits.maxInFlight();
        return (isBlocking || group.config().delayMillis() > 0) && !isFull && !group.paused();
    }

    private long passed(WantedEvents.Log log, GroupState group) {
        long passed = 0;
        long at = from;
        while (at < group.readPosition()) {
            Optional<LogBatch> batch = log.at(at);
            if (batch.isEmpty() || (at > from && log.isTimeOver().getAsBoolean())) {
                break;
            }
            long end = Math.min(group.readPosition(), batch.get().endOffset());
            passed += filter.count(batch.get(), at, end);
            at = end;
        }
        return passed;
    }
}
