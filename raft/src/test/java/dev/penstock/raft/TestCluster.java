package dev.penstock.raft;

import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.Refused;
import dev.penstock.raft.RaftConfig.Timeouts;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.FailStop;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.propose.ProposerLimits;
import dev.penstock.raft.skip.EntryId;
import dev.penstock.raft.skip.FailedEntries;
import dev.penstock.raft.skip.FailedEntries.Skip;
import dev.penstock.raft.skip.SkipDecisions;
import dev.penstock.raft.skip.SkipReport;
import dev.penstock.raft.start.SoleMember;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.raft.state.MachineFactory;
import dev.penstock.raft.state.MembersFile;
import dev.penstock.raft.state.Repair;
import dev.penstock.raft.state.SnapshotLimits;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.Nullable;

/** Three real Raft nodes in one process, on loopback, with counting machines or with the real one on RocksDB. */
final class TestCluster implements AutoCloseable {
    /** Parts of snapshots that nodes got from leaders, by their ids in Raft: other clusters run at the same time. */
    private static final Map<String, AtomicInteger> SNAPSHOT_PARTS = new ConcurrentHashMap<>();

    /** What runs before a node gets an append or a request for its vote, by its id in Raft. Ratis keeps one hook for all. */
    private static final Map<String, Consumer<Arrival>> ARRIVALS = new ConcurrentHashMap<>();

    /** @param entries 0 for a heartbeat and a request for a vote */
    record Arrival(String senderPeerId, int entries) {}

    static {
        for (String request : List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote")) {
            CodeInjectionForTesting.put(request, (local, remote, arguments) -> {
                int entries = arguments[1] instanceof AppendEntriesRequestProto append ? append.getEntriesCount() : 0;
                ARRIVALS.getOrDefault(String.valueOf(local), arrival -> {})
                        .accept(new Arrival(String.valueOf(remote), entries));
                return false;
            });
        }
        CodeInjectionForTesting.put("RaftServerImpl.installSnapshot", (local, remote, arguments) -> {
            SNAPSHOT_PARTS
                    .computeIfAbsent(String.valueOf(local), id -> new AtomicInteger())
                    .incrementAndGet();
            return false;
        });
    }

    static final Duration PATIENCE = Duration.ofSeconds(60);
    /** These tests show what happens, not how fast: three nodes share a process, and that a machine with other tests. */
    private static final Timeouts UNHURRIED = new Timeouts(1_000, 2_000, 2_000, 8_000);

    final Path root;
    final Map<String, String> peers = new TreeMap<>();
    /** Threads that make load look for the leader while a test kills it. */
    final Map<String, Member> members = new ConcurrentSkipListMap<>();

    final ConcurrentLinkedQueue<String> halts = new ConcurrentLinkedQueue<>();
    private final Map<String, UUID> founders = new HashMap<>();
    private final Map<String, FailedEntries> failedEntries = new HashMap<>();
    private final SnapshotLimits snapshots;
    private final boolean rocks;

    /** Whom a node asks whose state is damaged; by default the members that run. */
    Repair.@Nullable Peers repairPeers;

    Duration repairPatience = Duration.ofSeconds(60);

    /** Runs on the thread that halts a node, which goes on afterwards, unlike that of a process. */
    volatile Runnable whileHalting = () -> {};

    static final class Member implements AutoCloseable {
        final String nodeId;
        final MachineFactory machines;
        final DataDirectory directory;
        final NodeIdentity identity;
        final CountingMachine.Disk disk = new CountingMachine.Disk();
        final RaftNode node;
        private final int port;

        Member(
                String nodeId,
                DataDirectory directory,
                NodeIdentity identity,
                RaftConfig config,
                boolean rocks,
                SkipDecisions skips,
                FailStop failStop)
                throws StartRefused {
            this.nodeId = nodeId;
            this.directory = directory;
            this.identity = identity;
            this.port = config.bindPort();
            machines = skips.await(
                    PATIENCE,
                    rocks
                            ? MachineFactory.rocks(RocksTuning.small(), failStop)
                            : new MachineFactory(disk, CountingMachine.CODEC));
            this.node = new RaftNode(
                    config,
                    identity,
                    directory,
                    machines,
                    new MemberPeers(List.of()),
                    () -> CompletableFuture.completedFuture(true),
                    roomy(),
                    failStop);
        }

        static DiskGuard roomy() {
            return new DiskGuard(() -> Long.MAX_VALUE, 0);
        }

        RaftServer.Division division() {
            try {
                Field admin = RaftNode.class.getDeclaredField("admin");
                admin.setAccessible(true);
                return ((RaftAdmin) admin.get(node)).division();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        CountingMachine machine() {
            CountingMachine machine = disk.open.get(directory.liveState());
            if (machine == null) {
                throw new IllegalStateException(nodeId + " has no open machine");
            }
            return machine;
        }

        void kill() {
            abandon();
            release();
        }

        private void abandon() {
            node.abandon();
            node.close();
        }

        @Override
        public void close() {
            node.close();
            release();
        }

        /**
         * The end of a process frees its locks and its port. Closing a node does not wait for that: it gives up after a
         * timeout, and returns at once if Ratis is closing the group by itself.
         */
        private void release() {
            Path lock = directory.raft().resolve(NodeIdentity.groupId("c1") + "/in_use.lock");
            await("the storage and the port of " + nodeId)
                    .atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsMatching(
                            e -> e instanceof OverlappingFileLockException || e instanceof BindException)
                    .untilAsserted(() -> {
                        if (Files.exists(lock)) {
                            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
                                channel.lock().release();
                            }
                        }
                        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                    });
            directory.close();
        }
    }

    TestCluster(Path root) throws IOException {
        this(root, SnapshotLimits.defaults(), false);
    }

    TestCluster(Path root, SnapshotLimits snapshots, boolean rocks) throws IOException {
        this.root = root;
        this.snapshots = snapshots;
        this.rocks = rocks;
        for (String id : List.of("n1", "n2", "n3")) {
            addPeer(id);
            founders.put(id, UUID.randomUUID());
        }
    }

    private void addPeer(String id) throws IOException {
        peers.put(id, "127.0.0.1:" + FreePorts.one());
    }

    /** Until each has an entry: Ratis does not count the vote of an empty log, so one more failure would end all elections. */
    TestCluster startAll() throws StartRefused {
        for (String id : peers.keySet()) {
            start(id);
        }
        await().atMost(PATIENCE)
                .until(() -> members.values().stream()
                        .allMatch(member -> member.node.status().lastLogIndex() >= 0));
        return this;
    }

    /** With these time-outs; does not wait for an entry. */
    void startAll(Timeouts timeouts) throws StartRefused {
        for (String id : List.copyOf(peers.keySet())) {
            start(id, config -> withTimeouts(config, timeouts));
        }
    }

    private static RaftConfig withTimeouts(RaftConfig config, Timeouts timeouts) {
        return new RaftConfig(
                config.clusterId(),
                config.nodeId(),
                config.bindHost(),
                config.bindPort(),
                config.peers(),
                timeouts,
                config.snapshots(),
                config.proposer());
    }

    Member start(String id) throws StartRefused {
        return start(id, config -> config);
    }

    Member start(String id, Function<RaftConfig, RaftConfig> change) throws StartRefused {
        return startAs(
                id,
                new NodeIdentity("c1", id, Objects.requireNonNull(founders.get(id)), founders),
                root.resolve(id),
                change);
    }

    /** In an empty directory, as a node that joins. */
    Member join(String id, String directoryName) throws StartRefused, IOException {
        addPeer(id);
        return startAs(
                id,
                new NodeIdentity("c1", id, UUID.randomUUID(), Map.of()),
                root.resolve(directoryName),
                config -> config);
    }

    /** Again, in its directory and under its identity. */
    Member startAgain(Member before) throws StartRefused {
        return startAs(before.nodeId, before.identity, before.directory.root(), config -> config);
    }

    /** As the only member, like after {@code penstock cluster recover}. */
    Member recover(Member stopped) throws StartRefused, IOException {
        NodeIdentity alone;
        try (DataDirectory directory = DataDirectory.open(stopped.directory.root())) {
            directory.writeIdentity(stopped.identity);
            alone = SoleMember.become(directory);
        }
        return startAs(stopped.nodeId, alone, stopped.directory.root(), config -> config);
    }

    private Member startAs(String id, NodeIdentity identity, Path data, Function<RaftConfig, RaftConfig> change)
            throws StartRefused {
        DataDirectory directory = DataDirectory.open(data);
        String address = Objects.requireNonNull(peers.get(id));
        RaftConfig config = new RaftConfig(
                "c1",
                id,
                "127.0.0.1",
                Integer.parseInt(address.substring(address.indexOf(':') + 1)),
                peers,
                UNHURRIED,
                snapshots,
                ProposerLimits.defaults());
        FailStop failStop = directory.markingDamage((reason, cause) -> {
            halts.add(id + ": " + reason + " " + cause);
            whileHalting.run();
        });
        try {
            MembersFile.restore(directory, "c1");
            Member member =
                    new Member(id, directory, identity, change.apply(config), rocks, skips(id, directory), failStop);
            MemberPeers running = new MemberPeers(List.copyOf(members.values()));
            Repair.Peers asked = repairPeers != null ? repairPeers : rocks ? running : running.givingFilesOnly();
            new Repair(directory, "c1", member.machines, asked, Member.roomy(), repairPatience).run();
            member.node.start();
            members.put(id, member);
            return member;
        } catch (StartRefused | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** The other nodes report from their directories, running or not. */
    private SkipDecisions skips(String id, DataDirectory directory) {
        FailedEntries failed = new FailedEntries(directory, "c1");
        failedEntries.put(id, failed);
        return new SkipDecisions(failed, id, peers.keySet(), () -> {
            Map<String, SkipReport> reports = new HashMap<>();
            failedEntries.forEach((peer, entries) -> reports.put(peer, report(entries)));
            reports.remove(id);
            return reports;
        });
    }

    private static SkipReport report(FailedEntries entries) {
        return new SkipReport(skips(entries, false), skips(entries, true), -1);
    }

    private static Set<EntryId> skips(FailedEntries entries, boolean agreed) {
        try {
            return entries.skips().values().stream()
                    .filter(skip -> skip.agreed() == agreed)
                    .map(Skip::entry)
                    .collect(Collectors.toSet());
        } catch (StartRefused e) {
            throw new IllegalStateException(e);
        }
    }

    Member awaitLeader() {
        return await().atMost(PATIENCE).until(this::leader, Optional::isPresent).orElseThrow();
    }

    Optional<Member> leader() {
        return members.values().stream()
                .filter(m -> m.node.leaderView().leadership().leads())
                .findFirst();
    }

    Member follower() {
        Member leader = awaitLeader();
        return members.values().stream().filter(m -> m != leader).findFirst().orElseThrow();
    }

    void kill(Member member) {
        members.remove(member.nodeId);
        member.kill();
    }

    void stop(Member member) {
        members.remove(member.nodeId);
        member.close();
    }

    /** Appends through the present leader until it is applied; a repetition is recognized by the command's identity. */
    SubmitResult append(Command command) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return leader().orElseGet(this::awaitLeader)
                        .node
                        .submitter()
                        .append(command)
                        .join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof SubmitFailed) || System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    void awaitSameState() {
        // Refused while a snapshot is being installed.
        await().atMost(PATIENCE).ignoreException(Refused.class).until(() -> {
            Set<Long> indices = new HashSet<>();
            Set<Long> digests = new HashSet<>();
            for (Member member : members.values()) {
                try (MachineView view = member.node.openView()) {
                    indices.add(view.appliedIndex());
                    digests.add(view.stateDigest());
                }
            }
            return indices.size() == 1 && digests.size() == 1;
        });
    }

    /** Parts of snapshots that the node got from leaders, in all its lives. */
    static int snapshotParts(NodeIdentity identity) {
        AtomicInteger parts = SNAPSHOT_PARTS.get(identity.peerId());
        return parts == null ? 0 : parts.get();
    }

    /** The hook runs on the thread of the request, in all lives of the node. */
    static void onArrival(Member receiver, Consumer<Arrival> hook) {
        ARRIVALS.merge(receiver.identity.peerId(), hook, Consumer::andThen);
    }

    /** Ends all and starts them again, in their directories, at other ports. */
    void moveAll() throws StartRefused, IOException {
        List<Member> before = List.copyOf(members.values());
        close();
        for (Member member : before) {
            addPeer(member.nodeId);
        }
        for (Member member : before) {
            startAgain(member);
        }
    }

    @Override
    public void close() {
        endAll(this::end);
    }

    /** For a node that never starts again. Ratis may never finish closing a log that has failed, for which no process would wait. */
    private void end(Member member) {
        if (halts.stream().anyMatch(halt -> halt.startsWith(member.nodeId + ": "))) {
            member.abandon();
            member.directory.close();
        } else {
            member.kill();
        }
    }

    void killAll() {
        endAll(Member::kill);
    }

    private void endAll(Consumer<Member> end) {
        // At the same time: each waits two seconds for the silence of Ratis' event loops.
        CompletableFuture<?>[] ends = members.values().stream()
                .map(member ->
                        CompletableFuture.runAsync(() -> end.accept(member), task -> new Thread(task, "kill").start()))
                .toArray(CompletableFuture<?>[]::new);
        members.clear();
        CompletableFuture.allOf(ends).join();
    }
}
