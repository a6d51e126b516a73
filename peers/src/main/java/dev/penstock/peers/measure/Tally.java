package dev.penstock.peers.measure;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/** Records when each message of a range of ids first arrived. Thread-safe. */
final class Tally implements Receiver.Listener {
    private final long firstId;
    private final LongSupplier nanos;
    private final AtomicLongArray arrivalNanos;
    private final AtomicInteger distinct = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final AtomicLong confirmedNanos = new AtomicLong(Long.MIN_VALUE);
    private volatile boolean abandoned;

    Tally(long firstId, int count, LongSupplier nanos) {
        this.firstId = firstId;
        this.nanos = nanos;
        this.arrivalNanos = new AtomicLongArray(count);
    }

    @Override
    public void received(long id) {
        boolean isNew =
                id >= firstId && arrivalNanos.compareAndSet(Math.toIntExact(id - firstId), 0, nanos.getAsLong());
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
        return !abandoned && distinct.get() < arrivalNanos.length();
    }

    long firstId() {
        return firstId;
    }

    int distinct() {
        return distinct.get();
    }

    long arrivalNanos(int index) {
        return arrivalNanos.get(index);
    }

    long lastConfirmedNanos() {
        return confirmedNanos.get();
    }

    @Override
    public String toString() {
        return distinct + " of " + arrivalNanos.length() + " messages (" + repeated + " repeated)";
    }
}
