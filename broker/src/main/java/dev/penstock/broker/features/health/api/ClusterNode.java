package dev.penstock.broker.features.health.api;

import dev.penstock.base.Build;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Program;
import dev.penstock.base.status.Progress;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node in the response of {@code GET /v1/cluster}. */
@Doc("What a node does not report, because it does not respond, is null or 0.")
record ClusterNode(
        @Safe String id,
        @Safe String http,

        @Safe @Words({"leader", "follower", "candidate", "down"})
        String role,

        @Safe long term,
        @Safe long appliedIndex,
        @Safe long commitIndex,

        @Safe @Doc("The offset after the last event of the first stream.") @As(Codecs.Offset.class)
        long logEndOffset,

        @Safe @Nullable Digest digest,

        @Safe @Doc("The feature level of the node's version.") @Nullable
        Integer featureLevel,

        @Safe @Nullable String version,

        @Safe @Doc("The first eight digits of the program's commit, or `unknown`.") @Nullable
        String commit,

        @Safe @Doc("Whether the node follows the leader closely enough to count for the majority.")
        boolean inStep,

        @Safe @Doc("Why a transfer of the leadership to this node is refused, although it is in step.")
        Optional<String> cannotLead,

        @Safe @Doc("Committed entries that the node has not applied.") @Nullable
        Long lagEntries,

        @Safe @Nullable Long uptimeSeconds,
        @Safe @Nullable Disk disk,
        @Safe @Nullable Instant raftCertificateExpiresAt,
        @Safe @Nullable Instant httpCertificateExpiresAt,

        @Safe @Doc("The nodes in the node's configuration.") @Nullable
        List<String> peers,

        @Safe @Doc("The voters of Raft, as the node knows them.") @Nullable
        List<String> members,

        @Safe List<StreamDigest> streams) {

    record Digest(
            @Safe @As(Codecs.Offset.class) long offset,
            @Safe String value) {}

    @Doc("The disk of the data directory.")
    record Disk(
            @Safe long freeBytes,
            @Safe long totalBytes,
            @Safe long minFreeBytes,
            @Safe boolean full,
            @Safe boolean stalled) {}

    @Doc("The digest is equal on all nodes that have the same `end_offset`.")
    record StreamDigest(
            @Safe String name,
            @Safe @As(Codecs.Offset.class) long endOffset,
            @Safe String digest) {}

    static ClusterNode of(ClusterReport.Node node, Map<String, String> unfit) {
        Optional<NodeStatus> status = node.status();
        Optional<Progress> raft = status.map(NodeStatus::raft);
        Optional<Program> program = status.map(NodeStatus::program);
        Optional<Build> build = program.map(Program::build);
        Optional<Details> details = status.map(NodeStatus::details);
        List<StreamDigest> streams = status.stream()
                .flatMap(known -> known.log().streams().stream())
                .map(stream -> new StreamDigest(stream.name(), stream.end(), stream.digest()))
                .toList();
        Optional<Digest> first = streams.stream().findFirst().map(one -> new Digest(one.endOffset(), one.digest()));
        return new ClusterNode(
                node.id(),
                node.http(),
                raft.map(known -> known.role().name().toLowerCase(Locale.ROOT)).orElse("down"),
                raft.map(Progress::term).orElse(0L),
                raft.map(Progress::appliedIndex).orElse(0L),
                raft.map(Progress::commitIndex).orElse(0L),
                first.map(Digest::offset).orElse(0L),
                first.orElse(null),
                program.map(Program::featureLevel).orElse(null),
                build.map(Build::version).orElse(null),
                build.map(Build::commit).orElse(null),
                node.inStep(),
                Optional.ofNullable(unfit.get(node.id())),
                node.lagEntries().isPresent() ? node.lagEntries().getAsLong() : null,
                program.map(Program::upMillis).map(up -> up / 1_000).orElse(null),
                details.map(known -> diskOf(known.disk(), known.speed().stalled()))
                        .orElse(null),
                time(details.map(known -> known.raftCertificate().seconds())),
                time(details.map(known -> known.http().certificate().seconds())),
                details.map(known -> known.membership().peers()).orElse(null),
                details.map(known -> known.membership().voters()).orElse(null),
                streams);
    }

    private static Disk diskOf(DiskReport disk, boolean stalled) {
        return new Disk(disk.freeBytes(), disk.totalBytes(), disk.minFreeBytes(), disk.full(), stalled);
    }

    private static @Nullable Instant time(Optional<Long> seconds) {
        return seconds.filter(time -> time > 0).map(Instant::ofEpochSecond).orElse(null);
    }
}
