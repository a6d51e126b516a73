package dev.penstock.broker.features.backups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.storage.backup.BackupHistory;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.KnownBackup;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the cluster itself remembers of its backups in one target. Reads the store; thread-safe. */
public final class BackupRecord {

    private final AppliedState state;
    private final CommandExecutor commands;
    private final String target;

    public BackupRecord(AppliedState state, CommandExecutor commands, String target) {
        this.state = state;
        this.commands = commands;
        this.target = target;
    }

    /** Empty in the moment before a new cluster has its identity. */
    Optional<BackupHistory> history() {
        return state.awaitsHistory() ? Optional.empty() : Optional.of(BackupHistory.of(state.history()));
    }

    /** What is known of another target does not count, nor does what a restored cluster has from its parent. */
    Optional<KnownBackup> known() {
        try (MachineView view = state.openView()) {
            long ownFrom = view.history()
                    .filter(history -> history.kind() == ClusterHistory.Kind.RESTORED)
                    .map(ClusterHistory::index)
                    .orElse(0L);
            return view.knownBackup().filter(backup -> backup.target().equals(target) && backup.index() >= ownFrom);
        }
    }

    /** Returns whether a restore of the state at this Raft index would accept a key or a secret that has been revoked or replaced since. */
    boolean hasWithdrawnKeys(long index) {
        try (MachineView view = state.openView()) {
            return view.apiKeys().stream().anyMatch(key -> key.revision() > index && wasChanged(key));
        }
    }

    private static boolean wasChanged(ApiKeyState key) {
        return key.revoked() || key.changedWallMillis() != key.createdWallMillis();
    }

    CompletableFuture<?> startOver(long wallMillis) {
        return remember(KnownBackup.startOver(target, state.appliedIndex(), wallMillis));
    }

    CompletableFuture<?> remember(KnownBackup backup) {
        return commands.execute(new Command.RecordBackup(backup), (index, reply) -> reply);
    }
}
