package dev.penstock.storage.json;

/** Bytes are not the JSON that was expected. It has no stack trace, because anyone who writes SQL can cause one for each row. */
public final class MalformedJsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isUnpairedSurrogate;

    public MalformedJsonException() {
        this(false);
    }

    MalformedJsonException(boolean isUnpairedSurrogate) {
        super(
                isUnpairedSurrogate ? "expected text without unpaired surrogates" : "expected well-formed JSON",
                null,
                false,
                false);
        this.isUnpairedSurrogate = isUnpairedSurrogate;
    }

    /** Returns true if the grammar allows the string, but its text has no form in UTF-8. */
    public boolean isUnpairedSurrogate() {
        return isUnpairedSurrogate;
    }
}
