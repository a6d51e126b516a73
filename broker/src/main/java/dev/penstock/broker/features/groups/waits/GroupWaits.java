package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the waits of this node, which must lead. Thread-safe, and never blocks. */
public final class GroupWaits implements AutoCloseable {

    private static final int MAX_WAITS = 1_000;

    /** The pause between two checks is a tenth of the wait so far, within these bounds. */
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Says what a copy or an archive still lacks when its events are written, or throws {@link Refused} if that needs an operator. */
    @FunctionalInterface
    public interface Copies {
        Optional<String> awaited(MachineView view, GroupState group);
    }

    public sealed interface Result {}

    /**
     * @param offset as clients see it; the group has finished all events below it
     * @param onlyReceived true if the source is a standby, and nobody has named a position of its primary
     */
    public record Finished(long offset, boolean onlyReceived) implements Result {}

    /** @param reason what the wait lacks; any key may see it */
    public record TimedOut(String reason, WaitCursor cursor) implements Result {}

    private final AppliedState state;
    private final LeaderView leader;
    private final SourceCommits sources;
    private final BatchCache batches;
    private final LargeEventTurn turn;
    private final Copies copies;
    private volatile Function<String, CompletableFuture<?>> confirm = CompletableFuture::completedFuture;
    private final Set<Running> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-waits"));

    public GroupWaits(
            AppliedState state,
            LeaderView leader,
            SourceCommits sources,
            BatchCache batches,
            LargeEventTurn turn,
            Copies copies) {
        this.copies = copies;
        this.state = state;
        this.leader = leader;
        this.sources = sources;
        this.batches = batches;
        this.turn = turn;
    }

    /**
     * Waits until the group has finished everything that was committed before this call. The future fails with a {@link Refused}, whose code
     * is {@link ErrorCode#WAIT_FAILED} if a message is dead or lost, or lies beyond the group's end. Cancelling it ends the wait.
     */
    public CompletableFuture<Result> await(String group, long timeoutMillis) {
        return await(group, timeoutMillis, Optional.empty(), Optional.empty());
    }

    /**
     * @param lsn a position of the primary that the source must reach as well
     * @param cursor continues a wait that has timed out
     */
    public CompletableFuture<Result> await(
            String group, long timeoutMillis, Optional<Lsn> lsn, Optional<WaitCursor> cursor) {
        return start(
                new GroupWait(group, lsn, cursor, sources, batches, GroupWait.Goal.FINISHED, copies, confirm),
                timeoutMillis);
    }

    /** Waits only until nothing is in flight, so that dead letters, lost messages and failed backfills are no failure. */
    public CompletableFuture<Result> awaitPassed(String group, long timeoutMillis, Optional<WaitCursor> cursor) {
        return start(
                new GroupWait(
                        group, Optional.empty(), cursor, sources, batches, GroupWait.Goal.PASSED, copies, confirm),
                timeoutMillis);
    }

    /**
     * Does what {@link #awaitPassed} does, but times out as soon as only consumers are awaited, with a cursor that {@link WaitCursor#isStored}.
     *
     * @param withDue whether the timers must have looked at the clock since this call
     */
    public CompletableFuture<Result> awaitStored(
            String group, long timeoutMillis, Optional<WaitCursor> cursor, boolean withDue) {
        GroupWait.Goal goal = withDue ? GroupWait.Goal.DUE : GroupWait.Goal.CAUSED;
        return start(
                new GroupWait(group, Optional.empty(), cursor, sources, batches, goal, copies, confirm), timeoutMillis);
    }

    /** The function asks the destination of a sink whether it still has what it has confirmed. */
    public void confirmCopiesWith(Function<String, CompletableFuture<?>> ask) {
        confirm = ask;
    }

    private CompletableFuture<Result> start(GroupWait wanted, long timeoutMillis) {
        if (running.size() >= MAX_WAITS) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.OVERLOADED, MAX_WAITS + " requests wait for groups already; try again later"));
        }
        Running wait = new Running(wanted, timeoutMillis);
        running.add(wait);
        Ignored.outcome(wait.result.whenComplete((result, failure) -> running.remove(wait)));
        wait.checkAfter(0);
        return wait.result;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        running.forEach(wait -> wait.result.completeExceptionally(Refused.notLeading()));
    }

    private final class Running {
        private final GroupWait wait;
        private final long beganNanos = System.nanoTime();
        private final long timeoutNanos;
        private final CompletableFuture<Result> result = new CompletableFuture<>();

        Running(GroupWait wait, long timeoutMillis) {
            this.wait = wait;
            this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        }

        void checkAfter(long nanos) {
            try {
                Future<?> unused = thread.schedule(() -> turn.run(() -> {}, this::check), nanos, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException closed) {
                result.completeExceptionally(Refused.notLeading());
            }
        }

        private void check() {
            if (result.isDone()) {
                return;
            }
            try {
                if (!leader.leadership().leads()) {
                    throw Refused.notLeading();
                }
                Result found = wait.check(state);
                long waitedNanos = System.nanoTime() - beganNanos;
                if (found instanceof Finished || wait.isStored() || waitedNanos >= timeoutNanos) {
                    result.complete(found);
                } else {
                    checkAfter(
                            wait.hasWork()
                                    ? 0
                                    : Math.max(SHORTEST_PAUSE_NANOS, Math.min(waitedNanos / 10, LONGEST_PAUSE_NANOS)));
                }
            } catch (RuntimeException | VirtualMachineError e) {
                result.completeExceptionally(e);
            }
        }
    }
}
