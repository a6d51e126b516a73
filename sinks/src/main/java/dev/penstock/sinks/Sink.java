package dev.penstock.sinks;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes events to one destination. The runner takes care of the position, order, retries, memory and pace. It makes all calls
 * from one thread, and they may block unless the sink is a webhook. An exception counts as {@link
 * Outcome#unavailable}, and its message is shown to users. After one, the runner closes the sink and opens a new one.
 */
public interface Sink {

    /**
     * Connects, before the first batch. Unless the outcome is {@link Outcome#ACCEPTED}, it becomes that of the batch.
     *
     * @param term the leader's Raft term; a destination that remembers the highest one can refuse a former leader
     */
    Outcome open(long term) throws Exception;

    /** Tests the destination and the settings. It needs no {@link #open}, and must not disturb a sink that is open. */
    CompletableFuture<Outcome> check() throws Exception;

    /**
     * Like {@link #check()}, but also tests what these events would need at the destination, such as their tables. It writes none of them.
     *
     * @param samples an event without values for each table and action that the sink will get
     */
    default CompletableFuture<Outcome> check(List<SinkEvent> samples) throws Exception {
        return check();
    }

    /** Returns what the last check has found that does not stop the sink but may hurt. Each warning names its fix. */
    default List<String> warnings() {
        return List.of();
    }

    /**
     * Writes the events in their order, and returns an outcome for each. The list may end with the first event that is not
     * accepted, and the rest are then sent again. Only an event that the destination has confirmed may be accepted. The one
     * exception is a sink that writes whole transactions, whose events count only with the end of their transaction.
     */
    CompletableFuture<List<Outcome>> send(SinkBatch batch) throws Exception;

    /** Frees what the sink holds. It is also called after {@link #open} has failed, and while batches are in flight. */
    void close() throws Exception;
}
