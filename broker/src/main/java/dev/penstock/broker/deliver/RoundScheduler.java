package dev.penstock.broker.deliver;

import dev.penstock.broker.deliver.RoundPlanner.GrantRound;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides which groups are planned next, and proposes their rounds. Work follows the groups for which something arrived: those
 * that have read their stream to its end wait in {@link CaughtUpGroups}. Guarded by the lock of {@link ReceiveService}.
 */
final class RoundScheduler {
    /** A round plans no further group after this time. */
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The log does not report that a group is below the limit of this node's configuration again. */
    private static final long LIMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Read positions of groups that wait are written this often, all together. */
    private static final long POSITIONS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LeaderView leader;
    private final AppliedState state;
    private final WaitingGroups groups;
    private final RoundPlanner planner;
    private final RoundProposer proposer;
    private final LongSupplier nanoTime;

    /** Groups whose read position is to be written. */
    private final ArrayDeque<WaitingGroup> behind = new ArrayDeque<>();

    private long positionsNanos;

    RoundScheduler(
            LeaderView leader,
            AppliedState state,
            WaitingGroups groups,
            RoundPlanner planner,
            RoundProposer proposer,
            LongSupplier nanoTime) {
        this.leader = leader;
        this.state = state;
        this.groups = groups;
        this.planner = planner;
        this.proposer = proposer;
        this.nanoTime = nanoTime;
        this.positionsNanos = nanoTime.getAsLong() + POSITIONS_NANOS;
    }

    /** Time until there is work, if nothing arrives. */
    long idleNanos(long nowNanos) {
        return behind.isEmpty() ? groups.idleNanos(nowNanos) : 0;
    }

    /** Does a bounded piece of the work that is due. */
    void step() {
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
        proposer.releaseUnused(now);
        groups.endRound(now);
    }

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
    void planAhead(Command.Append append, long term) {

        long beganNanos = nanoTime.getAsLong();
        try (MachineView view = state.openView()) {
            RoundPlanner.batchOf(view, append).ifPresent(next -> {
                for (WaitingGroup waitingGroup : groups.waitingFor(append.streamId(), next)) {
                    if (!waitingGroup.granting && nanoTime.getAsLong() - beganNanos < ROUND_NANOS) {
                        planner.planAhead(view, waitingGroup, next, term)
                                .filter(round -> !round.served().isEmpty())
                                .ifPresent(round -> proposer.propose(waitingGroup, round, term));
                    }
                }
            });
        }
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
            proposer.propose(waitingGroup, round, term);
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
            proposer.propose(waitingGroup, round.get(), term);
        }
    }

    void leadershipChanged() {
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

    void refuseAll(Refused refused) {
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
