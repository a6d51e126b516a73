package dev.penstock.broker.features.backups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import java.util.List;
import java.util.UUID;

/** Gives a cluster without an identity one. A restored cluster starts with one. */
public final class HistoryTask implements RepeatedProposal.Task {

    /** Short, because the first backup of a new cluster waits for the identity. */
    private static final long PERIOD_MILLIS = 100;

    private final String cluster;
    private final AppliedState state;

    public HistoryTask(String cluster, AppliedState state) {
        this.cluster = cluster;
        this.state = state;
    }

    @Override
    public String what() {
        return "the identity of the cluster";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        if (view.history().isPresent()) {
            return List.of();
        }
        ClusterHistory.Kind kind = state.awaitsHistory() ? ClusterHistory.Kind.FOUNDED : ClusterHistory.Kind.UPGRADED;
        return List.of(new HistoryCommand.BeginHistory(UUID.randomUUID(), cluster, kind, ""));
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}
