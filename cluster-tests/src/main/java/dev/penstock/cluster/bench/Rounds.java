package dev.penstock.cluster.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One value for each round of a measurement. Not thread-safe. */
final class Rounds {
    private final List<Double> values = new ArrayList<>();

    void add(double value) {
        values.add(value);
    }

    double median() {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2;
    }

    double lowest() {
        return Collections.min(values);
    }

    double highest() {
        return Collections.max(values);
    }

    /** In the order of the rounds. */
    List<Long> rounded() {
        return values.stream().map(Math::round).toList();
    }
}
