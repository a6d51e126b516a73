package dev.penstock.broker.expressions;

/**
 * The result of an expression for one event.
 *
 * @param reason of a failure, with the place in the expression and without any value of the event; else empty
 * @param cost the work it took, in bytes read and steps done
 */
public record FilterResult(Verdict verdict, String reason, long cost) {

    /** The three outcomes. */
    public enum Verdict {
        MATCHES,
        /** False, or unknown as SQL's null is. */
        DOES_NOT_MATCH,
        /** The evaluation failed: the event is delivered, and marked. */
        FAILED
    }
}
