package dev.penstock.broker.features.members;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a state that nothing announces, by asking for it repeatedly. Blocks the calling thread. */
record Poller(LongSupplier nanoTime, LongConsumer sleepNanos) {

    static final Poller SYSTEM = new Poller(System::nanoTime, LockSupport::parkNanos);

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Returns the first value that is wanted, or the last one if the time is over or the thread is interrupted. */
    <T> T until(long timeoutMillis, Supplier<T> state, Predicate<T> wanted) {
        long deadlineNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        T value = state.get();
        while (!wanted.test(value)
                && nanoTime.getAsLong() - deadlineNanos < 0
                && !Thread.currentThread().isInterrupted()) {
            sleepNanos.accept(INTERVAL_NANOS);
            value = state.get();
        }
        return value;
    }
}
