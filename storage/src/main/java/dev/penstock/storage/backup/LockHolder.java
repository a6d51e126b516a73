package dev.penstock.storage.backup;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Who writes a lock into a target. A holder has one lock at a time, so any other lock with its name is left over.
 *
 * @param name hexadecimal; the part before the first hyphen is the same for all nodes of a cluster
 */
public record LockHolder(String name) {

    private static final int DIGITS = 16;

    public static LockHolder ofCommand() {
        return new LockHolder(UUID.randomUUID().toString());
    }

    /** The name stays the same when the node restarts. */
    public static LockHolder ofNode(String cluster, BackupHistory history, String node) {
        return new LockHolder(hash(cluster + " " + history.id()) + "-" + hash(node));
    }

    private static String hash(String text) {
        return DataFile.sha256Of(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
    }

    boolean isPeerOf(LockHolder other) {
        return other.name.startsWith(name.substring(0, name.indexOf('-') + 1));
    }
}
