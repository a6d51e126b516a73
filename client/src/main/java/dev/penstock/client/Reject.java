package dev.penstock.client;

import org.jspecify.annotations.Nullable;

/** A handler throws this to make its message a dead letter at once. It also counts as the cause of another exception. */
public class Reject extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param reason becomes the last error of the dead letter */
    public Reject(String reason) {
        super(reason);
    }

    public Reject(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
