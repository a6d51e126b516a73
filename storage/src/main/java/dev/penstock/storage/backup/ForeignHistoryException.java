package dev.penstock.storage.backup;

import java.io.IOException;

/** All backups that a target has under the cluster's id are of other histories, so nothing was written. */
public final class ForeignHistoryException extends IOException {

    private static final long serialVersionUID = 1L;

    ForeignHistoryException(BackupTarget target, BackupSummary newest) {
        super(describe(target.toString(), newest));
    }

    public static String describe(String target, BackupSummary newest) {
        return target + " has backups of another history of cluster "
                + newest.id().cluster() + ", the newest of which is " + newest.id()
                + ", so this cluster may have lost its data and started empty";
    }
}
