package dev.penstock.testkit;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns what a run has recorded into seconds for the rows of {@link TestTimes}. Pure. */
final class RunTimes {
    private static final Pattern PHASE = Pattern.compile("(?m)^ *(\\d+) s +\\d+ s  (step|slow|suite) ?(.*)$");
    private static final Pattern RECORD = Pattern.compile("(?m)^(slow|faults|matrix) (\\S+) (-?\\d+)$");

    private RunTimes() {}

    /**
     * Slow classes overlap, so their times are scaled until they add up to the time of their phase.
     *
     * @param meter the output of {@link RunMeter}, whose phases have the names of parts or of kinds
     * @param records the lines of {@link TestRecords#CLASS_TIMES} of all modules
     */
    static Map<Part, Double> of(String meter, String records) {
        Map<Part, Double> own = RECORD.matcher(records)
                .results()
                .collect(Collectors.groupingBy(
                        line -> new Part(Kind.of(line.group(1)), line.group(2)),
                        Collectors.summingDouble(line -> Long.parseLong(line.group(3)) / 1_000.0)));
        Map<Part, Double> times = new HashMap<>(own);
        for (MatchResult phase : PHASE.matcher(meter).results().toList()) {
            Kind kind = Kind.of(phase.group(2));
            double seconds = Long.parseLong(phase.group(1));
            if (kind == Kind.SLOW) {
                List<Map.Entry<Part, Double>> classes = own.entrySet().stream()
                        .filter(type -> type.getKey().kind() == kind)
                        .toList();
                double sum = classes.stream().mapToDouble(Map.Entry::getValue).sum();
                classes.forEach(type -> times.put(type.getKey(), type.getValue() * seconds / sum));
            } else {
                times.put(new Part(kind, phase.group(3)), seconds);
            }
        }
        return times;
    }
}
