package dev.penstock.replicator.watch;

/** Timer of a repeated task: due at once for the first time. One thread. */
public final class Interval {

    private boolean begun;
    private long lastNanos;

    /** True if the interval has passed since it was last true. */
    public boolean isDue(long intervalNanos, long nowNanos) {
        if (begun && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        begun = true;
        lastNanos = nowNanos;
        return true;
    }
}
