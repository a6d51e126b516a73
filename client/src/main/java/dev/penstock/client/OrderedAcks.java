package dev.penstock.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Acknowledgements that must not overtake each other, so only one request is in flight. If the first of a batch left alone, the others
 * would wait a round trip for it, and so would the next changes of their rows. Thread-safe.
 */
final class OrderedAcks {

    private final long gatherMillis;
    private final ScheduledExecutorService requests;
    private final Consumer<List<String>> send;
    private final List<String> receipts = new ArrayList<>();
    private boolean isGathering;
    private boolean hasAdded;

    /** Counts the requests, so that the timer of an earlier one does not end the gathering for the next. */
    private long round;

    /**
     * @param requests has one thread
     * @param send returns when it has the response
     */
    OrderedAcks(long gatherMillis, ScheduledExecutorService requests, Consumer<List<String>> send) {
        this.gatherMillis = gatherMillis;
        this.requests = requests;
        this.send = send;
    }

    synchronized void add(String receipt) {
        hasAdded = true;
        receipts.add(receipt);
        if (receipts.size() == 1) {
            sendAfter(isGathering ? gatherMillis : 0);
        }
    }

    /** Lets receipts wait briefly for {@link #flush}. */
    synchronized void gather() {
        isGathering = true;
    }

    synchronized boolean isGathering() {
        return isGathering;
    }

    /** Ends the gathering. Returns whether a receipt was added since the last call. */
    synchronized boolean flush() {
        if (!receipts.isEmpty()) {
            sendAfter(0);
        }
        boolean any = hasAdded;
        hasAdded = false;
        isGathering = false;
        return any;
    }

    private void sendAfter(long millis) {
        long due = round;
        ScheduledFuture<?> unused = requests.schedule(() -> sendRound(due), millis, TimeUnit.MILLISECONDS);
    }

    private void sendRound(long due) {
        List<String> taken;
        synchronized (this) {
            if (due != round) {
                return;
            }
            round++;
            taken = List.copyOf(receipts);
            receipts.clear();
        }
        send.accept(taken);
    }
}
