package dev.penstock.base.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Identity of the node, and its directories.
 *
 * @param dataDir absolute
 * @param secretsDir absolute; need not exist
 */
public record IdentitySettings(
        @ConfigKey(
                key = "id",
                doc = "Its id in `peers`.",
                pattern = IdentitySettings.ID,
                patternInWords = "a lower-case letter, then up to 30 lower-case letters, digits or hyphens",
                change = ConfigKey.Change.NEVER)
        String id,

        @ConfigKey(key = "data_dir", doc = "Raft log and database of this node only.")
        Path dataDir,

        @ConfigKey(
                key = "secrets_dir",
                doc =
                        "Password files for sources that are added while the cluster runs, the same on all nodes. Keep nothing"
                                + " else there: any of them may be sent to a database.",
                fallback = "secrets",
                change = ConfigKey.Change.RESTART)
        Path secretsDir,

        @ConfigKey(
                key = "marker_dir",
                doc =
                        "If `data_dir` is on another volume than this directory, the node notes that here, in `ID.volume`. It then refuses to start"
                                + " on an empty directory while that volume is not mounted. If it cannot write here, it takes"
                                + " `/var/lib/penstock-host`, which the image has. The systemd unit and the chart set it.",
                fallback = ".",
                change = ConfigKey.Change.RESTART)
        Path markerDir,

        @ConfigKey(
                key = "join",
                doc = "With an empty data directory the node forms no cluster, but waits to be added to one.",
                fallback = "false")
        boolean join) {

    /** Most nodes of a cluster. */
    public static final int MAX_NODES = 7;

    /** Syntax of node ids. */
    public static final String ID = "[a-z][a-z0-9-]{0,30}";

    /** The file in which a data directory records the node that it belongs to. */
    public static final String FILE = "identity";

    public Path volumeFile() {
        return markerDir.resolve(id + ".volume");
    }

    /** Returns {@link #volumeFile}, and the file for a node that cannot write that one. */
    public List<Path> volumeFiles() {
        return List.of(volumeFile(), Path.of("/var/lib/penstock-host", id + ".volume"));
    }

    public static boolean belongsToANode(Path dataDir) {
        return Files.exists(dataDir.resolve(FILE));
    }
}
