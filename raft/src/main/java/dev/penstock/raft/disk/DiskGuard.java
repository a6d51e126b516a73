package dev.penstock.raft.disk;

import dev.penstock.base.ports.DiskReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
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

    /** Measures a disk. */
    @FunctionalInterface
    public interface Probe {
        long freeBytes() throws IOException;

        /** 0 if it is unknown. */
        default long totalBytes() {
            return 0;
        }

        /** Size of the data directory; -1 if it is unknown. */
        default long dataBytes() throws IOException {
            return -1;
        }
    }

    /** @param ownAndFreeBytes the data directory and the free space together; -1 if it is unknown */
    private record Survey(long totalBytes, long ownAndFreeBytes) {}

    private final Probe probe;
    private final long minFreeBytes;
    private volatile boolean full;
    private volatile long lastFreeBytes = Long.MAX_VALUE;
    private volatile Survey survey;
    private volatile OptionalLong fullInMillis = OptionalLong.empty();
    private volatile Optional<String> othersShortage = Optional.empty();
    private boolean blind;

    /** @param minFreeBytes below it no new events are taken */
    public DiskGuard(Probe probe, long minFreeBytes) {
        this.probe = probe;
        this.minFreeBytes = minFreeBytes;
        this.survey = new Survey(probe.totalBytes(), -1);
        look();
    }

    /** Measures the disk with this directory. */
    public static Probe probe(Path directory) {
        return new DirectoryProbe(directory);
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
        full = free < (was ? DiskReport.resumeBytes(minFreeBytes) : minFreeBytes);
        if (full && !was) {
            LOG.error("The disk is full: {}", shortage());
        } else if (was && !full) {
            LOG.info("{} bytes are free on the disk of the data directory: new events are taken again", free);
        }
    }

    /** Says how much is free and how much is needed, while the disk {@linkplain #isFull is full}. */
    public String shortage() {
        return report().shortage();
    }

    /** Why new events are refused, if they are: because of this disk, or those of the other members. */
    public Optional<String> refusal() {
        return full ? Optional.of(shortage()) : othersShortage;
    }

    /** Refuses new events with this reason although this disk has room; an empty one ends that. */
    public void refuseForOthers(Optional<String> reason) {
        othersShortage = reason;
    }

    /** Does not touch the disk. */
    public DiskReport report() {
        Survey last = survey;
        // The size of the directory fits only the free space of the same moment, and their sum stays the same.
        long free = lastFreeBytes;
        long dataBytes = last.ownAndFreeBytes() < 0 ? -1 : Math.max(0, last.ownAndFreeBytes() - free);
        return new DiskReport(last.totalBytes(), free, dataBytes, minFreeBytes, full, fullInMillis);
    }

    /** Measures the whole data directory, which takes longer than {@link #look}. One thread calls it now and then. */
    public void survey() throws IOException {
        long dataBytes = probe.dataBytes();
        survey = new Survey(probe.totalBytes(), dataBytes < 0 ? -1 : dataBytes + probe.freeBytes());
    }

    /** Sets the forecast of the following reports. */
    public void expectFullIn(OptionalLong millis) {
        fullInMillis = millis;
    }

    /**
     * Waits for enough space to start: the open segment of the log may have to be copied, and the store writes out what
     * it replays. A start without it would fail, and no probe could say why.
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

    /** True while this disk takes no new events. */
    public boolean isFull() {
        return full;
    }

    /** Snapshots are given up last, because no space is freed without one. */
    public boolean hasSpaceForSnapshot() {
        return lastFreeBytes >= Math.min(minFreeBytes / 16, MAX_SNAPSHOT_BYTES);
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
