package dev.penstock.broker.features.streams.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.storage.machine.ApplyResult;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Wakes those who wait for a stream to grow; any stream, because there are few and a reader who was woken for another's
 * growth reads an empty page and waits on. Thread-safe; as many wait as there are connections.
 */
public final class StreamGrowth {

    private final Set<StreamWaiter> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicLong count = new AtomicLong();

    public StreamGrowth(AppliedState state) {
        state.onApplied(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {
                if (!applied.grownStreams().isEmpty()) {
                    wakeAll();
                }
            }

            // The readers are refused at their next read, and go to another node.
            @Override
            public void fallsBehind() {
                wakeAll();
            }
        });
    }

    void wakeAll() {
        count.incrementAndGet();
        waiting.forEach(StreamWaiter::wake);
    }

    /** How often streams have grown: a read that begins after this sees all of that. */
    long count() {
        return count.get();
    }

    int waiting() {
        return waiting.size();
    }

    public StreamWaiter watch() {
        StreamWaiter one = new StreamWaiter();
        waiting.add(one);
        return one;
    }

    /** A reader that waits for new events. */
    public final class StreamWaiter {
        private final CompletableFuture<Boolean> grown = new CompletableFuture<>();

        /** True when the stream has grown, false when the time is over or the reader has left. Runs no long work itself. */
        public CompletableFuture<Boolean> within(long nanos) {
            return grown.completeOnTimeout(false, Math.max(0, nanos), TimeUnit.NANOSECONDS)
                    .whenComplete((more, failure) -> waiting.remove(this));
        }

        private void wake() {
            waiting.remove(this);
            grown.complete(true);
        }

        public void leave() {
            waiting.remove(this);
            grown.complete(false);
        }
    }
}
