package dev.penstock.storage.backup;

import dev.penstock.storage.model.ClusterHistory;
import java.util.Optional;

/**
 * The history that a backup belongs to. The cluster's id does not tell, because a node that has lost its data founds another
 * history under the same id.
 *
 * @param id empty if the history had no identity yet
 * @param inheritsBelow the history also owns its cluster's backups without an identity whose Raft index is below this
 */
public record BackupHistory(String id, long inheritsBelow) {

    /** Of a cluster that was formed before histories had identities, until its upgrade is finished. */
    public static final BackupHistory UNNAMED = new BackupHistory("", Long.MAX_VALUE);

    public static BackupHistory of(Optional<ClusterHistory> history) {
        return history.map(named -> new BackupHistory(
                        named.id().toString(), named.kind() == ClusterHistory.Kind.UPGRADED ? named.index() : 0))
                .orElse(UNNAMED);
    }

    public boolean isNamed() {
        return !id.isEmpty();
    }

    /** @param backup of a cluster with the same id */
    public boolean owns(BackupSummary backup) {
        return backup.history().isNamed()
                ? backup.history().id.equals(id)
                : backup.id().index() < inheritsBelow;
    }
}
