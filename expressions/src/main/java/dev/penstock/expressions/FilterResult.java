package dev.penstock.expressions;

import dev.penstock.base.alerts.UnsentValue;
import java.util.Optional;

/**
 * The result of an expression for one event.
 *
 * @param reason of a failure, with the place in the expression and without any value of the event; else empty
 * @param cost the work it took, in bytes read and steps done
 * @param unsent present if it failed because Postgres has not sent a value
 */
public record FilterResult(Verdict verdict, String reason, long cost, Optional<UnsentValue> unsent) {

    public FilterResult(Verdict verdict, String reason, long cost) {
        this(verdict, reason, cost, Optional.empty());
    }

    /** The three outcomes. */
    public enum Verdict {
        MATCHES,
        /** False, or unknown as SQL's null is. */
        DOES_NOT_MATCH,
        /** The evaluation failed: nobody gets the event, and a group keeps it as a dead letter. */
        FAILED
    }
}
