package dev.penstock.storage.model;

/**
 * Offsets of redriven messages: their events are in the stream of dead letters. They lie above every offset of a log,
 * so no read position and no trim reaches them. The order by key places them before the whole log. Stateless.
 */
public final class RedrivenOffset {

    /** Above every log: at a million events a second it takes 146,000 years to get here. */
    public static final long BASE = 1L << 62;

    private RedrivenOffset() {}

    public static boolean isRedriven(long offset) {
        return isAboveLog(offset) && !ReplayedOffset.isReplayed(offset);
    }

    /** Returns whether the message is redriven or {@linkplain ReplayedOffset replayed}. */
    public static boolean isAboveLog(long offset) {
        return offset >= BASE;
    }

    public static long of(long deadLetter) {
        return BASE + deadLetter;
    }

    /** Dead letter at the offset, which is also the payload's offset in the stream of dead letters. */
    public static long deadLetter(long redrivenOffset) {
        return redrivenOffset - BASE;
    }
}
