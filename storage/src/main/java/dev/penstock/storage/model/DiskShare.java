package dev.penstock.storage.model;

/**
 * The part of a stream's retention that depends on the disks. Once all streams together take more than this share of the
 * space that they can reach on the smallest disk, the stream's oldest events are deleted, as far as every group has acknowledged them.
 * The leader measures the disks; apply checks the acknowledgements.
 */
public final class DiskShare {

    public static final int NONE = 0;

    /** Leaves room for bursts, and for the backlog of a group that stands still. */
    public static final int RECOMMENDED_PERCENT = 70;

    /** Disk space is freed some seconds after a trim, and the rest of the disk has to bridge them. */
    public static final int MAX_PERCENT = 90;

    private DiskShare() {}

    public static boolean isValid(int percent) {
        return percent >= NONE && percent <= MAX_PERCENT;
    }

    /** The size of all streams above which a stream with this share is trimmed. */
    public static long limitBytes(int percent, long usableBytes) {
        return usableBytes / 100 * percent + usableBytes % 100 * percent / 100;
    }
}
