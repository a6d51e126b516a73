package dev.penstock.cluster.measure;

import java.util.List;
import java.util.stream.DoubleStream;

/** Values of one quantity; at least one. Immutable. */
public final class Samples {
    private final double[] values;
    private final double[] sorted;

    public Samples(DoubleStream values) {
        this.values = values.toArray();
        this.sorted = DoubleStream.of(this.values).sorted().toArray();
    }

    public double median() {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    public double p99() {
        return sorted[(int) (sorted.length * 0.99)];
    }

    public double lowest() {
        return sorted[0];
    }

    public double highest() {
        return sorted[sorted.length - 1];
    }

    /** The range of the values, relative to their median. */
    public double spreadPercent() {
        return 100 * (highest() - sorted[0]) / median();
    }

    /** Returns the values in the order in which they were measured. */
    public List<Long> rounded() {
        return DoubleStream.of(values).mapToObj(Math::round).toList();
    }
}
