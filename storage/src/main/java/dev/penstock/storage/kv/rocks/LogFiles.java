package dev.penstock.storage.kv.rocks;

import dev.penstock.storage.kv.rocks.SmallFiles.TableFile;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/** Merges small table files of the LOG column family, as {@link SmallFiles} selects them. Thread-safe. */
final class LogFiles {

    /**
     * Approximate limit of the time that a flush waits for merges: a store of an earlier version may have thousands of
     * small files.
     */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The merges of one call take about one part in this many of the free space. A merge is a copy, and snapshots keep the
     * originals, so a larger one could fill the disk.
     */
    private static final int FREE_SPACE_PARTS = 16;

    private final RocksDB database;
    private final ColumnFamilyHandle log;
    private final LongSupplier nanoTime;
    private int known;

    /** Number of new files after which all files are examined. */
    private static final int MIN_NEW_FILES = 4;

    LogFiles(RocksDB database, ColumnFamilyHandle log, LongSupplier nanoTime) {
        this.database = database;
        this.log = log;
        this.nanoTime = nanoTime;
    }

    /** Merges the selected files; the next call continues where this one ended. */
    synchronized void mergeSmall() throws RocksDBException {
        // Counting is cheap; the details of all files cost with their number.
        int count = count();
        known = Math.min(known, count);
        if (count - known < MIN_NEW_FILES) {
            return;
        }
        long begun = nanoTime.getAsLong();
        long maxBytes = new File(database.getName()).getUsableSpace() / FREE_SPACE_PARTS;
        long mergedBytes = 0;
        while (nanoTime.getAsLong() - begun < MAX_NANOS && mergedBytes < maxBytes) {
            List<TableFile> run = SmallFiles.toMerge(files(), maxBytes);
            if (run.isEmpty()) {
                known = count();
                return;
            }
            if (!merge(run)) {
                return;
            }
            mergedBytes += run.stream().mapToLong(TableFile::bytes).sum();
        }
    }

    /** False if RocksDB has started or finished a compaction of one of the files: a later call tries again. */
    private boolean merge(List<TableFile> run) throws RocksDBException {
        List<String> names = run.stream().map(TableFile::name).toList();
        try (CompactionOptions options = new CompactionOptions()) {
            database.compactFiles(options, log, names, run.get(0).level(), -1, null);
            return true;
        } catch (RocksDBException e) {
            Status.Code code = e.getStatus() == null
                    ? Status.Code.Undefined
                    : e.getStatus().getCode();
            if (code == Status.Code.Aborted || code == Status.Code.InvalidArgument) {
                return false;
            }
            throw e;
        }
    }

    /** Whether RocksDB's own threads have files to move or merge. They take new files out of level 0, where none is merged here. */
    boolean isCompacting() throws RocksDBException {
        return database.getLongProperty(log, "rocksdb.compaction-pending") > 0
                || database.getLongProperty("rocksdb.num-running-compactions") > 0;
    }

    int count() throws RocksDBException {
        int count = 0;
        for (int level = 0; level < database.numberLevels(log); level++) {
            count += Integer.parseInt(database.getProperty(log, "rocksdb.num-files-at-level" + level));
        }
        return count;
    }

    private List<TableFile> files() {
        List<TableFile> files = new ArrayList<>();
        for (LevelMetaData level : database.getColumnFamilyMetaData(log).levels()) {
            if (level.level() == 0) {
                continue;
            }
            for (SstFileMetaData file : level.files()) {
                files.add(new TableFile(
                        file.fileName(),
                        level.level(),
                        ByteBuffer.wrap(Arrays.copyOf(file.smallestKey(), RocksOptions.STREAM_BYTES))
                                .getInt(),
                        file.size(),
                        file.beingCompacted()));
            }
        }
        return files;
    }
}
