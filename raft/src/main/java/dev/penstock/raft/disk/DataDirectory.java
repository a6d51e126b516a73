package dev.penstock.raft.disk;

import dev.penstock.base.config.IdentitySettings;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of one node: its layout, its lock, and the small durable facts in it. Locked from {@link #open} to
 * {@link #close}. Used by the starting thread.
 *
 * <pre>
 *   identity        cluster, node, peer UUID, founders, their feature level; written once (NodeIdentity)
 *   forming         peer UUID, before the cluster is formed
 *   joining         an operator passed --join, and the cluster has not added it yet
 *   restored        the backup from which the cluster is formed
 *   restored-state/ its state, until the cluster is formed (RestoredState)
 *   raft-born       Raft has written its storage once: if that is gone later, it was wiped
 *   repair-needed   the state is damaged: why, and since which index; no start before it is replaced (Repair)
 *   failed-entry    apply failed on it (FailedEntries)
 *   skipped-entries skipped by an operator (FailedEntries)
 *   running         present while a process uses the directory: an unclean stop leaves it
 *   raft-watermark  a committed index that the log on disk must reach (LogWatermark)
 *   lock            held by the process
 *   raft/           Ratis: log, vote, snapshots
 *   machine/db/     the live state
 *   audit/          who changed what over HTTP, and who was denied (AuditTrail)
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
    private static final String FORMAT = "1";
    private static final String REPAIR = "repair-needed";
    private static final String RESTORED = "restored";
    private static final String RESTORED_STATE = "restored-state";

    private final Path root;
    private final DurableFiles files;
    private final FileChannel lockChannel;
    private final Optional<Object> lockKey;

    private DataDirectory(Path root, DurableFiles files, FileChannel lockChannel) {
        this.root = root;
        this.files = files;
        this.lockChannel = lockChannel;
        this.lockKey = lockKey(root);
    }

    /** True if a restore into the directory has begun, or has ended and waits for the first start; changes nothing. */
    public static boolean hasRestoredState(Path root) {
        return Files.exists(root.resolve(RESTORED_STATE));
    }

    /** True if a restore would replace something; changes nothing. */
    public static boolean hasData(Path root) {
        return Stream.of(IdentitySettings.FILE, "raft", "machine", RESTORED)
                .map(root::resolve)
                .anyMatch(Files::exists);
    }

    public static DataDirectory open(Path root) throws StartRefused {
        return open(root, Fsync.DISK);
    }

    static DataDirectory open(Path root, Fsync fsync) throws StartRefused {
        DurableFiles files = new DurableFiles(fsync);
        Path absolute = root.toAbsolutePath().normalize();
        FileChannel channel;
        try {
            keepPrivate(absolute, files);
            channel = FileChannel.open(absolute.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new StartRefused(
                    Reason.UNWRITABLE,
                    "The data directory " + absolute + " cannot be written (" + e
                            + "): mount its volume if that is missing, give this process's user write access to it, or configure another one.",
                    e);
        }
        FileLock lock = tryLock(channel);
        if (lock == null) {
            closeQuietly(channel);
            throw new StartRefused(
                    Reason.IN_USE,
                    "The data directory " + absolute
                            + " is in use by another process: stop that one, or configure another directory.");
        }
        return new DataDirectory(absolute, files, channel);
    }

    /**
     * The directory has rows and keys: a new one is readable by its owner alone. One that an operator created stays as
     * it is.
     */
    private static void keepPrivate(Path root, DurableFiles files) throws IOException {
        boolean isNew = !Files.exists(root);
        files.createDirectories(root);
        @Nullable PosixFileAttributeView permissions = Files.getFileAttributeView(root, PosixFileAttributeView.class);
        if (permissions == null) {
            return;
        }
        if (isNew) {
            permissions.setPermissions(PosixFilePermissions.fromString("rwx------"));
        } else if (permissions.readAttributes().permissions().contains(PosixFilePermission.OTHERS_EXECUTE)) {
            LOG.warn("Every user of this machine can read the data directory {}; run: chmod 700 {}", root, root);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException | IOException e) {
            // Locked within this JVM, or a file system without locks: both mean that exclusive use is not proven.
            return null;
        }
    }

    /** The file system's key of the lock file; empty if there is none. */
    private static Optional<Object> lockKey(Path root) {
        try {
            return Optional.ofNullable(Files.readAttributes(root.resolve("lock"), BasicFileAttributes.class)
                    .fileKey());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * False once the directory was removed or replaced under this process. Its open files still accept writes, and
     * nothing of them is there at the next start.
     */
    public boolean isInPlace() {
        return lockKey.equals(lockKey(root));
    }

    public Path root() {
        return root;
    }

    public Path raft() {
        return root.resolve("raft");
    }

    public Path liveState() {
        return root.resolve("machine").resolve("db");
    }

    /** Files fetched from a peer, until they are complete. */
    public Path repair() {
        return root.resolve("repair");
    }

    public Path watermark() {
        return root.resolve("raft-watermark");
    }

    public DurableFiles files() {
        return files;
    }

    public Optional<NodeIdentity> identity() throws StartRefused {
        return read(IdentitySettings.FILE, p -> {
            Map<String, UUID> founders = new TreeMap<>();
            for (String key : p.stringPropertyNames()) {
                if (key.startsWith("founder.")) {
                    founders.put(key.substring("founder.".length()), UUID.fromString(required(p, key)));
                }
            }
            return new NodeIdentity(
                    required(p, "cluster"), required(p, "node"), UUID.fromString(required(p, "peer")), founders);
        });
    }

    /**
     * Feature level of the version that formed the cluster with this directory. The cluster never ran an earlier version. 1 if
     * the directory joined later or was restored, or the first release formed the cluster.
     */
    public int formedAtLevel() throws StartRefused {
        return read(IdentitySettings.FILE, p -> Integer.parseInt(p.getProperty("level", "1")))
                .orElse(1);
    }

    public void writeIdentity(NodeIdentity identity) throws IOException {
        StringBuilder text =
                new StringBuilder("cluster=").append(identity.clusterId()).append('\n');
        text.append("node=").append(identity.nodeId()).append('\n');
        text.append("peer=").append(identity.peerUuid()).append('\n');
        if (!identity.joined() && !hasRestoredState(root)) {
            text.append("level=").append(Feature.LATEST_LEVEL).append('\n');
        }
        identity.foundersInOrder()
                .forEach((node, uuid) -> text.append("founder.")
                        .append(node)
                        .append('=')
                        .append(uuid)
                        .append('\n'));
        write(IdentitySettings.FILE, text.toString());
        files.delete(root.resolve("forming"));
    }

    /** The UUID that this directory will have if the cluster is formed with it; durable once returned. */
    public UUID formingUuid() throws StartRefused, IOException {
        Optional<UUID> forming = read("forming", p -> UUID.fromString(required(p, "peer")));
        if (forming.isPresent()) {
            return forming.get();
        }
        UUID made = UUID.randomUUID();
        write("forming", "peer=" + made + "\n");
        return made;
    }

    public Path restoredState() {
        return root.resolve(RESTORED_STATE);
    }

    /** The name of a backup, the cluster that made it, and the last Raft entry in it. */
    public record Restored(String backup, String cluster, long term, long index, boolean paused) {
        private static final Pattern LEVEL = Pattern.compile("restored at feature level (\\d+)");

        /** Returns the feature level of the restored state, which is part of the name. Version 0.7.0 and earlier ones name 6 for every backup. */
        public int featureLevel() {
            return LEVEL.matcher(backup)
                    .results()
                    .mapToInt(found -> Integer.parseInt(found.group(1)))
                    .findFirst()
                    .orElse(1);
        }
    }

    /** Refuses a directory whose restore was interrupted, which would otherwise start as an empty one. */
    public Optional<Restored> restored() throws StartRefused {
        Optional<Restored> restored = read(
                RESTORED,
                p -> new Restored(
                        required(p, "backup"),
                        p.getProperty("cluster", ""),
                        Long.parseLong(required(p, "term")),
                        Long.parseLong(required(p, "index")),
                        Boolean.parseBoolean(p.getProperty("paused"))));
        if (restored.isEmpty() && hasRestoredState(root)) {
            throw new StartRefused(
                    Reason.DAMAGED,
                    "The restore into " + root + " did not finish: run 'penstock backup restore' again.");
        }
        return restored;
    }

    /** Forgets the peer UUID of an earlier start, because others may have formed an empty cluster with it. */
    public void markRestored(Restored restored) throws IOException {
        files.delete(root.resolve("forming"));
        write(
                RESTORED,
                "backup=" + restored.backup() + "\ncluster=" + restored.cluster() + "\nterm=" + restored.term()
                        + "\nindex=" + restored.index() + "\npaused=" + restored.paused() + "\n");
    }

    /** True until the cluster has added this directory, which was started to join it. */
    public boolean isJoining() {
        return Files.exists(root.resolve("joining"));
    }

    public void markJoining() throws IOException {
        mark("joining");
    }

    /** The node will not ask to join again: a directory that was replaced must not take its place back. */
    public void markJoined() throws IOException {
        files.delete(root.resolve("joining"));
    }

    /**
     * Why the state of this node must not be used.
     *
     * @param index of the Raft entry up to which it was applied, or at which the difference was seen
     * @param withLog whether the Raft log must not be used either, because it has another history than the cluster's
     */
    public record RepairNeed(String reason, long index, boolean withLog) {
        public RepairNeed(String reason, long index) {
            this(reason, index, false);
        }
    }

    public Optional<RepairNeed> repairNeed() throws StartRefused {
        return read(
                REPAIR,
                p -> new RepairNeed(
                        required(p, "reason"), Long.parseLong(required(p, "index")), p.containsKey("with-log")));
    }

    /** Durable when it returns; the first reason stays. */
    public synchronized void markForRepair(RepairNeed need) throws IOException {
        if (!Files.exists(root.resolve(REPAIR))) {
            String reason = need.reason().replaceAll("[\\p{Cntrl}\\\\]", " ");
            write(
                    REPAIR,
                    "reason=" + reason + "\nindex=" + need.index() + "\n" + (need.withLog() ? "with-log=true\n" : ""));
        }
    }

    public void clearRepair() throws IOException {
        files.delete(root.resolve(REPAIR));
    }

    /** Marks a damaged state, so that the next start does not use it, then ends the process by {@code end}. */
    public FailStop markingDamage(FailStop end) {
        return (reason, cause) -> {
            if (StateDamaged.isBehind(cause)) {
                noteDamage(reason + ": " + cause, -1);
            }
            end.halt(reason, cause);
        };
    }

    /** Marks like {@link #markForRepair}, for a process that ends anyway. */
    public void noteDamage(String reason, long index) {
        noteDamage(new RepairNeed(reason, index));
    }

    public void noteDamage(RepairNeed need) {
        try {
            markForRepair(need);
        } catch (IOException e) {
            LOG.error("That the state is damaged could not be noted: the next start uses it again", e);
        }
    }

    public boolean raftBorn() {
        return Files.exists(root.resolve("raft-born"));
    }

    public void markRaftBorn() throws IOException {
        mark("raft-born");
    }

    /** True if the last process that used this directory did not end in order. */
    public boolean stoppedUncleanly() {
        return Files.exists(root.resolve("running"));
    }

    public void markRunning() throws IOException {
        mark("running");
    }

    public void markStoppedInOrder() throws IOException {
        files.delete(root.resolve("running"));
    }

    private void mark(String name) throws IOException {
        if (!Files.exists(root.resolve(name))) {
            files.replace(root.resolve(name), new byte[0]);
        }
    }

    /** Replaces a file of this directory as a whole, with a checksum; durable when it returns. */
    public void write(String name, String properties) throws IOException {
        replace(root.resolve(name), "format=" + FORMAT + "\n" + properties);
    }

    private void replace(Path file, String text) throws IOException {
        files.replace(file, ChecksumLine.addTo(text).getBytes(StandardCharsets.UTF_8));
    }

    /** Gives an identity that version 0.1.0 wrote its checksum, because nothing else writes that file again. */
    public void protectIdentity() throws IOException {
        Path file = root.resolve(IdentitySettings.FILE);
        if (Files.exists(file) && !ChecksumLine.isIn(Files.readString(file))) {
            replace(file, Files.readString(file));
        }
    }

    /** Reads a file that {@link #write} wrote; empty if there is none. */
    public <T> Optional<T> read(String name, Function<Properties, T> parse) throws StartRefused {
        Path file = root.resolve(name);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String content = Files.readString(file);
            ChecksumLine.verify(content);
            Properties properties = new Properties();
            properties.load(new StringReader(content));
            if (!FORMAT.equals(properties.getProperty("format"))) {
                throw new StartRefused(
                        Reason.DAMAGED,
                        file + " has format " + properties.getProperty("format") + ", this program reads " + FORMAT
                                + ": start the version that wrote it, or a newer one.");
            }
            return Optional.of(parse.apply(properties));
        } catch (IOException | IllegalArgumentException e) {
            throw new StartRefused(
                    Reason.DAMAGED,
                    file + " cannot be read (" + e + "): restore it, or replace this node (empty directory, --join).",
                    e);
        }
    }

    public static String required(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("'" + key + "' is missing");
        }
        return value;
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        closeQuietly(lockChannel);
    }
}
