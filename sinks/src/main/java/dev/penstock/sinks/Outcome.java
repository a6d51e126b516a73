package dev.penstock.sinks;

import java.util.Map;
import java.util.Optional;

/**
 * What became of one event at the destination.
 *
 * @param reason is shown to users, so it must contain neither secrets nor values of rows
 * @param counts whether the event has used up one of its {@code max_deliveries}
 * @param retryAfterMillis how long the destination asks to be left alone, or 0
 * @param response is shown with the attempt or the test, for a sink that sends each batch as one HTTP request
 */
public record Outcome(Fault fault, String reason, boolean counts, long retryAfterMillis, Optional<Response> response) {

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

    /** The destination works, but refuses this event. The event holds the sink, at most until its deliveries are used up. */
    public static Outcome rejected(String reason) {
        return new Outcome(Fault.EVENT, reason, true, 0);
    }

    /** The sink has not tried this event. It is sent again at once, and no delivery is counted. */
    public static Outcome deferred(String reason) {
        return new Outcome(Fault.EVENT, reason, false, 0);
    }

    /** The event breaks a limit or a rule. It holds the sink, or becomes a dead letter at once if the sink asks for dead letters. */
    public static Outcome invalid(String reason) {
        return new Outcome(Fault.INVALID_EVENT, reason, true, 0);
    }

    /**
     * The destination lacks a table, a column or a privilege that this event needs. The sink is held at the event, and goes on by itself
     * after the repair. The event never becomes a dead letter.
     */
    public static Outcome needsRepair(String reason) {
        return new Outcome(Fault.NEEDS_REPAIR, reason, false, 0);
    }

    /** The events are sent again in smaller batches. If the batch had only one event, that event is invalid. */
    public static Outcome tooLarge(String reason) {
        return new Outcome(Fault.BATCH_SIZE, reason, false, 0);
    }

    /** The destination is down or overloaded. The runner slows down, and sends the event again. */
    public static Outcome unavailable(String reason) {
        return new Outcome(Fault.DESTINATION, reason, false, 0);
    }

    /** Nothing can succeed until an operator acts. The sink is disabled with this reason, and its events wait. */
    public static Outcome misconfigured(String reason) {
        return new Outcome(Fault.CONFIGURATION, reason, false, 0);
    }

    public boolean isAccepted() {
        return fault == Fault.NONE;
    }

    public Outcome with(Response got) {
        return new Outcome(fault, reason, counts, retryAfterMillis, Optional.of(got));
    }
}
