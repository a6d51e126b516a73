package dev.penstock.raft.state;

/**
 * The limits of snapshots and Raft log on a disk with this much room. They shrink with the room, so that the log and old
 * snapshots are never what fills a disk: docs/production/retention.md#how-space-is-freed.
 *
 * @param roomBytes free space above {@code storage.min_free}; 0 if there is none
 */
record SpaceLimits(SnapshotLimits configured, long roomBytes) {

    /** The log that is always kept, for followers that are a moment behind. Ratis purges whole segments of 4 MiB. */
    static final long SHORT_LOG_BYTES = 2 << 20;

    private static final long SEGMENT_BYTES = 4 << 20;

    /** Less space is not worth a snapshot on any disk. */
    static final long LEAST_WORTH_BYTES = 1 << 20;

    /** On a disk with room, streams that shrink by less wait for the next regular snapshots. */
    private static final long LARGE_TRIM_BYTES = 16 << 20;

    /** True if the configured limits would take much of the room. */
    boolean isTight() {
        return roomBytes / 8 < configured.everyLogBytes() || roomBytes / 4 < configured.keptLogBytes();
    }

    long everyLogBytes() {
        return Math.min(configured.everyLogBytes(), Math.max(SEGMENT_BYTES, roomBytes / 8));
    }

    long keptLogBytes() {
        return Math.min(configured.keptLogBytes(), Math.max(SHORT_LOG_BYTES, roomBytes / 4));
    }

    /** Unused space in the store that is worth rewriting a stream, and a snapshot. */
    long worthBytes() {
        return Math.max(LEAST_WORTH_BYTES, roomBytes / 8);
    }

    boolean isLargeTrim(long shrunkBytes) {
        return shrunkBytes >= Math.min(LARGE_TRIM_BYTES, worthBytes());
    }
}
