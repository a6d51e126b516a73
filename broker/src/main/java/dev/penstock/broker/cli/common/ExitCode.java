package dev.penstock.broker.cli.common;

/** Exit codes of all commands. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int FAILURE = 1;
    /** Invalid arguments, or an invalid configuration. */
    public static final int USAGE = 2;

    public static final int NOT_FOUND = 3;
    /** The object already exists, or is not in the state that the command needs. */
    public static final int CONFLICT = 4;

    static final int AUTHENTICATION = 5;
    /** No node can be reached, there is no leader, or no response in time. */
    public static final int UNAVAILABLE = 6;
    /** The file differs from the cluster. Only with {@code plan --detailed-exitcode}. */
    public static final int CHANGES = 7;

    /** The backfill failed, or was canceled. Only with {@code backfill start --wait}. */
    public static final int BACKFILL_FAILED = 8;

    /** The replay is done, but some of its messages have become dead letters or were discarded. */
    public static final int UNACKNOWLEDGED = 9;

    private ExitCode() {}
}
