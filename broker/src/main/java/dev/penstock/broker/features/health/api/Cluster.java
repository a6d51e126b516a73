package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The response of {@code GET /v1/cluster}. */
record Cluster(
        @Safe String clusterId,
        @Safe @Doc("The node that has answered.") String node,
        @Safe @Nullable String leader,
        @Safe long term,

        @Safe @Doc("The level that all members support. If a node has a higher one, an upgrade is not finalized.")
        int featureLevel,

        @Safe @Doc("The number of further members that can fail while the cluster still serves.")
        int mayFail,

        @Safe @Doc("Missing until a leader has stored it.") Optional<History> history,

        @Safe List<ClusterNode> nodes,
        @Safe List<SourceProgress> sources,
        @Safe List<SkippedEntry> skippedEntries,

        @Safe @Doc("At most 200 workers, the highest lag first. It is empty without a leader.")
        List<WorkerLag> workers) {

    record WorkerLag(
            @Safe Worker.Kind kind,

            @Safe @Doc("For a backfill its source and its number, such as `main/3`.")
            String name,

            @Safe @Doc("The age of the oldest work that is due and not done, or 0.")
            double lagSeconds) {}

    @JsonTypeName("ClusterHistory")
    @Doc("The identity of the cluster's data.")
    record History(
            @Safe String id,
            @Safe ClusterHistory.Kind origin,
            @Safe Optional<Instant> begunAt,

            @Safe @Doc("The history IDs from which it was restored, its parent first.")
            List<Ancestor> ancestors) {}

    record Ancestor(
            @Safe @Doc("Null if the backup had no identity.") @Nullable
            String id,

            @Safe String clusterId,
            @Safe @Doc("The Raft index of the backup.") long logIndex) {}

    record SourceProgress(
            @Safe String name,
            @Safe String state,
            @Safe @Doc("`ok`, or the problem.") String code,
            @Safe @Like(Lsn.class) String confirmedLsn,
            @Safe @Like(Lsn.class) String durableLsn,
            @Safe long lagBytes,

            @Safe @Doc("What is wrong, and what to do.") Optional<Failure> detail,

            @Safe @Doc("Existing tables that the publication has lost.") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<String> uncovered) {}

    @Doc("An entry of the Raft log that no node could apply, and that an operator has skipped.")
    record SkippedEntry(@Safe long term, @Safe long index) {}

    static Cluster of(ClusterReport.Cluster report) {
        return new Cluster(
                report.clusterId(),
                report.self(),
                report.leader().orElse(null),
                report.term(),
                report.featureLevel(),
                report.mayFail(),
                report.history().map(Cluster::historyOf),
                report.nodes().stream()
                        .map(node -> ClusterNode.of(node, report.unfit()))
                        .toList(),
                report.sources().stream().map(Cluster::progressOf).toList(),
                report.skippedEntries().stream()
                        .map(entry -> new SkippedEntry(entry.term(), entry.index()))
                        .toList(),
                report.workers().stream()
                        .map(lag ->
                                new WorkerLag(lag.worker().kind(), lag.worker().label(), lag.seconds()))
                        .toList());
    }

    private static History historyOf(ClusterHistory history) {
        Optional<Instant> begun =
                Optional.of(history.begunMillis()).filter(millis -> millis != 0).map(Instant::ofEpochMilli);
        List<Ancestor> ancestors = history.ancestors().stream()
                .map(one -> new Ancestor(one.id().map(UUID::toString).orElse(null), one.cluster(), one.index()))
                .toList();
        return new History(history.id().toString(), history.kind(), begun, ancestors);
    }

    private static SourceProgress progressOf(ClusterReport.Source source) {
        return new SourceProgress(
                source.name(),
                source.state(),
                source.code(),
                source.confirmedLsn(),
                source.durableLsn(),
                source.lagBytes(),
                Optional.of(source.detail()).filter(detail -> !detail.isEmpty()),
                source.uncovered());
    }
}
