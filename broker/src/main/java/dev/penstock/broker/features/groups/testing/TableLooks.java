package dev.penstock.broker.features.groups.testing;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets a test wait until {@code penstock dev} has published the tables that exist now. That command runs in another process, and asks after
 * each look at the tables when the next one is due. Thread-safe.
 */
public final class TableLooks {

    /** The command looks this often when no test waits. */
    private static final long INTERVAL_MILLIS = 200;

    private final Set<String> late = new TreeSet<>();
    private CompletableFuture<Long> next = new CompletableFuture<>();
    private long wanted;
    private long finished;

    /**
     * Takes the report of a look, and completes with the round of the next one when that is due.
     *
     * @param lateTables those that had rows before they were published
     */
    public synchronized CompletableFuture<Long> looked(long round, List<String> lateTables) {
        finished = round;
        late.addAll(lateTables);
        next = wanted > round
                ? CompletableFuture.completedFuture(wanted)
                : new CompletableFuture<Long>().completeOnTimeout(round, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        return next;
    }

    /** Blocks until a look has ended that began after this call. */
    void await(Deadline deadline) {
        long round = ask();
        deadline.await(() -> hasFinished(round), "penstock dev has not looked at the tables");
    }

    private synchronized long ask() {
        next.complete(++wanted);
        return wanted;
    }

    private synchronized boolean hasFinished(long round) {
        return finished >= round;
    }

    synchronized List<String> lateTables() {
        return List.copyOf(late);
    }

    synchronized void forgetLateTables() {
        late.clear();
    }
}
