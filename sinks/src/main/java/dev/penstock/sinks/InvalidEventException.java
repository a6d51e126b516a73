package dev.penstock.sinks;

/** Says that one event cannot be written, so that its outcome is {@link Outcome#invalid}. The message has no values of rows. */
public final class InvalidEventException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InvalidEventException(String reason) {
        super(reason, null, false, false);
    }
}
