package dev.penstock.base.ports;

import java.util.Locale;

/**
 * Every error that a client can get, with its HTTP status and title. The constant's name is the {@code code} of the
 * native API; SQS has its own codes for them.
 */
public enum ErrorCode {
    MALFORMED_REQUEST(400, "The request is not well-formed HTTP"),
    INVALID_REQUEST(400, "The request is not valid"),
    INVALID_RECEIPT(400, "Not a receipt of this group"),
    RISK_NOT_ACCEPTED(400, "The reader would get a wrong result"),
    OFFSET_OUT_OF_RANGE(400, "The offset is outside the stream"),
    UNAUTHENTICATED(401, "A valid API key is needed"),
    FORBIDDEN(403, "The API key lacks the scope"),
    NOT_FOUND(404, "Not found"),
    UNKNOWN_GROUP(404, "No such group"),
    UNKNOWN_STREAM(404, "No such stream"),
    UNKNOWN_EVENT(404, "No such event"),
    UNKNOWN_BACKFILL(404, "No such backfill"),
    UNKNOWN_KEY(404, "No such key"),
    UNKNOWN_NODE(404, "No such member of the cluster"),
    METHOD_NOT_ALLOWED(405, "The method is not allowed here"),
    REQUEST_TIMEOUT(408, "The request took too long to arrive"),
    GROUP_EXISTS(409, "A different group has this name"),
    GROUP_LIMIT(409, "There are too many groups or webhooks"),
    /** Changed, sought or created again while the command was on its way, several times. Nothing was applied. */
    GROUP_CHANGED(409, "The group was changed meanwhile"),
    /** The request does not fit what is known of the source, or its database is not fit to be read. */
    SOURCE_CONFLICT(409, "The state of the source does not allow this"),
    BACKFILL_EXISTS(409, "Another backfill prevents this"),
    BACKFILL_CHANGED(409, "The backfill has ended, or was changed meanwhile"),
    DOCUMENTS_CONFLICT(409, "Different documents or another timer have this name"),
    /** It cannot be reached, a file of the range is missing or damaged, or the disks cannot hold the range. */
    FILL_REFUSED(409, "A stream cannot be filled with this range of the archive"),
    REPLAY_REFUSED(409, "Another replay of the group prevents this"),
    ROWS_CHANGED(409, "Rows of the range have changed since"),
    REDRIVE_REFUSED(409, "A truncate among the dead letters would erase later rows"),
    KEY_EXISTS(409, "A key has this id"),
    KEY_REVOKED(409, "The key is revoked"),
    /** Rotated or revoked meanwhile. Nothing was applied. */
    KEY_CHANGED(409, "The key was changed meanwhile"),
    KEY_LIMIT(409, "There are too many keys"),
    /** The leader has no master key, or another than the keys there are. */
    MASTER_KEY(409, "The master key is missing or not the same on all nodes"),
    /** Some member runs, or may come back with, an older version. Nothing was applied. */
    UPGRADE_UNFINISHED(409, "The cluster's upgrade is not finalized"),
    MEMBER_CHANGE_REFUSED(409, "The members cannot be changed in this way"),
    MEMBER_CHANGE_RUNNING(409, "Another change of members is running"),
    /** Not 408 or 504, which clients and proxies would repeat by themselves. */
    WAIT_TIMEOUT(409, "The group has not acknowledged everything in time"),
    WAIT_FAILED(409, "The group has given up or lost a message"),
    OFFSET_ABANDONED(410, "The offset is of a deleted stream, or of events that a restore has abandoned"),
    OFFSET_TRIMMED(410, "The offset is no longer stored"),
    PRECONDITION_FAILED(412, "The condition of the request is false"),
    BODY_TOO_LARGE(413, "The body is too large"),
    TARGET_TOO_LONG(414, "The request line is too long"),
    EXPECTATION_FAILED(417, "The expectation is not supported"),
    IN_FLIGHT_LIMIT(429, "Too many messages are in flight"),
    HEADERS_TOO_LARGE(431, "The header is too large"),
    INTERNAL(500, "The node has an internal error"),
    NO_LEADER(503, "The cluster has no leader at the moment"),
    /** The command was submitted, but its reply is missing: it may have been applied. Repeat it. */
    OUTCOME_UNKNOWN(503, "The request may or may not have been applied"),
    OVERLOADED(503, "The node is overloaded"),
    TOO_MANY_CONNECTIONS(503, "Too many connections"),
    ANSWER_TOO_LATE(503, "The response was ready too late"),
    /** Postgres cannot be reached, or did not take what was sent to it: nothing of it was committed. */
    SOURCE_UNAVAILABLE(503, "The source database does not answer"),
    /** This node's state is being replaced: for a moment it has none. */
    NOT_READY(503, "The node is not ready");

    private final int status;
    private final String title;

    ErrorCode(int status, String title) {
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /** URI that identifies the type of problem. It has no page. */
    public String type() {
        return "urn:penstock:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** True if the client should repeat the request: the response has a {@code Retry-After}. */
    public boolean temporary() {
        return status == 503 || status == 429;
    }

    /** Value of {@code Retry-After}. 0 if the leader was lost: the repeated request waits for the next one. */
    public String retryAfterSeconds() {
        return this == OUTCOME_UNKNOWN ? "0" : "1";
    }
}
