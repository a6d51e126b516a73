package dev.penstock.peers.measure;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records when each change of the {@link Workload} first reaches one group, and judges the order. Thread-safe. */
final class Arrivals {
    final String group;
    final boolean ordered;

    private final LongSupplier clock;
    private long[] nanos = {};
    private int[] latestOfKey = {};
    private int first;
    private int missing;
    private int repeated;
    private @Nullable Throwable failure;

    Arrivals(String group, boolean ordered, LongSupplier clock) {
        this.group = group;
        this.ordered = ordered;
        this.clock = clock;
    }

    /** Begins a round with this many further changes. */
    synchronized void expect(int count) {
        first += nanos.length;
        nanos = new long[count];
        missing = count;
        if (ordered && latestOfKey.length < first + count) {
            latestOfKey = Arrays.copyOf(latestOfKey, 2 * (first + count));
        }
    }

    synchronized void received(long change) {
        if (change - first >= nanos.length) {
            fail(new IllegalStateException("change " + change + " was never written"));
        } else if (change < first || nanos[(int) change - first] != 0) {
            repeated++;
        } else {
            nanos[(int) change - first] = clock.getAsLong();
            if (ordered) {
                checkOrder((int) change);
            }
            if (--missing == 0) {
                notifyAll();
            }
        }
    }

    private void checkOrder(int change) {
        int key = Workload.key(change);
        if (latestOfKey[key] > change) {
            fail(new IllegalStateException("change " + change + " came after " + latestOfKey[key] + " of its row"));
        }
        latestOfKey[key] = change;
    }

    synchronized void fail(Throwable cause) {
        failure = cause;
        notifyAll();
    }

    /** Waits for all changes of the round, and returns the time of each. */
    synchronized long[] await(Duration timeout) throws InterruptedException {
        long endNanos = clock.getAsLong() + timeout.toNanos();
        while (missing > 0 && failure == null && clock.getAsLong() < endNanos) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - clock.getAsLong());
        }
        if (failure != null) {
            throw new IllegalStateException("group " + group + ": " + failure, failure);
        }
        if (missing > 0) {
            throw new IllegalStateException(
                    "group " + group + " lacks " + missing + " of " + nanos.length + " changes");
        }
        return nanos;
    }

    synchronized int repeated() {
        return repeated;
    }
}
