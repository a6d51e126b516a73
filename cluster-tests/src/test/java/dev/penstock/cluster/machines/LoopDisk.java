package dev.penstock.cluster.machines;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An ext4 file system in a sparse file, which can stall, be slow, be full, and lose its power. Confined to one thread. */
public final class LoopDisk {
    /** Only what is written takes space. A much larger disk takes long to {@link #fill}. */
    private static final long BYTES = 128L << 30;

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. Java has no ioctl. */
    private static final String SHUT_DOWN =
            "open(my $fs, '<', $ARGV[0]) or die $!; my $how = pack('L', 2); ioctl($fs, 0x8004587d, $how) or die $!";

    private static final Path CGROUPS = Path.of("/sys/fs/cgroup/blkio");
    private static final String WRITE_LIMIT = "blkio.throttle.write_iops_device";
    private static final String FILLER = "filler";

    private final Sandbox sandbox;
    private final Path image;
    private final Path mountPoint;
    private final Path cgroup;
    private boolean frozen;
    private boolean slow;

    private LoopDisk(Sandbox sandbox, String name, Path mountPoint) {
        this.sandbox = sandbox;
        this.image = sandbox.scratch().resolve(name + ".img");
        this.mountPoint = mountPoint;
        this.cgroup = CGROUPS.resolve("penstock-" + ProcessHandle.current().pid() + "-" + name);
    }

    /** Mounts an empty file system. The sandbox thaws and unmounts it when the test ends. */
    public static LoopDisk create(Sandbox sandbox, String name, Path mountPoint)
            throws IOException, InterruptedException {
        LoopDisk disk = new LoopDisk(sandbox, name, mountPoint);
        Files.createDirectories(mountPoint);
        disk.createImage();
        disk.mount();
        return disk;
    }

    private void createImage() throws IOException, InterruptedException {
        Files.deleteIfExists(image);
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        String lazy = "lazy_itable_init=1,lazy_journal_init=1,nodiscard";
        Shell.run("mkfs.ext4", "-qF", "-m", "0", "-T", "largefile4", "-J", "size=64", "-E", lazy, image.toString());
    }

    /** No process may use it. */
    public void unmount() throws IOException, InterruptedException {
        Shell.run("umount", mountPoint.toString());
    }

    public void mount() throws IOException, InterruptedException {
        sandbox.watchdog().watchMount(mountPoint);
        Shell.run("mount", "-o", "loop,noinit_itable", image.toString(), mountPoint.toString());
    }

    /** Every write waits until {@link #thaw}. A process that waits in this way cannot be killed. */
    public void freeze() throws IOException, InterruptedException {
        Shell.run("fsfreeze", "--freeze", mountPoint.toString());
        frozen = true;
    }

    public void thaw() throws IOException, InterruptedException {
        if (frozen) {
            Shell.run("fsfreeze", "--unfreeze", mountPoint.toString());
            frozen = false;
        }
    }

    /** Why {@link #slowDown} does not work on this machine; empty if it does. */
    public static Optional<String> obstacleToSlowness() {
        return Files.isWritable(CGROUPS.resolve(WRITE_LIMIT))
                ? Optional.empty()
                : Optional.of("it needs the controller blkio of cgroup v1 in " + CGROUPS);
    }

    /** Limits the writes of one process to this disk. With 5 a second, an fsync takes at least 200 ms. */
    public void slowDown(long pid, int writesPerSecond) throws IOException, InterruptedException {
        sandbox.watchdog().watchCgroup(cgroup);
        Files.createDirectories(cgroup);
        Files.writeString(cgroup.resolve("cgroup.procs"), Long.toString(pid));
        limitWrites(writesPerSecond);
        slow = true;
    }

    public void speedUp() throws IOException, InterruptedException {
        if (slow) {
            limitWrites(0);
            slow = false;
        }
    }

    private void limitWrites(int perSecond) throws IOException, InterruptedException {
        String device = Shell.run("mountpoint", "--fs-devno", mountPoint.toString());
        Files.writeString(cgroup.resolve(WRITE_LIMIT), device + " " + perSecond);
    }

    /** Takes all but this much of the free space, with a file that uses none of the machine's own disk. */
    public void fill(long bytesLeft) throws IOException, InterruptedException {
        Path filler = mountPoint.resolve(FILLER);
        // The file's own extents need blocks too, so the first step leaves a margin.
        for (long margin : new long[] {64L << 20, 0}) {
            long more = freeBytes() - bytesLeft - margin;
            if (more > 0) {
                long size = Files.exists(filler) ? Files.size(filler) : 0;
                Shell.run("fallocate", "-o", Long.toString(size), "-l", Long.toString(more), filler.toString());
            }
        }
    }

    public void unfill() throws IOException {
        Files.deleteIfExists(mountPoint.resolve(FILLER));
    }

    public long freeBytes() throws IOException {
        return Files.getFileStore(mountPoint).getUsableSpace();
    }

    public long usedBytes() throws IOException {
        FileStore store = Files.getFileStore(mountPoint);
        return store.getTotalSpace() - store.getUnallocatedSpace();
    }

    /** Gives the space of deleted files back to the machine. */
    public void trim() throws IOException, InterruptedException {
        Shell.run("fstrim", "--minimum", "1MiB", mountPoint.toString());
    }

    /** Loses all that was not synced, and fails all further IO until {@link #remount}. */
    public void cutPower() throws IOException, InterruptedException {
        Shell.run("perl", "-e", SHUT_DOWN, mountPoint.toString());
    }

    /** Replays the journal, as a reboot does. No process may use the disk. */
    public void remount() throws IOException, InterruptedException {
        unmount();
        mount();
    }

    /** Replaces the disk by an empty one. No process may use it. */
    public void format() throws IOException, InterruptedException {
        unmount();
        createImage();
        mount();
    }
}
