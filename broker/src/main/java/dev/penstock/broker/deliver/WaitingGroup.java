package dev.penstock.broker.deliver;

import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.BlockedEvents;
import dev.penstock.broker.plan.GrantPlanner;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.OrderedGrantPlanner;
import dev.penstock.broker.plan.UnorderedGrantPlanner;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The pending receives of one group, and what is known of the group meanwhile. Guarded by the lock of {@link
 * ReceiveService}.
 */
final class WaitingGroup {

    /** An id that is not known yet. */
    static final int UNKNOWN = -1;

    final String name;
    final List<PendingReceive> receives = new ArrayList<>();
    /** Acknowledgements that go to the log with the next grants. */
    final List<HeldAcknowledgements> acks = new ArrayList<>();
    /** Until then the acknowledgements may wait for a new event. */
    long acksDueNanos;
    /** Time of the last pending receive. */
    long lastUsedNanos;

    final Linger linger = new Linger();
    final PrefetchDemand demand = new PrefetchDemand();

    boolean granting;
    /** The grant on its way has no messages: it moves the read position. */
    boolean onlyMovesPosition;

    /** The group needs a plan. */
    boolean needsPlan = true;
    /** In the {@link PlanQueue}. */
    boolean queued;
    /** The last plan found nothing, and has not read to the end. */
    boolean searches;
    /** The last plan found nothing, and has read to the end. */
    boolean atEnd;

    /** The last receive that was planned has left messages for the next one. */
    boolean hasBacklog;

    /** No empty grant before {@code retryNanos}: the log refused one. */
    boolean backsOff;

    long retryNanos;

    /** Messages may be available at {@code wakeNanos}, though nothing happens until then. */
    boolean wakes;

    long wakeNanos;
    int streamId = UNKNOWN;
    int groupId = UNKNOWN;
    long generation = -1;
    long planVersion = -1;
    long evaluatedTo;

    private @Nullable GroupFilter filter;
    /** The blocked events of an ordered group, as this leadership knows them. */
    private @Nullable BlockedEvents blocked;

    private long backlogTerm;

    WaitingGroup(String name) {
        this.name = name;
    }

    /** Whether it has requests, and its next round may be planned. A new event at the stream's end does not linger. */
    boolean isPlannable() {
        return !granting && !(linger.isOn() && hasBacklog) && !(receives.isEmpty() && acks.isEmpty());
    }

    /** A round is on its way, or the next one waits for more requests. */
    boolean isBusy() {
        return granting || linger.isOn();
    }

    /** So many more requests change nothing until the round on its way has ended, or the linger has. */
    int requestsThatWait() {
        if (granting) {
            return onlyMovesPosition ? 0 : Integer.MAX_VALUE;
        }
        return hasBacklog ? linger.missing() - 1 : 0;
    }

    /** Whether the acknowledgements wait for other requests, or for a new event. In an ordered group events wait for them. */
    boolean holdsAcks(long nowNanos) {
        return linger.isOn() || (atEnd && !hasBlocked() && acksDueNanos - nowNanos > 0);
    }

    void addAcks(HeldAcknowledgements more, long dueNanos) {
        acksDueNanos = acks.isEmpty() ? dueNanos : earlier(acksDueNanos, dueNanos);
        acks.add(more);
    }

    void submitAcks() {
        acks.forEach(HeldAcknowledgements::submitAlone);
        acks.clear();
    }

    boolean hasBlocked() {
        return blocked != null;
    }

    /** A plan ahead of the log was not committed: the blocked events are read again from the state. */
    void dropBlocked() {
        blocked = null;
    }

    void freed(Set<Long> keys) {
        BlockedEvents known = blocked;
        if (known != null) {
            keys.forEach(known::freed);
        }
    }

    /** The group wants no event up to here. */
    void skipTo(long offset) {
        evaluatedTo = Math.max(evaluatedTo, offset);
        BlockedEvents known = blocked;
        if (known != null) {
            known.skipTo(offset);
        }
    }

    /** Whether this continues the given state of the group. */
    boolean continues(GroupState group, long term) {
        BlockedEvents known = blocked;
        return groupId == group.id()
                && generation == group.generation()
                && planVersion == group.planVersion()
                && (group.config().ordering() == GroupConfig.Ordering.NONE
                        || (known != null && backlogTerm == term && known.readPosition() == group.readPosition()));
    }

    /**
     * @param term of the leadership that plans
     * @param nowMillis log time
     */
    GrantPlanner planner(
            MachineView view, GroupState group, BatchCache batches, long term, int maxInFlight, long nowMillis) {
        GroupFilter current = filterFor(group);
        GrantPlanner.Effort effort = searches ? GrantPlanner.Effort.SEARCH : GrantPlanner.Effort.LOOK;
        if (group.config().ordering() == GroupConfig.Ordering.NONE) {
            return new UnorderedGrantPlanner(
                    view, group, current, batches, evaluatedTo, maxInFlight, nowMillis, effort, null);
        }
        BlockedEvents known = blocked;
        if (known == null || backlogTerm != term || known.readPosition() != group.readPosition()) {
            known = BlockedEvents.open(view, group);
            blocked = known;
            backlogTerm = term;
        }
        return new OrderedGrantPlanner(view, group, current, batches, known, maxInFlight, nowMillis, effort);
    }

    /**
     * Forgets what was evaluated under another generation or plan version. Throws {@link Refused} for a filter that
     * only a newer version can read.
     */
    GroupFilter filterFor(GroupState group) {
        GroupFilter current = filter;
        if (current == null
                || groupId != group.id()
                || generation != group.generation()
                || planVersion != group.planVersion()) {
            current = compiled(group);
            filter = current;
            groupId = group.id();
            streamId = group.streamId();
            generation = group.generation();
            planVersion = group.planVersion();
            evaluatedTo = 0;
            blocked = null;
        }
        return current;
    }

    private static GroupFilter compiled(GroupState group) {
        try {
            return GroupFilter.of(group);
        } catch (IllegalArgumentException unreadable) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "this node cannot read the filter of group '" + group.name() + "': " + unreadable.getMessage());
        }
    }

    /** The next time to plan, or to end a wait, though nothing happens. */
    long dueNanos(long idleNanos) {
        long due = idleNanos;
        if (linger.isOn()) {
            due = earlier(due, linger.untilNanos());
        } else if (!acks.isEmpty() && !granting) {
            due = earlier(due, acksDueNanos);
        }
        if (backsOff) {
            due = earlier(due, retryNanos);
        }
        if (wakes) {
            due = earlier(due, wakeNanos);
        }
        if (!granting || onlyMovesPosition) {
            for (PendingReceive each : receives) {
                due = earlier(due, each.overNanos(needsPlan || granting));
            }
        }
        return due;
    }

    private static long earlier(long nanos, long other) {
        return nanos - other <= 0 ? nanos : other;
    }

    /** One pending receive. */
    static final class PendingReceive {

        /** Time that a receive may wait beyond its deadline while its group's filter is still reading. */
        private static final long MAX_OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

        final ReceiveRequest request;
        final long deadlineNanos;
        final CompletableFuture<ReceiveResult> response = new CompletableFuture<>();

        PendingReceive(ReceiveRequest request, long nowNanos) {
            this.request = request;
            this.deadlineNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(request.waitMillis());
        }

        /** Whether it gets a response without messages now. */
        boolean isOver(long nowNanos, boolean stillReading) {
            return nowNanos - overNanos(stillReading) >= 0;
        }

        long overNanos(boolean stillReading) {
            return deadlineNanos + (stillReading ? MAX_OVERDUE_NANOS : 0);
        }
    }
}
