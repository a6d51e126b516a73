package dev.penstock.broker.node.fitness;

import dev.penstock.base.status.Details;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Worker;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a node could do as the leader.
 *
 * @param room whether its disk takes events
 * @param failing the workers whose last trial has failed there
 */
record Fitness(boolean room, Set<Worker> failing) {

    /** A node that does not answer. */
    static final Fitness UNKNOWN = new Fitness(false, Set.of());

    Fitness {
        failing = Set.copyOf(failing);
    }

    static Fitness of(NodeStatus status) {
        Details details = status.details();
        return new Fitness(
                status.hasRoom() && !details.speed().stalled(),
                details.obstacles().keySet());
    }

    boolean isPerfect() {
        return room && failing.isEmpty();
    }

    /**
     * Returns the best of the nodes that can do all that this one can, and more. Because each handover gains something and loses
     * nothing, the leadership cannot come back while nothing changes.
     */
    Set<String> fitter(Map<String, Fitness> others) {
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
}
