package dev.penstock.cluster.faults;

import java.util.List;
import java.util.stream.Stream;

/** The catalogue of faults. */
final class Faults {
    private Faults() {}

    static List<Fault> all() {
        return Stream.of(
                        ProcessFaults.all(),
                        NetworkFaults.all(),
                        DiskFaults.all(),
                        PowerFaults.all(),
                        DamageFaults.all(),
                        ClockFaults.all(),
                        MemberFaults.all())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the faults with these names, or all if there is no name. */
    static List<Fault> named(List<String> names) {
        List<Fault> all = all();
        List<String> known = all.stream().map(Fault::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("there is no fault '" + name + "'; the faults are " + known);
            }
        }
        return all.stream()
                .filter(fault -> names.isEmpty() || names.contains(fault.name()))
                .toList();
    }
}
