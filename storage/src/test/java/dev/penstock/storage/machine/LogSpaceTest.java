package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.BufferedStore;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.ReadView;
import dev.penstock.storage.kv.rocks.RocksStore;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.StreamTable;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On RocksDB, with two streams of 100 batches that share their files. */
class LogSpaceTest {

    private static final int BATCH_BYTES = 10_000;
    private static final long ROOMY = 1L << 30;

    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private KeyValueStore store;

    @BeforeEach
    void fill(@TempDir Path directory) {
        store = new BufferedStore(RocksStore.open(directory, RocksTuning.small(), fatal::add));
        for (int offset = 0; offset < 100; offset++) {
            store.write(new Changes()
                    .put(ColumnFamily.LOG, LogTable.key(1, offset), new byte[BATCH_BYTES])
                    .put(ColumnFamily.LOG, LogTable.key(2, offset), new byte[BATCH_BYTES]));
        }
        describe(1, "main", 0, 100);
        describe(2, "crm", 0, 100);
        store.flush();
    }

    @AfterEach
    void close() {
        store.close();
        assertThat(fatal).isEmpty();
    }

    private void describe(int id, String name, long earliest, long batches) {
        StreamState stream = new StreamState(id, name, earliest, 100, batches * BATCH_BYTES, 0, Retention.UNLIMITED);
        store.write(new Changes().put(ColumnFamily.STATE, StreamTable.key(id), StreamTable.encode(stream)));
    }

    private long batchesOnDisk() {
        return store.bytesOnDisk(ColumnFamily.LOG, LogTable.between(1, 3, 0)) / BATCH_BYTES;
    }

    @Test
    void shouldFreeTrimmedBatchesThatShareAFileWithStoredOnes() {
        describe(1, "main", 95, 5);
        store.openView().close();

        long freed = new LogSpace(store).free(1, ROOMY);

        assertThat(freed).isGreaterThan(90L * BATCH_BYTES);
        assertThat(batchesOnDisk()).isBetween(100L, 110L);
        assertThat(store.get(ColumnFamily.LOG, LogTable.key(1, 95))).hasSize(BATCH_BYTES);
        assertThat(store.get(ColumnFamily.LOG, LogTable.key(2, 0))).hasSize(BATCH_BYTES);
        assertThat(new LogSpace(store).free(1, ROOMY)).isZero();
    }

    @Test
    void shouldFreeRemovedDeadLetters() {
        Changes removed = new Changes();
        for (int offset = 1; offset < 99; offset++) {
            removed.delete(ColumnFamily.LOG, LogTable.key(2, offset));
        }
        store.write(removed);
        describe(2, "main.dead", 0, 2);

        new LogSpace(store).free(1, ROOMY);

        assertThat(batchesOnDisk()).isBetween(98L, 106L);
        assertThat(store.get(ColumnFamily.LOG, LogTable.key(2, 0))).hasSize(BATCH_BYTES);
        assertThat(store.get(ColumnFamily.LOG, LogTable.key(2, 99))).hasSize(BATCH_BYTES);
    }

    @Test
    void shouldFreeADeletedStream() {
        store.write(new Changes().delete(ColumnFamily.STATE, StreamTable.key(1)));

        new LogSpace(store).free(1, ROOMY);

        assertThat(batchesOnDisk()).isBetween(96L, 104L);
    }

    @Test
    void shouldRewriteNothingForASmallGainOrWithoutSpaceForTheCopy() {
        describe(1, "main", 10, 90);
        assertThat(new LogSpace(store).free(1, ROOMY)).isZero();

        describe(1, "main", 50, 50);
        assertThat(new LogSpace(store).free(1, 40L * BATCH_BYTES)).isZero();
        assertThat(batchesOnDisk()).isGreaterThan(195);
    }

    @Test
    void shouldKeepWhatAnOpenViewSeesAndFreeItLater() {
        try (ReadView view = store.openView()) {
            describe(1, "main", 95, 5);
            new LogSpace(store).free(1, ROOMY);
            assertThat(view.get(ColumnFamily.LOG, LogTable.key(1, 0))).hasSize(BATCH_BYTES);
        }

        new LogSpace(store).free(1, ROOMY);

        assertThat(batchesOnDisk()).isBetween(100L, 110L);
    }
}
