package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.Stall;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Finds the groups whose consumers finish nothing. Webhooks and sinks have alerts of their own. One thread. */
public final class GroupStalls {

    private static final long INTERVAL_MILLIS = 5_000;

    /** A seek and a new leader each begin another watch. */
    private record Watched(int groupId, long generation, long term) {}

    private final GroupService groups;
    private final LargeEventTurn turn;
    private final LongSupplier nowMillis;
    private Map<Watched, StallWatch> watches = Map.of();
    private Map<Integer, Stall> stalls = Map.of();
    private long dueMillis = Long.MIN_VALUE;

    /** @param nowMillis a monotonic clock */
    public GroupStalls(GroupService groups, LargeEventTurn turn, LongSupplier nowMillis) {
        this.groups = groups;
        this.turn = turn;
        this.nowMillis = nowMillis;
    }

    /** Returns the stalls by the ids of their groups. Only the leader sees consumers, so other nodes find none. */
    public Map<Integer, Stall> of(MachineView view, List<GroupState> all) {
        long now = nowMillis.getAsLong();
        if (now < dueMillis) {
            return stalls;
        }
        dueMillis = now + INTERVAL_MILLIS;
        Map<Watched, StallWatch> kept = new HashMap<>();
        Map<Integer, Stall> found = new HashMap<>();
        for (GroupState group : all) {
            ConsumerWork work = groups.activities().of(group.name()).work();
            if (work.receives() + work.extensions() > 0
                    && !group.paused()
                    && ConsumerKind.of(view, group).can(Ability.RECEIVE)) {
                Watched key = new Watched(group.id(), group.generation(), view.appliedTerm());
                StallWatch watch = watches.getOrDefault(key, new StallWatch(work));
                kept.put(key, watch);
                watch.observe(group, work, () -> dueBacklog(view, group), now)
                        .ifPresent(stall -> found.put(group.id(), stall));
            }
        }
        watches = kept;
        stalls = found;
        return found;
    }

    private long dueBacklog(MachineView view, GroupState group) {
        AtomicLong due = new AtomicLong();
        try {
            turn.runUrgent(() -> due.set(
                    groups.catalog().descriptions().backlog(view, group, 1).due()));
        } catch (Refused busyWithLargeEvents) {
            return 0;
        }
        return due.get();
    }
}
