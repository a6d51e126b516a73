package dev.penstock.broker.node.api;

import dev.penstock.testkit.InProcessCluster;
import java.util.Map;

/** Prepares the examples that change members: n4 is added, n5 replaces it, and n5 is removed. */
final class MemberExamples {

    private MemberExamples() {}

    /** Returns what is there in place of the texts of the example. */
    static Map<String, String> prepare(InProcessCluster cluster, String example) throws Exception {
        return switch (example) {
            case "added" -> Map.of("d.example:7800", cluster.startNewcomer());
            case "replaced" -> Map.of("e.example:7800", cluster.startNewcomer());
            case "removed" -> {
                cluster.stop(3);
                yield Map.of();
            }
            case "transferred" -> {
                cluster.stop(4);
                yield Map.of("n2", "n" + (cluster.leader() + 1));
            }
            default -> Map.of();
        };
    }
}
