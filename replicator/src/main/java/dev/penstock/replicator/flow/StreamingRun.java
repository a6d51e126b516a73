package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.gaps.AcceptedOmissions;
import dev.penstock.replicator.gaps.SourceIdentity;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.toast.ReadAhead;
import dev.penstock.replicator.toast.UnchangedToastFetcher;
import dev.penstock.replicator.watch.CommitWatch;
import dev.penstock.replicator.watch.CoverageWatch;
import dev.penstock.replicator.watch.HealthWatch;
import dev.penstock.replicator.watch.SilenceLimit;
import dev.penstock.replicator.watch.StallWatch;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stream of one connection, from START_REPLICATION to its end: reads, assembles, proposes, and confirms what a quorum
 * has. Ends with a {@link SourceFault}; proposed batches stay with the log. One thread.
 */
final class StreamingRun {

    /** Limit of messages per step, so that outcomes and status are checked in between. */
    private static final int MESSAGES_PER_STEP = 512;

    /** Shortest and longest wait while nothing arrives: no repeated check is delayed longer than this. */
    private static final long SHORTEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Wait for more changes while a batch is being stored. Postgres goes on sending: the socket has room for them. */
    private static final long GATHERING_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Age at which a connection counts as good even if it had nothing to store. */
    private static final long PROVEN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final SourceLog log;
    private final Lsn slotAtOpening;
    private final ReadAhead feed;
    private final UnchangedToastFetcher toast;
    private final CommitOrder order;
    private final FlushTracker flushed;
    private final PendingAppends pendingAppends;
    private final BatchAssembler batches;
    private final ChangeAssembler changes;
    private final List<SourceTask> tasks;
    private final IdleSlotAdvance idleAdvance;
    private final StatusReporter reporter;
    private final Watches watches;
    private final StallWatch stalls = new StallWatch();
    private final SourceState state;
    private final AcceptedOmissions omissions;
    private final StatusBoard board;
    private final Runnable wake;
    private Lsn keepaliveEnd = Lsn.ZERO;
    private boolean replyRequested;
    private boolean caughtUp;
    private boolean gotData;
    private long tablesAnnounced;
    private final long openedNanos;
    private long lastMessageNanos;
    private boolean accepted;

    StreamingRun(
            SourceConfig config,
            SourceLog log,
            SourceOpener.Opened opened,
            SourceSession session,
            ConnectionOutput output,
            List<SourceTask> tasks,
            Watches watches,
            JsonBytes out,
            StatusBoard board,
            Runnable wake,
            long nowNanos) {
        SourceConfig.Limits limits = config.limits();

        this.state = opened.state();
        this.omissions = new AcceptedOmissions(state, opened.walEnd());
        this.log = log;
        this.slotAtOpening = opened.slotConfirmed();
        this.feed = new ReadAhead(opened.feed());
        this.order = opened.order();
        this.board = board;
        this.wake = wake;
        this.flushed = new FlushTracker(state.bound());
        this.pendingAppends = output.pendingAppends();
        this.batches = output.batches();
        this.tasks = tasks;
        this.toast = new UnchangedToastFetcher(config.readsWholeRows(), session, feed);
        CapturedTables captured = new CapturedTables(config.capture(), session, output.versions());
        this.changes = new ChangeAssembler(
                config.slot(),
                order,
                new RelationCache(session, captured, config.numbers(), out, output.limit()),
                captured,
                out,
                output,
                tasks,
                toast,
                new RestoreDivergence(log, output, tasks, opened.walEnd()),
                log);
        this.idleAdvance = new IdleSlotAdvance(log, wake, nowNanos);
        this.reporter = new StatusReporter(feed, flushed, watches.silence(), limits.walSenderTimeoutMillis());
        this.watches = watches;
        this.openedNanos = nowNanos;
        this.lastMessageNanos = nowNanos;
    }

    /**
     * True for a good connection: the log accepted changes from it, or it is old enough. A received message is not
     * enough: a fault at every first message would look like progress.
     */
    boolean progressed(long nowNanos) {
        return accepted || nowNanos - openedNanos >= PROVEN_NANOS;
    }

    /** True if something was stored, or there is nothing to store. */
    boolean works(long nowNanos) {
        return progressed(nowNanos) || caughtUp;
    }

    /** Takes the next steps without waiting; returns the time until the next one, in nanoseconds. */
    long step(long nowNanos) throws SourceFault {
        takeOutcomes();
        boolean readable = resume(nowNanos);
        gotData = false;
        int taken = readable ? read(nowNanos) : 0;
        boolean drained = readable && taken < MESSAGES_PER_STEP;
        tasks.forEach(task -> task.step(written(), nowNanos));
        batches.expectGroups(batches.isCollecting() && log.expectsGroups());
        batches.closeIfDue(drained, pendingAppends.isEmpty(), nowNanos);
        if (drained && nothingPending()) {
            idleAdvance.propose(pendingAppends.storedLast(), keepaliveEnd, flushed.durable(), replyRequested, nowNanos);
        }
        HealthWatch.Seen seen = watches.health().seen();
        checkPublication(seen);
        if (changes.tablesAnnounced() != tablesAnnounced) {
            tablesAnnounced = changes.tablesAnnounced();
            watches.coverage().altered();
        }
        watches.coverage().check(nowNanos);
        if (!readable) {
            lastMessageNanos = nowNanos; // while nothing is read, silence means nothing
        }
        Lsn stored = nothingPending() ? written() : flushed.durable();
        watches.commits().storedUpTo(stored);
        boolean wanted = watches.commits().takeAwaited() || replyRequested;
        flushed.withhold(order.awaitsProof());
        boolean answered = reporter.report(written(), wanted, lastMessageNanos, seen, nowNanos);
        // A server that shuts down asks until its whole WAL is confirmed: the idle bound must not wait then.
        replyRequested = replyRequested && !(answered && flushed.durable().compareTo(keepaliveEnd) >= 0);
        String stall = stall(seen, !readable || gotData, nowNanos);
        board.streaming(
                stall,
                note(seen),
                flushed,
                keepaliveEnd,
                pendingAppends.storedCommitMicros(),
                stored,
                watches.coverage().coverage(),
                changes.valuesAsText(),
                changes.largestEventBytes());
        if (taken > 0) {
            // What follows waits for the outcome of these appends, which wakes this thread, or for its batch's turn.
            boolean gathers = !pendingAppends.isEmpty() || batches.isCollecting();
            return drained && gotData && gathers ? Math.min(GATHERING_NANOS, restNanos(nowNanos)) : 0;
        }
        // With too many pending appends only an outcome helps, and outcomes wake this thread.
        if (readable) {
            feed.onArrival(wake);
        }
        return restNanos(nowNanos);
    }

    /** Does what the last message and the last reads of values have left to do, and returns whether the next message may follow. */
    private boolean resume(long nowNanos) throws SourceFault {
        toast.step();
        board.unreadValues(toast.causes(nowNanos));
        if (!pendingAppends.isFull()) {
            changes.resume(nowNanos);
        }
        return isReadable();
    }

    private boolean isReadable() {
        return !pendingAppends.isFull() && !changes.isWaiting();
    }

    /** Time until the next check is due if nothing arrives. */
    private long restNanos(long nowNanos) {
        long due = batches.restNanos(nowNanos);
        for (SourceTask task : tasks) {
            due = Math.min(due, task.restNanos(nowNanos));
        }
        due = Math.min(due, reporter.restNanos(replyRequested, lastMessageNanos, nowNanos));
        due = Math.min(due, toast.restNanos(nowNanos));
        due = Math.min(due, watches.coverage().restNanos(nowNanos));
        return Math.max(SHORTEST_REST_NANOS, Math.min(due, LONGEST_REST_NANOS));
    }

    /**
     * Ends the connection if the publication is missing: from version 18 on the stream is silent then, and does not
     * fail. The next connection finds out whether it is a gap.
     */
    private void checkPublication(HealthWatch.@Nullable Seen seen) throws SourceFault.Retry {
        if (seen == null || seen.askedNanos() - openedNanos < 0 || seen.health().standby()) {
            return;
        }
        OptionalLong begun = SourceIdentity.parse(state.systemId()).publicationOid();
        OptionalLong now = seen.health().publicationOid();
        if (now.isEmpty() || (begun.isPresent() && !begun.equals(now))) {
            throw new SourceFault.Retry(
                    "publication_missing", "the publication is gone, or another one than the source began with");
        }
    }

    /** What operators should know although the stream works, else empty. */
    private String note(HealthWatch.@Nullable Seen seen) {
        String large = changes.largeTransactions().note(seen, written());
        String coverage = watches.coverage().note();
        return large.isEmpty() ? coverage : large + (coverage.isEmpty() ? "" : "; " + coverage);
    }

    /** Cause of a stalled stream, else empty. */
    private String stall(HealthWatch.@Nullable Seen seen, boolean moving, long nowNanos) {
        if (seen == null || !stalls.isStalled(seen.health().walEnd(), written(), moving, nowNanos)) {
            return "";
        }
        return StallWatch.cause(seen.health().sender());
    }

    /** Watches that outlive a connection. */
    record Watches(HealthWatch health, CoverageWatch coverage, SilenceLimit silence, CommitWatch commits) {}

    /** Also ends the tasks. */
    void close() {
        watches.commits().storedUpTo(Lsn.ZERO);
        tasks.forEach(SourceTask::close);
        feed.close();
    }

    /** Proposes all assembled batches, before a stop without loss. */
    void closeAll(long nowNanos) {
        batches.closeAll(nowNanos);
    }

    private void takeOutcomes() throws SourceFault {
        BatchHeader stored = pendingAppends.takeStored();
        while (stored != null) {
            accepted = true;
            flushed.stored(stored.endLsn());
            tasks.forEach(SourceTask::logGrew);
            stored = pendingAppends.takeStored();
        }
        Lsn idle = idleAdvance.takeAccepted();
        accepted |= !idle.equals(Lsn.ZERO);
        flushed.stored(idle);
        log.backupHold(state)
                .ifPresent(hold ->
                        flushed.holdFor(hold, slotAtOpening, watches.health().seen()));
        if (accepted) {
            watches.silence().reset();
        }
    }

    /**
     * Reads messages until there are none, too many appends are pending, or the step's limit is reached; returns their
     * number.
     */
    private int read(long nowNanos) throws SourceFault {
        int taken = 0;
        while (taken < MESSAGES_PER_STEP && isReadable()) {
            ChangeFeed.Arrival arrival = poll(nowNanos);
            if (arrival == ChangeFeed.Arrival.NOTHING) {
                return taken;
            }
            taken++;
            lastMessageNanos = nowNanos;
            if (arrival == ChangeFeed.Arrival.DATA || arrival == ChangeFeed.Arrival.OVERSIZED) {
                gotData = true;
                caughtUp = false;
                changes.accept(feed, arrival == ChangeFeed.Arrival.OVERSIZED, nowNanos);
            } else if (arrival == ChangeFeed.Arrival.UNPUBLISHED) {
                requireAccepted(nowNanos);
            } else {
                keepalive();
            }
        }
        return taken;
    }

    private ChangeFeed.Arrival poll(long nowNanos) throws SourceFault {
        try {
            return feed.poll();
        } catch (SourceFault.Stop unsendable) {
            throw changes.withRemedy(unsendable);
        } catch (SourceFault.Gap unpublished) {
            throw unpublished(unpublished.failure(), nowNanos);
        }
    }

    private void requireAccepted(long nowNanos) throws SourceFault.Gap {
        if (!order.isBeforeKnownMessage()
                && !omissions.cover(
                        pendingAppends.storedLast(),
                        flushed.durable(),
                        written().max(feed.unpublishedAt()))) {
            throw unpublished(
                    Failure.of(
                            "the publication did not exist when changes were made: they are not in the slot's stream"),
                    nowNanos);
        }
    }

    /**
     * Proposes the changes that came before the gap, so that they precede its event. If the log refuses the gap because
     * of them, the next connection finds it again.
     */
    private SourceFault.Gap unpublished(Failure what, long nowNanos) {
        batches.closeAll(nowNanos);
        Lsn to = written().max(omissions.walEnd()).max(feed.unpublishedAt());
        return new SourceFault.Gap("publication_missing", what, flushed.durable(), to);
    }

    private void keepalive() throws SourceFault.Gap {
        replyRequested |= feed.replyRequested();
        // Within a transaction the end of the WAL precedes the commit, and must not be confirmed.
        if (!changes.inTransaction()) {
            order.sentUpTo(feed.walEnd());
            keepaliveEnd = keepaliveEnd.max(feed.walEnd());
            caughtUp = nothingPending();
        }
    }

    private boolean nothingPending() {
        return !changes.inTransaction() && batches.isEmpty() && pendingAppends.isEmpty();
    }

    private Lsn written() {
        return flushed.durable().max(changes.received()).max(keepaliveEnd);
    }
}
