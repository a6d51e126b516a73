package dev.penstock.cluster.faults;

import java.util.Locale;

/** Something that a run of a fault showed to be wrong. */
record Finding(Kind kind, String text) {
    enum Kind {
        /** A promise about the data is broken, or the cluster does not recover. A slow machine is no excuse. */
        VIOLATION,
        /** An alert or {@code penstock status} was wrong, missing or late. */
        STATUS,
        /** A row was too late, or there were elections or failed requests that the fault should not cause. */
        AVAILABILITY
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + ": " + text;
    }
}
