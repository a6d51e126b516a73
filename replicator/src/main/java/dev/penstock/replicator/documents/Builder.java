package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides what happens next for one definition. It is given up after any exception. One thread. */
final class Builder {

    /** The interval of looks at the catalog while there is no work. */
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The interval at which a position is stored that has only passed other tables, and at which requests are noticed. */
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A wait for a transaction is shown as a problem after this time. */
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Ports ports;
    private final Progress progress;
    private final DocumentWriter writer;
    private final RateLimiter ofBuilds = new RateLimiter();
    private final RateLimiter ofChanges = new RateLimiter();
    private final Lane linking;
    private final Queue<Lane> lanes;
    private @Nullable DocumentPlan plan;
    private boolean hasVersions;
    private long lookedNanos;
    private long savedNanos;

    Builder(DocumentState stored, Ports ports, ChunkSize chunkSize) {
        this.ports = ports;
        this.progress = new Progress(stored, ports);
        this.writer = new DocumentWriter(ports, progress, chunkSize);
        this.linking = new LinkLane(ports.source(), progress);
        ChangeLane changes = new ChangeLane(ports, progress, writer, ofChanges);
        this.lanes = new ArrayDeque<>(List.of(
                changes,
                new OvertakingLane(ports, progress, writer, changes),
                new ScanLane(ports.source(), progress, writer, ofBuilds, ofChanges),
                stored.definition().isTimer()
                        ? new HorizonLane(ports.source(), progress, writer)
                        : new SweepLane(ports.source(), progress, writer, ofBuilds),
                new IndexLane(ports, progress),
                new BackfillLane(stored.definition().table(), ports, writer)));
    }

    void hurry(long nowNanos) {
        savedNanos = nowNanos - REST_NANOS;
        lanes.forEach(Lane::hurry);
    }

    boolean holdsManyLinks() {
        return progress.links().holdsMany() || progress.sent().holdsMany();
    }

    /** Does one piece of work, and returns how long the thread may rest unless the log grows. */
    @SuppressWarnings("ReferenceEquality") // the source makes a new plan only when something has changed
    long turn(DocumentState state, DocumentDefinition today, long nowNanos) throws SourceFault, BackfillRefused {
        int rate = state.definition().rate();
        ofBuilds.setRate(rate);
        ofChanges.setRate(rate == 0 && !today.isTimer() ? DocumentDefinition.DEFAULT_RATE : rate);
        if (ports.outbox().isConfirmed()) {
            progress.links().confirmed();
            progress.sent().confirmed();
        }
        boolean isCurrent = state.revision() == progress.revision() && !progress.lacksStates();
        Next next = plan != null && isCurrent ? next(plan, nowNanos) : new Next(linking, 0);
        if (next.restNanos > 0 && nowNanos - lookedNanos < LOOK_NANOS) {
            saveNowAndThen(nowNanos);
            return Math.min(next.restNanos, REST_NANOS);
        }
        DocumentSource.Look look = ports.source().begin(today);
        ports.source().requireFreeNames(state.definition().root());
        lookedNanos = nowNanos;
        if (look.plan() != plan || !isCurrent) {
            adopt(look.plan(), state.revision(), nowNanos);
        } else if (progress.mustTruncate()) {
            writer.truncate();
        } else if (isTrusted(look, nowNanos) && next.restNanos <= 0) {
            next.lane.work(look, nowNanos);
        }
        return 0;
    }

    private boolean isTrusted(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        SnapshotGate.Check check = progress.gate().nextRead();
        if (check.needsWriters()) {
            check.found(ports.source().writers(), nowNanos);
        }
        return check.judge(look.snapshot(), nowNanos).isEmpty();
    }

    private record Next(Lane lane, long restNanos) {}

    /** No document is built before all links are stored, because a row could otherwise leave it unnoticed. */
    private Next next(DocumentPlan known, long nowNanos) {
        long waitNanos = progress.gate()
                .waiting()
                .map(wait -> wait.lastNanos() + wait.restNanos() - nowNanos)
                .orElse(0L);
        if (waitNanos > 0) {
            return new Next(linking, waitNanos);
        }
        // Only a schema event tells of a rewrite, and a table's first version has none.
        hasVersions = hasVersions || known.hasVersionsIn(ports.log().tables());
        if (!hasVersions) {
            return new Next(linking, REST_NANOS);
        }
        if (progress.mustTruncate() || linking.restNanos(known, nowNanos) <= 0) {
            return new Next(linking, 0);
        }
        Next soonest = new Next(linking, Lane.IDLE);
        for (int i = 0; i < lanes.size() && soonest.restNanos > 0; i++) {
            Lane lane = lanes.remove();
            lanes.add(lane);
            long restNanos = lane.restNanos(known, nowNanos);
            soonest = restNanos < soonest.restNanos ? new Next(lane, restNanos) : soonest;
        }
        return soonest;
    }

    private void adopt(DocumentPlan next, long revision, long nowNanos) throws SourceFault, BackfillRefused {
        progress.adopt(next, revision);
        progress.save();
        savedNanos = nowNanos;
        ports.outbox().send(new Write.Version(next), ports.source());
        writer.use(next);
        plan = next;
        hasVersions = next.hasVersionsIn(ports.log().tables());
        if (!hasVersions) {
            Future<?> unused = ports.catalogLook().get();
        }
    }

    private void saveNowAndThen(long nowNanos) throws SourceFault, BackfillRefused {
        progress.gate()
                .waiting()
                .filter(wait -> wait.waitedNanos() > LONG_WAIT_NANOS)
                .ifPresentOrElse(wait -> progress.report(false, "the next read " + wait.reason()), progress::recovered);
        if (nowNanos - savedNanos >= REST_NANOS && progress.isUnsaved()) {
            savedNanos = nowNanos;
            progress.save();
        }
    }
}
