package dev.penstock.broker.features.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PacedSnapshotTest {

    private long nanos;

    @Test
    void shouldKeepTheRateAlsoAfterALongPause() throws IOException {
        InMemoryStore store = new InMemoryStore();
        store.write(new Changes().put(ColumnFamily.LOG, new byte[1], new byte[99]));
        PacedSnapshot paced =
                new PacedSnapshot(new StoreSnapshot(store, "c1"), 100, () -> nanos, pause -> nanos += pause);
        nanos = TimeUnit.SECONDS.toNanos(100);

        for (int page = 0; page < 10; page++) {
            paced.rows(ColumnFamily.LOG, KeyRange.prefix(new byte[1]));
        }

        assertThat(nanos).isEqualTo(TimeUnit.SECONDS.toNanos(108));
    }
}
