package dev.penstock.storage.backup;

import java.io.IOException;

/** A file of a backup is missing or cannot be used, so trying again does not help. The message names the file. */
public final class DamagedBackupException extends IOException {

    private static final long serialVersionUID = 1L;

    DamagedBackupException(BackupTarget target, String file, String problem) {
        super(target + "/" + file + " " + problem);
    }
}
