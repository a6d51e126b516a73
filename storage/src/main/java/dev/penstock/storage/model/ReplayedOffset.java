package dev.penstock.storage.model;

/** Offsets of the messages of a {@link Replay}. They lie above those of redriven messages, in the order of their events. Stateless. */
public final class ReplayedOffset {

    public static final long BASE = RedrivenOffset.BASE + (RedrivenOffset.BASE >> 1);

    private ReplayedOffset() {}

    public static boolean isReplayed(long offset) {
        return offset >= BASE;
    }

    public static long of(long eventOffset) {
        return BASE + eventOffset;
    }

    /** Returns the offset of a replayed message's event, and any other offset as it is. */
    public static long event(long offset) {
        return isReplayed(offset) ? offset - BASE : offset;
    }
}
