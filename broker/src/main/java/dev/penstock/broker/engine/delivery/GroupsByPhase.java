package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups that have requests or had some a moment ago, indexed by what they wait for. The work of a turn follows the
 * groups for which something has happened, so idle groups cost nothing. Only the engine's thread uses it.
 */
final class GroupsByPhase {

    /** The read positions of groups that have caught up are stored this often, for the next leader. */
    private static final long POSITIONS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Timer(long nanos, WaitingGroup group) {}

    private final Map<String, WaitingGroup> byName = new HashMap<>();
    private final Map<Integer, WaitingGroup> byId = new HashMap<>();
    private final Set<WaitingGroup> ready = new LinkedHashSet<>();
    private final Set<WaitingGroup> searching = new LinkedHashSet<>();
    private final CaughtUpGroups caughtUp;

    /** The groups that have caught up and whose read position is due to be stored. */
    private final Set<WaitingGroup> unsaved = new LinkedHashSet<>();

    /** The groups that this turn has changed. */
    private final Set<WaitingGroup> touched = new LinkedHashSet<>();

    private final Set<Integer> grownStreams = new TreeSet<>();

    /** The next time at which each group needs attention although nothing happens. Times are compared by their difference. */
    private final NavigableSet<Timer> timers = new TreeSet<>(
            (a, b) -> a.nanos == b.nanos ? a.group.name.compareTo(b.group.name) : Long.signum(a.nanos - b.nanos));

    private final Map<WaitingGroup, Timer> timerOf = new HashMap<>();
    private long positionsNanos;

    GroupsByPhase(BatchCache batches, long nowNanos) {
        this.caughtUp = new CaughtUpGroups(batches);
        this.positionsNanos = nowNanos + POSITIONS_NANOS;
    }

    Collection<WaitingGroup> all() {
        return byName.values();
    }

    Optional<WaitingGroup> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    WaitingGroup open(String name, long nowNanos) {
        return byName.computeIfAbsent(name, unused -> new WaitingGroup(name, nowNanos));
    }

    /** Gives the group another cursor, and with it the id under which applied entries name the group. */
    void use(WaitingGroup group, @Nullable ReadCursor cursor) {
        ReadCursor before = group.cursor();
        if (before != null) {
            byId.remove(before.groupId(), group);
        }
        if (cursor != null) {
            byId.put(cursor.groupId(), group);
        }
        group.use(cursor);
    }

    // ---- phases ----

    /** Changes the phase, and keeps the queues in step with it. {@link #catchUp} enters {@link Phase#CAUGHT_UP}. */
    void moveTo(WaitingGroup group, Phase next) {
        touched.add(group);
        if (group.phase() == next && !next.isInFlight()) {
            return;
        }
        if (!group.phase().mayBecome(next)) {
            throw new IllegalStateException(
                    "group '" + group.name + "' cannot go from the phase " + group.phase() + " to " + next);
        }
        switch (group.phase()) {
            case READY -> ready.remove(group);
            case SEARCHING -> searching.remove(group);
            case CAUGHT_UP -> {
                caughtUp.leave(group);
                unsaved.remove(group);
            }
            default -> {}
        }
        group.enter(next);
        if (next == Phase.READY || next == Phase.SEARCHING) {
            (next == Phase.READY ? ready : searching).add(group);
        }
    }

    /** Has the group planned because it may have messages. One with commands in flight is planned after their outcome. */
    void wake(WaitingGroup group) {
        if (group.phase().isInFlight()) {
            touched.add(group);
        } else {
            moveTo(group, group.awakePhase());
        }
    }

    /** Wakes the group, and has it forget what it knew from plans that were not applied. */
    void replan(WaitingGroup group) {
        wake(group);
        Optional.ofNullable(group.cursor()).ifPresent(ReadCursor::dropBlocked);
    }

    /** Lets the group wait at the end of its stream, or read on if other groups have seen a later end. */
    void catchUp(WaitingGroup group, ReadCursor cursor) {
        moveTo(group, caughtUp.add(group, cursor) ? Phase.CAUGHT_UP : group.awakePhase());
    }

    // ---- what wakes groups ----

    void applied(ApplyResult applied) {
        grownStreams.addAll(applied.grownStreams());
        applied.freedKeys()
                .forEach((id, keys) -> withId(id).map(WaitingGroup::cursor).ifPresent(cursor -> cursor.freed(keys)));
        applied.outcomes()
                .forEach((id, outcomes) ->
                        withId(id).map(WaitingGroup::cursor).ifPresent(cursor -> cursor.ready.note(outcomes)));
        applied.freedGroups().forEach(id -> withId(id).ifPresent(this::wake));
    }

    private Optional<WaitingGroup> withId(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    void wakeDue(long nowNanos) {
        while (!timers.isEmpty() && timers.first().nanos - nowNanos <= 0) {
            WaitingGroup group = timers.first().group;
            timers.pollFirst();
            touched.add(group);
            if (group.endDueWaits(nowNanos)) {
                wake(group);
            }
        }
        if (nowNanos - positionsNanos >= 0) {
            positionsNanos = nowNanos + POSITIONS_NANOS;
            all().stream().filter(group -> group.phase() == Phase.CAUGHT_UP).forEach(unsaved::add);
        }
    }

    /** Wakes the groups that may want an event of the batches that were applied. */
    void readOn(AppliedState state) {
        grownStreams.removeIf(streamId -> !caughtUp.isAwaited(streamId));
        if (!grownStreams.isEmpty()) {
            try (MachineView view = state.openView()) {
                grownStreams.removeIf(streamId -> !caughtUp.readOn(view, streamId, this::wake));
            }
        }
    }

    CaughtUpGroups caughtUp() {
        return caughtUp;
    }

    // ---- turns ----

    /** Returns the group that this kind of work plans next. */
    Optional<WaitingGroup> next(DeliveryEvent.Work work) {
        Set<WaitingGroup> queue = switch (work) {
            case PLAN -> ready;
            case SEARCH -> searching;
            case SAVE_POSITION -> unsaved;
            case WAKE, SETTLE -> Set.of();
        };
        return queue.isEmpty() ? Optional.empty() : Optional.of(queue.iterator().next());
    }

    /** Returns how long there is no work if nothing happens. */
    long idleNanos(long nowNanos) {
        boolean idle =
                Stream.of(ready, searching, unsaved, touched, grownStreams).allMatch(Set::isEmpty);
        long timerNanos = timers.isEmpty() ? POSITIONS_NANOS : timers.first().nanos - nowNanos;
        return idle ? Math.max(0, timerNanos) : 0;
    }

    /**
     * Settles each group that this turn has changed, and sets its timer or forgets it.
     *
     * @param settle returns when the group next needs attention; empty if it is unused
     */
    void settleEach(Function<WaitingGroup, OptionalLong> settle) {
        for (WaitingGroup group : List.copyOf(touched)) {
            OptionalLong next = settle.apply(group);
            Optional.ofNullable(timerOf.remove(group)).ifPresent(timers::remove);
            if (next.isPresent()) {
                timers.add(timerOf.computeIfAbsent(group, unused -> new Timer(next.getAsLong(), group)));
            } else {
                forget(group);
            }
            touched.remove(group);
        }
    }

    private void forget(WaitingGroup group) {
        moveTo(group, Phase.IDLE);
        caughtUp.remove(group);
        ReadCursor cursor = group.cursor();
        if (cursor == null || !cursor.isWorthKeeping()) {
            use(group, null);
            byName.remove(group.name, group);
        }
    }
}
