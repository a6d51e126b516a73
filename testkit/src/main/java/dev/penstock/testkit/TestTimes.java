package dev.penstock.testkit;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of what each part of a run of the CI takes, in seconds on two cores of 2 GHz. Pure. */
public record TestTimes(List<Row> rows) {
    public static final Path FILE = Path.of(".ci", "test-times.tsv");

    /** The group of the rows that each run has. */
    static final String CORE = "core";

    private static final String HEADER = "kind\tseconds\tname\tgroup";

    public enum Kind {
        /** A step of each run that is not a test class, such as {@code mvn verify}. */
        STEP,
        /** The slow tests of a class. They run beside others, so the time is their share of the phase. */
        SLOW,
        /** The tests of a class that have the tag {@code faults}. Nothing runs beside them. */
        FAULTS,
        /** One fault of the matrix. */
        MATRIX,
        /** An argument of {@code .ci/suite}. */
        SUITE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Kind of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }

        boolean isClass() {
            return this == SLOW || this == FAULTS;
        }
    }

    /** @param name of a class with its package */
    public record Part(Kind kind, String name) implements Comparable<Part> {
        @Override
        public int compareTo(Part other) {
            return Comparator.comparing(Part::kind).thenComparing(Part::name).compare(this, other);
        }

        @Override
        public String toString() {
            return kind.word() + " " + name;
        }
    }

    /** @param group {@link #CORE}, or a word that keeps the rows that have it in one shard, or empty */
    public record Row(Part part, int seconds, String group) {
        private static Row parse(String line) {
            String[] columns = line.split("\t", -1);
            if (columns.length < 3 || columns.length > 4 || !columns[1].matches("[0-9]+")) {
                throw new IllegalArgumentException(
                        "expected the columns '%s' in %s, but a line is '%s'".formatted(HEADER, FILE, line));
            }
            String group = columns.length == 4 ? columns[3] : "";
            return new Row(new Part(Kind.of(columns[0]), columns[2]), Integer.parseInt(columns[1]), group);
        }

        private String line() {
            return String.join("\t", part.kind().word(), String.valueOf(seconds), part.name(), group)
                    .strip();
        }
    }

    public static TestTimes parse(String text) {
        return new TestTimes(text.lines()
                .filter(line -> !line.isBlank() && !line.equals(HEADER))
                .map(Row::parse)
                .toList());
    }

    String text() {
        return Stream.concat(Stream.of(HEADER), rows.stream().map(Row::line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    public List<Row> of(Kind kind) {
        return rows.stream().filter(row -> row.part().kind() == kind).toList();
    }

    boolean has(Part part) {
        return rows.stream().anyMatch(row -> row.part().equals(part));
    }

    static int seconds(List<Row> rows) {
        return rows.stream().mapToInt(Row::seconds).sum();
    }

    /**
     * Returns how many seconds of the table one second of a run is. This is the median over the rows that the run has measured, so a
     * class that has become slower does not change it.
     */
    double speedOf(Map<Part, Double> measured) {
        double[] ratios = rows.stream()
                // The times of the other rows are mostly due to rounding.
                .filter(row -> row.seconds() > 2 && measured.getOrDefault(row.part(), 0.0) > 0)
                .mapToDouble(row -> row.seconds() / measured.getOrDefault(row.part(), 0.0))
                .sorted()
                .toArray();
        return ratios.length == 0 ? 1 : ratios[ratios.length / 2];
    }

    /** Returns the table with the seconds that a run has measured, on whatever machine. */
    TestTimes with(Map<Part, Double> measured) {
        double speed = speedOf(measured);
        Map<Part, Row> updated = new TreeMap<>();
        rows.forEach(row -> updated.put(row.part(), row));
        measured.forEach((part, seconds) -> updated.merge(
                part,
                new Row(part, (int) Math.max(1, Math.round(seconds * speed)), ""),
                (before, now) -> new Row(part, now.seconds(), before.group())));
        return new TestTimes(List.copyOf(updated.values()));
    }
}
