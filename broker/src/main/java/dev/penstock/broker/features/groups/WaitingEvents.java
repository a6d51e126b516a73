package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.settings.DeliveryLimits;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Counts the events of a group that wait for a free consumer. Events that idle consumers do not get are left out, because they are delayed, or
 * blocked by a message that fails or hangs. One thread at a time.
 */
final class WaitingEvents {

    /** Consumers that ask for this long and get nothing new are idle. */
    private static final double IDLE_SECONDS = 1;

    private final GroupFilter filter;
    private final WantedEvents unread;

    /** The read position, or the end of the stream when the consumers were last idle. */
    private long from;

    /** Events that the read position has passed, and that wait for earlier ones of their keys. */
    private long blocked;

    private ConsumerWork seen;
    private OptionalLong askingSinceNanos = OptionalLong.empty();

    WaitingEvents(GroupState group, GroupFilter filter, ConsumerWork work) {
        this.filter = filter;
        this.unread = new WantedEvents(filter);
        this.from = group.readPosition();
        this.seen = work;
    }

    /** The result is too high if there was no time to count all. */
    long count(WantedEvents.Log log, GroupState group, ConsumerWork work, DeliveryLimits limits, long nowNanos) {
        long delivered = work.firstDeliveries() - seen.firstDeliveries();
        blocked = group.blocked() == 0 ? 0 : Math.max(0, blocked + passed(log, group) - delivered);
        from = Math.max(from, group.readPosition());
        unread.count(log, from, Long.MIN_VALUE);
        long waiting = blocked + unread.atMost(log.stream().end());
        boolean asks = work.hasAskedSince(seen);
        seen = work;
        double idleSeconds = IDLE_SECONDS + (limits.maxRate() > 0 ? 1 + 1 / limits.maxRate() : 0);
        if (waiting == 0 || delivered > 0 || !mayWithhold(group, limits)) {
            askingSinceNanos = OptionalLong.empty();
        } else if (asks && askingSinceNanos.isEmpty()) {
            askingSinceNanos = OptionalLong.of(nowNanos);
        } else if (asks && (nowNanos - askingSinceNanos.getAsLong()) / 1e9 >= idleSeconds) {
            askingSinceNanos = OptionalLong.empty();
            from = log.stream().end();
            blocked = 0;
            return 0;
        }
        return waiting;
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
