package dev.penstock.cluster.faults;

import java.util.List;
import java.util.Optional;

/**
 * An alert that each of some nodes must report.
 *
 * @param codes any of them will do
 * @param subject empty if any will do
 */
record Expectation(List<String> codes, Optional<String> subject, List<Machine> asked) {
    static Expectation alert(String... codes) {
        return new Expectation(List.of(codes), Optional.empty(), List.of());
    }

    Expectation about(Machine machine) {
        return new Expectation(codes, Optional.of(machine.id()), asked);
    }

    Expectation at(Machine machine) {
        return at(List.of(machine));
    }

    Expectation at(List<Machine> machines) {
        return new Expectation(codes, subject, List.copyOf(machines));
    }

    boolean isMetBy(NodeView view) {
        return view.alerts().stream()
                .anyMatch(alert -> codes.contains(alert.code())
                        && subject.map(alert.subject()::equals).orElse(true));
    }

    @Override
    public String toString() {
        return String.join(" or ", codes) + subject.map(name -> " of " + name).orElse("");
    }
}
