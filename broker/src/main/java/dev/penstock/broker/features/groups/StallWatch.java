package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.Stall;
import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Follows one group from its last acknowledgement on, and tells when it has stalled. Pure; one thread. */
final class StallWatch {

    private static final long STALL_MILLIS = TimeUnit.MINUTES.toMillis(3);

    /** A shorter time without consumers or without due messages does not end a stall, because retries and restarts have such gaps. */
    private static final long GAP_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private ConsumerWork first;
    private ConsumerWork last;
    private boolean hasBegun;
    private long beganMillis;
    private long busyMillis;
    private Optional<Stall> stall = Optional.empty();

    StallWatch(ConsumerWork work) {
        first = work;
        last = work;
    }

    /** @param dueBacklog counts the due events that were never delivered, which is expensive */
    Optional<Stall> observe(GroupState group, ConsumerWork work, LongSupplier dueBacklog, long nowMillis) {
        ConsumerWork before = last;
        last = work;
        boolean hasFinished = work.acknowledged() != before.acknowledged();
        if (hasFinished || !hasBegun || nowMillis - busyMillis > GAP_MILLIS) {
            hasBegun = false;
            first = before;
            beganMillis = nowMillis;
            stall = Optional.empty();
        }
        boolean asks = work.hasAskedSince(before);
        boolean mayBlock = asks && group.config().ordering() == GroupConfig.Ordering.KEY && group.unsettledRows() > 0;
        boolean hasWork = group.leased() > 0 || work.delivered() > before.delivered() || (asks && group.ready() > 0);
        if (hasFinished || !(hasWork || (mayBlock && dueBacklog.getAsLong() > 0))) {
            return stall;
        }
        hasBegun = true;
        busyMillis = nowMillis;
        DeliveryLimits limits = DeliveryLimits.of(group.config());
        if (nowMillis - beganMillis >= timeoutMillis(group, limits)) {
            int usedLimit = group.leased() >= limits.maxInFlight() ? limits.maxInFlight() : 0;
            boolean isBlocked = mayBlock && usedLimit == 0 && work.firstDeliveries() == before.firstDeliveries();
            stall = Optional.of(
                    explained(group, nowMillis - beganMillis, isBlocked && dueBacklog.getAsLong() > 0, usedLimit));
        }
        return stall;
    }

    /** The visibility timeout says how long a job may take, so it counts until a delivery has failed. */
    private long timeoutMillis(GroupState group, DeliveryLimits limits) {
        boolean mayBeLongJob = last.failed() == first.failed()
                && group.leased() > 0
                && last.redelivered() - first.redelivered() <= group.leased();
        return Math.max(STALL_MILLIS, mayBeLongJob ? group.config().visibilityMillis() : 0)
                + (limits.maxRate() > 0 ? (long) Math.min(Integer.MAX_VALUE, 1_000 / limits.maxRate()) : 0);
    }

    private Stall explained(GroupState group, long millis, boolean blocked, int usedLimit) {
        long failed = last.failed() - first.failed();
        long postponed = last.postponed() - first.postponed();
        long expired = last.redelivered() - first.redelivered() - failed - postponed;
        // A few failures before the handlers began to hang are not the cause.
        long ended = failed + postponed + expired;
        boolean isExtended = group.leased() > 0 && last.extensions() - first.extensions() > ended;
        if (isExtended && ended <= group.leased()) {
            return new Stall(millis, Stall.Cause.LEASES_EXTENDED, group.leased(), blocked, usedLimit);
        }
        if (postponed > Math.max(failed, expired)) {
            return new Stall(millis, Stall.Cause.HANDLERS_POSTPONE, postponed, blocked, usedLimit);
        }
        if (failed > 0 && failed >= expired) {
            return new Stall(millis, Stall.Cause.HANDLERS_FAIL, failed, blocked, usedLimit);
        }
        if (expired > 0) {
            return new Stall(millis, Stall.Cause.LEASES_EXPIRE, expired, blocked, usedLimit);
        }
        if (group.leased() > 0) {
            return new Stall(millis, Stall.Cause.LEASES_HELD, group.leased(), blocked, usedLimit);
        }
        return group.delayed() > 0
                ? new Stall(millis, Stall.Cause.RETRIES_DELAYED, group.delayed(), blocked, usedLimit)
                : new Stall(
                        millis,
                        Stall.Cause.MESSAGES_RETURNED,
                        last.delivered() - first.delivered(),
                        blocked,
                        usedLimit);
    }
}
