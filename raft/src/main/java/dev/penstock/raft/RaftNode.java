package dev.penstock.raft;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DataDirectory.RepairNeed;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.FailStop;
import dev.penstock.raft.disk.LogWatermark;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.MemberBook;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.propose.ClusterClock;
import dev.penstock.raft.propose.FeatureGate;
import dev.penstock.raft.propose.ProposedEntry;
import dev.penstock.raft.propose.Proposer;
import dev.penstock.raft.state.History;
import dev.penstock.raft.state.MachineFactory;
import dev.penstock.raft.state.RatisStateMachine;
import dev.penstock.raft.state.ReplicatedState;
import dev.penstock.raft.state.SnapshotOffer;
import dev.penstock.raft.state.SnapshotParts;
import dev.penstock.raft.state.SnapshotProvider;
import dev.penstock.raft.state.SnapshotRows;
import dev.penstock.raft.state.StatePeers;
import dev.penstock.raft.tls.RaftTls;
import dev.penstock.storage.machine.MachineView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Raft group on this node: starts it, watches it, stops it in order. Threads: Ratis' own; the proposer; those of
 * {@link RaftThreads}. {@link #start} and {@link #close} are called by one thread, the rest
 * by any.
 */
public final class RaftNode implements AutoCloseable, AppliedState {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final RaftConfig config;
    private final NodeIdentity identity;
    private final DataDirectory directory;
    private final ReplicatedState.Opener opener;
    private final StatePeers peers;
    private final DiskGuard disk;
    private final FailStop failStop;
    private final RaftThreads threads = new RaftThreads();
    private final LeaderWatch leaderWatch;
    private final FeatureGate features = new FeatureGate(this::featureLevel);
    private final Proposer proposer;
    private final LeaderStart leaderStart;
    private final StateDigests marks;
    private final AdapterEvents adapterEvents;
    private final LeaderRequests leaderRequests = new LeaderRequests();

    private @Nullable RaftServer server;
    private volatile boolean abandoned;
    private volatile @Nullable RaftTls tls;
    private volatile @Nullable RaftAdmin admin;
    private volatile @Nullable RatisStateMachine adapter;
    private volatile @Nullable RatisEntryLog entryLog;
    private volatile @Nullable RaftWatch watch;
    private volatile @Nullable WatchdogRounds watchdog;
    private volatile @Nullable LeaderLoss leaderLoss;

    /** @param membersAgree asks whether the other members can apply the lowest feature level that this program serves */
    public RaftNode(
            RaftConfig config,
            NodeIdentity identity,
            DataDirectory directory,
            MachineFactory machines,
            StatePeers peers,
            Supplier<CompletableFuture<Boolean>> membersAgree,
            DiskGuard disk,
            FailStop failStop) {
        this.config = config;
        this.identity = identity;
        this.directory = directory;
        this.opener = machines.opener();
        this.peers = peers;
        this.disk = disk;
        this.failStop = failStop;
        this.leaderWatch = new LeaderWatch(threads::onEvents);
        this.marks = new StateDigests(this::openView);
        this.proposer = new Proposer(
                config.proposer(),
                machines.codec(),
                features,
                this::propose,
                System::nanoTime,
                System::currentTimeMillis,
                threads::onEvents,
                disk,
                failStop);
        this.leaderStart = new LeaderStart(
                this::featureLevel, membersAgree, proposer, term -> leaderWatch.ready(term, identity.nodeId()));
        this.adapterEvents = new AdapterEvents(
                identity.nodeId(), proposer, leaderWatch, leaderStart, marks, () -> threads.onEvents(this::look));
    }

    // ---- start ----

    /** Sets what this node does in each term that it leads, before it serves. The step must not block. Call it before the start. */
    public void beforeServing(LongFunction<CompletableFuture<?>> step) {
        leaderStart.prepareWith(step);
    }

    /** Starts a node that has no HTTP port. */
    public void start() throws StartRefused {
        start(MemberBook.ofRaftAddresses(config.peers()));
    }

    /** Returns when this node takes part; it may know no leader yet. */
    public void start(MemberBook book) throws StartRefused {
        RaftLaunch launch = new RaftLaunch(config, identity, directory);
        launch.requireAddress();
        try {
            Optional<RaftTls> opened = openTls();
            tls = opened.orElse(null);
            launch.prepareLog();
            RatisStateMachine newAdapter = newAdapter();
            adapter = newAdapter;
            RaftLaunch.Built parts = launch.build(
                    newAdapter,
                    new LargeSnapshotCheck(
                            this::isCaughtUp,
                            peers,
                            () -> status().lastLogIndex(),
                            task -> RaftThreads.daemon(task, "penstock-rejoin").start(),
                            failStop),
                    List.of(
                            leaderRequests,
                            new HistoryCheck(newAdapter.history(), this::currentTerm, this::haltForHistory)),
                    book,
                    opened);
            RaftServer built = parts.server();
            RaftAdmin newAdmin = new RaftAdmin(built, launch.groupId(), parts.members());
            entryLog = new RatisEntryLog(built, launch.groupId());
            admin = newAdmin;
            launch.start(built);
            server = built;
            book.follow(parts.members()::latest);
            directory.markRaftBorn();
            directory.protectIdentity();
            startWatching(newAdmin, newAdapter);
            watchLeader(newAdmin, parts.leaderPort());
        } catch (IOException e) {
            throw new StartRefused(Reason.DAMAGED, "Raft could not start: " + RaftLaunch.rootMessage(e), e);
        }
    }

    private void startWatching(RaftAdmin started, RatisStateMachine machine) throws IOException {
        DiskProbe probe = new DiskProbe();
        WatchdogRounds newWatchdog = new WatchdogRounds(
                started.division(),
                probe,
                leaderWatch,
                proposer,
                () -> threads.onEvents(adapterEvents::fallsBehind),
                config.timeouts().electionMaxMillis());
        RaftWatch newWatch = new RaftWatch(
                started,
                machine,
                leaderWatch,
                leaderStart,
                proposer,
                LogWatermark.open(directory.watermark()),
                () -> condition().isStalled() ? leaderRequests.newest() : Optional.empty(),
                failStop);
        watchdog = newWatchdog;
        watch = newWatch;
        proposer.start();
        new RaftRounds(newWatch, proposer, directory, disk).start(threads, probe, newWatchdog);
    }

    private void watchLeader(RaftAdmin started, LeaderPort port) {
        LeaderLoss loss = new LeaderLoss(started.division(), config.timeouts(), () -> threads.onEvents(this::look));
        port.watch(started.division(), started.members()::raftAddress, loss::ended);
        leaderLoss = loss;
        loss.start();
    }

    private Optional<RaftTls> openTls() throws StartRefused {
        if (config.tls().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(RaftTls.open(config.tls().get(), config.peers()));
        } catch (IOException e) {
            throw new StartRefused(Reason.TLS, "Cannot load the certificate in raft.tls: " + e.getMessage() + ".", e);
        }
    }

    private void look() {
        watching(RaftWatch::look);
    }

    private void watching(Consumer<RaftWatch> task) {
        RaftWatch present = watch;
        if (present != null) {
            task.accept(present);
        }
    }

    private RatisStateMachine newAdapter() throws IOException {
        RatisLogControl log = new RatisLogControl(() -> admin, proposer);
        SnapshotParts parts =
                new SnapshotParts(config.snapshots(), directory, opener, threads.checkpoints(), log, disk, failStop);
        return new RatisStateMachine(parts, adapterEvents, LogWatermark.read(directory.watermark()));
    }

    private CompletableFuture<?> propose(ProposedEntry entry, byte[] content) {
        RatisEntryLog open = entryLog;
        return open == null
                ? CompletableFuture.failedFuture(new IllegalStateException("Raft is not started"))
                : open.propose(entry, content);
    }

    // ---- ports ----

    public CommandSubmitter submitter() {
        return proposer;
    }

    public LeaderView leaderView() {
        return leaderWatch;
    }

    @Override
    public MachineView openView() {
        return opened().openView();
    }

    @Override
    public long appliedIndex() {
        return opened().appliedIndex();
    }

    @Override
    public boolean isCaughtUp() {
        RaftWatch present = watch;
        return present != null && present.isCaughtUp();
    }

    @Override
    public boolean isFallingBehind() {
        WatchdogRounds present = watchdog;
        return present != null && present.isFallingBehind();
    }

    @Override
    public int featureLevel() {
        return opened().featureLevel();
    }

    /** The feature level of commands that this node proposes. */
    public FeatureGate features() {
        return features;
    }

    @Override
    public long logTimeMillis() {
        ClusterClock clock = proposer.clock();
        return Math.max(opened().clockMillis(), clock == null ? Long.MIN_VALUE : clock.nowMillis());
    }

    @Override
    public void onApplied(Listener listener) {
        adapterEvents.add(listener);
    }

    private RatisStateMachine opened() {
        RatisStateMachine present = adapter;
        if (present == null) {
            throw new IllegalStateException("Raft is not started");
        }
        return present;
    }

    private RaftAdmin openAdmin() {
        RaftAdmin present = admin;
        if (present == null) {
            throw new IllegalStateException("Raft is not started");
        }
        return present;
    }

    /** When the chain of certificates ends that the other nodes know this one by. */
    public CertificateEnd certificateEnd() {
        RaftTls present = tls;
        return present == null ? CertificateEnd.NONE : present.end();
    }

    /** The digests at the last marks that this node applied, oldest first. */
    public List<StateMark> marks() {
        return marks.last();
    }

    /** Never blocks, not even while the disk is stalled. */
    public NodeCondition condition() {
        WatchdogRounds present = watchdog;
        return present == null ? NodeCondition.STARTING : present.condition();
    }

    /** Gives up the leadership of this term, in which the network has not let the entries through. It does not wait. */
    public void resignAsCutOff(long term) {
        Optional.ofNullable(watchdog).ifPresent(rounds -> rounds.cutOff(term));
    }

    /** Refused once this node stops. */
    public RaftStatus status() {
        RaftWatch present = watch;
        return present == null ? openAdmin().status() : present.status();
    }

    /**
     * True if the configuration that this node knows has it in, under the peer id of this directory. One of its node id
     * under another peer id is the node whose place it takes.
     */
    public boolean isMember() {
        return status().hasMember(identity.peerId());
    }

    /** On the leader: hands over to the follower that has most of the log, among those with an {@code eligible} node id. */
    public CompletableFuture<Boolean> transferLeadership(Predicate<String> eligible) {
        long millis = config.timeouts().closeMillis() / 2;
        return proposer.drainFor(millis / 8, () -> openAdmin().transferLeadership(eligible, millis));
    }

    /** Adds a node that has no HTTP port, in the place of the one with its node id, if any. On the leader. */
    CompletableFuture<Void> replaceMember(String nodeId, UUID peerUuid, String raftAddress) {
        Member added = new Member(NodeIdentity.peerId(nodeId, peerUuid), new NodeAddress("", raftAddress));
        return members().change(Optional.of(added), Optional.of(nodeId));
    }

    public RaftMembers members() {
        return openAdmin().members();
    }

    /** Rows of this node's snapshots, for nodes whose state is incomplete. */
    public SnapshotRows snapshotRows() {
        SnapshotRows rows = opened().rows();
        if (rows == null) {
            throw new IllegalStateException("this node has not opened its state");
        }
        return rows;
    }

    /**
     * A verified snapshot, for a peer whose state is damaged. Reads all of it from the disk. Empty if there is none yet: the
     * peer repeats the request.
     */
    public Optional<SnapshotOffer> offerSnapshot(long atLeast) throws IOException {
        SnapshotProvider provider = opened().provider();
        return provider == null ? Optional.empty() : provider.offer(atLeast);
    }

    /** A part of a file of the offered snapshot; shorter at the end of the file. */
    public byte[] readSnapshot(long index, String file, long offset, int length) throws IOException {
        SnapshotProvider provider = opened().provider();
        if (provider == null) {
            throw new IOException("this node has not opened its state");
        }
        return provider.read(index, file, offset, length);
    }

    /** Ends the process; it does not start again with this state. */
    public void haltForRepair(String reason, long index) {
        directory.noteDamage(reason, index);
        failStop.halt(reason, null);
    }

    private long currentTerm() {
        return openAdmin().division().getInfo().getCurrentTerm();
    }

    private void haltForHistory(History.Difference difference) {
        String reason =
                "this node has another history than the cluster, as happens when an old copy of a data directory is"
                        + " restored on some node: " + difference.reason();
        directory.noteDamage(new RepairNeed(reason, difference.index(), true));
        failStop.halt(reason + ". At its next start it replaces its state and its Raft log", null);
    }

    // ---- stop ----

    /** In order: leadership handed over, log and store closed. Bounded in time. */
    @Override
    public void close() {
        Optional.ofNullable(leaderLoss).ifPresent(LeaderLoss::close);
        boolean inOrder = !abandoned;
        if (inOrder && leaderWatch.leadership().leads() && status().members().size() > 1) {
            boolean handedOver = RaftStop.await(
                    transferLeadership(any -> true), config.timeouts().closeMillis() / 2);
            LOG.info("Leadership was {}", handedOver ? "handed over" : "not handed over in time");
        }
        watching(RaftWatch::stop);
        proposer.close();
        RaftServer open = server;
        boolean closed = open == null || RaftStop.close(open, config.timeouts().closeMillis());
        RaftTls certificates = tls;
        if (certificates != null) {
            certificates.close();
        }
        threads.close();
        try {
            if (inOrder && closed) {
                directory.markStoppedInOrder();
            }
        } catch (IOException e) {
            LOG.warn("The stop could not be noted; the next start checks the log's tail", e);
        }
    }

    /** Begins a crash within this process. The node proposes nothing more, and {@link #close} then neither hands over nor marks the stop. */
    public void abandon() {
        abandoned = true;
        proposer.close();
    }
}
