package dev.penstock.broker.cli.health;

import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.Alert;
import dev.penstock.client.ClusterInfo;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the nodes at all URLs say, and the conclusions from it. Pure.
 *
 * @param answers at least one, in the order of the URLs
 * @param failures why there is no answer, by URL
 */
record NodeAnswers(List<NodeAnswer> answers, Map<String, String> failures) {

    /** Codes that /health/sources reports as healthy too. Only operators pause sources. */
    private static final Set<String> WELL = Set.of("ok", "paused");

    NodeAnswers {
        answers = List.copyOf(answers);
        failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    }

    /**
     * The answer to believe, among those of the cluster that most URLs lead to: that of a majority of its members, else that of
     * the newest leader. Of equal ones it is the leader's own, or that of the node that reaches the most others.
     */
    NodeAnswer preferred() {
        String clusterId = answers.stream()
                .max(Comparator.comparingLong(one -> count(other -> idOf(other).equals(idOf(one)))))
                .map(NodeAnswers::idOf)
                .orElseThrow();
        return answers.stream()
                .filter(one -> idOf(one).equals(clusterId))
                .max(Comparator.comparing((NodeAnswer one) -> count(one::agreesWith) >= one.majority())
                        .thenComparing(NodeAnswer::hasLeader)
                        .thenComparingLong(
                                one -> one.hasLeader() ? one.cluster().term() : 0)
                        .thenComparing(one -> one.name().equals(one.cluster().leader()))
                        .thenComparingLong(NodeAnswer::nodesUp))
                .orElseThrow();
    }

    private static String idOf(NodeAnswer answer) {
        return answer.cluster().clusterId();
    }

    /** A node that has two URLs counts once. */
    private long count(Predicate<NodeAnswer> wanted) {
        return answers.stream().filter(wanted).map(NodeAnswer::name).distinct().count();
    }

    List<NodeAnswer> differing() {
        NodeAnswer preferred = preferred();
        return answers.stream().filter(one -> !one.agreesWith(preferred)).toList();
    }

    /** Whether the members that nobody has heard of are enough to have a leader of their own. */
    boolean othersMayServe() {
        NodeAnswer preferred = preferred();
        int members = preferred.cluster().nodes().size();
        long heardOf = Math.max(preferred.nodesUp(), count(preferred::agreesWith) + failures.size());
        return !preferred.hasLeader() && members - heardOf >= preferred.majority();
    }

    long mayFail() {
        NodeAnswer preferred = preferred();
        return preferred.hasLeader() ? preferred.cluster().mayFail() : 0;
    }

    int exitCode() {
        NodeAnswer preferred = preferred();
        if (!preferred.hasLeader()) {
            return ExitCode.UNAVAILABLE;
        }
        boolean inStep = preferred.cluster().nodes().stream().allMatch(NodeAnswers::isInStep);
        return inStep && !needsAction() && differing().isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }

    static boolean isInStep(ClusterInfo.Node node) {
        return Boolean.TRUE.equals(node.inStep());
    }

    /** The state of a source counts at once, before its alert is raised. */
    boolean needsAction() {
        NodeAnswer preferred = preferred();
        return preferred.alerts().stream().anyMatch(Alert::needsAction)
                || preferred.cluster().sources().stream()
                        .anyMatch(source -> !WELL.contains(source.code())
                                || !source.uncovered().isEmpty());
    }
}
