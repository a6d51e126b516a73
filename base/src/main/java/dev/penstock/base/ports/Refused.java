package dev.penstock.base.ports;

import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A refusal by a service, to be rendered as an error response. Carries no stack trace. */
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final Failure failure;
    private final long earliest;
    private final long latest;
    private final long logIndex;
    private final transient Optional<UnknownGroup> unknownGroup;
    private final transient List<Hazard> hazards;

    /** @param meant the name that the client probably meant, if it may know one */
    public record UnknownGroup(String name, Optional<String> meant) {}

    public Refused(ErrorCode code, String detail) {
        this(code, detail, -1, -1);
    }

    public Refused(ErrorCode code, Failure failure) {
        this(code, failure, -1, -1, -1, Optional.empty(), List.of());
    }

    public Refused(ErrorCode code, String detail, long earliest, long latest) {
        this(code, Failure.of(detail), earliest, latest, -1, Optional.empty(), List.of());
    }

    private Refused(
            ErrorCode code,
            Failure failure,
            long earliest,
            long latest,
            long logIndex,
            Optional<UnknownGroup> unknownGroup,
            List<Hazard> hazards) {
        super(failure.whole(), null, false, false);
        this.failure = failure;
        this.code = code;
        this.earliest = earliest;
        this.latest = latest;
        this.logIndex = logIndex;
        this.unknownGroup = unknownGroup;
        this.hazards = List.copyOf(hazards);
    }

    /** @param last the line after those of the hazards */
    public static Refused of(List<Hazard> hazards, String last) {
        return of(hazards, /* showsOptions= */ true, last);
    }

    /** The detail has what to do, then the reasons, and then the other ways out. */
    static Refused of(List<Hazard> hazards, boolean showsOptions, String last) {
        List<List<String>> ways =
                hazards.stream().map(one -> one.ways(showsOptions)).toList();
        List<String> first =
                ways.stream().flatMap(ofOne -> ofOne.stream().limit(1)).toList();
        String detail = Stream.of(
                        first.stream(),
                        hazards.stream().map(one -> "Reason: " + Hazard.ended(one.cause())),
                        ways.stream()
                                .flatMap(List::stream)
                                .filter(way -> !first.contains(way))
                                .map(way -> "Or: " + way),
                        Stream.of(last))
                .flatMap(Stream::distinct)
                .collect(Collectors.joining("\n"));
        return new Refused(ErrorCode.RISK_NOT_ACCEPTED, Failure.of(detail), -1, -1, -1, Optional.empty(), hazards);
    }

    /** Returns the same refusal with other advice in its hazards. */
    public Refused advising(UnaryOperator<Hazard> change) {
        String detail = failure.whole();
        return hazards.isEmpty()
                ? this
                : of(hazards.stream().map(change).toList(), detail.substring(detail.lastIndexOf('\n') + 1));
    }

    public List<Hazard> hazards() {
        return hazards;
    }

    public static Refused notLeading() {
        return new Refused(ErrorCode.NO_LEADER, "this node does not lead");
    }

    /** The same refusal, for a command at that Raft index. */
    public Refused withLogIndex(long index) {
        return new Refused(code, failure, earliest, latest, index, unknownGroup, hazards);
    }

    /** The same refusal, with the group that does not exist. */
    public Refused about(String group, Optional<String> meant) {
        return new Refused(
                code, failure, earliest, latest, logIndex, Optional.of(new UnknownGroup(group, meant)), hazards);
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
