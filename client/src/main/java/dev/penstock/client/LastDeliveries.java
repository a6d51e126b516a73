package dev.penstock.client;

import java.util.concurrent.TimeUnit;

/**
 * Has a consumer take the last delivery of a message alone, so that a crash makes a dead letter only of the message that caused
 * it. Ordinary receives ask the leader to withhold last deliveries. When it does, the consumer finishes its work except for long
 * jobs, and then receives and handles one message at a time. Thread-safe.
 */
final class LastDeliveries {

    /** More than one, because the receive of another consumer can be holding the withheld message for a moment. */
    private static final int ATTEMPTS = 3;

    /** Time after which a leader that could not withhold may have been upgraded. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The other handlers are idle while a last delivery waits, so it does not wait for one that has run for this long. */
    private static final long LONG_JOB_NANOS = TimeUnit.SECONDS.toNanos(5);

    private boolean isClosed;
    private final int maxDeliveries;

    /** Receives in flight, and messages that are not finished. */
    private int busy;

    /** Receives that are yet to be made alone. */
    private int attempts;

    private volatile long refusedUntilNanos = System.nanoTime();

    /** @param maxDeliveries of the group; 0 = no limit */
    LastDeliveries(int maxDeliveries) {
        this.maxDeliveries = maxDeliveries;
    }

    boolean isLast(Message message) {
        return maxDeliveries > 0 && message.deliveryCount() >= maxDeliveries;
    }

    /** Returns whether a last delivery has to wait for a handler that has had this message for this time. */
    boolean waitsFor(Message message, long nanos) {
        return nanos < LONG_JOB_NANOS || isLast(message);
    }

    /** Ends all waiting. */
    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    /** Returns the options for a receive that is not made alone. */
    ReceiveOptions withholding(ReceiveOptions wanted) {
        return maxDeliveries > 1 && System.nanoTime() - refusedUntilNanos >= 0
                ? wanted.withholdingAbove(maxDeliveries - 1)
                : wanted;
    }

    /** Notes that the leader is too old to withhold messages. */
    void refused() {
        refusedUntilNanos = System.nanoTime() + REFUSED_NANOS;
    }

    /** Waits until a receive may begin, and returns whether it is made alone. The caller reports its end to {@link #end}. */
    synchronized boolean beginReceive() throws InterruptedException {
        while (isAlone() && busy > 0 && !isClosed) {
            wait();
        }
        busy++;
        return isAlone();
    }

    synchronized boolean isAlone() {
        return attempts > 0 || maxDeliveries == 1;
    }

    synchronized void received(Received received, boolean alone) {
        busy += received.messages().size();
        if (received.withheld() > 0) {
            attempts = ATTEMPTS;
        } else if (alone) {
            attempts = received.messages().stream().anyMatch(this::isLast) ? 1 : Math.max(0, attempts - 1);
        }
    }

    /** Notes the end of this many receives or messages. */
    synchronized void end(int count) {
        busy -= count;
        notifyAll();
    }
}
