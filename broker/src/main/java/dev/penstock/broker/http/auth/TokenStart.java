package dev.penstock.broker.http.auth;

/**
 * Where the events begin that a token shows. An event must have both the offset and the commit time.
 *
 * @param offset as clients know it
 * @param isCreation true if nobody has chosen it, so that a page may go on from where an earlier token has brought it
 */
public record TokenStart(long offset, long micros, boolean isCreation) {

    /** All stored events. */
    public static final TokenStart EARLIEST = new TokenStart(0, 0, false);

    public boolean hasTime() {
        return micros > 0;
    }

    /** Returns the start for a page that has come with a token whose events began at this time. */
    public TokenStart continuing(long earlierMicros) {
        return new TokenStart(offset, Math.min(micros, earlierMicros), isCreation);
    }
}
