package dev.penstock.storage.json;

/** Rendered event above the size limit. */
public final class EventTooLargeException extends Exception {

    private static final long serialVersionUID = 1;

    private final int limitBytes;

    public EventTooLargeException(int limitBytes) {
        super("expected an event of at most " + limitBytes + " bytes as rendered");
        this.limitBytes = limitBytes;
    }

    public int limitBytes() {
        return limitBytes;
    }
}
