package dev.penstock.cluster.faults;

import java.util.List;
import java.util.stream.Stream;

/** The catalogue of faults. */
final class Faults {
    private Faults() {}

    static List<Fault> all() {
        return Stream.of(
                        ofKind("Processes", ProcessFaults.all()),
                        ofKind("Network", NetworkFaults.all()),
                        ofKind("Disks", DiskFaults.all()),
                        ofKind("Power cuts", PowerFaults.all()),
                        ofKind("Damaged files", DamageFaults.all()),
                        ofKind("Hosts", HostFaults.all()),
                        ofKind("Clocks", ClockFaults.all()),
                        ofKind("Changes of members", MemberFaults.all()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Fault> ofKind(String kind, List<Fault> faults) {
        return faults.stream().map(fault -> fault.ofKind(kind)).toList();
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
