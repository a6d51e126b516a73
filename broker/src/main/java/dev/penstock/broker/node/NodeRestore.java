package dev.penstock.broker.node;

import dev.penstock.base.config.NodeConfig;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.state.RestoredState;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.Origin;
import dev.penstock.storage.backup.StoredBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Restores a backup into the data directory of a node that has never run. Stateless. */
public final class NodeRestore {

    private NodeRestore() {}

    /**
     * Returns every reason why this node cannot take the backup. Changes nothing.
     *
     * @param all the backups in its target
     */
    public static List<String> obstacles(NodeConfig config, StoredBackup backup, List<BackupId> all) {
        Origin old = backup.summary().origin();
        Origin own = NodeSettings.origin(config);
        Path root = config.node().dataDir();
        List<String> found = new ArrayList<>();
        if (DataDirectory.hasData(root)) {
            found.add(hasData(root));
        }
        if (!old.masterKeyFingerprint().isEmpty() && !old.masterKeyFingerprint().equals(own.masterKeyFingerprint())) {
            found.add("the secrets in the backup need the master key with the fingerprint " + old.masterKeyFingerprint()
                    + ", but this node has "
                    + (own.masterKeyFingerprint().isEmpty() ? "none" : own.masterKeyFingerprint())
                    + ": set cluster.master_key to that of the old cluster");
        }
        if (old.cluster().equals(own.cluster())) {
            found.add("cluster.id is that of the old cluster, but a restore forms a new one: give all nodes a new id");
        } else if (BackupId.newestOf(own.cluster(), all).isPresent()) {
            found.add(
                    "the target has backups of an earlier cluster with this cluster.id, which the new one would take for its own: give all nodes an id that was never used");
        }
        if (old.secretFingerprint().equals(own.secretFingerprint())) {
            found.add(
                    "cluster.secret is that of the old cluster, whose nodes and receipts would be accepted: give all nodes a new secret, such as one from 'openssl rand -hex 32'");
        }
        if (config.node().join()) {
            found.add("node.join is set, but a restored node cannot join a cluster: remove it");
        }
        return found;
    }

    /** For a node without {@link #obstacles}. The cluster will be paused, because the one that made the backup may still run. */
    public static void restore(NodeConfig config, StoredBackup backup) throws IOException {
        try (DataDirectory directory = DataDirectory.open(config.node().dataDir())) {
            Path root = directory.root();
            if (DataDirectory.hasData(root)) {
                throw new IOException(hasData(root));
            }
            ScratchDirectory.empty(root);
            ScratchDirectory.loadLibraries(root);
            RestoredState.write(directory, backup, NodeSettings.rocks(config));
        } catch (StartRefused e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String hasData(Path root) {
        return "the data directory " + root
                + " has data, which a restore never replaces: move it away, or set another node.data_dir";
    }
}
