package dev.penstock.broker.deliver;

import dev.penstock.broker.deliver.PrefetchedGrants.Expected;
import dev.penstock.broker.deliver.PrefetchedGrants.Prefetched;
import dev.penstock.broker.deliver.RoundPlanner.GrantRound;
import dev.penstock.broker.deliver.WaitingGroup.PendingReceive;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.LogBatch;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.ports.CommandSubmitter;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves receives: keeps them while nothing is available, plans grants when something is, and responds once the grant
 * is committed. One thread owns all of its state; other threads only put messages into its inbox. While a group's
 * grants are on their way to the log it is not planned again: receives that arrive meanwhile go into one entry
 * afterwards (group commit), and the planner never needs to consider its own proposals.
 *
 * <p>Work follows the groups for which something arrived: those that have read their stream to its end wait in {@link
 * CaughtUpGroups}. A round does a bounded piece of it, then the inbox is read again.
 */
final class ReceiveService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiveService.class);

    /** A round plans no further group after this time. */
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** An empty grant that the log refused is not offered again before. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The log does not report that a group is below the limit of this node's configuration again. */
    private static final long LIMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Read positions of groups that wait are written this often, all together. */
    private static final long POSITIONS_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A group whose consumers did not come for its prefetched messages prefetches none for so long. */
    private static final long MISSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than a handover of the leadership takes. */
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final CommandSubmitter submitter;
    private final LeaderView leader;
    private final AppliedState state;
    private final GrantResponder responder;
    private final RoundPlanner planner;
    private final PrefetchedGrants prefetched;
    private final LongSupplier nanoTime;
    private final Inbox inbox = new Inbox();
    private final AppliedChanges changes = new AppliedChanges(() -> inbox.add(this::takeChanges));
    private final Thread thread;
    private volatile boolean closed;

    // All below belong to the thread.
    private final WaitingGroups groups;
    /** Groups whose read position is to be written. */
    private final ArrayDeque<WaitingGroup> behind = new ArrayDeque<>();

    private long positionsNanos;

    ReceiveService(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            GrantResponder responder,
            int maxInFlightPerGroup,
            LongSupplier nanoTime) {
        this.submitter = submitter;
        this.leader = leader;
        this.state = state;
        this.responder = responder;
        this.prefetched = new PrefetchedGrants(state, responder);
        this.planner = new RoundPlanner(state, batches, maxInFlightPerGroup, nanoTime);
        this.groups = new WaitingGroups(state, batches);
        this.nanoTime = nanoTime;
        this.positionsNanos = nanoTime.getAsLong() + POSITIONS_NANOS;
        this.thread = new Thread(this::run, "penstock-receives");
        thread.setDaemon(true);
        state.onApplied(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {
                changes.add(applied);
            }

            @Override
            public void appending(Command.Append append, long term) {
                inbox.add(() -> planAhead(append, term));
            }
        });
        leader.onChange(() -> inbox.add(this::leadershipChanged));
    }

    void start() {
        thread.start();
    }

    CompletableFuture<ReceiveResult> receive(ReceiveRequest request) {
        return receive(request, HeldAcknowledgements.ofReceive(submitter));
    }

    /** @param acks go to the log with the grant, or alone if there is none now */
    CompletableFuture<ReceiveResult> receive(ReceiveRequest request, HeldAcknowledgements acks) {
        if (closed || !leader.leadership().leads()) {
            acks.submitAlone();
            return CompletableFuture.failedFuture(Refused.notLeading());
        }
        long now = nanoTime.getAsLong();
        PendingReceive waiting = new PendingReceive(request, now);
        if (acks.commands().isEmpty() && prefetched.serve(request, waiting.response, now)) {
            return waiting.response;
        }
        CompletableFuture<ReceiveResult> unused = waiting.response.whenComplete((received, failure) -> {
            if (waiting.response.isCancelled()) {
                inbox.add(() -> forget(waiting));
            }
        });
        add(request.group(), waiting, acks);
        return waiting.response;
    }

    /** Whether acknowledgements of the group should come by {@link #acknowledge}. */
    boolean gathers(String group) {
        return !closed && groups.gathers(group);
    }

    /** They go to the log with the group's next round. */
    void acknowledge(String group, HeldAcknowledgements acks) {
        add(group, null, acks);
    }

    private void add(String group, @Nullable PendingReceive waiting, HeldAcknowledgements acks) {
        inbox.addWithoutWaking(() -> groups.add(group, waiting, acks, nanoTime.getAsLong()));
        // In this order: the thread looks into its inbox after it has said which requests can wait.
        if (!groups.letsRequestWait(group)) {
            inbox.wake();
        }
    }

    /** Drops what is planned ahead of the log for a deleted group. */
    void deleted(String group) {
        inbox.add(() -> {
            WaitingGroup waitingGroup = groups.named(group);
            if (waitingGroup != null) {
                groups.planFromState(waitingGroup);
            }
        });
    }

    /** Completes when the prefetched messages are released, or cannot be. */
    CompletableFuture<Void> pausePrefetching() {
        return CompletableFuture.completedFuture(null)
                .thenComposeAsync(
                        begun -> {
                            planner.pausePrefetchingUntil(nanoTime.getAsLong() + HANDOVER_NANOS);
                            prefetched.groups().forEach(prefetched::releaseAll);
                            return prefetched.released();
                        },
                        inbox::add);
    }

    @Override
    public void close() {
        closed = true;
        inbox.add(() -> {});
        try {
            thread.join(2_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- the thread ----

    private void run() {
        while (!closed && !thread.isInterrupted()) {
            try {
                long now = nanoTime.getAsLong();
                inbox.await(behind.isEmpty() ? Math.min(groups.idleNanos(now), prefetched.idleNanos(now)) : 0);
                round();
            } catch (RuntimeException | VirtualMachineError e) {
                LOG.error("A round of receives failed; those waiting are refused and may be repeated", e);
                refuseAll(new Refused(ErrorCode.OUTCOME_UNKNOWN, "the receive failed inside the node; repeat it"));
            }
        }
        refuseAll(Refused.notLeading());
    }

    /** One round of the thread's work without its waiting; tests step this service by it. */
    void round() {
        inbox.runAll();
        long now = nanoTime.getAsLong();
        groups.takeDue(now);
        if (now - positionsNanos >= 0) {
            positionsNanos = now + POSITIONS_NANOS;
            behind.clear();
            behind.addAll(groups.atEnd());
        }
        if (groups.hasWork() || !behind.isEmpty()) {
            plan(now);
        }
        for (String name : prefetched.groups()) {
            releaseUnused(name, now);
        }
        groups.endRound(now);
    }

    /** Also if a receive has found no messages: it waits for those that were prefetched for others. */
    private void releaseUnused(String name, long nowNanos) {
        WaitingGroup waitingGroup = groups.named(name);
        boolean missed = prefetched.releaseOverdue(name, nowNanos);
        if (waitingGroup == null) {
            return;
        }
        boolean wanted = !waitingGroup.receives.isEmpty() && !waitingGroup.granting && !waitingGroup.needsPlan;
        if (wanted && (prefetched.releaseAll(name) || missed)) {
            missed = true;
            waitingGroup.granting = true;
            waitingGroup.onlyMovesPosition = false;
            groups.touch(waitingGroup);
            CompletableFuture<?> unused = prefetched
                    .released()
                    .thenRunAsync(
                            () -> {
                                waitingGroup.granting = false;
                                groups.wake(waitingGroup);
                            },
                            inbox::add);
        }
        if (missed) {
            waitingGroup.demand.pauseUntil(nowNanos + MISSED_NANOS);
        }
    }

    private void takeChanges() {
        groups.take(changes);
    }

    // ---- planning ----

    private void plan(long beganNanos) {
        // Read before the view is opened: a plan made on the view of an earlier leadership is refused by its term.
        long term = leader.leadership().term();
        try (MachineView view = state.openView()) {
            groups.readOn(view);
            PlanQueue queue = groups.queue();
            boolean inTime = true;
            for (WaitingGroup waitingGroup = queue.nextReady();
                    waitingGroup != null;
                    waitingGroup = inTime ? queue.nextReady() : null) {
                plan(view, waitingGroup, term);
                inTime = nanoTime.getAsLong() - beganNanos < ROUND_NANOS;
            }
            WaitingGroup searching = queue.nextSearching();
            if (searching != null) {
                plan(view, searching, term);
            }
            while (inTime && !behind.isEmpty()) {
                writePosition(view, behind.remove(), term);
                inTime = nanoTime.getAsLong() - beganNanos < ROUND_NANOS;
            }
        }
    }

    /** Grants messages of a batch before it is committed: the grants follow it in the log, and are refused without it. */
    private void planAhead(Command.Append append, long term) {
        if (!groups.isAwaited(append.streamId())) {
            return;
        }
        try (MachineView view = state.openView()) {
            RoundPlanner.batchOf(view, append)
                    .ifPresent(next -> groups.waitingFor(append.streamId(), next).stream()
                            .filter(waitingGroup -> !waitingGroup.granting)
                            .forEach(waitingGroup -> planAhead(view, waitingGroup, next, term)));
        }
    }

    private void planAhead(MachineView view, WaitingGroup waitingGroup, LogBatch next, long term) {
        planner.planAhead(view, waitingGroup, next, term)
                .filter(round -> !round.served().isEmpty())
                .ifPresent(round -> {
                    waitingGroup.receives.removeAll(round.served());
                    propose(waitingGroup, round, term);
                });
    }

    private void plan(MachineView view, WaitingGroup waitingGroup, long term) {
        groups.touch(waitingGroup);
        waitingGroup.receives.removeIf(waiting -> waiting.response.isDone());
        if (!waitingGroup.isPlannable()) {
            return;
        }
        waitingGroup.needsPlan = false;
        int priorId = waitingGroup.groupId;
        GrantRound round;
        try {
            round = planner.plan(view, waitingGroup, term);
        } catch (Refused refused) {
            refuse(waitingGroup, refused);
            return;
        } catch (RuntimeException | VirtualMachineError e) {
            // The blocked events lack what a failed plan took out of them.
            waitingGroup.dropBlocked();
            throw e;
        } finally {
            groups.planned(waitingGroup, priorId);
        }
        waitingGroup.searches = waitingGroup.needsPlan && round.served().isEmpty();
        boolean acksAreDue = !waitingGroup.acks.isEmpty() && !waitingGroup.holdsAcks(nanoTime.getAsLong());
        if (!round.grants().isEmpty() || acksAreDue) {
            waitingGroup.receives.removeAll(round.served());
            propose(waitingGroup, round, term);
        }
        if (waitingGroup.atEnd) {
            groups.waitAtEnd(waitingGroup, round.group());
        } else if (waitingGroup.needsPlan) {
            groups.wake(waitingGroup);
        }
    }

    /** Writes the read position of a group that waits at its stream's end, for the next leader. */
    private void writePosition(MachineView view, WaitingGroup waitingGroup, long term) {
        if (!groups.isAtEnd(waitingGroup) || waitingGroup.granting || waitingGroup.backsOff) {
            return;
        }
        Optional<GrantRound> round = planner.position(view, waitingGroup, term);
        if (round.isEmpty()) {
            groups.wake(waitingGroup);
        } else if (!round.get().grants().isEmpty()) {
            propose(waitingGroup, round.get(), term);
        }
    }

    private void propose(WaitingGroup waitingGroup, GrantRound round, long term) {
        long plannedNanos = nanoTime.getAsLong();
        List<PendingReceive> served = round.served();
        waitingGroup.granting = true;
        waitingGroup.onlyMovesPosition = served.isEmpty() && waitingGroup.acks.isEmpty();
        List<HeldAcknowledgements> acks = List.copyOf(waitingGroup.acks);
        waitingGroup.acks.clear();
        // A request that has both counts once.
        int requests = served.size()
                + (int) acks.stream()
                        .filter(HeldAcknowledgements::isWithoutReceive)
                        .count();
        CompletableFuture<SubmitResult> entry = HeldAcknowledgements.submitWith(acks, round.grants(), submitter, term);
        int place = served.size();
        for (Expected expected : round.expected()) {
            GroupState group = round.group();
            prefetched.add(
                    new Prefetched(expected, group, waitingGroup.filterFor(group), plannedNanos, entry, place++));
        }
        CompletableFuture<?> unused = entry.whenComplete((result, failure) -> {
            long endedNanos = nanoTime.getAsLong();
            inbox.add(() -> {
                waitingGroup.granting = false;
                if (failure != null) {
                    refuseGrants(waitingGroup, served, CommandExecutor.refusalOf(failure));
                    return;
                }
                waitingGroup.linger.begin(requests, messagesOf(result), endedNanos - plannedNanos, endedNanos);
                endRound(waitingGroup, round, result, plannedNanos);
            });
        });
    }

    private static int messagesOf(SubmitResult result) {
        return result.replies().stream()
                .mapToInt(reply -> reply instanceof Reply.Granted granted ? granted.offsets().length : 0)
                .sum();
    }

    private void endRound(WaitingGroup waitingGroup, GrantRound round, SubmitResult result, long plannedNanos) {
        if (result.replies().stream().anyMatch(reply -> !(reply instanceof Reply.Granted))) {
            groups.planFromState(waitingGroup);
        }
        for (int i = 0; i < round.served().size(); i++) {
            Reply reply = result.replies().get(i);
            endGrant(waitingGroup, round.group(), round.served().get(i), result.index(), reply, plannedNanos);
        }
        if (waitingGroup.needsPlan || !groups.isAtEnd(waitingGroup)) {
            groups.wake(waitingGroup);
        }
        groups.touch(waitingGroup);
    }

    private void refuseGrants(WaitingGroup waitingGroup, List<PendingReceive> served, Refused refused) {
        if (served.isEmpty()) {
            // The grant only moved the read position, and no receive failed with it: planned again at once it would be
            // refused at once.
            waitingGroup.backsOff = true;
            waitingGroup.retryNanos = nanoTime.getAsLong() + RETRY_NANOS;
        }
        served.forEach(waiting -> waiting.response.completeExceptionally(refused));
        groups.planFromState(waitingGroup);
    }

    private void endGrant(
            WaitingGroup waitingGroup,
            GroupState group,
            PendingReceive waiting,
            long index,
            Reply reply,
            long plannedNanos) {
        if (reply instanceof Reply.Granted granted) {
            responder.read(group, waitingGroup.filterFor(group), waiting.response, index, granted, plannedNanos);
        } else if (reply instanceof Reply.Rejected rejected && rejected.reason() == Reply.Rejection.UNKNOWN_GROUP) {
            waiting.response.completeExceptionally(
                    new Refused(ErrorCode.UNKNOWN_GROUP, rejected.detail()).withLogIndex(index));
        } else if (reply instanceof Reply.Rejected rejected
                && rejected.reason() == Reply.Rejection.IN_FLIGHT_LIMIT
                && !waiting.request.waitsAtLimit()) {
            waiting.response.completeExceptionally(
                    new Refused(ErrorCode.IN_FLIGHT_LIMIT, rejected.detail()).withLogIndex(index));
        } else {
            // The plan is out of date (a seek, a new plan version, a new term): the receive is planned again.
            LOG.debug("Grant for group {} refused: {}", group.name(), reply);
            waitingGroup.receives.add(0, waiting);
            waitingGroup.evaluatedTo = 0;
            waitingGroup.needsPlan = true;
        }
    }

    // ---- refusals ----

    private void forget(PendingReceive gone) {
        WaitingGroup waitingGroup = groups.named(gone.request.group());
        if (waitingGroup != null) {
            waitingGroup.receives.remove(gone);
            groups.touch(waitingGroup);
        }
    }

    private void leadershipChanged() {
        boolean leads = leader.leadership().leads();
        for (WaitingGroup waitingGroup : groups.all()) {
            if (leads) {
                groups.wake(waitingGroup);
            } else {
                groups.planFromState(waitingGroup);
                refuse(waitingGroup, Refused.notLeading());
            }
        }
    }

    private void refuseAll(Refused refused) {
        groups.all().forEach(waitingGroup -> refuse(waitingGroup, refused));
    }

    /**
     * At the in-flight limit some receives wait on: they are planned when a message is acknowledged or released, or
     * expires.
     */
    private void refuse(WaitingGroup waitingGroup, Refused refused) {
        boolean atLimit = refused.code() == ErrorCode.IN_FLIGHT_LIMIT;
        waitingGroup.submitAcks();
        waitingGroup.receives.stream()
                .filter(waiting -> !atLimit || !waiting.request.waitsAtLimit())
                .forEach(waiting -> waiting.response.completeExceptionally(refused));
        waitingGroup.receives.removeIf(waiting -> waiting.response.isDone());
        if (atLimit) {
            waitingGroup.wakes = true;
            waitingGroup.wakeNanos = nanoTime.getAsLong() + LIMIT_NANOS;
        }
        groups.touch(waitingGroup);
    }
}
