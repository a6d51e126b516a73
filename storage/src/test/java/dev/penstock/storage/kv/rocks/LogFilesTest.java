package dev.penstock.storage.kv.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;
import org.rocksdb.WriteOptions;

/**
 * A store that is flushed every few seconds keeps few files; {@link SmallFilesTest} simulates weeks. In place of those seconds the tests
 * wait for RocksDB's own threads. They count the files of a closed store, because an open one deletes merged files in the background.
 */
class LogFilesTest {

    private static final int FLUSHES = 150;

    @TempDir
    Path directory;

    /** A flush leaves merges to the next one when its second is over, which depends on the machine. */
    private static long stoppedClock() {
        return 0;
    }

    @Test
    void shouldKeepFewFilesOfOneStream() throws IOException {
        keepFewFiles(1, 50);
    }

    @Test
    void shouldKeepFewFilesOfSeveralStreams() throws IOException {
        keepFewFiles(5, 200);
    }

    /** Each checkpoint is a flush too, and where they are frequent there are no others. */
    @Test
    void shouldKeepFewFilesWhereThereAreOnlyCheckpoints() throws IOException {
        try (RocksStore store = open()) {
            for (int i = 0; i < 50; i++) {
                store.write(new Changes().put(ColumnFamily.LOG, key(1, i), new byte[1_000]));
                store.checkpoint(directory.resolve("checkpoint-" + i));
                awaitCompactions(store.logFiles());
            }
        }
        assertThat(tables()).isLessThan(25);
    }

    private void keepFewFiles(int streams, int most) throws IOException {
        try (RocksStore store = open()) {
            for (int i = 0; i < FLUSHES; i++) {
                Changes changes = new Changes();
                for (int stream = 1; stream <= streams; stream++) {
                    changes.put(ColumnFamily.LOG, key(stream, i), new byte[1_000]);
                }
                store.write(changes);
                store.flush();
                awaitCompactions(store.logFiles());
            }
            expectAll(store, streams);
        }
        assertThat(tables()).isLessThan(most);
    }

    /** The first release never merged files. It can read this version's files until the upgrade is final. */
    @Test
    void shouldHealAStoreOfTheFirstReleaseWhichCanReadItAfterwards() throws IOException, RocksDBException {
        try (FirstRelease old = new FirstRelease(directory)) {
            for (int i = 0; i < FLUSHES; i++) {
                old.put(key(1, i), new byte[1_000]);
            }
        }
        assertThat(tables()).isGreaterThanOrEqualTo(FLUSHES);

        try (RocksStore store = open()) {
            awaitCompactions(store.logFiles());
            store.flush();
            expectAll(store, 1);
        }
        assertThat(tables()).isLessThan(50);

        try (FirstRelease old = new FirstRelease(directory)) {
            for (int i = 0; i < FLUSHES; i++) {
                assertThat(old.get(key(1, i))).hasSize(1_000);
            }
        }
    }

    /** Regression: the data of several sources was rewritten every few flushes, the more often the longer it was. */
    @Test
    void shouldNotWriteTheWholeLogAgainForSeveralStreams() throws RocksDBException {
        byte[] batch = new byte[50_000];
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (RocksOptions options = new RocksOptions(RocksTuning.defaults());
                Statistics statistics = new Statistics();
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
            options.database().setStatistics(statistics);
            RocksDB database = RocksDB.open(options.database(), directory.toString(), options.families(), families);
            LogFiles files = new LogFiles(database, families.get(1), LogFilesTest::stoppedClock);
            for (int i = 0; i < FLUSHES; i++) {
                for (int stream = 1; stream <= 10; stream++) {
                    database.put(families.get(1), unlogged, key(stream, i), batch);
                }
                database.flush(waiting, families);
                files.mergeSmall();
                awaitCompactions(files);
            }
            long written = statistics.getTickerCount(TickerType.COMPACT_WRITE_BYTES);
            families.forEach(ColumnFamilyHandle::close);
            database.close();

            assertThat(written / (10.0 * FLUSHES * batch.length)).isLessThan(4.5);
        }
    }

    private RocksStore open() {
        Consumer<Throwable> onFatal = failure -> {
            throw new AssertionError(failure);
        };
        return RocksStore.open(directory, RocksTuning.small(), onFatal, LogFilesTest::stoppedClock);
    }

    private static void awaitCompactions(LogFiles files) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !files.isCompacting());
    }

    private static byte[] key(int stream, long offset) {
        return ByteBuffer.allocate(12).putInt(stream).putLong(offset).array();
    }

    private long tables() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".sst")).count();
        }
    }

    private static void expectAll(KeyValueStore store, int streams) {
        for (int stream = 1; stream <= streams; stream++) {
            long next = 0;
            try (Cursor cursor = store.cursor(ColumnFamily.LOG, new KeyRange(key(stream, 0), key(stream + 1, 0)))) {
                for (; cursor.isValid(); cursor.next()) {
                    assertThat(cursor.key()).isEqualTo(key(stream, next++));
                }
            }
            assertThat(next).isEqualTo(FLUSHES);
        }
    }

    /** The first release's options for files. Each put is a flush. */
    private static final class FirstRelease implements AutoCloseable {
        private final List<ColumnFamilyHandle> families = new ArrayList<>();
        private final RocksDB database;

        FirstRelease(Path directory) throws RocksDBException {
            DBOptions options = new DBOptions()
                    .setCreateIfMissing(true)
                    .setCreateMissingColumnFamilies(true)
                    .setAtomicFlush(true);
            ColumnFamilyOptions log = new ColumnFamilyOptions()
                    .setTargetFileSizeBase(128 << 20)
                    .setMaxBytesForLevelBase(1 << 30)
                    .setLevel0FileNumCompactionTrigger(4);
            database = RocksDB.open(
                    options,
                    directory.toString(),
                    List.of(
                            new ColumnFamilyDescriptor(RocksOptions.STATE_FAMILY),
                            new ColumnFamilyDescriptor(RocksOptions.LOG_FAMILY, log)),
                    families);
        }

        void put(byte[] key, byte[] value) throws RocksDBException {
            try (WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                    FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
                database.put(families.get(1), unlogged, key, value);
                database.flush(waiting, families);
            }
        }

        byte[] get(byte[] key) throws RocksDBException {
            return database.get(families.get(1), key);
        }

        @Override
        public void close() {
            families.forEach(ColumnFamilyHandle::close);
            database.close();
        }
    }
}
