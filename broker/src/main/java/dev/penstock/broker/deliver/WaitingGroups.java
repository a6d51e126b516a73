package dev.penstock.broker.deliver;

import dev.penstock.broker.deliver.WaitingGroup.PendingReceive;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.LogBatch;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The groups with pending receives, now or a moment ago, and which of them need a plan: those that got a receive, new
 * events or an expired timer. Nothing here iterates over all groups. Guarded by the lock of {@link ReceiveService},
 * but for {@link #gathers}, {@link #letsRequestWait} and {@link #isAwaited}.
 */
final class WaitingGroups {

    /** Time for which a group without pending receives is remembered. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Time for which acknowledgements that came with a waiting receive are held: their reply goes with its response. */
    private static final long ACK_DELAY_MILLIS = 10;

    private final AppliedState state;
    private final CaughtUpGroups ends;
    private final PlanQueue queue = new PlanQueue();
    private final GroupTimers timers = new GroupTimers();
    private final Map<String, WaitingGroup> byName = new HashMap<>();
    private final Map<Integer, WaitingGroup> byId = new HashMap<>();
    /** Streams with new batches to check. */
    private final Set<Integer> grownStreams = new HashSet<>();
    /** Groups that changed in this round. */
    private final Set<WaitingGroup> touched = new LinkedHashSet<>();

    /** The groups that have lingered, and have been busy since, each with {@link WaitingGroup#requestsThatWait}. */
    private final Map<String, AtomicInteger> gathering = new ConcurrentHashMap<>();

    WaitingGroups(AppliedState state, BatchCache batches) {
        this.state = state;
        this.ends = new CaughtUpGroups(batches);
    }

    PlanQueue queue() {
        return queue;
    }

    Collection<WaitingGroup> all() {
        return byName.values();
    }

    @Nullable
    WaitingGroup named(String name) {
        return byName.get(name);
    }

    /** Whether acknowledgements should go to the log with the group's next round. Any thread may ask. */
    boolean gathers(String name) {
        return gathering.containsKey(name);
    }

    /** Counts a request; true if it has no effect before the thread wakes anyway. Any thread may ask. */
    boolean letsRequestWait(String name) {
        AtomicInteger left = gathering.get(name);
        return left != null && left.getAndDecrement() > 0;
    }

    /** Takes one request: a receive, acknowledgements, or both. */
    void add(String name, @Nullable PendingReceive waiting, HeldAcknowledgements acks, long nowNanos) {
        WaitingGroup waitingGroup = byName.computeIfAbsent(name, WaitingGroup::new);
        if (!acks.commands().isEmpty()) {
            long waitMillis = waiting == null ? 0 : Math.min(waiting.request.waitMillis(), ACK_DELAY_MILLIS);
            waitingGroup.addAcks(acks, nowNanos + TimeUnit.MILLISECONDS.toNanos(waitMillis));
        }
        if (waiting != null) {
            waitingGroup.receives.add(waiting);
        }
        waitingGroup.linger.requestCame();
        waitingGroup.lastUsedNanos = nowNanos;
        wake(waitingGroup);
    }

    /** Messages may be available: the group is planned as soon as it has a request, and its next round is due. */
    void wake(WaitingGroup waitingGroup) {
        ends.leave(waitingGroup);
        waitingGroup.needsPlan = true;
        touched.add(waitingGroup);
        if (waitingGroup.isPlannable()) {
            queue.add(waitingGroup);
        }
    }

    void touch(WaitingGroup waitingGroup) {
        touched.add(waitingGroup);
    }

    /** A plan ahead of the log is void: the group is planned from the state again. */
    void planFromState(WaitingGroup waitingGroup) {
        ends.leave(waitingGroup);
        waitingGroup.dropBlocked();
        wake(waitingGroup);
    }

    // ---- what happened ----

    void take(AppliedChanges changes) {
        changes.taking();
        grownStreams.addAll(changes.takeGrownStreams());
        Set<Integer> freedGroups = changes.takeFreedGroups();
        changes.takeFreedKeys(freed -> {
            WaitingGroup waitingGroup = byId.get(freed.groupId());
            if (waitingGroup != null) {
                waitingGroup.freed(freed.keys());
            }
        });
        for (int groupId : freedGroups) {
            WaitingGroup waitingGroup = byId.get(groupId);
            if (waitingGroup != null) {
                wake(waitingGroup);
            }
        }
    }

    void takeDue(long nowNanos) {
        for (WaitingGroup waitingGroup = timers.nextDue(nowNanos);
                waitingGroup != null;
                waitingGroup = timers.nextDue(nowNanos)) {
            touched.add(waitingGroup);
            if (waitingGroup.linger.endIfDue(nowNanos)) {
                wake(waitingGroup);
            }
            if (waitingGroup.backsOff && waitingGroup.retryNanos - nowNanos <= 0) {
                waitingGroup.backsOff = false;
                wake(waitingGroup);
            }
            if (waitingGroup.wakes && waitingGroup.wakeNanos - nowNanos <= 0) {
                waitingGroup.wakes = false;
                wake(waitingGroup);
            }
        }
    }

    boolean hasWork() {
        return !queue.isEmpty() || !grownStreams.isEmpty();
    }

    long idleNanos(long nowNanos) {
        return hasWork() || !touched.isEmpty() ? 0 : timers.idleNanos(nowNanos);
    }

    // ---- reading ----

    /** Wakes the groups that want new events of their streams. */
    void readOn(MachineView view) {
        grownStreams.removeIf(streamId -> !ends.readOn(view, streamId, this::wake));
    }

    /** Call this after each plan of the group, also a failed one. */
    void planned(WaitingGroup waitingGroup, int priorId) {
        if (priorId != waitingGroup.groupId) {
            byId.remove(priorId, waitingGroup);
            if (waitingGroup.groupId != WaitingGroup.UNKNOWN) {
                byId.put(waitingGroup.groupId, waitingGroup);
            }
        }
    }

    /** The group has read its stream to the end without a match. */
    void waitAtEnd(WaitingGroup waitingGroup, GroupState group) {
        if (!ends.add(waitingGroup, waitingGroup.filterFor(group), waitingGroup.evaluatedTo)) {
            wake(waitingGroup);
        }
    }

    boolean isAwaited(int streamId) {
        return ends.isAwaited(streamId);
    }

    /** See {@link CaughtUpGroups#waitingFor(int, LogBatch)}. */
    List<WaitingGroup> waitingFor(int streamId, LogBatch next) {
        return ends.waitingFor(streamId, next);
    }

    boolean isAtEnd(WaitingGroup waitingGroup) {
        return ends.readTo(waitingGroup).isPresent();
    }

    /** The groups that wait at the end of their stream, with that read position noted. */
    List<WaitingGroup> atEnd() {
        List<WaitingGroup> found = new ArrayList<>();
        for (WaitingGroup waitingGroup : byName.values()) {
            ends.readTo(waitingGroup).ifPresent(offset -> {
                waitingGroup.skipTo(offset);
                found.add(waitingGroup);
            });
        }
        return found;
    }

    // ---- the end of a round ----

    /** Completes receives whose wait is over, sets timers, and drops groups without pending receives. */
    void endRound(long nowNanos) {
        touched.forEach(waitingGroup -> update(waitingGroup, nowNanos));
        touched.clear();
    }

    private void update(WaitingGroup waitingGroup, long nowNanos) {
        if (waitingGroup.linger.isOn()) {
            gathering.computeIfAbsent(waitingGroup.name, name -> new AtomicInteger());
        } else if (!waitingGroup.granting) {
            gathering.remove(waitingGroup.name);
            if (!waitingGroup.holdsAcks(nowNanos)) {
                waitingGroup.submitAcks(); // there was no plan for them to go with
            }
        }
        AtomicInteger requestsThatWait = gathering.get(waitingGroup.name);
        if (requestsThatWait != null) {
            requestsThatWait.set(waitingGroup.requestsThatWait());
        }
        completeOverdue(waitingGroup, nowNanos);
        if (!waitingGroup.receives.isEmpty() || waitingGroup.isBusy()) {
            waitingGroup.lastUsedNanos = nowNanos;
        } else if (waitingGroup.groupId == WaitingGroup.UNKNOWN
                || nowNanos - waitingGroup.lastUsedNanos >= KEPT_NANOS) {
            ends.remove(waitingGroup);
            timers.cancel(waitingGroup);
            // The blocked events were expensive to read: they are kept for the next receive.
            if (!waitingGroup.hasBlocked()) {
                byName.remove(waitingGroup.name, waitingGroup);
                byId.remove(waitingGroup.groupId, waitingGroup);
            }
            return;
        }
        timers.set(waitingGroup, waitingGroup.dueNanos(nowNanos + KEPT_NANOS));
    }

    private void completeOverdue(WaitingGroup waitingGroup, long nowNanos) {
        for (Iterator<PendingReceive> i = waitingGroup.receives.iterator(); i.hasNext(); ) {
            PendingReceive waiting = i.next();
            if (waiting.response.isDone()) {
                i.remove();
            } else if ((!waitingGroup.granting || waitingGroup.onlyMovesPosition)
                    && waiting.isOver(nowNanos, waitingGroup.needsPlan || waitingGroup.granting)) {
                i.remove();
                waiting.response.complete(ReceiveResult.nothing(state.appliedIndex(), nowNanos));
            }
        }
    }
}
