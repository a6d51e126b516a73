package dev.penstock.storage.archive;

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
        /** A file is missing or damaged, or events were never archived. */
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
        return new ArchiveException(Kind.NOT_WHOLE, file + " is missing");
    }

    static ArchiveException damaged(String file) {
        return new ArchiveException(Kind.NOT_WHOLE, file + " is damaged");
    }

    public Kind kind() {
        return kind;
    }
}
