package dev.penstock.peers.measure;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Records which messages of a range of ids have arrived. Thread-safe. */
final class Tally implements Receiver.Listener {
    private final long firstId;
    private final LongSupplier nanos;
    private final AtomicIntegerArray arrived;
    private final AtomicInteger distinct = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final AtomicLong confirmedNanos = new AtomicLong(Long.MIN_VALUE);
    private volatile boolean abandoned;

    Tally(long firstId, int count, LongSupplier nanos) {
        this.firstId = firstId;
        this.nanos = nanos;
        this.arrived = new AtomicIntegerArray(count);
    }

    @Override
    public void received(long id) {
        boolean isNew = id >= firstId && arrived.compareAndSet(Math.toIntExact(id - firstId), 0, 1);
        (isNew ? distinct : repeated).incrementAndGet();
    }

    @Override
    public void confirmed() {
        confirmedNanos.accumulateAndGet(nanos.getAsLong(), Math::max);
    }

    /** Stops waiting for the remaining messages. */
    void abandon() {
        abandoned = true;
    }

    boolean awaitsMore() {
        return !abandoned && distinct.get() < arrived.length();
    }

    int distinct() {
        return distinct.get();
    }

    long lastConfirmedNanos() {
        return confirmedNanos.get();
    }

    @Override
    public String toString() {
        return distinct + " of " + arrived.length() + " messages (" + repeated + " repeated)";
    }
}
