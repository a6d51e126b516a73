package dev.penstock.raft.propose;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.FailStop;
import dev.penstock.raft.propose.ProposedEntry.Lane;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.ApplyResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the commands of all callers into few, full Raft entries. One thread gathers, stamps and hands over, so that
 * the order of stamps is the order of entries; callers and Ratis' threads only touch the queues, under one lock that is
 * never held during calls of Ratis. {@link PriorityQueues} selects what is submitted next.
 */
public final class Proposer implements CommandSubmitter, AutoCloseable {

    /** Submits entries to Raft. */
    public interface EntryLog {
        /**
         * Hands over, in the order of calls; may block. The future ends, either way, when Raft has done with the entry; an
         * entry that was applied has had {@link ProposedEntry#applied} called before.
         */
        CompletableFuture<?> propose(ProposedEntry entry, byte[] content);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Proposer.class);
    /** Ratis adds its own header to what we hand over. */
    private static final int MAX_CONTENT_BYTES = ProposerLimits.ENTRY_BYTE_LIMIT - (1 << 20);

    /** The queue of commands without a source, whose order does not matter. */
    private static final int NO_SOURCE = -1;

    private final ProposerLimits limits;
    private final EntryCodec codec;
    private final FeatureGate features;
    private final EntryLog log;
    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private final Executor failures;
    private final DiskGuard disk;
    private final FailStop failStop;
    private final Thread thread;

    private final Object lock = new Object();
    // All below are guarded by the lock.
    private final PriorityQueues queues;
    private @Nullable LeaderTerm leaderTerm;
    private boolean closed;

    /** The leadership is being handed over. */
    private boolean holding;

    /** One leadership of this node. */
    private record LeaderTerm(long term, ClusterClock clock) {}

    private record Gathered(ProposedEntry entry, LeaderTerm leaderTerm) {}

    /** @param failures runs completions with a failure: Ratis may report those under its server lock */
    public Proposer(
            ProposerLimits limits,
            EntryCodec codec,
            FeatureGate features,
            EntryLog log,
            LongSupplier nanoTime,
            LongSupplier wallMillis,
            Executor failures,
            DiskGuard disk,
            FailStop failStop) {
        this.limits = limits;
        this.codec = codec;
        this.features = features;
        this.log = log;
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.failures = failures;
        this.disk = disk;
        this.failStop = failStop;
        this.queues = new PriorityQueues(limits, nanoTime);
        this.thread = new Thread(this::run, "penstock-proposer");
        this.thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    // ---- callers ----

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands) {
        return enqueue(Lane.LEASE, commands, NO_SOURCE, ANY_TERM);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
        return enqueue(Lane.LEASE, commands, NO_SOURCE, plannedTerm);
    }

    @Override
    public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
        Command command = commands.get(0);
        Optional<String> shortage = disk.refusal();
        if (shortage.isPresent() && command.addsEvents()) {
            return refused(SubmitFailed.Reason.DISK_FULL, shortage.get());
        }
        int source = command instanceof Command.InStreamOrder next ? next.streamId() : NO_SOURCE;
        return enqueue(Lane.APPEND, commands, source, plannedTerm);
    }

    @Override
    public boolean areLeasesLate() {
        return locked(queues::areLeasesLate);
    }

    @Override
    public Optional<String> diskShortage() {
        return disk.refusal();
    }

    private CompletableFuture<SubmitResult> enqueue(Lane lane, List<Command> commands, int source, long plannedTerm) {
        if (commands.isEmpty()) {
            throw new IllegalArgumentException("expected at least one command");
        }
        List<byte[]> encoded = new ArrayList<>(commands.size());
        int level = 1;
        for (Command command : commands) {
            encoded.add(codec.encode(command));
            level = Math.max(level, codec.level(command));
        }
        Submission submission = new Submission(encoded, source, nanoTime.getAsLong());
        if (submission.bytes > limits.maxCommandBytes()) {
            return refused(
                    SubmitFailed.Reason.TOO_LARGE,
                    "the command has " + submission.bytes + " bytes, an entry holds " + limits.maxCommandBytes());
        }
        synchronized (lock) {
            LeaderTerm now = leaderTerm;
            if (now == null || closed) {
                return refused(SubmitFailed.Reason.NOT_LEADER, "this node does not lead; ask the leader");
            }
            if (plannedTerm != ANY_TERM && plannedTerm != now.term()) {
                return refused(
                        SubmitFailed.Reason.NOT_LEADER,
                        "planned in term " + plannedTerm + ", this node now leads in term " + now.term());
            }
            // A leader has applied what was committed before its term: it knows the level, and that only rises.
            Optional<String> notYet = features.refusal(level);
            if (notYet.isPresent()) {
                return refused(SubmitFailed.Reason.NOT_UPGRADED, notYet.get());
            }
            if (!queues.admit(lane, submission)) {
                return refused(SubmitFailed.Reason.OVERLOADED, "too many commands wait for the log; try again later");
            }
            wakeIfDue();
        }
        return submission.future;
    }

    private void wakeIfDue() {
        if (queues.hasNext()) {
            lock.notifyAll();
        }
    }

    private static CompletableFuture<SubmitResult> refused(SubmitFailed.Reason reason, String message) {
        return CompletableFuture.failedFuture(new SubmitFailed(reason, message));
    }

    // ---- leadership ----

    /** This node leads, and its start-up entry of that term is applied. */
    public void lead(long term, ClusterClock clock) {
        // The loss of an earlier leadership may not have been reported: commands of its term must not be stamped with
        // this one's.
        follow();
        synchronized (lock) {
            leaderTerm = new LeaderTerm(term, clock);
            holding = false;
            lock.notifyAll();
        }
    }

    /**
     * This node has lost the leadership. Queued commands are refused; submitted ones end when Ratis reports their
     * outcome. Never blocks long.
     */
    public void follow() {
        follow(ANY_TERM);
    }

    /** The same, unless this node leads in another term by now: the report may be older than the present term. */
    public void follow(long term) {
        failQueued(
                takeQueued(term), SubmitFailed.Reason.NOT_LEADER, "this node lost the leadership; ask the new leader");
    }

    private List<Submission> takeQueued(long term) {
        synchronized (lock) {
            LeaderTerm now = leaderTerm;
            if (now == null || (term != ANY_TERM && now.term() != term)) {
                return List.of();
            }
            leaderTerm = null;
            return queues.endLeaderTerm();
        }
    }

    private void failQueued(List<Submission> queued, SubmitFailed.Reason reason, String message) {
        if (!queued.isEmpty()) {
            failures.execute(() -> queued.forEach(s -> s.fail(new SubmitFailed(reason, message))));
        }
    }

    /**
     * Transfers the leadership when the lease commands that wait, and all entries in flight, have an outcome. An entry in flight at
     * the transfer would end without one. Later commands wait here: they are refused for certain, and can go to the next leader.
     *
     * @param patienceMillis longest wait for each of the two
     * @param transfer false if this node still leads; the commands then go to its log
     */
    public CompletableFuture<Boolean> drainFor(long patienceMillis, Supplier<CompletableFuture<Boolean>> transfer) {
        return locked(queues::outcomes)
                .completeOnTimeout(null, patienceMillis, TimeUnit.MILLISECONDS)
                .thenCompose(waited -> {
                    hold(true);
                    return locked(queues::outcomesInFlight)
                            .completeOnTimeout(null, patienceMillis, TimeUnit.MILLISECONDS);
                })
                .thenComposeAsync(drained -> transfer.get())
                .whenComplete((transferred, failure) -> {
                    if (failure != null || !transferred) {
                        hold(false);
                    }
                });
    }

    private void hold(boolean wanted) {
        synchronized (lock) {
            holding = wanted;
            lock.notifyAll();
        }
    }

    private <T> T locked(Supplier<T> task) {
        synchronized (lock) {
            return task.get();
        }
    }

    /** Log time if this node leads. */
    @Nullable
    public ClusterClock clock() {
        synchronized (lock) {
            LeaderTerm now = leaderTerm;
            return now == null ? null : now.clock();
        }
    }

    // ---- the thread ----

    private void run() {
        try {
            for (Gathered next = awaitNext(); next != null; next = awaitNext()) {
                handOver(next);
            }
        } catch (InterruptedException e) {
            LOG.debug("The proposer was interrupted and ends");
        } catch (RuntimeException | Error e) {
            // Without this thread the node would stay leader and propose nothing, for ever.
            failStop.halt("the proposer failed", e);
        }
    }

    private @Nullable Gathered awaitNext() throws InterruptedException {
        synchronized (lock) {
            while (!closed) {
                Gathered next = gather();
                if (next != null) {
                    return next;
                }
                lock.wait();
            }
            return null;
        }
    }

    /** One round of the thread's work without its waiting, for tests that step this proposer; false if none was due. */
    public boolean step() {
        Gathered next;
        synchronized (lock) {
            next = gather();
        }
        if (next == null) {
            return false;
        }
        handOver(next);
        return true;
    }

    private @Nullable Gathered gather() {
        LeaderTerm now = leaderTerm;
        if (now == null || closed || holding) {
            return null;
        }
        ProposedEntry entry = queues.next();
        return entry == null ? null : new Gathered(entry, now);
    }

    private void handOver(Gathered next) {
        ProposedEntry entry = next.entry();
        try {
            byte[] content = codec.envelope(
                    next.leaderTerm().term(),
                    next.leaderTerm().clock().nowMillis(),
                    wallMillis.getAsLong(),
                    entry.commands());
            if (content.length > MAX_CONTENT_BYTES) {
                // An entry beyond Ratis' limit would make this leader step down, again and again.
                entry.fail(new SubmitFailed(
                        SubmitFailed.Reason.TOO_LARGE,
                        "the entry has " + content.length + " bytes, the log takes " + MAX_CONTENT_BYTES));
                ended(entry, null);
                return;
            }
            var unused = log.propose(entry, content).whenComplete((ignored, failure) -> ended(entry, failure));
        } catch (RuntimeException e) {
            ended(entry, e);
        }
    }

    /** On any of Ratis' threads, sometimes under its server lock. */
    private void ended(ProposedEntry entry, @Nullable Throwable failure) {
        synchronized (lock) {
            queues.ended(entry, failure == null);
            wakeIfDue();
        }
        if (entry.answered()) {
            return;
        }
        LOG.debug("An entry of {} bytes ended without a reply", entry.bytes, failure);
        failures.execute(() -> entry.fail(new SubmitFailed(
                SubmitFailed.Reason.UNKNOWN,
                "the log gave no answer; the commands may have been applied, or may still be")));
    }

    /** On the apply thread: the entry came back, applied. */
    public void applied(ProposedEntry entry, ApplyResult applied) {
        entry.applied(applied);
    }

    // ---- time ----

    /** Called a few times a second: no caller waits longer than the deadline. */
    public void expire() {
        long before = nanoTime.getAsLong() - TimeUnit.MILLISECONDS.toNanos(limits.deadlineMillis());
        List<Submission> waited;
        List<ProposedEntry> silent;
        synchronized (lock) {
            waited = queues.takeOlderThan(before);
            silent = queues.inFlightSince(before);
        }
        failQueued(waited, SubmitFailed.Reason.OVERLOADED, "the log took no entry in time; nothing was applied");
        silent.forEach(entry -> failures.execute(() -> entry.fail(new SubmitFailed(
                SubmitFailed.Reason.UNKNOWN, "the log did not answer in time; the commands may still be applied"))));
    }

    /** Bytes of appends handed over and not ended, for tests. */
    long appendBytesInFlight() {
        return locked(queues::appendBytesInFlight);
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
        }
        follow();
    }
}
