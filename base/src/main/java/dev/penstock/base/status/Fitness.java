package dev.penstock.base.status;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a node could do as the leader.
 *
 * @param room whether its disk takes events
 * @param failing the workers whose last trial has failed there
 */
public record Fitness(boolean room, Set<Worker> failing) {

    /** A node that does not answer. */
    public static final Fitness UNKNOWN = new Fitness(false, Set.of());

    private static final int MOST_NAMED = 5;

    public Fitness {
        failing = Set.copyOf(failing);
    }

    public static Fitness of(NodeStatus status) {
        Details details = status.details();
        return new Fitness(
                status.hasRoom() && !details.speed().stalled(),
                details.obstacles().keySet());
    }

    public boolean isPerfect() {
        return room && failing.isEmpty();
    }

    /**
     * Returns the best of the nodes that can do all that this one can, and more. Because each handover gains something and loses
     * nothing, the leadership cannot come back while nothing changes.
     */
    public Set<String> fitter(Map<String, Fitness> others) {
        TreeMap<Integer, Set<String>> byFailures = new TreeMap<>();
        others.forEach((node, other) -> {
            if (other.room && other.failing.size() < failing.size() && failing.containsAll(other.failing)) {
                byFailures
                        .computeIfAbsent(other.failing.size(), any -> new TreeSet<>())
                        .add(node);
            }
        });
        return byFailures.isEmpty() ? Set.of() : byFailures.firstEntry().getValue();
    }

    /** Returns why this node would hand the leadership over to one of the others at once, as the end of a sentence about it. */
    public Optional<String> handsOver(Map<String, Fitness> others) {
        if (!room && others.values().stream().anyMatch(Fitness::room)) {
            return Optional.of("its disk takes no events");
        }
        Set<String> fitter = fitter(others);
        return fitter.stream()
                .findFirst()
                .map(others::get)
                .map(best -> "it could not work for "
                        + failing.stream()
                                .filter(worker -> !best.failing.contains(worker))
                                .map(worker -> worker.kind().word() + " " + worker.name())
                                .sorted()
                                .limit(MOST_NAMED)
                                .collect(Collectors.joining(", ")));
    }
}
