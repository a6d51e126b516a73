package dev.penstock.broker.engine.planning;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the grants of a group at its rate. The window slides, so no second has more messages than the rate rounded up, which a
 * token bucket would allow after a pause. Times are log time. One thread.
 */
public final class RateWindow {

    private record Granted(long untilMillis, int messages) {}

    private final Deque<Granted> recent = new ArrayDeque<>();
    private final long windowMillis;
    private int room;

    /** @param perSecond 0 for no limit */
    public RateWindow(double perSecond) {
        this.room = perSecond == 0 ? Integer.MAX_VALUE : (int) Math.ceil(perSecond);
        this.windowMillis = perSecond == 0 ? 0 : (long) Math.ceil(1_000.0 * room / perSecond);
    }

    /** Returns how many messages may be granted. */
    public int room(long nowMillis) {
        while (!recent.isEmpty() && recent.element().untilMillis <= nowMillis) {
            room += recent.remove().messages;
        }
        return room;
    }

    /** Returns when a window without room has some again. */
    public long opensMillis() {
        return recent.element().untilMillis;
    }

    public void granted(int messages, long nowMillis) {
        if (windowMillis > 0 && messages > 0) {
            room -= messages;
            recent.add(new Granted(nowMillis + windowMillis, messages));
        }
    }
}
