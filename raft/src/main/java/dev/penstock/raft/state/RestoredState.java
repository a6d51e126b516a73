package dev.penstock.raft.state;

import dev.penstock.raft.disk.ChecksumLine;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DataDirectory.Restored;
import dev.penstock.raft.disk.DurableFiles;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.state.ReplicatedState.Position;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.StoredBackup;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.kv.StoreFailedException;
import dev.penstock.storage.kv.rocks.RocksStore;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.table.SourceTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;

/**
 * Makes a backup the first snapshot of a new cluster. The state waits in the data directory until the nodes have formed the
 * cluster as empty ones do, so a restored directory can never vote in a cluster that exists. Stateless.
 */
public final class RestoredState {

    private RestoredState() {}

    /** Fills a directory that has no data. After a failure it can be called again. */
    public static void write(DataDirectory directory, StoredBackup backup, RocksTuning tuning) throws IOException {
        Path state = directory.restoredState();
        DurableFiles.deleteTree(state);
        directory.files().createDirectories(state);
        long freeBytes = Files.getFileStore(state).getUsableSpace();
        if (freeBytes < backup.bytes()) {
            throw new IOException("the backup has " + backup.bytes() + " bytes, but the disk of " + directory.root()
                    + " has only " + freeBytes + " free");
        }
        try (RocksStore store = RocksStore.open(state, tuning, failure -> {})) {
            backup.copyTo(store);
        } catch (StoreFailedException e) {
            throw new IOException("cannot write " + state + ": " + e.getMessage(), e);
        }
        directory.files().syncTree(state);
        BackupSummary summary = backup.summary();
        // Founders of two versions compare this text, so its words stay. The level keeps out a version that would not
        // begin the history.
        directory.markRestored(new Restored(
                summary.id() + " (digest " + Long.toHexString(summary.digest()) + ", restored at feature level "
                        + Math.max(summary.featureLevel(), Feature.HISTORIES.level())
                        + " with --paused)",
                summary.origin().cluster(),
                summary.term(),
                summary.id().index(),
                /* paused= */ true));
    }

    /**
     * Begins the new history, and gives Raft the state, its term and the founders. The state moves last, so after a crash all is done
     * again. Does nothing if no restored state waits.
     */
    public static void install(
            DataDirectory directory, NodeIdentity identity, Map<String, NodeAddress> addresses, RocksTuning tuning)
            throws StartRefused {
        if (!Files.exists(directory.restoredState())) {
            return;
        }
        Restored restored = directory.restored().orElseThrow();
        Path group = directory
                .raft()
                .resolve(NodeIdentity.groupId(identity.clusterId()).toString());
        Path current = group.resolve("current");
        DurableFiles files = directory.files();
        Position first = new Position(restored.term(), restored.index() + 1);
        try {
            apply(directory, tuning, first, sources -> firstEntry(restored, identity, sources));
            files.createDirectories(current);
            files.createDirectories(group.resolve("sm"));
            String vote = ChecksumLine.addTo("term=" + restored.term() + "\nvotedFor=\n");
            files.replace(current.resolve("raft-meta"), vote.getBytes(StandardCharsets.UTF_8));
            new MembersFile(directory, current)
                    .write(MembersFile.entry(first.term(), first.index(), founders(identity, addresses)));
            files.rename(directory.restoredState(), Snapshots.path(group.resolve("sm"), first));
        } catch (IOException | StoreFailedException e) {
            throw new StartRefused(
                    StartRefused.Reason.UNWRITABLE,
                    "Cannot use the restored state in " + directory.root() + " (" + e
                            + "): give this process's user write access to all of it.",
                    e);
        }
    }

    /**
     * Every founder applies these commands before Raft starts, so that the cluster never acts under the identity of its parent. They
     * are the same on all founders, and the id is random because the founders' UUIDs are.
     */
    private static List<Command> firstEntry(Restored restored, NodeIdentity identity, List<SourceState> sources) {
        UUID id = UUID.nameUUIDFromBytes(identity.foundersInOrder().toString().getBytes(StandardCharsets.UTF_8));
        List<Command> commands = new ArrayList<>(List.of(
                new Command.RaiseFeatureLevel(Feature.HISTORIES.level()),
                new HistoryCommand.BeginHistory(
                        id, identity.clusterId(), ClusterHistory.Kind.RESTORED, restored.cluster()),
                new HistoryCommand.PauseCluster(restored.paused())));
        sources.forEach(source -> commands.add(new HistoryCommand.ClaimSlot(source.name(), SlotClaim.UNCHECKED)));
        return commands;
    }

    private static void apply(
            DataDirectory directory,
            RocksTuning tuning,
            Position at,
            Function<List<SourceState>, List<Command>> commands)
            throws IOException {
        try (RocksStore store = RocksStore.open(directory.restoredState(), tuning, failure -> {})) {
            Machine machine = new Machine(store);
            if (machine.appliedIndex() < at.index()) {
                List<byte[]> encoded = commands.apply(SourceTable.all(store)).stream()
                        .map(CommandCodec::encodeCommand)
                        .toList();
                machine.apply(at.term(), at.index(), CommandCodec.envelope(at.term(), 0, 0, encoded));
                store.flush();
            }
        }
        directory.files().syncTree(directory.restoredState());
    }

    private static RaftConfigurationProto founders(NodeIdentity identity, Map<String, NodeAddress> addresses)
            throws StartRefused {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (Map.Entry<String, UUID> founder : identity.foundersInOrder().entrySet()) {
            NodeAddress address = addresses.get(founder.getKey());
            if (address == null) {
                throw new StartRefused(
                        StartRefused.Reason.FOREIGN_NODE,
                        "The cluster was formed with node " + founder.getKey() + ": add it to 'peers'.");
            }
            String peerId = NodeIdentity.peerId(founder.getKey(), founder.getValue());
            members.addPeers(new Member(peerId, address).toPeer().getRaftPeerProto());
        }
        return members.build();
    }
}
