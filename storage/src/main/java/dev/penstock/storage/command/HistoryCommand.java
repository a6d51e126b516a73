package dev.penstock.storage.command;

import dev.penstock.storage.model.ClusterHistory;
import java.util.UUID;

/** Commands for the {@link ClusterHistory}. */
public sealed interface HistoryCommand extends Command {

    /**
     * Gives the cluster its identity. Only a restore replaces one, and the state before this entry becomes the parent.
     * Repeated: changes nothing.
     *
     * @param parentCluster the cluster that made the restored backup; empty for the other kinds
     */
    record BeginHistory(UUID id, String cluster, ClusterHistory.Kind kind, String parentCluster)
            implements HistoryCommand {}
}
