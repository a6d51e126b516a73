package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.ChangeEvent;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Follows the log from the stored position, which moves only together with the last documents and the links of the events that it passes. */
final class ChangeLane implements Lane {

    /** Under load, the changes of this long share their queries and their marker. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Ports ports;
    private final Progress progress;
    private final LogFollower follower;
    private final DocumentWriter writer;
    private final RateLimiter ofLargeChanges;
    private final RateLimiter unlimited = new RateLimiter();

    /** Events that have been read up to an offset, and whose documents are not all built. */
    private record Round(Touched touched, long end, int restarts) {}

    private @Nullable Round round;
    private boolean isSlowed;

    /** The end of the log before the snapshot was taken, which will hardly see later events. */
    private long logEnd;

    private OptionalLong caughtUpNanos = OptionalLong.empty();

    ChangeLane(Ports ports, Progress progress, DocumentWriter writer, RateLimiter ofLargeChanges) {
        this.ports = ports;
        this.progress = progress;
        this.follower = new LogFollower(ports, progress.gate(), false);
        this.writer = writer;
        this.ofLargeChanges = ofLargeChanges;
    }

    /** Returns the offset from which on events wait behind a large change, if they do. */
    OptionalLong holdsBackFrom() {
        return isSlowed ? OptionalLong.of(round == null ? progress.position() : round.end) : OptionalLong.empty();
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        if (round != null && round.restarts == progress.restarts()) {
            return limiter().waitNanos(nowNanos);
        }
        round = null;
        logEnd = ports.log().endOffset();
        progress.moveTo(follower.skip(plan, progress.position(), logEnd));
        if (progress.position() == logEnd) {
            isSlowed = false;
            return IDLE;
        }
        return caughtUpNanos.isPresent() ? caughtUpNanos.getAsLong() + GATHER_NANOS - nowNanos : 0;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        Round now = round == null ? begin(look, nowNanos) : round;
        round = now;
        if (progress.mustTruncate()
                || progress.scans().nextOfLinks().isPresent()
                || limiter().waitNanos(nowNanos) > 0) {
            return;
        }
        List<ChangeEvent> events = writer.buildSome(now.touched.keys(), limiter(), nowNanos);
        if (now.touched.keys().isEmpty()) {
            round = null;
            progress.moveTo(now.end);
            progress.save(events, progress.links().take());
        } else {
            progress.save(events, List.of());
        }
    }

    private Round begin(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        Touched touched = new Touched(progress.links(), true);
        Round begun =
                new Round(touched, follower.read(look, progress.position(), logEnd, touched), progress.restarts());
        caughtUpNanos = begun.end == logEnd ? OptionalLong.of(nowNanos) : OptionalLong.empty();
        progress.truncateIf(touched.truncates());
        switch (touched.reach()) {
            case NAMED_DOCUMENTS -> {}
            case ALL_DOCUMENTS -> progress.touchAll(look.plan(), false);
            case ALL_DOCUMENTS_AND_LINKS -> progress.touchAll(look.plan(), true);
            case REBUILD -> progress.rebuild(look.plan());
            case RESTART -> progress.restart(look.plan());
        }
        for (DocumentSource.Roots many : touched.findKeys(ports.source())) {
            progress.scans().add(many, progress.position(), ports.source().estimate(many));
        }
        touched.firstCommitMicros().ifPresent(progress::pass);
        isSlowed = touched.isLarge();
        return begun;
    }

    private RateLimiter limiter() {
        return isSlowed ? ofLargeChanges : unlimited;
    }
}
