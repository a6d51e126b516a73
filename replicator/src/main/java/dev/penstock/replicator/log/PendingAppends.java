package dev.penstock.replicator.log;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Appended batches with an unknown outcome, in their order; bounded by bytes. Outcomes may arrive in any order, and are
 * taken in the order of the batches. One thread; arriving outcomes only wake it.
 */
public final class PendingAppends implements BatchAssembler.Sink {

    private final ReplicatedLog log;
    private final int maxOutstandingBytes;
    private final Runnable wake;
    private final Queue<Proposed> outstanding = new ArrayDeque<>();
    private long outstandingBytes;
    private SourcePosition storedLast;
    private long storedCommitMicros;

    /** Commands that the next batch has to wait for, because the log would accept it without them. */
    private final Queue<Awaited> awaited = new ArrayDeque<>();

    /** @param last position of the log's last event */
    public PendingAppends(ReplicatedLog log, int maxOutstandingBytes, SourcePosition last, Runnable wake) {
        this.log = log;
        this.maxOutstandingBytes = maxOutstandingBytes;
        this.storedLast = last;
        this.wake = wake;
    }

    private record Proposed(
            BatchHeader header, long commitMicros, long bytes, CompletableFuture<SourceLog.AppendOutcome> outcome) {}

    private record Awaited(CompletableFuture<SourceLog.Outcome> outcome, String doing) {}

    @Override
    public void append(List<TableVersion> versions, EventBatch batch) {
        add(batch, versions.isEmpty() ? log.append(batch) : log.append(versions, batch));
    }

    @Override
    public void record(SourcePosition previous, List<TableVersion> versions) {
        await(log.recordVersions(previous, versions), "storing versions of tables");
    }

    /** Adds a batch that the caller has proposed directly behind the previous one. */
    public void add(EventBatch batch, CompletableFuture<SourceLog.AppendOutcome> outcome) {
        long bytes = batch.bodies().length;
        outstanding.add(new Proposed(batch.header(), latestCommitMicros(batch), bytes, outcome));
        outstandingBytes += bytes;
        Outcomes.wake(outcome, wake);
    }

    private static long latestCommitMicros(EventBatch batch) {
        long latest = 0;
        for (int i = 0; i < batch.size(); i++) {
            if (batch.columns().hasCommitTime(i)) {
                latest = Math.max(latest, batch.columns().commitMicros(i));
            }
        }
        return latest;
    }

    /** Has the log diverge after the proposed batches. */
    public void diverge() {
        await(log.diverge(), "leaving the offsets of the lost cluster");
    }

    private void await(CompletableFuture<SourceLog.Outcome> outcome, String doing) {
        awaited.add(new Awaited(outcome, doing));
        Outcomes.wake(outcome, wake);
    }

    public boolean isEmpty() {
        return outstanding.isEmpty();
    }

    /** True while the next batch has to wait. A single batch above the limit passes alone. */
    public boolean isFull() {
        return outstandingBytes >= maxOutstandingBytes || !awaited.isEmpty();
    }

    /** Position of the last event that is known to be stored. */
    public SourcePosition storedLast() {
        return storedLast;
    }

    /** The latest commit time among the batches that are known to be stored, or 0. */
    public long storedCommitMicros() {
        return storedCommitMicros;
    }

    /** Header of the next stored batch; null if there is none. Any other outcome than "stored" is a fault. */
    @Nullable
    public BatchHeader takeStored() throws SourceFault {
        while (!awaited.isEmpty() && awaited.element().outcome().isDone()) {
            Awaited done = awaited.remove();
            Outcomes.accepted(done.outcome(), done.doing());
        }
        Proposed next = outstanding.peek();
        if (next == null || !next.outcome().isDone()) {
            return null;
        }
        SourceLog.AppendOutcome outcome = Outcomes.of(next.outcome(), "appending a batch");
        if (outcome instanceof SourceLog.AppendOutcome.Stored) {
            outstanding.remove();
            outstandingBytes -= next.bytes();
            storedLast = next.header().last();
            storedCommitMicros = Math.max(storedCommitMicros, next.commitMicros());
            return next.header();
        }
        if (outcome instanceof SourceLog.AppendOutcome.Refused refused) {
            throw new SourceFault.Retry("log_refused", "the log refused a batch: " + refused.detail());
        }
        // Duplicate or mismatch: an earlier proposal with an unknown outcome was applied after all. The next connection
        // starts from there.
        throw new SourceFault.Retry("log_moved", "the log is not where this batch goes on from: " + outcome);
    }
}
