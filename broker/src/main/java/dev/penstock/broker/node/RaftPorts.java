package dev.penstock.broker.node;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The ports of Raft before Raft is there: the HTTP port must be open while the cluster is still being formed, because the
 * nodes find each other through it. Until {@link #attach} there is no leader and no state. Thread-safe.
 */
final class RaftPorts implements CommandSubmitter, LeaderView, AppliedState {

    private static final Leadership NONE = new Leadership(Role.FOLLOWER, 0, false, Optional.empty());

    private final List<Runnable> leaderListeners = new ArrayList<>();
    private final List<Listener> appliedListeners = new ArrayList<>();
    private final Set<String> sources;
    private volatile @Nullable RaftNode raft;
    private volatile int formedAtLevel = 1;
    private volatile int restoredAtLevel = 1;

    /** @param sources names of the sources that are configured */
    RaftPorts(Set<String> sources) {
        this.sources = Set.copyOf(sources);
    }

    /** From here on everything goes to {@code node}, which has started. */
    synchronized void attach(RaftNode node, DataDirectory directory) throws StartRefused {
        formedAtLevel = directory.formedAtLevel();
        restoredAtLevel =
                directory.restored().map(DataDirectory.Restored::featureLevel).orElse(1);
        leaderListeners.forEach(node.leaderView()::onChange);
        appliedListeners.forEach(node::onApplied);
        raft = node;
        leaderListeners.forEach(Runnable::run);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands) {
        RaftNode node = raft;
        return node == null ? notYet() : node.submitter().submit(commands);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
        RaftNode node = raft;
        return node == null ? notYet() : node.submitter().submit(commands, plannedTerm);
    }

    @Override
    public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
        RaftNode node = raft;
        return node == null ? notYet() : node.submitter().append(commands, plannedTerm);
    }

    @Override
    public Optional<String> diskShortage() {
        RaftNode node = raft;
        return node == null ? Optional.empty() : node.submitter().diskShortage();
    }

    @Override
    public boolean areLeasesLate() {
        RaftNode node = raft;
        return node != null && node.submitter().areLeasesLate();
    }

    private static CompletableFuture<SubmitResult> notYet() {
        return CompletableFuture.failedFuture(
                new SubmitFailed(SubmitFailed.Reason.NOT_LEADER, "this node has not joined its cluster yet"));
    }

    @Override
    public Leadership leadership() {
        RaftNode node = raft;
        return node == null ? NONE : node.leaderView().leadership();
    }

    @Override
    public synchronized void onChange(Runnable listener) {
        RaftNode node = raft;
        if (node == null) {
            leaderListeners.add(listener);
        } else {
            node.leaderView().onChange(listener);
        }
    }

    @Override
    public MachineView openView() {
        return attached().openView();
    }

    @Override
    public long appliedIndex() {
        return attached().appliedIndex();
    }

    /** The replicated feature level; 1 before this node takes part. */
    @Override
    public int featureLevel() {
        RaftNode node = raft;
        return node == null ? 1 : node.featureLevel();
    }

    @Override
    public boolean awaitsHistory() {
        return Feature.HISTORIES.isIn(formedAtLevel) && history().isEmpty();
    }

    @Override
    public int formedAtLevel() {
        return formedAtLevel;
    }

    @Override
    public int restoredAtLevel() {
        return restoredAtLevel;
    }

    @Override
    public boolean isConfigured(String stream) {
        return sources.contains(stream);
    }

    @Override
    public boolean isCaughtUp() {
        RaftNode node = raft;
        return node != null && node.isCaughtUp();
    }

    @Override
    public boolean isFallingBehind() {
        RaftNode node = raft;
        return node != null && node.isFallingBehind();
    }

    @Override
    public long logTimeMillis() {
        return attached().logTimeMillis();
    }

    private RaftNode attached() {
        RaftNode node = raft;
        if (node == null) {
            throw new Refused(ErrorCode.NO_LEADER, "this node has not joined its cluster yet");
        }
        return node;
    }

    @Override
    public synchronized void onApplied(Listener listener) {
        RaftNode node = raft;
        if (node == null) {
            appliedListeners.add(listener);
        } else {
            node.onApplied(listener);
        }
    }
}
