package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.measure.Samples;
import java.util.Locale;
import java.util.Optional;

/** A line of a report: what was measured in several rounds, and what was measured in turn with it. */
record Figure(String what, Unit unit, Samples rounds, Optional<Reference> reference) {

    enum Unit {
        PER_SECOND("%,.0f/s"),
        MILLISECONDS("%,.1f ms");

        private final String format;

        Unit(String format) {
            this.format = format;
        }

        String text(double value) {
            return String.format(Locale.ROOT, format, value);
        }
    }

    record Reference(String name, Samples rounds) {}

    static Figure of(String what, Unit unit, Samples rounds) {
        return new Figure(what, unit, rounds, Optional.empty());
    }

    static Figure beside(Rounds<String> rates, String what, String reference) {
        return beside(what, rates.of(what), reference, rates.of(reference));
    }

    static Figure beside(String what, Samples rates, String reference, Samples itsRates) {
        return new Figure(what, Unit.PER_SECOND, rates, Optional.of(new Reference(reference, itsRates)));
    }

    /** Of the medians, to three places. */
    double ratio() {
        return Math.round(rounds.median() / reference.orElseThrow().rounds().median() * 1000) / 1000.0;
    }
}
