package dev.penstock.cluster.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table and the findings of trials of each {@link NodeFailure}. Pure. */
record LatestRows(List<Trial> trials) {
    record Trial(NodeFailure failure, Map<Listener, Arrivals.Outcome> outcomes) {
        @Override
        public String toString() {
            return outcomes.entrySet().stream()
                    .map(entry -> entry.getKey().id() + " "
                            + MatrixReport.seconds(entry.getValue().latestRow()))
                    .collect(Collectors.joining(", ", failure + ": ", ""));
        }
    }

    /** That of docs/reference/guarantees.md. */
    String table() {
        List<String> lines = new ArrayList<>();
        lines.add(row("Consumer", NodeFailure::toString, "Bound"));
        lines.add(row("---", _ -> "---:", "---:"));
        for (Listener listener : Listener.ALL) {
            lines.add(row(
                    listener.toString(),
                    failure -> longest(listener, failure),
                    listener.bound().toSeconds() + " s"));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String row(String first, Function<NodeFailure, String> cell, String last) {
        return Stream.of(NodeFailure.values())
                .map(cell)
                .collect(Collectors.joining(" | ", "| " + first + " | ", " | " + last + " |"));
    }

    private String longest(Listener listener, NodeFailure failure) {
        return trials.stream()
                .filter(trial -> trial.failure() == failure && trial.outcomes().containsKey(listener))
                .map(trial -> trial.outcomes().get(listener).latestRow())
                .max(Comparator.naturalOrder())
                .map(MatrixReport::seconds)
                .orElse("");
    }

    List<String> findings() {
        List<String> findings = new ArrayList<>();
        for (int i = 0; i < trials.size(); i++) {
            String place = "trial " + (i + 1) + ", " + trials.get(i).failure() + ": ";
            findings(trials.get(i).outcomes(), Listener::bound).forEach(finding -> findings.add(place + finding));
        }
        return findings;
    }

    /** Returns a sentence for each consumer that lacks a row or got one too late, and each loop for which a delivery was used up. */
    static List<String> findings(Map<Listener, Arrivals.Outcome> outcomes, Function<Listener, Duration> limit) {
        List<String> findings = new ArrayList<>();
        outcomes.forEach((listener, outcome) -> {
            if (outcome.missing() > 0) {
                findings.add("%s lacks %d rows".formatted(listener, outcome.missing()));
            } else if (outcome.latestRow().compareTo(limit.apply(listener)) > 0) {
                findings.add("%s got a row after %s; the limit is %s"
                        .formatted(
                                listener,
                                MatrixReport.seconds(outcome.latestRow()),
                                MatrixReport.seconds(limit.apply(listener))));
            }
            if (listener.role() == Listener.Role.LOOP && outcome.redelivered() > 0) {
                findings.add("%s got %d rows with a delivery count above 1".formatted(listener, outcome.redelivered()));
            }
        });
        return findings;
    }
}
