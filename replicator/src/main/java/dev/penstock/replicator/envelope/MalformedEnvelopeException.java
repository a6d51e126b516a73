package dev.penstock.replicator.envelope;

/** Content is no envelope. Has no stack trace: anyone who writes SQL can cause one for each message. */
public final class MalformedEnvelopeException extends Exception {

    static final String NO_OBJECT = "expected a JSON object";

    private static final long serialVersionUID = 1L;

    /** @param reason consumers see it in the message attribute {@code malformed_envelope} */
    MalformedEnvelopeException(String reason) {
        super(reason, null, false, false);
    }

    static MalformedEnvelopeException notJson() {
        return new MalformedEnvelopeException(NO_OBJECT);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
