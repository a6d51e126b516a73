package dev.penstock.raft.disk;

import java.util.Optional;

/**
 * The node must not start in its present state: one sentence with the finding and the remedy. Nothing has been changed.
 */
public final class StartRefused extends Exception {
    private static final long serialVersionUID = 1L;

    public enum Reason {
        FOREIGN_CLUSTER,
        FOREIGN_NODE,
        WIPED,
        UNWRITABLE,
        IN_USE,
        DAMAGED,
        NOT_ANSWERED,
        /** The source's database cannot be read as configured. */
        SOURCE,
        /** The master key is missing, or another than that of the cluster's keys. */
        KEYS,
        /** Certificate or key of a port cannot be used. */
        TLS,
        /** Another node runs a version beside which this one cannot work. */
        OLD_PEER,
        /** The node is no member of its cluster any more. */
        REMOVED
    }

    private final Reason reason;

    public StartRefused(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** @param message unless the cause is a limit of this process, which has a remedy of its own */
    public StartRefused(Reason reason, String message, Throwable cause) {
        super(ProcessLimits.remedy(cause).orElse(message), cause);
        this.reason = reason;
    }

    /** Refuses if something could not start for a limit of this process. */
    public static void ifLimited(Throwable failure) throws StartRefused {
        Optional<String> remedy = ProcessLimits.remedy(failure);
        if (remedy.isPresent()) {
            throw new StartRefused(Reason.UNWRITABLE, remedy.get(), failure);
        }
    }

    public Reason reason() {
        return reason;
    }
}
