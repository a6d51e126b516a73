package dev.penstock.base.status;

import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The cluster as this node knows it, also without a leader. {@code broker.cluster} implements it; never blocks. */
public interface ClusterReport {

    CompletableFuture<Cluster> report();

    /**
     * @param self id of the node that reports
     * @param leader node id; empty while there is none
     * @param featureLevel what all members know, as this node has applied it
     * @param mayFail number of further members that can fail while the cluster still serves
     * @param history empty until the cluster has its identity
     */
    record Cluster(
            String clusterId,
            String self,
            Optional<String> leader,
            long term,
            int featureLevel,
            int mayFail,
            List<Node> nodes,
            List<Source> sources,
            List<Worker.Lag> workers,
            List<SkippedEntry> skippedEntries,
            Optional<ClusterHistory> history) {
        public Cluster {
            nodes = List.copyOf(nodes);
            sources = List.copyOf(sources);
            skippedEntries = List.copyOf(skippedEntries);
        }

        /** Returns by node id why a node would not keep the leadership, because one that is in step can do more. */
        public Map<String, String> unfit() {
            Map<String, Fitness> inStep = new TreeMap<>();
            nodes.stream()
                    .filter(Node::inStep)
                    .forEach(node -> node.status().ifPresent(status -> inStep.put(node.id(), Fitness.of(status))));
            Map<String, String> unfit = new TreeMap<>();
            inStep.forEach((id, fitness) -> fitness.handsOver(inStep)
                    .ifPresent(why -> unfit.put(id, id + " would hand the leadership over at once, because " + why)));
            return unfit;
        }
    }

    /** An entry of the Raft log that no node could apply, and that operators had the cluster skip. */
    record SkippedEntry(long term, long index) {}

    /**
     * @param http scheme, host and port of its HTTP address
     * @param status empty while it does not answer
     * @param inStep whether it follows the leader closely enough to count for the majority
     * @param lagEntries committed entries that it has not applied
     */
    record Node(String id, String http, Optional<NodeStatus> status, boolean inStep, OptionalLong lagEntries) {}

    /**
     * @param state such as {@code streaming}, {@code stopped}
     * @param code {@code ok}, or a stable error code for programs
     * @param confirmedLsn reported to Postgres as flushed
     * @param durableLsn stored by a quorum
     * @param lagBytes WAL that no quorum has stored yet
     * @param detail one sentence with the error and its remedy; empty without one
     * @param uncovered existing tables that were in the publication before, and are not now
     */
    record Source(
            String name,
            String state,
            String code,
            String confirmedLsn,
            String durableLsn,
            long lagBytes,
            Failure detail,
            List<String> uncovered) {
        public Source {
            uncovered = List.copyOf(uncovered);
        }
    }
}
