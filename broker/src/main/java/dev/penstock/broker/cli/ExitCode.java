package dev.penstock.broker.cli;

/** Exit codes of all commands. */
final class ExitCode {
    static final int OK = 0;
    static final int FAILURE = 1;
    /** Invalid arguments, or an invalid configuration. */
    static final int USAGE = 2;

    static final int NOT_FOUND = 3;
    /** The object already exists, or is not in the state that the command needs. */
    static final int CONFLICT = 4;

    static final int AUTHENTICATION = 5;
    /** No node can be reached, there is no leader, or no response in time. */
    static final int UNAVAILABLE = 6;
    /** The file differs from the cluster. Only with {@code plan --detailed-exitcode}. */
    static final int CHANGES = 7;

    /** The backfill failed, or was canceled. Only with {@code backfill start --wait}. */
    static final int BACKFILL_FAILED = 8;

    private ExitCode() {}
}
