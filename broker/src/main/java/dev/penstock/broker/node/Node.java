package dev.penstock.broker.node;

import dev.penstock.base.config.IdentitySettings;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.TlsSettings;
import dev.penstock.base.net.BindFailures;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.broker.features.members.ChangeSteps;
import dev.penstock.broker.features.members.Handover;
import dev.penstock.broker.features.members.JoinRequests;
import dev.penstock.broker.features.members.OwnMembership;
import dev.penstock.broker.features.sources.NewSourceRules;
import dev.penstock.broker.features.streams.DiskShareInputs;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.auth.KeyRing;
import dev.penstock.broker.http.route.OwnRequests;
import dev.penstock.broker.http.server.ServerTls;
import dev.penstock.broker.node.cluster.ClusterPeers;
import dev.penstock.broker.node.cluster.ClusterWatch;
import dev.penstock.broker.node.cluster.DiskWatch;
import dev.penstock.broker.node.cluster.HistoryCopy;
import dev.penstock.broker.node.cluster.MemberClocks;
import dev.penstock.broker.node.cluster.RepairPeers;
import dev.penstock.broker.node.cluster.SkipPeers;
import dev.penstock.broker.node.fitness.Duties;
import dev.penstock.broker.node.fitness.FitnessWatch;
import dev.penstock.raft.RaftConfig;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.FailStop;
import dev.penstock.raft.disk.Mounts;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.raft.disk.VolumeRecord;
import dev.penstock.raft.skip.FailedEntries;
import dev.penstock.raft.skip.SkipDecisions;
import dev.penstock.raft.start.Startup;
import dev.penstock.raft.state.MachineFactory;
import dev.penstock.raft.state.MembersFile;
import dev.penstock.raft.state.Repair;
import dev.penstock.raft.state.RestoredState;
import dev.penstock.raft.state.SpareFiles;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.setup.SourcePreflight;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node: opens its parts in order and closes them in reverse, leadership handed over first. Opened by the starting
 * thread, closed once, by that or by the shutdown hook.
 */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    /** Time for the operator to start the other nodes of a new cluster. */
    private static final Duration FORMATION_PATIENCE = Duration.ofMinutes(10);

    /** Time for a repair from another node. After it the start is refused, and the supervisor tries again. */
    private static final Duration REPAIR_PATIENCE = Duration.ofMinutes(2);

    /** Time for the operator to run {@code skip-entry} on the next node. */
    private static final Duration SKIP_PATIENCE = Duration.ofMinutes(10);

    private final NodeConfig config;
    private final FailStop failStop;
    private final OpenParts open = new OpenParts();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final UnaryOperator<RaftConfig> raftChange;
    private final Function<Path, DiskGuard.Probe> freeSpace;
    private final CompletableFuture<StartRefused> end = new CompletableFuture<>();
    private @Nullable RaftNode raft;
    private volatile @Nullable NodeHttp http;

    private Node(
            NodeConfig config,
            FailStop failStop,
            UnaryOperator<RaftConfig> raftChange,
            Function<Path, DiskGuard.Probe> freeSpace) {
        this.config = config;
        this.failStop = failStop;
        this.raftChange = raftChange;
        this.freeSpace = freeSpace;
    }

    /**
     * Runs a node until SIGTERM or SIGINT, then stops it in order. Returns only by {@link StartRefused}, which a running node
     * throws too if it is removed from its cluster, or meets a member that is too old.
     *
     * @param join an empty data directory joins the cluster that the peers already form
     */
    public static void run(NodeConfig config, boolean join, Consumer<OwnRequests> whenOpen) throws StartRefused {
        ThreadRoom.require(task -> new Thread(task, "penstock-room"));
        Node node = new Node(config, FailStop.process(), UnaryOperator.identity(), DiskGuard::probe);
        Runtime.getRuntime().addShutdownHook(new Thread(node::stop, "penstock-shutdown"));
        node.openOrClose(join);
        whenOpen.accept(Objects.requireNonNull(node.http).own);
        StartRefused reason = node.end.join();
        LOG.warn("{} It stops.", reason.getMessage());
        node.close();
        throw reason;
    }

    /** Opens a node beside others in this process, for a {@code rehearsal}; the caller closes it. */
    public static Node open(NodeConfig config) throws StartRefused {
        return open(config, false);
    }

    /** @param join an empty data directory joins the cluster that the peers already form */
    public static Node open(NodeConfig config, boolean join) throws StartRefused {
        Node node = new Node(config, FailStop.process(), UnaryOperator.identity(), DiskGuard::probe);
        node.openOrClose(join);
        return node;
    }

    /** The same, with other limits of Raft than the configuration gives, for a {@code soak}. */
    public static Node open(NodeConfig config, UnaryOperator<RaftConfig> raftChange) throws StartRefused {
        return open(config, raftChange, DiskGuard::probe);
    }

    /** @param freeSpace of the disk with the data directory */
    static Node open(NodeConfig config, UnaryOperator<RaftConfig> raftChange, Function<Path, DiskGuard.Probe> freeSpace)
            throws StartRefused {
        Node node = new Node(config, FailStop.process(), raftChange, freeSpace);
        node.openOrClose(false);
        return node;
    }

    /** Raft of this node, which must be open. */
    public RaftNode raft() {
        return Objects.requireNonNull(raft);
    }

    private void openOrClose(boolean join) throws StartRefused {
        try {
            openParts(join);
        } catch (StartRefused e) {
            close();
            throw e;
        } catch (RuntimeException | Error e) {
            try {
                close();
            } finally {
                // Without threads, closing fails too.
                StartRefused.ifLimited(e);
            }
            throw e;
        }
    }

    private void openParts(boolean join) throws StartRefused {
        VolumeRecord volume = VolumeRecord.inFirstOf(
                config.node().volumeFiles(), config.node().dataDir(), Mounts.read());
        if (!join) {
            volume.requireMounted();
            if (!config.node().join() && NodeSettings.peers(config).size() == 1) {
                volume.requireRecordable();
            }
        }
        checkSourceBeforeFirstStart(join);
        DataDirectory directory =
                open.add("data directory", DataDirectory.open(config.node().dataDir()));
        Repair.deleteUnfinished(directory, config.cluster().id());
        MembersFile.restore(directory, config.cluster().id());
        DiskGuard disk = new DiskGuard(
                freeSpace.apply(directory.root()), config.storage().minFreeBytes());
        ScratchDirectory.use(directory.root());
        NodeNetwork network = NodeNetwork.open(config, directory, open);
        Startup startup = new Startup(
                directory,
                config.cluster().id(),
                config.node().id(),
                NodeSettings.peers(config).keySet());
        network.introductions().serve(network.handlers(), startup);
        NodeServices services = new NodeServices(config, directory, disk, network, open);
        FailedEntries failedEntries =
                new FailedEntries(directory, config.cluster().id());
        SkipPeers.serve(network.handlers(), failedEntries, services.report::statusLines);
        openHttp(network, services);

        // All that follows needs disk space. Until there is enough, probes find a live node that names the reason.
        awaitRoom(directory, disk);
        ScratchDirectory.loadLibraries(directory.root());
        NodeIdentity identity = startup.establish(
                network.introductions().probe(), join || config.node().join(), FORMATION_PATIENCE);
        volume.write(directory.files());
        RestoredState.install(directory, identity, NodeSettings.peers(config), NodeSettings.rocks(config));
        OwnMembership membership = openMembership(identity, directory, network);
        RaftNode started = openRaft(directory, disk, identity, failedEntries, network, membership);
        raft = started;
        services.attach(started, directory.formedAtLevel());
        ClusterPeers.serve(network.handlers(), started, services.report::statusLines);
        JoinRequests joins = new JoinRequests(config.cluster().id(), network.client(), network.urls());
        joins.serve(network.handlers(), started, services.upgrade);
        services.ports.attach(started, directory);
        requireKeysOpen(services.keyRing);
        startLeaderTasks(started, disk, network, services, directory.formedAtLevel());
        membership.start(started, join || !config.node().join() ? Optional.of(joins) : Optional.empty());
        open.add("membership", membership);
        LOG.info(
                "Node {} is up: HTTP {}, Raft {}",
                config.node().id(),
                config.http().bind(),
                config.raft().bind());
    }

    /** Repairs the state if it is damaged, then takes part in Raft. */
    private RaftNode openRaft(
            DataDirectory directory,
            DiskGuard disk,
            NodeIdentity identity,
            FailedEntries failedEntries,
            NodeNetwork network,
            OwnMembership membership)
            throws StartRefused {
        FailStop marking = directory.markingDamage(failStop);
        SkipDecisions skips = new SkipDecisions(
                failedEntries,
                config.node().id(),
                network.members().addresses().keySet(),
                new SkipPeers(network.client(), network.peers().others()));
        MachineFactory machines = skips.await(SKIP_PATIENCE, MachineFactory.rocks(NodeSettings.rocks(config), marking));
        RepairPeers repairPeers = new RepairPeers(network.client(), network.peers());
        new Repair(directory, config.cluster().id(), machines, repairPeers, disk, REPAIR_PATIENCE).run();
        RaftConfig raftConfig = raftChange.apply(NodeSettings.raft(config));
        RaftNode opened = new RaftNode(
                raftConfig, identity, directory, machines, repairPeers, membership::askToRaise, disk, marking);
        open.add("clocks", new MemberClocks(config.node().id(), opened, network.client(), network.peers()))
                .start(network.handlers());
        opened.start(network.members());
        open.add("Raft", opened);
        ScheduledExecutorService repairs =
                Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-repair"));
        open.add("repairs", repairs::shutdownNow);
        RepairPeers.serve(network.handlers(), opened, repairs);
        return opened;
    }

    /** Starts the tasks of a leader, and the periodic checks of the cluster. */
    private void startLeaderTasks(
            RaftNode started, DiskGuard disk, NodeNetwork network, NodeServices services, int formedAtLevel) {
        DiskWatch disks = open.add(
                "disk watch", new DiskWatch(config.node().id(), disk, started, network.peers(), services.report));
        disks.start();
        services.tasks.start(
                config.cluster().id(),
                new DiskShareInputs(config.cluster().diskSharePercent(), formedAtLevel, disks::smallestDiskBytes));
        open.add("leader tasks", services.tasks);
        services.sinks.task().start();
        open.add("sinks", services.sinks.task());
        open.add("fills", services.fills).start(disks::smallestDiskBytes);
        open.add("replays", services.replays).start();
        open.add("backfills of archives", services.archiveBackfills).start();
        open.add("verifications", services.verifier).start();
        open.add("backups", services.backups).start(started);
        HistoryCopy copy = new HistoryCopy(
                services.sampler.history(),
                services.ports,
                network.peers()::others,
                network.client(),
                Clock.systemUTC());
        copy.serve(network.handlers());
        open.add("history", new HistoryTimer(services.sampler, copy, services.ports));
        Handover handover =
                new Handover(started, services.sinks.task(), config.timeouts().shutdownMillis() / 5);
        // Closed before Raft, which hands the leadership over.
        open.add("the leader's own leases", () -> handover.prepare().get());
        ClusterWatch watch = open.add("cluster watch", new ClusterWatch(started, network.peers(), disk, handover));
        ChangeSteps steps = new ChangeSteps(
                config.cluster().id(),
                started,
                network.urls(),
                network.introductions(),
                services.report,
                handover,
                services.upgrade);
        services.members.attach(steps::members, steps);
        watch.watchDigests();
        watch.watchRoom(services.report);
        watch.watchNetwork();
        watch.watchUpgrade(services.ports, services.upgrade);
        watchFitness(started, disk, network, services, handover);
    }

    private void watchFitness(
            RaftNode started, DiskGuard disk, NodeNetwork network, NodeServices services, Handover handover) {
        FitnessWatch.Parts parts = new FitnessWatch.Parts(
                services.ports,
                new Duties(services.ports, services.sources, services.sinks.stored()),
                services.readers::status,
                network.peers()::others,
                services.report::latest,
                () -> !disk.isFull() && !started.condition().isStalled(),
                handover);
        open.add("fitness", services.fitness).start(parts, network.client(), network.handlers());
    }

    /**
     * A source that cannot work is refused before anything is created. Later starts do not ask: events are served while
     * Postgres is down, and its state is shown on {@code /health/sources}.
     */
    private void checkSourceBeforeFirstStart(boolean join) throws StartRefused {
        if (join
                || config.node().join()
                || DataDirectory.hasRestoredState(config.node().dataDir())
                || IdentitySettings.belongsToANode(config.node().dataDir())) {
            return;
        }
        List<String> problems = new ArrayList<>();
        for (SourceConfig source : NodeSettings.sources(config)) {
            SourcePreflight.Result checked = SourcePreflight.examine(source);
            checked.problems().forEach(problem -> problems.add(problem.detail()));
            if (problems.isEmpty()) {
                NewSourceRules.refusalOfConfigured(source, checked).ifPresent(problems::add);
            }
        }
        if (!problems.isEmpty()) {
            throw new StartRefused(Reason.SOURCE, String.join("\n", problems));
        }
    }

    private void awaitRoom(DataDirectory directory, DiskGuard disk) throws StartRefused {
        try {
            if (!disk.hasSpaceToStart()) {
                SpareFiles.delete(directory, config.cluster().id());
                disk.look();
            }
            disk.awaitRoomToStart();
        } catch (IOException e) {
            throw new StartRefused(Reason.UNWRITABLE, "The disk is full, and old snapshots cannot be deleted: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartRefused(Reason.UNWRITABLE, "Interrupted while waiting for room on the disk.", e);
        }
    }

    private Optional<ServerTls> openTls(HttpCounters counters) throws StartRefused {
        if (config.http().tls().isEmpty()) {
            return Optional.empty();
        }
        TlsSettings tls = config.http().tls().get();
        try {
            return Optional.of(open.add("TLS", ServerTls.open(tls.certificateFile(), tls.keyFile(), counters)));
        } catch (IOException e) {
            throw new StartRefused(Reason.TLS, "Cannot load the certificate in http.tls: " + e.getMessage() + ".", e);
        }
    }

    private void openHttp(NodeNetwork network, NodeServices services) throws StartRefused {
        Optional<ServerTls> tls = openTls(network.counters());
        try {
            http = open.add("HTTP", NodeHttp.start(config, network, services, tls));
        } catch (IOException e) {
            throw new StartRefused(
                    Reason.IN_USE,
                    "The HTTP address " + config.http().bind() + " cannot be used: "
                            + BindFailures.explain(e, "http.bind"),
                    e);
        }
    }

    /** A node that cannot check the keys of its clients does not start: a clear error instead of 503s. */
    private static void requireKeysOpen(KeyRing keys) throws StartRefused {
        Optional<String> problem = keys.problem();
        if (problem.isPresent()) {
            throw new StartRefused(Reason.KEYS, "This node cannot use the keys of its cluster: " + problem.get() + ".");
        }
    }

    private OwnMembership openMembership(NodeIdentity identity, DataDirectory directory, NodeNetwork network)
            throws StartRefused {
        network.members().identify(identity);
        OwnMembership membership = new OwnMembership(identity, directory, network.urls(), network.introductions());
        membership.requireWelcome();
        var unused = membership.end().thenAccept(end::complete);
        return membership;
    }

    /** In reverse order of opening: leader tasks end before leadership is handed over, Raft ends before HTTP. Runs once. */
    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            if (http != null) {
                // The port stays open for some seconds, in which live streams would get no events.
                http.contact.stop();
            }
            open.close();
        }
    }

    /**
     * Ends an open node like a crash, as far as that is possible within one process. Requests in flight get no response, and neither
     * leases, positions nor the leadership are handed over.
     */
    public void crash() {
        Objects.requireNonNull(http).abort();
        raft().abandon();
        close();
    }

    /** Logs the request to stop and the end of the process, so that a stop and a crash can be distinguished. */
    private void stop() {
        if (closing.get()) {
            // The start was refused, and has said why.
            return;
        }
        String nodeId = config.node().id();
        LOG.info("Node {} was told to stop", nodeId);
        close();
        LOG.info("Node {} has stopped", nodeId);
    }
}
