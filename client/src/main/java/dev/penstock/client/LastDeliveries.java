package dev.penstock.client;

import java.util.concurrent.TimeUnit;

/**
 * Has a consumer take the last delivery of a message alone if an earlier lease has run out, so that a message that crashes the consumer
 * takes no others with it. Ordinary receives ask the leader to withhold these. When it does, the consumer finishes its work,
 * and then receives and handles one message at a time. While it has a long job it puts that off. Thread-safe.
 */
final class LastDeliveries {

    /** More than one, because the receive of another consumer can be holding the withheld message for a moment. */
    private static final int ATTEMPTS = 3;

    /** The other handlers are idle while a last delivery waits, so it is put off while one has run for this long. */
    private static final long LONG_JOB_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A long job that has not been reported for this time is over. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** In the last tenth of this time the consumer waits for long jobs too, because it may never be without one. */
    private static final long PUT_OFF_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A receive that finds only withheld messages returns at once, so the next one follows after this time. */
    private static final long POLL_MILLIS = 250;

    /** Further last deliveries are taken alone for this long. Then an ordinary receive finds out whether they need that. */
    private static final long SERIES_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long longJobUntilNanos = System.nanoTime();
    private long withheldNanos;
    private boolean foundOnlyWithheld;
    private boolean isClosed;
    private final int maxDeliveries;

    /** Receives in flight, and messages that are not finished. */
    private int busy;

    /** Receives that are yet to be made alone. */
    private int attempts;

    /** Whether the last receive was made alone, and got a last delivery. */
    private boolean tookLast;

    /** @param maxDeliveries of the group; 0 = no limit */
    LastDeliveries(int maxDeliveries) {
        this.maxDeliveries = maxDeliveries;
    }

    boolean isLast(Message message) {
        return maxDeliveries > 0 && message.deliveryCount() >= maxDeliveries;
    }

    /** Reports a handler that has run for this time. */
    synchronized void running(long nanos) {
        if (nanos >= LONG_JOB_NANOS && !tookLast) {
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
        return maxDeliveries <= 1
                ? wanted
                : wanted.withholdingAbove(maxDeliveries - 1).withholdingOnlyExpired();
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
        tookLast &= alone;
        busy++;
        return alone;
    }

    synchronized boolean isAlone() {
        long now = System.nanoTime();
        boolean isPutOff =
                longJobUntilNanos - now > 0 && (now - withheldNanos) % PUT_OFF_NANOS < PUT_OFF_NANOS / 10 * 9;
        boolean staysAlone = tookLast && (busy > 0 || now - withheldNanos < SERIES_NANOS);
        return (attempts > 0 && !isPutOff) || staysAlone || maxDeliveries == 1;
    }

    synchronized void received(Received received, boolean alone) {
        busy += received.messages().size();
        foundOnlyWithheld = received.withheld() > 0 && received.messages().isEmpty();
        tookLast = alone && received.messages().stream().anyMatch(this::isLast);
        if (received.withheld() > 0) {
            withheldNanos = attempts == 0 ? System.nanoTime() : withheldNanos;
            attempts = ATTEMPTS;
        } else if (alone) {
            attempts = tookLast ? 0 : Math.max(0, attempts - 1);
        }
    }

    /** Notes the end of this many receives or messages. */
    synchronized void end(int count) {
        busy -= count;
        notifyAll();
    }
}
