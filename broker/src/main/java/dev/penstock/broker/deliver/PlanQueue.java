package dev.penstock.broker.deliver;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Groups that need a plan, first come, first served. Groups whose filter reads the log without a match so far queue
 * separately and take turns, so that they do not delay others. One thread at a time.
 */
final class PlanQueue {

    private final ArrayDeque<WaitingGroup> ready = new ArrayDeque<>();
    private final ArrayDeque<WaitingGroup> searching = new ArrayDeque<>();

    void add(WaitingGroup waitingGroup) {
        if (!waitingGroup.queued) {
            waitingGroup.queued = true;
            (waitingGroup.searches ? searching : ready).add(waitingGroup);
        }
    }

    boolean isEmpty() {
        return ready.isEmpty() && searching.isEmpty();
    }

    @Nullable
    WaitingGroup nextReady() {
        return taken(ready.poll());
    }

    @Nullable
    WaitingGroup nextSearching() {
        return taken(searching.poll());
    }

    private static @Nullable WaitingGroup taken(@Nullable WaitingGroup waitingGroup) {
        if (waitingGroup != null) {
            waitingGroup.queued = false;
        }
        return waitingGroup;
    }
}
