package dev.penstock.broker.deliver;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One timer for each group: the next time at which it needs attention though nothing happens. One thread at a time. */
final class GroupTimers {

    /** Nothing is due before; times are compared by their difference. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final TreeSet<Timer> timers = new TreeSet<>();
    private final Map<WaitingGroup, Timer> byGroup = new HashMap<>();
    private long created;

    /** @param number distinguishes timers of the same time */
    record Timer(long nanos, long number, WaitingGroup waitingGroup) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            int byTime = Long.signum(nanos - other.nanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** Replaces the group's timer. */
    void set(WaitingGroup waitingGroup, long nanos) {
        Timer before = byGroup.get(waitingGroup);
        if (before != null && before.nanos == nanos) {
            return;
        }
        cancel(waitingGroup);
        Timer timer = new Timer(nanos, created++, waitingGroup);
        byGroup.put(waitingGroup, timer);
        timers.add(timer);
    }

    void cancel(WaitingGroup waitingGroup) {
        Timer timer = byGroup.remove(waitingGroup);
        if (timer != null) {
            timers.remove(timer);
        }
    }

    /** A group whose timer has expired; the timer is removed. */
    @Nullable
    WaitingGroup nextDue(long nowNanos) {
        if (timers.isEmpty() || timers.first().nanos - nowNanos > 0) {
            return null;
        }
        WaitingGroup waitingGroup = timers.first().waitingGroup;
        cancel(waitingGroup);
        return waitingGroup;
    }

    /** Time until the next timer expires. */
    long idleNanos(long nowNanos) {
        return timers.isEmpty() ? IDLE_NANOS : Math.min(IDLE_NANOS, Math.max(0, timers.first().nanos - nowNanos));
    }
}
