package dev.penstock.replicator.log;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Appended batches with an unknown outcome, in their order; bounded by bytes. Outcomes may arrive in any order, and are
 * taken in the order of the batches. One thread; arriving outcomes only wake it.
 */
public final class PendingAppends {

    private final ReplicatedLog log;
    private final int maxOutstandingBytes;
    private final Runnable wake;
    private final Queue<Proposed> outstanding = new ArrayDeque<>();
    private long outstandingBytes;
    private SourcePosition storedLast;
    private @Nullable CompletableFuture<ReplicatedLog.Outcome> divergence;

    /** @param last position of the log's last event */
    public PendingAppends(ReplicatedLog log, int maxOutstandingBytes, SourcePosition last, Runnable wake) {
        this.log = log;
        this.maxOutstandingBytes = maxOutstandingBytes;
        this.storedLast = last;
        this.wake = wake;
    }

    private record Proposed(BatchHeader header, long bytes, CompletableFuture<ReplicatedLog.AppendOutcome> outcome) {}

    public void propose(EventBatch batch) {
        add(batch, log.append(batch));
    }

    /** Adds a batch that the caller has proposed directly behind the previous one. */
    public void add(EventBatch batch, CompletableFuture<ReplicatedLog.AppendOutcome> outcome) {
        long bytes = batch.bodies().length;
        outstanding.add(new Proposed(batch.header(), bytes, outcome));
        outstandingBytes += bytes;
        Outcomes.wake(outcome, wake);
    }

    /** Has the log diverge after the proposed batches. The next batch has to wait, because the log would accept it without that. */
    public void diverge() {
        divergence = log.diverge();
        Outcomes.wake(divergence, wake);
    }

    public boolean isEmpty() {
        return outstanding.isEmpty();
    }

    /** True while the next batch has to wait. A single batch above the limit passes alone. */
    public boolean isFull() {
        return outstandingBytes >= maxOutstandingBytes || divergence != null;
    }

    /** Position of the last event that is known to be stored. */
    public SourcePosition storedLast() {
        return storedLast;
    }

    /** Header of the next stored batch; null if there is none. Any other outcome than "stored" is a fault. */
    @Nullable
    public BatchHeader takeStored() throws SourceFault {
        if (divergence != null && divergence.isDone()) {
            Outcomes.accepted(divergence, "leaving the offsets of the lost cluster");
            divergence = null;
        }
        Proposed next = outstanding.peek();
        if (next == null || !next.outcome().isDone()) {
            return null;
        }
        ReplicatedLog.AppendOutcome outcome = Outcomes.of(next.outcome(), "appending a batch");
        if (outcome instanceof ReplicatedLog.AppendOutcome.Stored) {
            outstanding.remove();
            outstandingBytes -= next.bytes();
            storedLast = next.header().last();
            return next.header();
        }
        if (outcome instanceof ReplicatedLog.AppendOutcome.Refused refused) {
            throw new SourceFault.Retry("log_refused", "the log refused a batch: " + refused.detail());
        }
        // Duplicate or mismatch: an earlier proposal with an unknown outcome was applied after all. The next connection
        // starts from there.
        throw new SourceFault.Retry("log_moved", "the log is not where this batch goes on from: " + outcome);
    }
}
