package dev.penstock.replicator.log;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects events into batches, and closes them by bytes, events or age. Retains one event until it is known whether it
 * ends its transaction: the batch with that event has the transaction's end. One thread.
 */
public final class BatchAssembler {

    /** Age at which an incomplete batch closes under a steady stream, in lingers. */
    private static final int BUSY_LINGERS = 2;

    /** Gets what is to be stored, in its order. */
    public interface Sink {

        /** @param versions of tables, which begin in this batch; mostly none */
        void append(List<TableVersion> versions, EventBatch batch);

        /** Gets versions that begin after the event at {@code previous}, and have no events yet. */
        void record(SourcePosition previous, List<TableVersion> versions);
    }

    private final String source;
    private final String database;
    private final SourceConfig.Limits limits;
    private final Sink sink;
    private final long lingerNanos;
    private final BatchPace pace;
    private SourcePosition last;
    private EventBatch.@Nullable Builder builder;
    private @Nullable ChangeEvent held;
    private long openedNanos;

    private final PendingVersions ofBatch = new PendingVersions();
    private final PendingVersions ofHeld = new PendingVersions();
    private final PendingVersions ofNext = new PendingVersions();

    /** @param last position of the log's last event */
    public BatchAssembler(String source, String database, SourceConfig.Limits limits, SourcePosition last, Sink sink) {
        this.source = source;
        this.database = database;
        this.limits = limits;
        this.last = last;
        this.sink = sink;
        this.lingerNanos = TimeUnit.MILLISECONDS.toNanos(limits.lingerMillis());
        this.pace = new BatchPace(lingerNanos);
    }

    public void add(ChangeEvent event, long nowNanos) {
        release(nowNanos);
        held = event;
        ofNext.moveTo(ofHeld);
    }

    /** Returns the position of the last event that was added, or else of the log's last one. */
    public SourcePosition lastAdded() {
        return held != null ? held.position() : builder != null ? builder.last() : last;
    }

    /** Adds a version that is stored together with the next event, unless {@link #closeVersions} comes first. */
    public void describe(TableVersion version) {
        ofNext.add(version);
    }

    /** Returns false while versions would overtake those of the event that is held back. */
    public boolean mayCloseVersions() {
        return ofHeld.isEmpty();
    }

    /** Proposes the versions that no event has followed. */
    public void closeVersions(long nowNanos) {
        if (ofNext.isEmpty()) {
            return;
        }
        if (builder != null) {
            close(builder, nowNanos);
        }
        sink.record(last, ofNext.take());
    }

    public void closeVersionsIfMany(long nowNanos) {
        if (ofNext.isFull()) {
            closeVersions(nowNanos);
        }
    }

    /** Marks the last added event, if it is still held back, as the end of its transaction. */
    public void endTransaction(Lsn end, long nowNanos) {
        if (held == null) {
            return;
        }
        // Senders wait until their messages are in the log.
        if (limits.paced() && held.action() != Action.MESSAGE) {
            pace.transactionEnded();
        }
        EventBatch.Builder into = put(held, nowNanos);
        held = null;
        into.endTransaction(end);
        closeIfFull(into, nowNanos);
    }

    /** True if no event is collected or held back. */
    public boolean isEmpty() {
        return held == null && builder == null;
    }

    /** True if a batch is open. */
    public boolean isCollecting() {
        return builder != null;
    }

    /**
     * @param idle true if the server has nothing more to send now
     * @param pipelineEmpty true if no earlier batch is being stored
     */
    public void closeIfDue(boolean idle, boolean pipelineEmpty, long nowNanos) {
        if (pipelineEmpty) {
            pace.stored(nowNanos);
        }
        if (builder == null || pace.restNanos(nowNanos) > 0) {
            return;
        }
        long age = nowNanos - openedNanos;
        if ((idle && (pipelineEmpty || age >= lingerNanos)) || age >= BUSY_LINGERS * lingerNanos) {
            close(builder, nowNanos);
        }
    }

    /** @param any see {@link ReplicatedLog#expectsGroups} */
    public void expectGroups(boolean any) {
        pace.expectGroups(any);
    }

    /** Time until the collected events are closed at the latest; long if there are none. */
    public long restNanos(long nowNanos) {
        if (builder == null) {
            return Long.MAX_VALUE;
        }
        long paced = pace.restNanos(nowNanos);
        return paced > 0 ? paced : lingerNanos - (nowNanos - openedNanos);
    }

    /** Closes all batches, also with an event whose transaction has not ended. */
    public void closeAll(long nowNanos) {
        release(nowNanos);
        if (builder != null) {
            close(builder, nowNanos);
        }
    }

    /** Separate batch behind all collected events. The caller proposes it, and reports its end. */
    public EventBatch.Builder beginSeparate(long nowNanos) {
        closeAll(nowNanos);
        return new EventBatch.Builder(source, database, last);
    }

    public void continueAfter(SourcePosition lastOfSeparate) {
        last = lastOfSeparate;
    }

    private void release(long nowNanos) {
        if (held != null) {
            EventBatch.Builder into = put(held, nowNanos);
            held = null;
            closeIfFull(into, nowNanos);
        }
    }

    private EventBatch.Builder put(ChangeEvent event, long nowNanos) {
        // A batch stays below the target size, or is a single larger event.
        if (builder != null && builder.bodyBytes() + event.renderedBytes() > limits.targetBatchBytes()) {
            close(builder, nowNanos);
        }
        EventBatch.Builder into = builder;
        if (into == null) {
            into = new EventBatch.Builder(source, database, last);
            builder = into;
            openedNanos = nowNanos;
        }
        into.add(event);
        ofHeld.moveTo(ofBatch);
        return into;
    }

    private void closeIfFull(EventBatch.Builder into, long nowNanos) {
        if (into.bodyBytes() >= limits.targetBatchBytes()
                || into.count() >= limits.maxBatchEvents()
                || ofBatch.isFull()) {
            close(into, nowNanos);
        }
    }

    private void close(EventBatch.Builder full, long nowNanos) {
        pace.closed(nowNanos);
        builder = null;
        last = full.last();
        sink.append(ofBatch.take(), full.build());
    }
}
