package dev.penstock.broker.features.groups.stats;

/** The two resolutions of the history. Each keeps {@link #KEPT} samples. */
public enum Step {
    FINE(5),
    COARSE(30);

    public static final int KEPT = 120;

    private final int seconds;

    Step(int seconds) {
        this.seconds = seconds;
    }

    public int seconds() {
        return seconds;
    }

    /** Returns the finest resolution that reaches back far enough. */
    public static Step forRange(long rangeSeconds) {
        return rangeSeconds <= (long) KEPT * FINE.seconds ? FINE : COARSE;
    }
}
