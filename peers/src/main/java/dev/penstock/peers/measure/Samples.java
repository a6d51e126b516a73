package dev.penstock.peers.measure;

import java.util.stream.DoubleStream;

/** Values of one quantity; at least one. Immutable. */
final class Samples {
    private final double[] sorted;

    Samples(DoubleStream values) {
        sorted = values.sorted().toArray();
    }

    double median() {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    double p99() {
        return sorted[(int) (sorted.length * 0.99)];
    }

    double max() {
        return sorted[sorted.length - 1];
    }

    /** The range of the values, relative to their median. */
    double spreadPercent() {
        return 100 * (max() - sorted[0]) / median();
    }
}
