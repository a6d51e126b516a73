package dev.penstock.broker.cli.common;

/** Failure of a command, with its cause, its remedy and the exit code. */
public final class CommandFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String remedy;

    /** @param remedy what the user can do; may be empty */
    public CommandFailed(int exitCode, String message, String remedy) {
        super(message, null, false, false);
        this.exitCode = exitCode;
        this.remedy = remedy;
    }

    public int exitCode() {
        return exitCode;
    }

    String remedy() {
        return remedy;
    }
}
