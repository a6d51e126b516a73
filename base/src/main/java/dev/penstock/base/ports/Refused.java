package dev.penstock.base.ports;

import dev.penstock.storage.model.Failure;
import java.util.Optional;
import java.util.OptionalLong;

/** A refusal by a service, to be rendered as an error response. Carries no stack trace. */
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final Failure failure;
    private final long earliest;
    private final long latest;
    private final long logIndex;
    private final transient Optional<UnknownGroup> unknownGroup;

    /** @param meant the name that the client probably meant, if it may know one */
    public record UnknownGroup(String name, Optional<String> meant) {}

    public Refused(ErrorCode code, String detail) {
        this(code, detail, -1, -1);
    }

    public Refused(ErrorCode code, Failure failure) {
        this(code, failure, -1, -1, -1, Optional.empty());
    }

    public Refused(ErrorCode code, String detail, long earliest, long latest) {
        this(code, Failure.of(detail), earliest, latest, -1, Optional.empty());
    }

    private Refused(
            ErrorCode code,
            Failure failure,
            long earliest,
            long latest,
            long logIndex,
            Optional<UnknownGroup> unknownGroup) {
        super(failure.whole(), null, false, false);
        this.failure = failure;
        this.code = code;
        this.earliest = earliest;
        this.latest = latest;
        this.logIndex = logIndex;
        this.unknownGroup = unknownGroup;
    }

    public static Refused notLeading() {
        return new Refused(ErrorCode.NO_LEADER, "this node does not lead");
    }

    /** The same refusal, for a command at that Raft index. */
    public Refused withLogIndex(long index) {
        return new Refused(code, failure, earliest, latest, index, unknownGroup);
    }

    /** The same refusal, with the group that does not exist. */
    public Refused about(String group, Optional<String> meant) {
        return new Refused(code, failure, earliest, latest, logIndex, Optional.of(new UnknownGroup(group, meant)));
    }

    public Optional<UnknownGroup> unknownGroup() {
        return unknownGroup;
    }

    /** The Raft index of the refused command; empty if this node refused by itself. */
    public OptionalLong logIndex() {
        return logIndex < 0 ? OptionalLong.empty() : OptionalLong.of(logIndex);
    }

    public ErrorCode code() {
        return code;
    }

    public Failure failure() {
        return failure;
    }

    public long earliest() {
        return earliest;
    }

    public long latest() {
        return latest;
    }
}
