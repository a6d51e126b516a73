package dev.penstock.storage.kv.rocks;

/**
 * Limits for memory and background work of a store. RocksDB uses at most about
 * {@code blockCacheBytes + writeBufferLimitBytes}.
 *
 * @param blockCacheBytes for blocks read from disk: data, index and filters; a quarter is for the LOG column family
 * @param stateWriteBufferBytes one memtable of the STATE column family
 * @param logWriteBufferBytes one memtable of the LOG column family
 * @param maxWriteBuffers memtables per column family, the active one included
 * @param writeBufferLimitBytes all memtables together: above it a flush begins
 * @param maxBackgroundJobs threads for flushes and compactions
 */
public record RocksTuning(
        long blockCacheBytes,
        long stateWriteBufferBytes,
        long logWriteBufferBytes,
        int maxWriteBuffers,
        long writeBufferLimitBytes,
        int maxBackgroundJobs) {

    private static final long MIB = 1 << 20;

    /** For a node with 1.5 GiB in all, on two cores. */
    public static RocksTuning defaults() {
        return new RocksTuning(64 * MIB, 20 * MIB, 20 * MIB, 2, 80 * MIB, 2);
    }

    /** For tests and tools that open many stores: a few MiB each. */
    public static RocksTuning small() {
        return new RocksTuning(4 * MIB, 2 * MIB, 2 * MIB, 2, 8 * MIB, 2);
    }
}
