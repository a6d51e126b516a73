package dev.penstock.raft;

import dev.penstock.base.ports.AppliedState.Listener;
import dev.penstock.raft.propose.ClusterClock;
import dev.penstock.raft.propose.ProposedEntry;
import dev.penstock.raft.propose.Proposer;
import dev.penstock.raft.state.RatisStateMachine;
import dev.penstock.storage.machine.ApplyResult;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the reports of Ratis' state machine on to the parts of this node. Called by Ratis' threads; never blocks. */
final class AdapterEvents implements RatisStateMachine.Events {
    private static final Logger LOG = LoggerFactory.getLogger(AdapterEvents.class);

    private final String nodeId;
    private final Proposer proposer;
    private final LeaderWatch leaderWatch;
    private final LeaderStart leaderStart;
    private final StateDigests marks;
    private final Runnable onLeaderChange;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    AdapterEvents(
            String nodeId,
            Proposer proposer,
            LeaderWatch leaderWatch,
            LeaderStart leaderStart,
            StateDigests marks,
            Runnable onLeaderChange) {
        this.nodeId = nodeId;
        this.proposer = proposer;
        this.leaderWatch = leaderWatch;
        this.leaderStart = leaderStart;
        this.marks = marks;
        this.onLeaderChange = onLeaderChange;
    }

    void add(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public void leaderReady(long term, long machineClockMillis) {
        LOG.info("Node {} leads in term {}", nodeId, term);
        proposer.lead(term, ClusterClock.startingAt(machineClockMillis, System::nanoTime));
        leaderStart.elected(term);
    }

    @Override
    public void notLeader() {
        proposer.follow();
        leaderStart.deposed();
        leaderWatch.lost();
    }

    @Override
    public void leaderChanged(RaftPeerId leader) {
        onLeaderChange.run();
    }

    @Override
    public void applied(ApplyResult applied, @Nullable ProposedEntry own) {
        // A listener's fault must not stop the log: apply would fail on every node alike.
        RaftThreads.guarded(() -> marks.applied(applied));
        for (Listener listener : listeners) {
            RaftThreads.guarded(() -> listener.applied(applied));
        }
        if (own != null) {
            proposer.applied(own, applied);
        }
    }

    @Override
    public void replaced() {
        for (Listener listener : listeners) {
            RaftThreads.guarded(listener::replaced);
        }
    }

    void fallsBehind() {
        for (Listener listener : listeners) {
            RaftThreads.guarded(listener::fallsBehind);
        }
    }
}
