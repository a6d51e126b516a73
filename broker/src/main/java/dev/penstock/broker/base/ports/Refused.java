package dev.penstock.broker.base.ports;

import java.util.OptionalLong;

/** A refusal by a service, to be rendered as an error response. Carries no stack trace. */
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final long earliest;
    private final long latest;
    private final long logIndex;

    public Refused(ErrorCode code, String detail) {
        this(code, detail, -1, -1);
    }

    public Refused(ErrorCode code, String detail, long earliest, long latest) {
        this(code, detail, earliest, latest, -1);
    }

    private Refused(ErrorCode code, String detail, long earliest, long latest, long logIndex) {
        super(detail, null, false, false);
        this.code = code;
        this.earliest = earliest;
        this.latest = latest;
        this.logIndex = logIndex;
    }

    public static Refused notLeading() {
        return new Refused(ErrorCode.NO_LEADER, "this node does not lead");
    }

    /** The same refusal, for a command at that Raft index. */
    public Refused withLogIndex(long index) {
        return new Refused(code, String.valueOf(getMessage()), earliest, latest, index);
    }

    /** The Raft index of the refused command; empty if this node refused by itself. */
    public OptionalLong logIndex() {
        return logIndex < 0 ? OptionalLong.empty() : OptionalLong.of(logIndex);
    }

    public ErrorCode code() {
        return code;
    }

    public long earliest() {
        return earliest;
    }

    public long latest() {
        return latest;
    }
}
