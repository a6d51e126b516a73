package dev.penstock.client;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Request that was refused, or got no response. */
public final class PenstockException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** {@link #code()} if no node was reachable. */
    public static final String UNREACHABLE = "UNREACHABLE";

    /** {@link #code()} if a request was sent and got no response: it may have been applied. */
    public static final String NO_ANSWER = "NO_ANSWER";

    /** {@link #code()} if the node's certificate is not trusted, has expired, or is for another host. */
    public static final String TLS = "TLS";

    /** {@link #code()} if the stream has only a part of a transaction. */
    public static final String TRANSACTION_INCOMPLETE = "TRANSACTION_INCOMPLETE";

    /** Temporary: request timeout, and too many requests. */
    private static final Set<Integer> PASSING = Set.of(408, 429);

    /** Temporary: another request changed the object at the same time, and nothing was applied. */
    private static final Set<String> PASSING_CONFLICTS = Set.of("GROUP_CHANGED", "KEY_CHANGED");

    private final int status;
    private final String code;
    private final String detail;
    private final String requestId;
    private final String[] needsFullIdentity;

    PenstockException(int status, String code, String detail, String requestId, @Nullable Throwable cause) {
        this(status, code, detail, requestId, cause, List.of());
    }

    PenstockException(
            int status,
            String code,
            String detail,
            String requestId,
            @Nullable Throwable cause,
            List<String> needsFullIdentity) {
        super((status == 0 ? "" : status + " ") + code + ": " + detail, cause);
        this.status = status;
        this.code = code;
        this.detail = detail;
        this.requestId = requestId;
        this.needsFullIdentity = needsFullIdentity.toArray(String[]::new);
    }

    /** HTTP status; 0 if there was no response. */
    public int status() {
        return status;
    }

    /** Error code of the HTTP API, such as {@code UNKNOWN_GROUP}, or a constant of this class. */
    public String code() {
        return code;
    }

    /** Cause and remedy, for people. */
    public String detail() {
        return detail;
    }

    /** Id of the request in the node's log; empty if unknown. */
    public String requestId() {
        return requestId;
    }

    /**
     * Returns the tables for which {@link Databases#setFullIdentity} ends this refusal. There are none if it has another cause too, or if
     * that step is not safe.
     */
    public List<String> needsFullIdentity() {
        return List.of(needsFullIdentity);
    }

    /** True for a temporary fault, after which a loop repeats the request. */
    boolean passes() {
        return code.equals(UNREACHABLE)
                || code.equals(NO_ANSWER)
                || status >= 500
                || PASSING.contains(status)
                || PASSING_CONFLICTS.contains(code);
    }

    /** True if the cluster was unavailable: there was no leader, no reachable node, or no response. */
    public boolean isUnavailable() {
        return status == 0 || status == 503;
    }
}
