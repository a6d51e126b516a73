package dev.penstock.broker.node.cluster;

import dev.penstock.base.Build;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView.Role;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.LogSummary;
import dev.penstock.base.status.LogSummary.SourcePosition;
import dev.penstock.base.status.LogSummary.StreamEnd;
import dev.penstock.base.status.MemberView;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Program;
import dev.penstock.base.status.Progress;
import dev.penstock.base.status.Worker;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.broker.features.health.BoundedRead;
import dev.penstock.broker.features.health.HttpReports;
import dev.penstock.broker.features.health.SourceReports;
import dev.penstock.broker.features.health.StateSurveyor;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.broker.features.sources.SourceReaders;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.raft.NodeCondition;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.RaftStatus;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.members.MemberBook;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Feature;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the status of this node. What may wait for the disk is read on threads of its own, and is left as it was if that takes too
 * long, so a node with a frozen disk still answers. Thread-safe, never blocks.
 */
public final class OwnStatus implements AutoCloseable {

    /** A follower responds several times a second, and at the latest within the election timeout. */
    private static final long SILENT_MILLIS = 3_000;

    /**
     * The parts of the node that are reported on.
     *
     * @param keyProblem why this node cannot use the cluster's keys, if so; may read the store
     */
    public record Parts(
            AppliedState state,
            MemberBook members,
            ClusterSources sources,
            SourceReaders readers,
            Supplier<Map<Worker, Failure>> obstacles,
            DiskGuard disk,
            HttpCounters counters,
            Supplier<Optional<String>> keyProblem,
            StateSurveyor surveyor,
            Supplier<Optional<BackupStatus>> backups) {}

    private record Stored(LogSummary log, boolean keysReadable, Optional<ClusterHistory> history) {}

    private record RaftView(Progress progress, boolean isMember, List<String> voters, List<String> silent) {}

    private final NodeConfig config;
    private final Parts parts;
    private final HttpReports http;
    private final SourceReports sources = new SourceReports();
    private final BoundedRead<Stored> stored;
    private final BoundedRead<RaftView> raftView;
    private final BoundedRead<StateSurvey> survey;
    private final Build build = Build.current();
    private final long startMillis = nowMillis();
    private volatile int formedAtLevel = 1;
    private volatile @Nullable RaftNode raft;

    public OwnStatus(NodeConfig config, Parts parts) {
        this.config = config;
        this.parts = parts;
        this.http = new HttpReports(parts.counters);
        RaftView starting =
                new RaftView(new Progress(Role.FOLLOWER, 0, Optional.empty(), 0, 0), false, List.of(), List.of());
        this.stored = new BoundedRead<>(
                "penstock-status", new Stored(LogSummary.EMPTY, true, Optional.empty()), this::readStore);
        this.raftView = new BoundedRead<>("penstock-raft-status", starting, this::readRaft);
        this.survey = new BoundedRead<>(
                "penstock-survey",
                StateSurvey.EMPTY,
                () -> parts.surveyor.survey().withBackups(parts.backups.get()));
    }

    /** The monotonic clock of this package. */
    public static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** @param formedAt feature level of the program that formed the cluster with this node's directory */
    public void attach(RaftNode node, int formedAt) {
        formedAtLevel = formedAt;
        raft = node;
    }

    public int formedAtLevel() {
        return formedAtLevel;
    }

    /** Empty before this node takes part. */
    Optional<RaftNode> raft() {
        return Optional.ofNullable(raft);
    }

    /** As of the last {@link #read}. */
    Optional<ClusterHistory> history() {
        return stored.last().history;
    }

    CompletableFuture<StateSurvey> survey() {
        return survey.get();
    }

    /**
     * Never fails.
     *
     * @param unreachable the nodes that do not answer this one
     */
    CompletableFuture<NodeStatus> read(List<String> unreachable) {
        return stored.get().thenCombine(raftView.get(), (store, view) -> status(store, view, unreachable));
    }

    private NodeStatus status(Stored store, RaftView view, List<String> unreachable) {
        RaftNode node = raft;
        long wallMillis = System.currentTimeMillis();
        DiskReport disk = parts.disk.report();
        DiskSpeed speed = node == null ? DiskSpeed.FAST : speed(node.condition());
        List<String> peers = config.peers().stream().map(peer -> peer.id()).toList();
        Details details = new Details(
                wallMillis,
                parts.state.isCaughtUp(),
                store.keysReadable,
                disk,
                speed,
                http.report(nowMillis()),
                node == null ? CertificateEnd.NONE : node.certificateEnd(),
                new MemberView(view.isMember, peers, parts.members.moved(), view.voters, view.silent, unreachable),
                parts.obstacles.get());
        return new NodeStatus(
                withLatestIndex(view.progress),
                new Program(build, Feature.LATEST_LEVEL, formedAtLevel, nowMillis() - startMillis),
                !disk.full(),
                store.log,
                sources.of(parts.readers.status(), survey.last(), disk, speed, wallMillis),
                details);
    }

    /** Followers wait for the leader's applied index before they refuse a key, so it must never be an old one. */
    private Progress withLatestIndex(Progress read) {
        long applied =
                Math.max(read.appliedIndex(), raft().map(RaftNode::appliedIndex).orElse(0L));
        return new Progress(read.role(), read.term(), read.leader(), applied, Math.max(applied, read.commitIndex()));
    }

    private static DiskSpeed speed(NodeCondition condition) {
        return new DiskSpeed(
                condition.isStalled(), condition.disk() == NodeCondition.Disk.SLOW, condition.diskWaitMillis());
    }

    private RaftView readRaft() {
        RaftNode node = raft().orElseThrow(() -> new Refused(ErrorCode.NOT_READY, "this node starts"));
        RaftStatus status = node.status();
        long silentMillis = Math.max(SILENT_MILLIS, config.timeouts().electionMaxMillis());
        return new RaftView(
                new Progress(
                        status.role(), status.term(), status.leader(), status.appliedIndex(), status.commitIndex()),
                node.isMember(),
                status.members().stream().map(RaftStatus.Member::nodeId).toList(),
                status.members().stream()
                        .filter(member -> member.silentMillis().orElse(0) > silentMillis)
                        .map(RaftStatus.Member::nodeId)
                        .toList());
    }

    private Stored readStore() {
        try (MachineView view = parts.state.openView()) {
            List<StreamEnd> streams = view.streams().stream()
                    .map(stream -> new StreamEnd(
                            stream.id(),
                            stream.name(),
                            stream.shown(stream.end()),
                            String.format(Locale.ROOT, "%016x", stream.chain())))
                    .toList();
            Map<String, SourcePosition> positions = new LinkedHashMap<>();
            for (ClusterSources.ConfiguredSource source : parts.sources.all()) {
                Optional<String> last = view.source(source.name())
                        .map(known -> known.last().commitLsn().toString());
                positions.put(source.name(), new SourcePosition(source.bound().toString(), last));
            }
            Map<Long, Long> skipped = new HashMap<>();
            view.skippedEntries().forEach(entry -> skipped.put(entry.index(), entry.term()));
            return new Stored(
                    new LogSummary(streams, positions, skipped),
                    parts.keyProblem.get().isEmpty(),
                    view.history());
        }
    }

    Parts parts() {
        return parts;
    }

    @Override
    public void close() {
        stored.close();
        raftView.close();
        survey.close();
    }
}
