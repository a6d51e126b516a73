package dev.penstock.sinks;

import dev.penstock.storage.model.Failure;
import java.util.Map;
import java.util.Optional;

/**
 * What became of one event at the destination.
 *
 * @param failure must contain no secrets. A reason that is given as a string counts as foreign text, so only the scope admin sees it.
 * @param counts whether the event has used up one of its {@code max_deliveries}
 * @param retryAfterMillis how long the destination asks to be left alone, or 0
 * @param response is shown with the attempt or the test, for a sink that sends each batch as one HTTP request
 */
public record Outcome(
        Fault fault, Failure failure, boolean counts, long retryAfterMillis, Optional<Response> response) {

    /**
     * What came of an HTTP request. Only keys with the scope admin see the headers and the body.
     *
     * @param status 0 if the head of a response did not arrive
     * @param failure why there is no response, or why its body could not be read; or empty
     * @param headers the header fields that explain the response
     * @param body the beginning of the body
     */
    public record Response(int status, String failure, long millis, Map<String, String> headers, String body) {}

    /** Says whose fault a failure is. The gravest fault of a batch, which is the last one here, sets the sink's pace. */
    public enum Fault {
        NONE,
        EVENT,
        /** The event can never be accepted. */
        INVALID_EVENT,
        BATCH_SIZE,
        /** Either the event or the destination is at fault. The runner slows down after ten such batches in a row. */
        UNKNOWN,
        DESTINATION,
        CONFIGURATION,
        /** The destination lacks something that this event needs, such as a table. */
        NEEDS_REPAIR
    }

    public static final Outcome ACCEPTED = new Outcome(Fault.NONE, "", false, 0);

    public Outcome(Fault fault, String reason, boolean counts, long retryAfterMillis) {
        this(fault, reason, counts, retryAfterMillis, Optional.empty());
    }

    public Outcome(Fault fault, String reason, boolean counts, long retryAfterMillis, Optional<Response> response) {
        this(fault, Failure.foreign(reason), counts, retryAfterMillis, response);
    }

    public Outcome(Fault fault, Failure failure, boolean counts, long retryAfterMillis) {
        this(fault, failure, counts, retryAfterMillis, Optional.empty());
    }

    /** The destination works, but refuses this event. The event holds the sink, at most until its deliveries are used up. */
    public static Outcome rejected(Failure failure) {
        return new Outcome(Fault.EVENT, failure, true, 0);
    }

    public static Outcome rejected(String reason) {
        return rejected(Failure.foreign(reason));
    }

    /** The sink has not tried this event. It is sent again at once, and no delivery is counted. */
    public static Outcome deferred(String reason) {
        return new Outcome(Fault.EVENT, reason, false, 0);
    }

    /** The event breaks a limit or a rule. It holds the sink, or becomes a dead letter at once if the sink asks for dead letters. */
    public static Outcome invalid(Failure failure) {
        return new Outcome(Fault.INVALID_EVENT, failure, true, 0);
    }

    public static Outcome invalid(String reason) {
        return invalid(Failure.foreign(reason));
    }

    /**
     * The destination lacks a table, a column or a privilege that this event needs. The sink is held at the event, and goes on by itself
     * after the repair. The event never becomes a dead letter.
     */
    public static Outcome needsRepair(Failure failure) {
        return new Outcome(Fault.NEEDS_REPAIR, failure, false, 0);
    }

    public static Outcome needsRepair(String reason) {
        return needsRepair(Failure.foreign(reason));
    }

    /** The events are sent again in smaller batches. If the batch had only one event, that event is invalid. */
    public static Outcome tooLarge(Failure failure) {
        return new Outcome(Fault.BATCH_SIZE, failure, false, 0);
    }

    public static Outcome tooLarge(String reason) {
        return tooLarge(Failure.foreign(reason));
    }

    /** The destination is down or overloaded. The runner slows down, and sends the event again. */
    public static Outcome unavailable(Failure failure) {
        return new Outcome(Fault.DESTINATION, failure, false, 0);
    }

    public static Outcome unavailable(String reason) {
        return unavailable(Failure.foreign(reason));
    }

    /** Nothing can succeed until an operator acts. The sink is disabled with this reason, and its events wait. */
    public static Outcome misconfigured(Failure failure) {
        return new Outcome(Fault.CONFIGURATION, failure, false, 0);
    }

    public static Outcome misconfigured(String reason) {
        return misconfigured(Failure.foreign(reason));
    }

    /** Returns the whole text of the failure, which must not be logged. */
    public String reason() {
        return failure.whole();
    }

    public boolean isAccepted() {
        return fault == Fault.NONE;
    }

    /** Returns the same outcome, for a destination that had taken the connection and has then not responded in time. */
    public Outcome timedOut() {
        return new Outcome(fault, failure.coded(Failure.Code.TIMED_OUT), counts, retryAfterMillis, response);
    }

    public Outcome with(Response got) {
        return new Outcome(fault, failure, counts, retryAfterMillis, Optional.of(got));
    }
}
