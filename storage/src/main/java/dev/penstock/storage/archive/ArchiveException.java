package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;

/** An archive cannot give what was asked. The message names the cause and what to do, and has no value of a row. */
public final class ArchiveException extends IOException {

    private static final long serialVersionUID = 1L;

    public enum Kind {
        /** The target has no archive, or none of this history. */
        NOT_FOUND,
        /** The target has several histories, and none was chosen. */
        AMBIGUOUS,
        /** The archive does not reach the position. */
        OUT_OF_RANGE,
        /** A file is missing, damaged or in cold storage, or events were never archived. */
        NOT_WHOLE,
        /** The target has the archive of another cluster or sink. */
        FOREIGN
    }

    private final Kind kind;

    public ArchiveException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static ArchiveException missing(String file) {
        return new ArchiveException(Kind.NOT_WHOLE, file + " is missing; it has expired or was deleted");
    }

    static ArchiveException damaged(String file) {
        return new ArchiveException(Kind.NOT_WHOLE, file + " is damaged");
    }

    static ArchiveException cold(String file, BackupTarget.InColdStorage cause) {
        String needed = file.startsWith(FileName.DESCRIPTIONS) ? "all of files/ and the" : "the";
        ArchiveException cold = new ArchiveException(
                Kind.NOT_WHOLE,
                file + " is in cold storage; restore " + needed + " files of the range, or choose a later range");
        cold.initCause(cause);
        return cold;
    }

    boolean isCold() {
        return getCause() instanceof BackupTarget.InColdStorage;
    }

    public Kind kind() {
        return kind;
    }
}
