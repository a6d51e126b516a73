package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Notices when a timer keeps Postgres busy for lack of an index, because its table has grown or the index is gone. */
final class IndexLane implements Lane {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Ports ports;
    private final Progress progress;
    private @Nullable DocumentPlan checked;
    private long checkedNanos;

    IndexLane(Ports ports, Progress progress) {
        this.ports = ports;
        this.progress = progress;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // each change of an index makes a new plan, though an equal one
    public long restNanos(DocumentPlan plan, long nowNanos) {
        if (plan.timer().isEmpty()) {
            return IDLE;
        }
        return plan == checked ? checkedNanos + INTERVAL_NANOS - nowNanos : 0;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        checked = look.plan();
        checkedNanos = nowNanos;
        progress.noteIndex(ports.source().isDueQueryCostly() && !ports.source().hasDueIndex());
    }
}
