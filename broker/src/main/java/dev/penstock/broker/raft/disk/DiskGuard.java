package dev.penstock.broker.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the rest of the disk: below the limit new events are refused, leases and acknowledgements are not. A full
 * disk ends the process, and leaves no space to start with. One thread measures once a second, any may ask.
 */
public final class DiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);

    /** A start writes a copy of the log's open segment and what the store replays, some 100 MiB; the rest is for what follows. */
    private static final long MAX_START_BYTES = 256L << 20;

    /** A snapshot shares the table files of the store, and copies only its manifest. */
    private static final long MAX_SNAPSHOT_BYTES = 16L << 20;

    private static final long MIB = 1 << 20;

    /** Measures the free space. */
    @FunctionalInterface
    public interface Probe {
        long freeBytes() throws IOException;
    }

    private final Probe probe;
    private final long minFreeBytes;
    private volatile boolean full;
    private volatile long lastFreeBytes = Long.MAX_VALUE;
    private boolean blind;

    /** @param minFreeBytes below it no new events are taken */
    public DiskGuard(Probe probe, long minFreeBytes) {
        this.probe = probe;
        this.minFreeBytes = minFreeBytes;
        look();
    }

    /** Measures the disk with this directory. */
    public static Probe probe(Path directory) {
        return () -> freeBytes(directory);
    }

    /** Called each second, so without {@code FileStore}, which reads all mounts each time, unless that has to name a failure. */
    private static long freeBytes(Path directory) throws IOException {
        long free = directory.toFile().getUsableSpace();
        return free > 0 ? free : Files.getFileStore(directory).getUsableSpace();
    }

    public void look() {
        long free;
        try {
            free = probe.freeBytes();
            blind = false;
        } catch (IOException e) {
            if (!blind) {
                LOG.warn("The free space cannot be read; the last value stays in use", e);
                blind = true;
            }
            return;
        }
        lastFreeBytes = free;
        boolean was = full;
        full = free < (was ? resumeBytes() : minFreeBytes);
        if (full && !was) {
            LOG.error("The disk is full: {}", shortage());
        } else if (was && !full) {
            LOG.info("{} are free on the disk of the data directory: new events are taken again", size(free));
        }
    }

    /** A tenth more than the limit, because the state would otherwise change with every file that is deleted. */
    private long resumeBytes() {
        return minFreeBytes + minFreeBytes / 10;
    }

    /** Says how much is free and how much is needed, while the disk {@linkplain #isFull is full}. */
    public String shortage() {
        return size(lastFreeBytes) + " are free on the disk of the data directory, and no new events are stored until "
                + size(resumeBytes()) + " are (storage.min_free of " + size(minFreeBytes) + " and a tenth more)";
    }

    private static String size(long bytes) {
        return bytes < MIB ? bytes + " bytes" : String.format(Locale.ROOT, "%.1f MiB", (double) bytes / MIB);
    }

    /**
     * Waits for enough space to start: the open segment of the log may have to be copied, and the store writes out what
     * it replays. A start without it would fail, and a supervisor that sees too many failures gives up before there is
     * space.
     */
    public void awaitRoomToStart() throws InterruptedException {
        if (!hasSpaceToStart()) {
            LOG.error(
                    "Less than {} bytes are free on the disk of the data directory, namely {}: this node waits, and starts"
                            + " as soon as there is more. Free space on that disk.",
                    startBytes(),
                    lastFreeBytes);
        }
        while (!hasSpaceToStart()) {
            TimeUnit.SECONDS.sleep(1);
            look();
        }
    }

    /** Free space that a start waits for. */
    public long startBytes() {
        return Math.min(minFreeBytes / 4, MAX_START_BYTES);
    }

    public boolean hasSpaceToStart() {
        return lastFreeBytes >= startBytes();
    }

    /** True while new events are refused. */
    public boolean isFull() {
        return full;
    }

    /** Snapshots are given up last, because no space is freed without one. */
    public boolean hasSpaceForSnapshot() {
        return lastFreeBytes >= Math.min(minFreeBytes / 16, MAX_SNAPSHOT_BYTES);
    }

    /** The free space at the last look. */
    public long lastFreeBytes() {
        return lastFreeBytes;
    }

    /** The space that new events may still take. */
    public long roomBytes() {
        return full ? 0 : Math.max(0, lastFreeBytes - minFreeBytes);
    }

    /** The space that a temporary copy may take. It leaves enough for a start. */
    public long spareBytes() {
        return Math.max(0, lastFreeBytes - startBytes());
    }

    /** Free space now. */
    public long freeBytes() throws IOException {
        return probe.freeBytes();
    }

    public long minFreeBytes() {
        return minFreeBytes;
    }
}
