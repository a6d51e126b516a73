package dev.penstock.broker.http;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A refused request, as data for the response. Has no stack trace. */
public final class HttpFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final transient Map<String, String> members;
    private final transient Optional<String> meant;
    private final transient List<Hazard> hazards;

    public HttpFailure(ErrorCode code, String detail) {
        this(code, detail, Map.of());
    }

    /** @param members further members of the problem object */
    public HttpFailure(ErrorCode code, String detail, Map<String, String> members) {
        this(code, detail, members, Optional.empty(), List.of());
    }

    private HttpFailure(
            ErrorCode code, String detail, Map<String, String> members, Optional<String> meant, List<Hazard> hazards) {
        super(detail, null, false, false);
        this.code = code;
        this.members = Map.copyOf(members);
        this.meant = meant;
        this.hazards = List.copyOf(hazards);
    }

    /** The same failure, with the name that the client probably meant. */
    public HttpFailure suggesting(Optional<String> name) {
        return new HttpFailure(code, detail(), members, name, hazards);
    }

    /** The same failure, with the risks that the request has not accepted. */
    public HttpFailure because(List<Hazard> found) {
        return new HttpFailure(code, detail(), members, meant, found);
    }

    public List<Hazard> hazards() {
        return hazards;
    }

    public Optional<String> meant() {
        return meant;
    }

    /** Returns what follows a message to suggest the name that was meant; empty if there is none. */
    public String suggestion() {
        return meant.map(name -> "; did you mean '" + name + "'?").orElse("");
    }

    public static HttpFailure invalid(String detail) {
        return new HttpFailure(ErrorCode.INVALID_REQUEST, detail);
    }

    public static HttpFailure malformed(String detail) {
        return new HttpFailure(ErrorCode.MALFORMED_REQUEST, detail);
    }

    /** Text from the client for a message: shortened, without control characters. */
    public static String shown(String text) {
        return Excerpt.of(text);
    }

    public ErrorCode code() {
        return code;
    }

    public String detail() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    public Map<String, String> members() {
        return members;
    }

    /** Replaces a response whose messages were released, because it has missed its deadline. */
    public static HttpFailure tooLate() {
        return new HttpFailure(
                ErrorCode.ANSWER_TOO_LATE,
                "more than half the visibility timeout had passed; the messages were given back");
    }
}
