package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Builds the documents of the small changes that wait behind a large one. It stores neither a position nor links, and leaves out whatever
 * is not simple, because the {@link ChangeLane} comes to the same events later.
 */
final class OvertakingLane implements Lane {

    private final Ports ports;
    private final Progress progress;
    private final LogFollower follower;
    private final DocumentWriter writer;
    private final ChangeLane slowed;
    private final RateLimiter unlimited = new RateLimiter();
    private Map<List<String>, Action> due = new HashMap<>();
    private int restarts;
    private long position;
    private long logEnd;

    OvertakingLane(Ports ports, Progress progress, DocumentWriter writer, ChangeLane slowed) {
        this.ports = ports;
        this.progress = progress;
        this.follower = new LogFollower(ports, progress.gate(), true);
        this.writer = writer;
        this.slowed = slowed;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        OptionalLong heldBack = slowed.holdsBackFrom();
        if (heldBack.isEmpty() || restarts != progress.restarts()) {
            restarts = progress.restarts();
            due.clear();
            return IDLE;
        }
        logEnd = ports.log().endOffset();
        position = follower.skip(plan, Math.max(position, heldBack.getAsLong()), logEnd);
        return position < logEnd || !due.isEmpty() ? 0 : IDLE;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        if (due.isEmpty()) {
            Touched touched = new Touched(progress.links(), false);
            position = follower.read(look, position, logEnd, touched);
            touched.findFewKeys(ports.source());
            due = touched.keys();
        }
        progress.save(writer.buildSome(due, unlimited, nowNanos), List.of());
    }
}
