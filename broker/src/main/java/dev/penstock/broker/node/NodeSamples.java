package dev.penstock.broker.node;

import dev.penstock.base.alerts.Alert;
import dev.penstock.base.ports.LeaderView.Leadership;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.broker.features.members.UpgradeTask;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.SourceReaders;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.node.metrics.Samples;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.StreamState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the metrics read of a node. Parts are attached as they open; before, theirs are empty. Thread-safe; reads the store,
 * so it is called from the reader pool.
 */
final class NodeSamples {

    private final RaftPorts ports;
    private final HttpCounters counters;
    private final Path dataDirectory;
    private final DiskGuard disk;
    private final Clock clock;
    private volatile @Nullable GroupService groups;
    private volatile @Nullable SourceReaders readers;
    private volatile @Nullable BackfillService backfillService;
    private volatile @Nullable RaftNode raft;
    private volatile @Nullable UpgradeTask upgrade;
    private volatile @Nullable NodeHealth health;

    NodeSamples(RaftPorts ports, HttpCounters counters, Path dataDirectory, DiskGuard disk, Clock clock) {
        this.ports = ports;
        this.counters = counters;
        this.dataDirectory = dataDirectory;
        this.disk = disk;
        this.clock = clock;
    }

    void attach(GroupService service, SourceReaders sources, BackfillService backfillRecords, UpgradeTask task) {
        groups = service;
        readers = sources;
        backfillService = backfillRecords;
        upgrade = task;
    }

    void attach(RaftNode node) {
        raft = node;
    }

    void attach(NodeHealth checks) {
        health = checks;
    }

    Samples samples() {
        return new Samples(
                this::raft,
                this::sources,
                this::streams,
                this::groups,
                this::http,
                this::freeDiskBytes,
                disk::isFull,
                this::alerts);
    }

    private List<Alert> alerts() {
        NodeHealth checks = health;
        return checks == null ? List.of() : checks.alerts().list().alerts();
    }

    private Samples.Raft raft() {
        Leadership leadership = ports.leadership();
        RaftNode node = raft;
        UpgradeTask task = upgrade;
        return new Samples.Raft(
                leadership.leads(),
                leadership.leader().isPresent(),
                leadership.term(),
                node == null ? 0 : ports.appliedIndex(),
                node == null ? 0 : node.status().commitIndex(),
                ports.featureLevel(),
                task == null ? List.of() : task.behind(),
                node == null ? 0 : node.certificateEnd().seconds());
    }

    private List<Samples.Source> sources() {
        SourceReaders sources = readers;
        return sources == null
                ? List.of()
                : sources.status().stream().map(this::source).toList();
    }

    private Samples.Source source(SourceStatus status) {
        long nowMicros = ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
        List<BackfillState> backfills = backfills(status.source());
        List<BackfillState> running = backfills.stream()
                .filter(one -> one.phase() == BackfillState.Phase.RUNNING)
                .toList();
        return new Samples.Source(
                status.source(),
                status.state() == SourceStatus.State.STREAMING,
                status.state() == SourceStatus.State.STOPPED,
                status.lagBytes(),
                status.retainedWalBytes(),
                status.isStalled(),
                status.seenMillis() == 0 ? -1 : Math.max(0, nowMicros / 1_000 - status.seenMillis()) / 1e3,
                status.coverage().tables().size(),
                status.coverage().uncovered().size(),
                running.size(),
                backfills.stream().mapToLong(BackfillState::rows).sum(),
                running.stream()
                        .mapToLong(one -> Math.max(0, one.estimate() - one.rows()))
                        .sum(),
                status.valuesAsText(),
                status.largestEventBytes(),
                status.yieldedSeconds());
    }

    private List<BackfillState> backfills(String source) {
        if (raft == null) {
            return List.of();
        }
        try (MachineView view = ports.openView()) {
            return view.source(source)
                    .map(known -> view.backfills(known.streamId()))
                    .orElse(List.of());
        }
    }

    private List<Samples.Stream> streams() {
        if (raft == null) {
            return List.of();
        }
        try (MachineView view = ports.openView()) {
            return view.streams().stream().map(NodeSamples::stream).toList();
        }
    }

    private static Samples.Stream stream(StreamState stream) {
        return new Samples.Stream(
                stream.name(),
                stream.end() - stream.earliest(),
                stream.bytes(),
                stream.shown(stream.earliest()),
                stream.shown(stream.end()));
    }

    private List<Samples.Group> groups() {
        GroupService service = groups;
        if (service == null || !ports.leadership().leads()) {
            return List.of();
        }
        return service.list().stream().map(this::group).toList();
    }

    private Samples.Group group(GroupDescription described) {
        return new Samples.Group(
                described.group().name(),
                described.backlog(),
                described.group().leased(),
                described.group().delayed(),
                described.group().ready(),
                described.oldestUnsettledMillis() / 1e3,
                described.filterFailures(),
                described.group().losses().atMost(),
                described.group().exhausted(),
                described.group().deadLetters(),
                missing(described),
                GroupEnd.isReached(described.group()),
                described.isBacklogKnown());
    }

    private int missing(GroupDescription described) {
        BackfillService service = backfillService;
        return service == null
                ? 0
                : service.missing(described.group(), described.stream()).all().size();
    }

    private Samples.Http http() {
        Map<String, Long> refusals = Arrays.stream(HttpCounters.Limit.values())
                .collect(Collectors.toMap(HttpCounters.Limit::word, counters::hits));
        Map<String, Long> denials = Arrays.stream(HttpCounters.Denial.values())
                .collect(Collectors.toMap(HttpCounters.Denial::word, counters::denials));
        return new Samples.Http(
                refusals,
                denials,
                counters.openConnections(),
                counters.forwarded(),
                counters.clientsGone(),
                counters.responsesReleased(),
                counters.bufferedBodyBytes(),
                counters.unsentResponseBytes(),
                counters.tlsReloadFailures(),
                counters.tlsEnd().seconds());
    }

    private long freeDiskBytes() {
        try {
            return Files.getFileStore(dataDirectory).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
