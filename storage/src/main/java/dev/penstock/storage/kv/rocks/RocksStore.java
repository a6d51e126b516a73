package dev.penstock.storage.kv.rocks;

import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.ReadView;
import dev.penstock.storage.kv.StoreFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Store on RocksDB without a write-ahead log: a crash loses whole writes from the end, and the Raft log repeats them.
 * Reports every failure to {@code onFatal}, which is expected to end the process. Any thread reads, one thread writes;
 * checkpoints run beside both.
 */
public final class RocksStore implements KeyValueStore {

    static {
        RocksDB.loadLibrary();
    }

    private final RocksDB database;
    private final RocksOptions options;
    private final List<ColumnFamilyHandle> families;
    private final ReadOptions plainReads = new ReadOptions();
    private final ReadOptions logReads = new ReadOptions().setFillCache(false);
    private final WriteOptions writes = new WriteOptions().setDisableWAL(true);
    private final OpenGate gate = new OpenGate();
    private final OpenViews views = new OpenViews();
    private final LogFiles logFiles;
    private final BackgroundErrors backgroundErrors;
    private final boolean readOnly;
    private final Consumer<Throwable> onFatal;

    private RocksStore(
            RocksDB database,
            RocksOptions options,
            List<ColumnFamilyHandle> families,
            boolean readOnly,
            Consumer<Throwable> onFatal,
            LongSupplier nanoTime) {
        this.database = database;
        this.options = options;
        this.families = families;
        this.readOnly = readOnly;
        this.onFatal = onFatal;
        this.logFiles = new LogFiles(database, family(ColumnFamily.LOG), nanoTime);
        this.backgroundErrors = new BackgroundErrors(this::failIfBackgroundWorkFailed);
    }

    /**
     * Opens or creates the store in the directory.
     *
     * @param onFatal receives every failure, on any thread; it must not block
     */
    public static RocksStore open(Path directory, RocksTuning tuning, Consumer<Throwable> onFatal) {
        return open(directory, tuning, onFatal, System::nanoTime);
    }

    /** @param nanoTime limits the time that a flush spends on merges */
    static RocksStore open(Path directory, RocksTuning tuning, Consumer<Throwable> onFatal, LongSupplier nanoTime) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StoreFailedException("expected to create " + directory + "; check its owner and free space", e);
        }
        return open(directory, tuning, onFatal, false, nanoTime);
    }

    /** Opens a checkpoint without changing its files. */
    public static RocksStore openReadOnly(Path directory, RocksTuning tuning) {
        return open(directory, tuning, ignored -> {}, true, System::nanoTime);
    }

    private static RocksStore open(
            Path directory, RocksTuning tuning, Consumer<Throwable> onFatal, boolean readOnly, LongSupplier nanoTime) {
        RocksOptions options = new RocksOptions(tuning);
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            RocksDB database = readOnly
                    ? RocksDB.openReadOnly(options.database(), directory.toString(), options.families(), families)
                    : RocksDB.open(options.database(), directory.toString(), options.families(), families);
            RocksStore store = new RocksStore(database, options, List.copyOf(families), readOnly, onFatal, nanoTime);
            if (!readOnly) {
                store.backgroundErrors.start();
            }
            return store;
        } catch (RocksDBException e) {
            options.close();
            throw new StoreFailedException(
                    "expected a store in " + directory + ", but RocksDB says: " + e.getMessage()
                            + "; restore it from a healthy node",
                    e);
        }
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        gate.enter();
        try {
            return database.get(family(family), readOptions(family), key);
        } catch (RocksDBException e) {
            throw fatal("read a row", e);
        } finally {
            gate.leave();
        }
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        gate.enter();
        return new RocksCursor(this, family, readOptions(family), range, gate::leave);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        gate.enter();
        try {
            return RocksCursor.floor(this, family, readOptions(family), key, lowest);
        } finally {
            gate.leave();
        }
    }

    @Override
    public ReadView openView() {
        gate.enter();
        long number = views.opened();
        return new RocksView(this, database, () -> {
            views.closed(number);
            gate.leave();
        });
    }

    @Override
    public void write(Changes changes) {
        gate.enter();
        byte[] encoded =
                WriteBatchBytes.encode(changes, family(ColumnFamily.LOG).getID());
        try (WriteBatch batch = new WriteBatch(encoded)) {
            if (readOnly) {
                throw new IllegalStateException("expected no write to a store opened for reading");
            }
            database.write(writes, batch);
        } catch (RocksDBException e) {
            throw fatal("write", e);
        } finally {
            gate.leave();
        }
    }

    /** Flushes, and merges small table files, one caller at a time. */
    @Override
    public void flush() {
        gate.enter();
        try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
            database.flush(waiting, families);
            logFiles.mergeSmall();
        } catch (RocksDBException e) {
            throw fatal("flush", e);
        } finally {
            gate.leave();
        }
    }

    /** Fails for earlier errors of RocksDB's background threads, which report to nobody. */
    private void failIfBackgroundWorkFailed() {
        gate.enter();
        try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
            long errors = database.getLongProperty("rocksdb.background-errors");
            if (errors > 0) {
                database.flush(waiting, families);
                throw fatal(
                        "work in the background",
                        new IOException(errors + " flushes or compactions failed, see LOG in " + database.getName()));
            }
        } catch (RocksDBException e) {
            throw fatal("work in the background", e);
        } finally {
            gate.leave();
        }
    }

    /** Flushes and merges too: where checkpoints are more frequent than flushes there are no other flushes. */
    @Override
    public void checkpoint(Path directory) {
        gate.enter();
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            logFiles.mergeSmall();
            checkpoint.createCheckpoint(directory.toString());
            DirectorySync.syncTree(directory);
        } catch (RocksDBException e) {
            throw fatal("make a checkpoint in " + directory, e);
        } catch (IOException e) {
            throw fatal("sync the checkpoint in " + directory, e);
        } finally {
            gate.leave();
        }
    }

    /**
     * Drops whole table files, which is cheap; tombstones would have every file rewritten. A file with other rows goes
     * when those do. RocksDB drops files under open snapshots too, hence the wait for views.
     */
    @Override
    public void reclaim(ColumnFamily family, KeyRange range) {
        gate.enter();
        try {
            for (OpenViews.Unseen unseen : views.unseen(family, range)) {
                database.deleteFilesInRanges(
                        family(unseen.family()),
                        List.of(unseen.range().from(), unseen.range().to()),
                        false);
            }
        } catch (RocksDBException e) {
            throw fatal("free disk space", e);
        } finally {
            gate.leave();
        }
    }

    @Override
    public long bytesOnDisk(ColumnFamily family, KeyRange range) {
        gate.enter();
        try (Slice from = new Slice(range.from());
                Slice to = new Slice(range.to())) {
            List<Range> ranges = List.of(new Range(from, to));
            return database.getApproximateSizes(family(family), ranges, SizeApproximationFlag.INCLUDE_FILES)[0];
        } finally {
            gate.leave();
        }
    }

    @Override
    public void discard(ColumnFamily family, KeyRange range) {
        gate.enter();
        try {
            database.deleteRange(family(family), writes, range.from(), range.to());
        } catch (RocksDBException e) {
            throw fatal("delete trimmed rows", e);
        } finally {
            gate.leave();
        }
    }

    /** Waits for open views first, because RocksDB keeps the rows that they see. */
    @Override
    public void compact(ColumnFamily family, KeyRange range) {
        gate.enter();
        try (CompactRangeOptions how = new CompactRangeOptions()
                .setExclusiveManualCompaction(false)
                .setAllowWriteStall(true)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)) {
            views.awaitOpenOnes();
            database.compactRange(family(family), range.from(), range.to(), how);
        } catch (RocksDBException e) {
            throw fatal("rewrite files without their deleted rows", e);
        } finally {
            gate.leave();
        }
    }

    /** Checks the checksum of every block of every file; slow, for repair and scrubbing. */
    public void verifyChecksums() {
        gate.enter();
        try {
            database.verifyChecksum();
        } catch (RocksDBException e) {
            throw fatal("verify its checksums", e);
        } finally {
            gate.leave();
        }
    }

    /** True if stored bytes are damaged: no retry helps, only another copy of them. */
    public static boolean isCorruption(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean ofStore = cause instanceof StoreFailedException || cause instanceof RocksDBException;
            if (ofStore && String.valueOf(cause.getMessage()).contains("Corruption")) {
                return true;
            }
            // Most messages name the damage and omit that it is a corruption.
            if (cause instanceof RocksDBException e
                    && e.getStatus() != null
                    && e.getStatus().getCode() == Status.Code.Corruption) {
                return true;
            }
        }
        return false;
    }

    /**
     * Usage of memory and disk, for metrics.
     *
     * @param memtableBytes all memtables, the one being flushed included
     * @param cacheBytes the block caches
     * @param diskBytes table files, obsolete ones in use included
     */
    public record Usage(long memtableBytes, long cacheBytes, long diskBytes, long runningCompactions) {}

    public Usage usage() {
        gate.enter();
        try {
            return new Usage(
                    property("rocksdb.size-all-mem-tables"),
                    options.cachedBytes(),
                    property("rocksdb.total-sst-files-size"),
                    database.getLongProperty("rocksdb.num-running-compactions"));
        } catch (RocksDBException e) {
            throw fatal("report its usage", e);
        } finally {
            gate.leave();
        }
    }

    private long property(String name) throws RocksDBException {
        return database.getAggregatedLongProperty(name);
    }

    /**
     * Stops background work, flushes both column families together, then frees handles, database, options and caches.
     */
    @Override
    public void close() {
        backgroundErrors.stop();
        if (!gate.close()) {
            return;
        }
        try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
            if (!readOnly) {
                database.flush(waiting, families);
            }
            database.cancelAllBackgroundWork(true);
        } catch (RocksDBException e) {
            throw fatal("flush at its close", e);
        } finally {
            free();
        }
    }

    private void free() {
        plainReads.close();
        logReads.close();
        writes.close();
        families.forEach(ColumnFamilyHandle::close);
        try {
            database.closeE();
        } catch (RocksDBException e) {
            throw fatal("close", e);
        } finally {
            options.close();
        }
    }

    LogFiles logFiles() {
        return logFiles;
    }

    RocksIterator iterator(ColumnFamily family, ReadOptions reads) {
        return database.newIterator(family(family), reads);
    }

    ColumnFamilyHandle family(ColumnFamily family) {
        return families.get(family == ColumnFamily.STATE ? 0 : 1);
    }

    private ReadOptions readOptions(ColumnFamily family) {
        return family == ColumnFamily.STATE ? plainReads : logReads;
    }

    StoreFailedException fatal(String verb, Exception cause) {
        StoreFailedException failure =
                new StoreFailedException("expected the store to " + verb + ", but: " + cause.getMessage(), cause);
        onFatal.accept(failure);
        return failure;
    }
}
