package dev.penstock.cluster.faults;

import dev.penstock.cluster.faults.Finding.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The tables and the verdict of a run of the matrix. Pure.
 *
 * @param faults all that were selected, in the order of the tables
 */
record MatrixReport(long seed, Duration duration, List<Fault> faults, List<Run> runs) {
    /**
     * @param ourClients the latest row of our loops and streams
     * @param others that of the webhook and the AWS SDK
     * @param changes how many were written and checked
     */
    record Figures(Duration ourClients, Duration others, long elections, long changes) {}

    /**
     * @param figures empty if the run did not come to its end
     * @param load the machine's load average, which tells whether late things may be due to other programs
     */
    record Run(String fault, Optional<Figures> figures, List<Finding> findings, double load) {
        static Run finished(String fault, Figures figures, List<Finding> findings, double load) {
            return new Run(fault, Optional.of(figures), findings, load);
        }

        static Run aborted(String fault, List<Finding> findings, double load) {
            return new Run(fault, Optional.empty(), findings, load);
        }

        boolean hasViolation() {
            return findings.stream().anyMatch(finding -> finding.kind() == Kind.VIOLATION);
        }

        @Override
        public String toString() {
            String measured = figures.map(
                            it -> "latest row %s with our clients and %s with the others, %d elections, %d changes"
                                    .formatted(
                                            seconds(it.ourClients()),
                                            seconds(it.others()),
                                            it.elections(),
                                            it.changes()))
                    .orElse("aborted");
            return String.format(
                    Locale.ROOT, "%s: %s, %d findings, load average %.1f", fault, measured, findings.size(), load);
        }
    }

    boolean passed() {
        return !runs.isEmpty() && findings().isEmpty();
    }

    boolean hasNoViolation() {
        return !runs.isEmpty() && runs.stream().noneMatch(Run::hasViolation);
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.get(i);
            String place =
                    String.format(Locale.ROOT, "run %d, %s, load average %.1f: ", i + 1, run.fault(), run.load());
            run.findings().forEach(finding -> findings.add(new Finding(finding.kind(), place + finding.text())));
        }
        return findings;
    }

    String text() {
        List<String> lines = new ArrayList<>(table("Fault", faults, fault -> "`" + fault.name() + "`"));
        lines.add("");
        lines.addAll(tableOfKinds());
        lines.add("");
        for (Fault fault : faults) {
            if (runs.stream().noneMatch(run -> run.fault().equals(fault.name()))) {
                lines.add(
                        fault.name() + " did not run: " + fault.obstacle().orElse("the matrix ended before its turn"));
            }
        }
        findings().forEach(finding -> lines.add(finding.toString()));
        lines.add(verdict());
        return String.join("\n", lines) + "\n";
    }

    /** The faults during which no change can be stored come last. */
    List<String> tableOfKinds() {
        List<Fault> ordered = faults.stream()
                .sorted(Comparator.comparing(fault -> fault.limits().stopsChanges()))
                .toList();
        return table("Kind of fault", ordered, MatrixReport::rowOfKind);
    }

    /** Faults that stop the changes have rows of their own, because their delays include the time for which they last. */
    private static String rowOfKind(Fault fault) {
        return fault.kind() + (fault.limits().stopsChanges() ? ", while no change can be stored" : "");
    }

    /** Faults with the same title share a row. */
    private List<String> table(String heading, List<Fault> ordered, Function<Fault, String> titleOf) {
        List<String> lines = new ArrayList<>(List.of(
                "| " + heading + " | Runs | Latest row of our loops and streams | Of a webhook and an AWS SDK |",
                "| --- | ---: | ---: | ---: |"));
        Map<String, List<Fault>> rows =
                ordered.stream().collect(Collectors.groupingBy(titleOf, LinkedHashMap::new, Collectors.toList()));
        rows.forEach((title, ofRow) -> {
            List<Duration> ours = sorted(ofRow, Figures::ourClients);
            if (!ours.isEmpty()) {
                lines.add("| %s | %d | %s | %s |"
                        .formatted(
                                title,
                                ours.size(),
                                seconds(ours.getLast()),
                                seconds(sorted(ofRow, Figures::others).getLast())));
            }
        });
        return lines;
    }

    String verdict() {
        long changes = runs.stream()
                .flatMap(run -> run.figures().stream())
                .mapToLong(Figures::changes)
                .sum();
        return "%s with seed %d: %d runs in %d min, %d changes; %d violations, %d findings about the status, %d about availability"
                .formatted(
                        passed() ? "PASSED" : "FAILED",
                        seed,
                        runs.size(),
                        duration.toMinutes(),
                        changes,
                        count(Kind.VIOLATION),
                        count(Kind.STATUS),
                        count(Kind.AVAILABILITY));
    }

    private long count(Kind kind) {
        return findings().stream().filter(finding -> finding.kind() == kind).count();
    }

    private List<Duration> sorted(List<Fault> some, Function<Figures, Duration> figure) {
        return runs.stream()
                .filter(run -> some.stream().anyMatch(fault -> fault.name().equals(run.fault())))
                .flatMap(run -> run.figures().stream())
                .map(figure)
                .sorted()
                .toList();
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
}
