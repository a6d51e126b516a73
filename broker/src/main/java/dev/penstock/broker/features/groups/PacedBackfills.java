package dev.penstock.broker.features.groups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Tells the leader's replicators when a paced backfill may add rows. It stores nothing, so a new leader measures each group anew. Thread-safe;
 * reads the store.
 */
public final class PacedBackfills {

    /** The caller is the thread that reads the changes of a source. */
    private static final long COUNTING_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** @param version a new leader, a seek and a change of the group each begin another measurement */
    private record Measurement(List<Long> version, DeliveryLimits limits, WaitingEvents waiting, ChunkSizes sizes) {}

    private final AppliedState state;
    private final Activities activities;
    private final BatchCache batches;
    private final LargeEventTurn turn;
    private final LongSupplier nanoTime;
    private final Map<Integer, Measurement> byGroup = new HashMap<>();

    public PacedBackfills(
            AppliedState state, Activities activities, BatchCache batches, LargeEventTurn turn, LongSupplier nanoTime) {
        this.state = state;
        this.activities = activities;
        this.batches = batches;
        this.turn = turn;
        this.nanoTime = nanoTime;
    }

    /** Returns how many rows the next chunk may have, or 0 while the group has enough. */
    public synchronized int rowsAllowed(BackfillState backfill) {
        AtomicInteger rows = new AtomicInteger();
        try (MachineView view = state.openView()) {
            // The next chunk cancels the backfill of a deleted group.
            turn.runUrgent(() -> rows.set(view.group(backfill.groupId())
                    .map(group -> rowsAllowed(view, group, backfill))
                    .orElse(1)));
        } catch (Refused busyWithLargeEvents) {
            return 0;
        }
        return rows.get();
    }

    private int rowsAllowed(MachineView view, GroupState group, BackfillState backfill) {
        long nowNanos = nanoTime.getAsLong();
        ConsumerWork work = activities.of(group.name()).work();
        List<Long> version = List.of(view.appliedTerm(), group.generation(), group.planVersion());
        Measurement measurement = byGroup.get(group.id());
        if (measurement == null || !measurement.version.equals(version)) {
            GroupFilter filter = GroupFilter.ifReadable(group).orElse(null);
            if (filter == null) {
                return 0;
            }
            measurement = new Measurement(
                    version,
                    DeliveryLimits.of(group.config()),
                    new WaitingEvents(group, filter, work),
                    new ChunkSizes(work, nowNanos));
            byGroup.keySet().removeIf(id -> view.group(id).isEmpty());
            byGroup.put(group.id(), measurement);
        }
        int allowed = measurement.sizes.allowed(backfill);
        if (allowed > 0) {
            return allowed;
        }
        var log = new WantedEvents.Log(
                view,
                view.stream(group.streamId()).orElseThrow(),
                batches,
                () -> nanoTime.getAsLong() - nowNanos >= COUNTING_NANOS);
        WaitingEvents.Count count =
                measurement.waiting.count(log, group, work, measurement.limits, state.logTimeMillis());
        UnaryOperator<BackfillState> stored =
                one -> view.backfill(one.streamId(), one.id()).orElse(one);
        int rows = measurement.sizes.next(backfill, stored, count, work, measurement.limits, nowNanos);
        if (measurement.sizes.isAdding(stored, nowNanos)) {
            measurement.waiting.grows();
        }
        return rows;
    }
}
