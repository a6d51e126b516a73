package dev.penstock.client;

import java.util.concurrent.TimeUnit;

/**
 * Has a consumer take the last delivery of a message alone, so that a crash makes a dead letter only of the message that caused
 * it. Ordinary receives ask the leader to withhold last deliveries. When it does, the consumer finishes its work,
 * and then receives and handles one message at a time. While it has a long job it puts that off. Thread-safe.
 */
final class LastDeliveries {

    /** More than one, because the receive of another consumer can be holding the withheld message for a moment. */
    private static final int ATTEMPTS = 3;

    /** Time after which a leader that could not withhold may have been upgraded. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The other handlers are idle while a last delivery waits, so it is put off while one has run for this long. */
    private static final long LONG_JOB_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A long job that has not been reported for this time is over. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** In the last tenth of this time the consumer waits for long jobs too, because it may never be without one. */
    private static final long PUT_OFF_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A receive that finds only withheld messages returns at once, so the next one follows after this time. */
    private static final long POLL_MILLIS = 250;

    private long longJobUntilNanos = System.nanoTime();
    private long withheldNanos;
    private boolean foundOnlyWithheld;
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

    /** Reports a handler that has had this message for this time. */
    synchronized void running(Message message, long nanos) {
        if (nanos >= LONG_JOB_NANOS && !isLast(message)) {
            longJobUntilNanos = System.nanoTime() + REPORT_NANOS;
            notifyAll();
        }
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
        long pollNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
        boolean alone = isAlone();
        while (!isClosed && (alone ? busy > 0 : foundOnlyWithheld && pollNanos - System.nanoTime() > 0)) {
            wait(POLL_MILLIS);
            alone = isAlone();
        }
        longJobUntilNanos = alone ? System.nanoTime() : longJobUntilNanos;
        busy++;
        return alone;
    }

    synchronized boolean isAlone() {
        long now = System.nanoTime();
        boolean isPutOff =
                longJobUntilNanos - now > 0 && (now - withheldNanos) % PUT_OFF_NANOS < PUT_OFF_NANOS / 10 * 9;
        return (attempts > 0 && !isPutOff) || maxDeliveries == 1;
    }

    synchronized void received(Received received, boolean alone) {
        busy += received.messages().size();
        foundOnlyWithheld = received.withheld() > 0 && received.messages().isEmpty();
        if (received.withheld() > 0) {
            withheldNanos = attempts == 0 ? System.nanoTime() : withheldNanos;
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
