package dev.penstock.cluster.faults;

import java.time.Duration;
import java.util.stream.LongStream;

/** Finds outages in the times of successes. Pure. */
final class Gaps {
    private Gaps() {}

    /** Returns the longest time without a success between start and end. Successes may come in any order. */
    static Duration longest(long startNanos, long endNanos, LongStream successNanos) {
        long longest = 0;
        long last = startNanos;
        for (long nanos : successNanos.sorted().toArray()) {
            if (nanos > startNanos && nanos < endNanos) {
                longest = Math.max(longest, nanos - last);
                last = nanos;
            }
        }
        return Duration.ofNanos(Math.max(longest, endNanos - last));
    }
}
