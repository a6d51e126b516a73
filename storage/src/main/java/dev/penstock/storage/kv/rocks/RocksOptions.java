package dev.penstock.storage.kv.rocks;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.SstPartitionerFixedPrefixFactory;

/**
 * Native options of one store; closed after the database, in reverse order. docs/internals/architecture.md, "State", describes
 * the state that they serve.
 */
final class RocksOptions implements AutoCloseable {

    /** STATE is RocksDB's default column family: so there are exactly two. */
    static final byte[] STATE_FAMILY = RocksDB.DEFAULT_COLUMN_FAMILY;

    static final byte[] LOG_FAMILY = {'l', 'o', 'g'};

    /** Length of the stream id, which begins each key of the LOG column family. */
    static final int STREAM_BYTES = 4;

    /** Format of the first release: a later one would keep a node from going back to it. */
    private static final int FORMAT_VERSION = 6;

    /**
     * Limit that leaves room for connections and a second store, a snapshot being read, within the usual 1024
     * descriptors.
     */
    private static final int MAX_OPEN_FILES = 256;

    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    /** To read a small batch, RocksDB reads and checks its whole block. A larger batch is a block of its own. */
    private static final long LOG_BLOCK_BYTES = 16 * KIB;

    private final Deque<AutoCloseable> owned = new ArrayDeque<>();
    private final Cache stateCache;
    private final Cache logCache;
    private final DBOptions database;
    private final List<ColumnFamilyDescriptor> families;

    RocksOptions(RocksTuning tuning) {
        // Most blocks of the log are read once, and would fill any cache. Not in shards: a filter may have megabytes.
        long logCacheBytes = tuning.blockCacheBytes() / 4;
        logCache = own(new LRUCache(logCacheBytes, 0));
        stateCache = own(new LRUCache(tuning.blockCacheBytes() - logCacheBytes, 0));
        database = databaseOptions(tuning);
        families = List.of(
                new ColumnFamilyDescriptor(STATE_FAMILY, stateOptions(tuning)),
                new ColumnFamilyDescriptor(LOG_FAMILY, logOptions(tuning)));
    }

    DBOptions database() {
        return database;
    }

    List<ColumnFamilyDescriptor> families() {
        return families;
    }

    long cachedBytes() {
        return stateCache.getUsage() + logCache.getUsage();
    }

    private DBOptions databaseOptions(RocksTuning tuning) {
        return own(new DBOptions())
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                // Both column families reach the disk together: there is no write-ahead log to repair a torn write.
                .setAtomicFlush(true)
                .setEnablePipelinedWrite(false)
                .setDbWriteBufferSize(tuning.writeBufferLimitBytes())
                .setParanoidChecks(true)
                // A failed write ends the process: RocksDB must not retry in the background.
                .setMaxBgErrorResumeCount(0)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setMaxBackgroundJobs(tuning.maxBackgroundJobs())
                .setBytesPerSync(MIB)
                .setAvoidUnnecessaryBlockingIO(true)
                .setMaxManifestFileSize(64 * MIB)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(4 * MIB)
                .setKeepLogFileNum(3)
                .setStatsDumpPeriodSec(0);
    }

    private ColumnFamilyOptions stateOptions(RocksTuning tuning) {
        BlockBasedTableConfig table = tableConfig(stateCache)
                .setFilterPolicy(own(new BloomFilter(10)))
                .setBlockSize(8 * KIB);
        // An insert looks first beside the last one of its table, where most keys of an entry belong. There is no
        // setter.
        Properties hints = new Properties();
        hints.setProperty("memtable_insert_with_hint_prefix_extractor", "rocksdb.FixedPrefix.1");
        return own(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hints))
                .setTableFormatConfig(table)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(tuning.stateWriteBufferBytes())
                .setMaxWriteBufferNumber(tuning.maxWriteBuffers());
    }

    /**
     * Options for batches, which are written by rising key and never changed: no filter, no compression (they are
     * compressed), and no rewrite of a file that can be moved to the next level. Each file belongs to one stream, and
     * the first level is small, so that flushed files of several streams are merged with little and then moved:
     * docs/internals/decisions.md#small-table-files-are-merged.
     */
    private ColumnFamilyOptions logOptions(RocksTuning tuning) {
        return own(new ColumnFamilyOptions())
                .setTableFormatConfig(tableConfig(logCache).setBlockSize(LOG_BLOCK_BYTES))
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setWriteBufferSize(tuning.logWriteBufferBytes())
                .setMaxWriteBufferNumber(tuning.maxWriteBuffers())
                .setTargetFileSizeBase(128 * MIB)
                .setSstPartitionerFactory(own(new SstPartitionerFixedPrefixFactory(STREAM_BYTES)))
                .setLevelCompactionDynamicLevelBytes(false)
                .setMaxBytesForLevelBase(4 * MIB)
                .setMaxBytesForLevelMultiplier(1_000_000)
                // These limits delay writes by an estimate that takes each move for a merge with the whole log.
                .setSoftPendingCompactionBytesLimit(0)
                .setHardPendingCompactionBytesLimit(0)
                .setLevel0FileNumCompactionTrigger(4)
                .setLevel0SlowdownWritesTrigger(40)
                .setLevel0StopWritesTrigger(80)
                .setTtl(0)
                .setPeriodicCompactionSeconds(0);
    }

    private static BlockBasedTableConfig tableConfig(Cache cache) {
        return new BlockBasedTableConfig()
                .setFormatVersion(FORMAT_VERSION)
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
    }

    <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    @Override
    public void close() {
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("expected a native option to close", e);
            }
        }
    }
}
