package dev.penstock.broker.cluster;

import dev.penstock.broker.Build;
import dev.penstock.broker.config.NodeConfig;
import dev.penstock.broker.http.api.ClusterReport;
import dev.penstock.broker.http.api.NodeHealth;
import dev.penstock.broker.leader.SourceReaders;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.ports.LeaderView.Leadership;
import dev.penstock.broker.ports.Refused;
import dev.penstock.broker.raft.RaftNode;
import dev.penstock.broker.raft.RaftStatus;
import dev.penstock.broker.raft.disk.DiskGuard;
import dev.penstock.broker.sources.BackfillService;
import dev.penstock.broker.sources.ClusterSources;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What this node says of itself, of the cluster and of its sources. Thread-safe. A node's own facts travel to the others as
 * lines ({@link KeyValueLines}); what the leader's replicators do is known on the leader only, so the others ask it. The store is
 * read on a thread of its own: answers of peers come on event loops, which must not wait for it.
 */
public final class NodeReport implements ClusterReport, NodeHealth, AutoCloseable {

    /** Maximum of waiting requests for the status. More than nodes and probes send at a time. */
    private static final int MAX_WAITING = 256;

    private static final String SOURCE = "source.";
    private static final String BOUND = "bound.";
    private static final String LAST = "last.";
    private static final String VERSION = "version";
    /** The line {@code commit} is Raft's commit index. */
    private static final String BUILD_COMMIT = "build-commit";

    private static final String NOT_LED = "no_leader";
    private static final String NOBODY_READS = "no leader reads the slot";

    /** An operator has paused the source: this is no failure for probes. The metrics show it. */
    private static final String PAUSED = "paused";

    private final NodeConfig config;
    private final LeaderView leaderView;
    private final AppliedState state;
    private final ClusterPeers peers;
    private final ClusterSources clusterSources;
    private final SourceReaders readers;
    private final DiskGuard disk;
    private final Supplier<Optional<String>> keyProblem;
    private final MissingLines missing;
    private final LeaderStatus leaderLines;
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), task -> {
                Thread status = new Thread(task, "penstock-status");
                status.setDaemon(true);
                return status;
            });
    private final Build build = Build.current();
    private final long startNanos = System.nanoTime();
    private volatile int formedAtLevel = 1;
    private volatile @Nullable RaftNode raft;
    private volatile LogFacts logFacts = new LogFacts(0, Optional.empty(), Map.of());

    /**
     * What the log says, as last read.
     *
     * @param chain the digest of the first stream at its end
     * @param sources lines on them, and on entries that were skipped
     */
    private record LogFacts(long end, Optional<String> chain, Map<String, String> sources) {}

    /** @param keyProblem why this node cannot use the cluster's keys, if so; may read the store */
    public NodeReport(
            NodeConfig config,
            LeaderView leaderView,
            AppliedState state,
            ClusterPeers peers,
            ClusterSources clusterSources,
            SourceReaders readers,
            BackfillService backfills,
            DiskGuard disk,
            Supplier<Optional<String>> keyProblem) {
        this.config = config;
        this.leaderView = leaderView;
        this.state = state;
        this.peers = peers;
        this.clusterSources = clusterSources;
        this.readers = readers;
        this.disk = disk;
        this.keyProblem = keyProblem;
        this.missing = new MissingLines(backfills, System::nanoTime);
        this.leaderLines = new LeaderStatus(peers::status, System::nanoTime);
    }

    /** @param formedAt feature level of the program that formed the cluster with this node's directory */
    public void attach(RaftNode node, int formedAt) {
        formedAtLevel = formedAt;
        raft = node;
    }

    /** Node ids of the members, as Raft knows them; empty before this node takes part. */
    public Set<String> members() {
        RaftNode node = raft;
        return node == null
                ? Set.of()
                : node.status().members().stream()
                        .map(RaftStatus.Member::nodeId)
                        .collect(Collectors.toSet());
    }

    // ---- this node ----

    /** This node's own facts, for the others. Never blocks. */
    public CompletableFuture<Map<String, String>> status() {
        try {
            return CompletableFuture.supplyAsync(this::statusLines, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Map<String, String> statusLines() {
        Map<String, String> lines = new LinkedHashMap<>();
        RaftNode node = raft;
        if (node == null) {
            return lines;
        }
        RaftStatus status = node.status();
        lines.put("role", status.role().name());
        lines.put("term", Long.toString(status.term()));
        lines.put("commit", Long.toString(status.commitIndex()));
        status.leader().ifPresent(leader -> lines.put("leader", leader));
        lines.put("applied", Long.toString(status.appliedIndex()));
        lines.put(VERSION, build.version());
        lines.put(BUILD_COMMIT, build.commit());
        lines.put(MemberLevels.LEVEL, Integer.toString(CommandCodec.FEATURE_LEVEL));
        lines.put(MemberLevels.FORMED_AT, Integer.toString(formedAtLevel));
        lines.put(MemberLevels.UP, Long.toString(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)));
        lines.put(DiskPressureTransfer.ROOM, Boolean.toString(!disk.isFull()));
        LogFacts facts = readLogFacts();
        lines.put("end", Long.toString(facts.end()));
        facts.chain().ifPresent(chain -> lines.put("chain", chain));
        lines.putAll(facts.sources());
        for (SourceStatus source : readers.status()) {
            lines.put(SOURCE + source.source(), SourceLine.of(source).encode());
        }
        return lines;
    }

    private LogFacts readLogFacts() {
        try (MachineView view = state.openView()) {
            Optional<StreamState> stream = view.streams().stream().findFirst();
            Map<String, String> sources = new LinkedHashMap<>();
            for (ClusterSources.ConfiguredSource source : clusterSources.all()) {
                sources.put(BOUND + source.name(), source.bound().toString());
                view.source(source.name())
                        .ifPresent(known -> sources.put(
                                LAST + known.name(), known.last().commitLsn().toString()));
            }
            sources.putAll(SkipPeers.lines(view.skippedEntries()));
            sources.putAll(missing.of(view));
            logFacts = new LogFacts(
                    stream.map(StreamState::end).orElse(0L),
                    stream.map(of -> String.format(Locale.ROOT, "%016x", of.chain())),
                    sources);
        } catch (Refused replaced) {
            // A snapshot is being installed: what was known before it is still true of this node.
        }
        return logFacts;
    }

    // ---- the cluster ----

    /** Status lines of all nodes, this one too; none of those that do not answer within two seconds. */
    public CompletableFuture<Map<String, Map<String, String>>> statusOfAll() {
        return peers.status().thenCombine(status(), (others, own) -> {
            Map<String, Map<String, String>> all = new LinkedHashMap<>(others);
            all.put(config.node().id(), own);
            return all;
        });
    }

    @Override
    public CompletableFuture<Cluster> report() {
        return statusOfAll().thenApply(all -> {
            Leadership leadership = leaderView.leadership();
            List<Node> nodes = new ArrayList<>();
            peers.nodes().forEach((id, address) -> nodes.add(node(id, address, all.getOrDefault(id, Map.of()))));
            return new Cluster(
                    config.cluster().id(),
                    leadership.leader(),
                    leadership.term(),
                    state.featureLevel(),
                    nodes,
                    sources(leadership, all),
                    skippedEntries(all.getOrDefault(config.node().id(), Map.of())));
        });
    }

    private static List<SkippedEntry> skippedEntries(Map<String, String> lines) {
        return SkipPeers.skipped(lines).stream()
                .map(entry -> new SkippedEntry(entry.term(), entry.index()))
                .sorted(Comparator.comparingLong(SkippedEntry::index))
                .toList();
    }

    private static Node node(String id, URI address, Map<String, String> lines) {
        if (lines.isEmpty()) {
            return new Node(
                    id,
                    address.toString(),
                    Role.DOWN,
                    0,
                    0,
                    0,
                    0,
                    Optional.empty(),
                    OptionalInt.empty(),
                    Optional.empty());
        }
        long end = number(lines, "end");
        return new Node(
                id,
                address.toString(),
                Role.valueOf(KeyValueLines.required(lines, "role")),
                number(lines, "term"),
                number(lines, "applied"),
                number(lines, "commit"),
                end,
                Optional.ofNullable(lines.get("chain")).map(chain -> new Digest(end, chain)),
                OptionalInt.of(MemberLevels.levelOf(lines)),
                Optional.ofNullable(lines.get(VERSION))
                        .map(version -> new Build(version, KeyValueLines.required(lines, BUILD_COMMIT))));
    }

    private static long number(Map<String, String> lines, String key) {
        return Long.parseLong(lines.getOrDefault(key, "0"));
    }

    private List<Source> sources(Leadership leadership, Map<String, Map<String, String>> all) {
        Map<String, String> leaderLines = leadership
                .leader()
                .map(leader -> all.getOrDefault(leader, Map.of()))
                .orElse(Map.of());
        Map<String, String> own = all.getOrDefault(config.node().id(), Map.of());
        List<Source> sources = new ArrayList<>();
        for (String name : names(own)) {
            String reported = leaderLines.get(SOURCE + name);
            sources.add(reported == null ? unled(name, own) : source(name, SourceLine.decode(reported)));
        }
        return sources;
    }

    /** Names of the sources that a node knew when it wrote these lines, and of the configured one. */
    private Set<String> names(Map<String, String> lines) {
        Set<String> names = new LinkedHashSet<>();
        config.source().ifPresent(source -> names.add(source.name()));
        lines.keySet().stream()
                .filter(key -> key.startsWith(BOUND))
                .forEach(key -> names.add(key.substring(BOUND.length())));
        return names;
    }

    private static Source source(String name, SourceLine reported) {
        return new Source(
                name,
                reported.state(),
                reported.code(),
                reported.confirmed(),
                reported.durable(),
                reported.lagBytes(),
                reported.detail(),
                reported.uncovered());
    }

    /** State of a source that no leader reads, from the log. */
    private static Source unled(String name, Map<String, String> own) {
        return new Source(
                name,
                "idle",
                NOT_LED,
                own.getOrDefault(BOUND + name, "0/0"),
                own.getOrDefault(LAST + name, "0/0"),
                0,
                NOBODY_READS,
                List.of());
    }

    // ---- health ----

    @Override
    public Health ready() {
        List<Check> checks = new ArrayList<>();
        boolean member = raft != null;
        checks.add(new Check("member", member, member ? "ok" : "starting", member ? "" : whyNotMember()));
        Leadership leadership = leaderView.leadership();
        boolean led = leadership.leads() || leadership.leader().isPresent();
        checks.add(new Check("leader", led, led ? "ok" : NOT_LED, led ? "" : "no leader is known"));
        boolean caughtUp = state.isCaughtUp();
        checks.add(new Check(
                "log",
                caughtUp,
                caughtUp ? "ok" : "catching_up",
                caughtUp ? "" : "the node has not applied yet what was committed before its start"));
        // The node can still serve consumers, so it stays ready.
        checks.add(new Check("disk", true, disk.isFull() ? "disk_full" : "ok", disk.isFull() ? disk.shortage() : ""));
        boolean keys = keyProblem.get().isEmpty();
        // Anybody may read this, so it has no ids and fingerprints, which the log has.
        checks.add(new Check(
                "keys",
                keys,
                keys ? "ok" : "master_key",
                keys ? "" : "the cluster's keys cannot be opened with this node's cluster.master_key; see its log"));
        return new Health(checks);
    }

    private String whyNotMember() {
        return disk.hasSpaceToStart()
                ? "the node has not joined its cluster yet"
                : "the node starts as soon as " + disk.startBytes()
                        + " bytes are free on the disk of its data directory";
    }

    @Override
    public CompletableFuture<Health> sources() {
        Leadership leadership = leaderView.leadership();
        CompletableFuture<Map<String, String>> lines = leadership.leads()
                ? status()
                : leadership.leader().map(leaderLines::of).orElseGet(() -> CompletableFuture.completedFuture(Map.of()));
        // Without an answer of a leader this node still knows which sources there are, and that nobody reads them.
        return lines.thenCompose(
                        reported -> reported.isEmpty() ? status() : CompletableFuture.completedFuture(reported))
                .thenApply(reported -> new Health(names(reported).stream()
                        .map(name -> check(name, reported.get(SOURCE + name), MissingLines.read(reported, name)))
                        .toList()));
    }

    private static Check check(String name, @Nullable String reported, Map<String, List<String>> missing) {
        if (reported == null) {
            return new Check(name, false, NOT_LED, NOBODY_READS);
        }
        SourceLine source = SourceLine.decode(reported);
        Coverage coverage = new Coverage(source.tables(), source.uncovered(), missing);
        boolean ok = source.code().equals("ok") || source.code().equals(PAUSED);
        return new Check(name, ok, source.code(), source.detail(), Optional.of(coverage));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
