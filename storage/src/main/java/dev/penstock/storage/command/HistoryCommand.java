package dev.penstock.storage.command;

import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.SlotClaim;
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

    /**
     * Records that the lost cluster may have stored events at the present end of a restored stream which Postgres does not send
     * again. The offsets of a stream that still {@linkplain dev.penstock.storage.model.Numbering#retraces retraces} jump here.
     * Repeated: changes nothing.
     */
    record Diverge(int streamId) implements HistoryCommand, Command.InStreamOrder {
        @Override
        public boolean addsEvents() {
            return false;
        }
    }

    /** Pauses or resumes all connections to sources, webhooks, sinks and the target of backups. Repeated: changes nothing. */
    record PauseCluster(boolean paused) implements HistoryCommand {}

    /** Records whether a source may read its slot. The source need not be known yet. Repeated: changes nothing. */
    record ClaimSlot(String source, SlotClaim claim) implements HistoryCommand {}
}
