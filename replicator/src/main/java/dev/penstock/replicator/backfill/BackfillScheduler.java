package dev.penstock.replicator.backfill;

import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.BackfillState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Schedules running backfills in turn, and no sooner than their rates and their groups allow. One thread. */
public final class BackfillScheduler {

    private final Map<Long, Long> notBeforeNanos = new HashMap<>();
    /** When a group that had enough messages is asked again, so that it is not asked for each of its tables. */
    private final Map<Integer, Long> groupNotBeforeNanos = new HashMap<>();

    private final ToIntFunction<BackfillState> rowsAllowed;
    private long last;

    /** @param rowsAllowed as {@link ReplicatedLog#rowsAllowed} */
    public BackfillScheduler(ToIntFunction<BackfillState> rowsAllowed) {
        this.rowsAllowed = rowsAllowed;
    }

    /** Next backfill; empty if none may continue yet. */
    public Optional<BackfillState> next(List<BackfillState> running, long nowNanos) {
        List<BackfillState> due =
                running.stream().filter(one -> waitNanos(one, nowNanos) <= 0).toList();
        Optional<BackfillState> next = due.stream()
                .filter(one -> one.id() > last && isAllowed(one, nowNanos))
                .findFirst()
                .or(() -> due.stream().filter(one -> isAllowed(one, nowNanos)).findFirst());
        next.ifPresent(one -> last = one.id());
        return next;
    }

    private boolean isAllowed(BackfillState one, long nowNanos) {
        if (waitNanos(one, nowNanos) <= 0 && rowsAllowed.applyAsInt(one) == 0) {
            groupNotBeforeNanos.put(one.groupId(), nowNanos + BackfillLog.PACE_CHECK_NANOS);
        }
        return waitNanos(one, nowNanos) <= 0;
    }

    /** Returns the limit of rows for the chunk of a backfill that {@link #next} has chosen. */
    int mostRows(BackfillState one) {
        int allowed = Math.max(1, rowsAllowed.applyAsInt(one));
        return one.rowsPerSecond() == 0 ? allowed : Math.min(allowed, one.rowsPerSecond());
    }

    /** Time until the first backfill may continue. */
    public long waitNanos(List<BackfillState> running, long nowNanos) {
        return running.stream().mapToLong(one -> waitNanos(one, nowNanos)).min().orElse(0);
    }

    private long waitNanos(BackfillState one, long nowNanos) {
        long own = notBeforeNanos.getOrDefault(one.id(), nowNanos) - nowNanos;
        return one.paced() ? Math.max(own, groupNotBeforeNanos.getOrDefault(one.groupId(), nowNanos) - nowNanos) : own;
    }

    void later(BackfillState one, long notBefore) {
        notBeforeNanos.put(one.id(), notBefore);
    }

    public void took(BackfillState one, long rows, long begunNanos) {
        groupNotBeforeNanos.remove(one.groupId());
        if (one.rowsPerSecond() > 0) {
            notBeforeNanos.put(one.id(), begunNanos + rows * TimeUnit.SECONDS.toNanos(1) / one.rowsPerSecond());
        }
    }
}
