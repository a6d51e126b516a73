package dev.penstock.broker.engine.delivery;

import java.util.Arrays;

/** Histogram of the times from commit to acknowledgement. Not thread-safe. */
public final class Latencies {

    /** Upper bounds of the buckets, from a consumer that waits to one that was down for a day. One more has the rest. */
    private static final long[] BOUNDS_MILLIS = {
        1,
        2,
        3,
        5,
        7,
        10,
        15,
        20,
        30,
        50,
        70,
        100,
        150,
        200,
        300,
        500,
        700,
        1_000,
        1_500,
        2_000,
        3_000,
        5_000,
        10_000,
        20_000,
        30_000,
        60_000,
        120_000,
        300_000,
        600_000,
        1_800_000,
        3_600_000,
        21_600_000,
        86_400_000
    };

    private final long[] counts = new long[BOUNDS_MILLIS.length + 1];
    private double sumSeconds;

    /** A negative time counts as 0, because it comes from clocks that differ. */
    public void add(long micros) {
        int found = Arrays.binarySearch(BOUNDS_MILLIS, (micros + 999) / 1_000);
        counts[found < 0 ? -found - 1 : found]++;
        sumSeconds += Math.max(0, micros) / 1e6;
    }

    /** Returns a new histogram with the values of this one and {@code factor} times those of the other. */
    Latencies plus(int factor, Latencies other) {
        Latencies sum = new Latencies();
        Arrays.setAll(sum.counts, i -> counts[i] + factor * other.counts[i]);
        sum.sumSeconds = sumSeconds + factor * other.sumSeconds;
        return sum;
    }

    public long count() {
        return countUpTo(Long.MAX_VALUE) + counts[BOUNDS_MILLIS.length];
    }

    /** The number is exact if {@code millis} is the bound of a bucket. */
    public long countUpTo(long millis) {
        long count = 0;
        for (int i = 0; i < BOUNDS_MILLIS.length && BOUNDS_MILLIS[i] <= millis; i++) {
            count += counts[i];
        }
        return count;
    }

    public double sumSeconds() {
        return sumSeconds;
    }

    /** Interpolates within the bucket, as Prometheus does. NaN if the histogram is empty. */
    public double quantileSeconds(double quantile) {
        long count = count();
        if (count == 0) {
            return Double.NaN;
        }
        double rank = quantile * count;
        long lower = 0;
        for (int i = 0; i < BOUNDS_MILLIS.length; i++) {
            if (counts[i] >= rank) {
                return (lower + (BOUNDS_MILLIS[i] - lower) * rank / counts[i]) / 1e3;
            }
            rank -= counts[i];
            lower = BOUNDS_MILLIS[i];
        }
        return lower / 1e3;
    }
}
