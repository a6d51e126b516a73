package dev.penstock.expressions.transforms;

/** A transform cannot be applied to one event. The message is shown to users, and has no value of the event. */
public final class TransformFailed extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final boolean lacksValue;

    TransformFailed(String reason) {
        this(reason, false);
    }

    TransformFailed(String reason, boolean lacksValue) {
        // No stack trace, because a transform may fail on every event.
        super(reason, null, false, false);
        this.reason = reason;
        this.lacksValue = lacksValue;
    }

    /** Returns whether the cause is a value that the source could not read, and so no fault of the transform. */
    public boolean lacksValue() {
        return lacksValue;
    }

    public String reason() {
        return reason;
    }
}
